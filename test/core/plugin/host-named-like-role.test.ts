/** A word that names both a host and a role is the role only where a host makes no sense. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

test.each(['QuorumPeerMain', 'zookeeper'])('a host can be called %s', async (name) => {
  const run = await play({
    cluster: {
      plugins: ['zookeeper'],
      hosts: { [name]: { roles: [] }, m1: { roles: ['QuorumPeerMain'] } },
    },
    timeline: [
      { host: name, run: 'hostname', expect: name },
      { expect: { role: name, host: 'm1', is: 'standalone' }, within: '1m' },
      { expect: { log: name, host: 'm1', contains: 'standalone mode' } },
      { each: { target: [name] }, steps: [{ fault: 'restart', process: '${{ target }}' }] },
      { fault: 'kill', process: [name] },
      { expect: { process: name, host: 'm1', is: 'gone' }, within: '1s' },
      { expect: { count: `each ${name}`, is: 0 } },
      { expect: { count: name, is: 1 } },
    ],
  });
  run.expectPassed();
});

test('a count that holds only for the host gets a note', async () => {
  const run = await play(`cluster: { hosts: { zookeeper: { roles: QuorumPeerMain } } }
timeline:
  - expect: { count: zookeeper, is: 1 }
  - { fault: kill, process: zookeeper }
  - wait: 1s
  - expect: { count: zookeeper, is: 1 }
  - expect: { count: [zookeeper], is: 1 }
  - expect: { count: all, is: 1 }`);
  run.expectPassed();

  const notes = run.result.vacuous?.filter(({ code }) => code === 'check/counted-host');
  expect(notes?.map(({ at }) => at?.line)).toEqual([6, 7]);
});
