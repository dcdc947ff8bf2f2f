/** ZooKeeper does not sync its first snapshot. Only a server that a built-in stage has started is old enough to have it. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const START = ['m1', 'm2', 'm3'].map((host) => ({ host, run: 'zkServer.sh start' }));

test.each([
  ['running', [], 'intact'],
  ['configured', START, 'empty'],
])(
  'from the stage `%s`, a follower finds its first snapshot after a power cut %j',
  async (start, steps, state) => {
    const timeline = [
      ...steps,
      { expect: { cluster: 'whole' }, within: '20s' },
      { let: { f: 'any follower QuorumPeerMain' } },
      { fault: 'power-off', host: 'f' },
      { heal: 'all' },
      {
        host: 'f',
        run: 'test -s /root/zookeeper-3.8.4/data/version-2/snapshot.0 && echo intact || echo empty',
        expect: state,
      },
    ];
    const { result } = await play({ cluster: 'quorate/zookeeper', start, uptime: '0s', timeline });
    expect(result.failure?.actual ?? result.failure?.message).toBeUndefined();
  },
);
