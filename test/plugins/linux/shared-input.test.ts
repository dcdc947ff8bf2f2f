/** Programs that stop reading early, or pass their input on. The expected results are those of bash and GNU's tools. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

test.each([
  ['seq 4 > f; while read a; do echo "$a $(head -n1)"; done < f', '1 2\n3 4'],
  ['seq 4 > f; { grep -m1 2; cat; } < f', '2\n3\n4'],
  ["bash -c 'set -o pipefail; seq 30000 | grep -q 5; echo $?'", '141'],
  ["bash -c 'set -o pipefail; seq 30000 | grep -q 30000; echo $?'", '0'],
  ['echo a > f; grep -hH a f; grep -Hh a f', 'f:a\na'],
  ["seq 3 | gzip | ssh b 'gunzip'", '1\n2\n3'],
])('%s', async (run, expect) => {
  const timeline = [{ host: 'a', run, expect }];
  (await play({ cluster: { hosts: ['a', 'b'] }, timeline })).expectPassed();
});
