/** A failure report has a sentence for each fault that is still active. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

async function stateAfter(...steps: Record<string, unknown>[]): Promise<string> {
  const timeline = [...steps, { host: 'c1', run: 'false' }];
  const run = await play({ cluster: 'quorate/zookeeper', timeline });
  return run.failure!.state.join('\n').replaceAll(/\d+\.\d{3} s/g, 'TIME');
}

const SERVER = { process: 'QuorumPeerMain', host: 'm1' };

test.each([
  [{ fault: 'power-off', host: ['m1', 'm2'] }, 'm2 has been powered off'],
  [{ fault: 'reboot', host: 'm1' }, 'm1 has been rebooting'],
  [{ fault: 'replace', host: 'm1' }, 'm1 has been down for replacement'],
  [{ fault: 'unresolvable', host: 'm1' }, 'other hosts have been unable to resolve m1'],
  [{ fault: 'pause', ...SERVER }, 'QuorumPeerMain on m1 has been paused'],
  [
    { fault: 'disk', host: 'm1', is: 'slow', dir: '/root' },
    'the disk of m1:/root has been 100 times slower',
  ],
  [{ fault: 'clock', host: 'm1', behind: '5s' }, 'the clock of m1 has been set 5 s back'],
  [{ fault: 'clock', host: 'm1', rate: -50 }, 'the clock of m1 has been running 50 ppm slow'],
  [
    { fault: 'partition', between: ['m1', 'rest'] },
    'traffic between m1 and [m2, m3, c1] has been blocked',
  ],
  [
    { fault: 'partition', from: 'm1', to: 'm2', ports: [2888], 'only-new': true },
    'new connections from m1 to m2 on port 2888 have been blocked',
  ],
  [
    { fault: 'delay', from: 'm1', to: 'm2', by: '200ms', jitter: '1s' },
    'traffic from m1 to m2 has been delayed by 200 ms to 1.2 s',
  ],
  [
    { fault: 'loss', from: 'm1', to: 'm2', rate: '0.5%' },
    'traffic from m1 to m2 has had 0.5% packet loss',
  ],
])('%j is described as "%s"', async (fault, sentence) => {
  expect(await stateAfter(fault)).toContain(`${sentence} since TIME`);
});

test('a process that was killed during its pause is not called paused', async () => {
  const state = await stateAfter({ fault: 'pause', ...SERVER }, { fault: 'kill', ...SERVER });
  expect(state).not.toContain('paused');
});
