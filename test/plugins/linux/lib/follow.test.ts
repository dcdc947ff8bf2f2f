/** `tail -f LOG | grep WORD`: the lines of an output that never ends are shown as they come. */

import { test } from 'vitest';
import { play } from '../../../support/play.ts';

test('grep and head do not wait for the end of tail -f', async () => {
  const timeline = [
    { host: 'm1', run: 'seq 5 > f; tail -f f | grep -v 2 | grep 3 > found &' },
    { host: 'm1', run: 'tail -f f | head -2 > first &' },
    { wait: '2s' },
    { host: 'm1', run: 'echo 33 >> f; echo 4 >> f' },
    { wait: '2s' },
    { host: 'm1', run: 'cat found first', expect: '3\n33\n1\n2' },
  ];
  const cluster = { hosts: ['m1'], plugins: [] };
  (await play({ cluster, start: 'bare', timeline })).expectPassed();
});
