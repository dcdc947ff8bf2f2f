/** The option `drop-unsynced` of a power failure. */

import { test } from 'vitest';
import { play } from '../../../../../features/test-api/index.ts';

test.each([1, 2, 3])('with seed %i, only the synced writes survive', async (seed) => {
  const run = await play({
    cluster: { hosts: ['m1'] },
    seed,
    timeline: [
      { host: 'm1', run: 'echo a > /log; sync; for n in b c d e; do echo $n >> /log; done' },
      { fault: 'power-off', host: 'm1', 'drop-unsynced': true },
      { heal: 'everything' },
      { host: 'm1', run: 'wc -l < /log', expect: '1' },
    ],
  });
  run.expectPassed();
});
