/** Words that newcomers guess lead to the ones that the language has. */

import { expect, test } from 'vitest';
import { play } from '../../../../features/test-api/index.ts';

function playStep(step: string) {
  return play(`cluster: quorate/zookeeper\ntimeline:\n  - { ${step} }`, { executor: 'inline' });
}

test.each([
  ['host: m1, run: ls, contains: a', 'expect: { contains: TEXT }'],
  ['host: m1, run: zkCli.sh, input: ls /', 'type: LINE'],
  ['terminal: a, input: ls /', 'type: LINE'],
])('`%s` is rejected with the hint `%s`', async (step, hint) => {
  await expect(playStep(step)).rejects.toThrow(hint);
});

test.each([
  ['gone', true],
  ['alice', false],
])('`is: %s` on a missing znode suggests `exists: false`: %s', async (data, isSuggested) => {
  const { result } = await playStep(`expect: { znode: /a, is: ${data} }`);
  expect(result.failure?.actual?.includes('`exists: false`')).toBe(isSuggested);
});
