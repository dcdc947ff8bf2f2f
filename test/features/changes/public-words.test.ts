/** What counts for the checksum of a script. */

import { expect, test } from 'vitest';
import { publicScript } from '../../../features/changes/public-words.ts';

test.each([
  ['cd /data && rm -rf WORD', true],
  ['clean.sh --dir=/data/WORD', true],
  ['exec WORD', true],
  ['echo "$(rm -rf /WORD)"', true],
  ['echo 1 > /data/WORD', true],
  ['bash -ec "rm WORD"', true],
  ['login WORD', false],
  ['login --password /WORD', false],
  ['mysql -pWORD', false],
  ['echo WORD | kinit', false],
  ['kinit <<END\nWORD\nEND', false],
  ['PW=WORD rm /x', false],
  ['[ "${TOKEN}" = WORD ]', false],
  ['sh -c "curl -u ann:WORD https://ann:WORD@host/WORD"', false],
])('in %j, the word counts: %s', (script, counts) => {
  expect(publicScript(script).includes('WORD')).toBe(counts);
});
