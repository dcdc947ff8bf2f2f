import { expect, test } from 'vitest';
import { play } from '../../../../support/play.ts';

test.each([
  ['has a note', '1s', ['yarn.dispatcher.drain-events.timeout']],
  ['has no note once that is done', '8s', []],
])('a step down during a slow write of the store %s', async (_, wait, notes) => {
  const run = await play({
    cluster: {
      hosts: {
        m1: { roles: ['NameNode', 'DataNode', 'ResourceManager'] },
        m2: { roles: ['QuorumPeerMain', 'ResourceManager'] },
      },
      conf: { 'yarn-site.xml': { 'yarn.resourcemanager.ha.automatic-failover.enabled': false } },
    },
    timeline: [
      { host: 'm1', run: 'yarn rmadmin -transitionToActive rm1' },
      { fault: 'hold-call', host: 'm1', method: 'multi', path: '*/application_*', for: '5s' },
      { use: './test/apache/yarn/submit.yaml', with: { state: 'NEW_SAVING' } },
      { wait },
      { host: 'm1', run: 'yarn rmadmin -transitionToStandby rm1' },
    ],
  });
  run.expectPassed();
  expect((run.result.caveats ?? []).map(({ name }) => name)).toEqual(notes);
});
