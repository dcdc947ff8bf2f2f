/** `cluster: serving` does not depend on which server a client happens to try first. */

import { expect, test } from 'vitest';
import { definePlugin } from '../../../../core/plugin/index.ts';
import type { Random } from '../../../../core/simulator/host/system.ts';
import { play } from '../../../support/play.ts';

const SERVERS = ['s1', 's2', 's3'];

async function isServing(choose: (random: Random) => string | undefined, working: string) {
  const store = () =>
    definePlugin({
      name: 'store',
      summary: 'Has a client that tries a single server',
      roles: { Store: { summary: 'Idles', states: [], main: (sys) => sys.forever() } },
      writes: {
        check: () => ({ holds: true, saw: '' }),
        attempt: async (sys) => ({ holds: choose(sys.random('servers')) === working, saw: '' }),
      },
    });
  const cluster = { plugins: ['store'], hosts: { m1: { roles: ['Store'] } } };
  const timeline = [{ expect: { cluster: 'serving' } }];
  return (await play({ cluster, timeline }, { plugins: [store] })).result.passed;
}

test.each(
  Object.entries({
    shuffle: (random: Random) => random.shuffle(SERVERS)[0],
    pick: (random: Random) => random.pick(SERVERS),
    int: (random: Random) => `s${random.int(1, 3)}`,
  }),
)('clients that choose with `%s` find the one working server', async (_, choose) => {
  for (const server of SERVERS) expect(await isServing(choose, server)).toBe(true);
  expect(await isServing(choose, 'none')).toBe(false);
});
