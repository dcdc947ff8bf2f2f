/** Which faults real processes get, and which of their failures count. */

import { expect, test } from 'vitest';
import type { ScenarioResult } from '../../../../core/result/result.ts';
import { doubtAbout } from '../../../../features/explore/real/doubt.ts';
import { forRealProcesses } from '../../../../features/explore/real/faults.ts';
import { runnerInThisThread } from '../support.ts';

const MEMBERS = { 's[1:2]': { roles: 'Member' } };
const DEFAULTS = { hosts: MEMBERS };
const WITHOUT_DISKS = { hosts: MEMBERS, disk: { isolated: false } };
const SHARED_NETWORK = { hosts: MEMBERS, network: { isolated: false } };
const WITH_ZOOKEEPER = {
  ...SHARED_NETWORK,
  hosts: { ...MEMBERS, z1: { roles: ['QuorumPeerMain', 'Member'] } },
  programs: { Member: { command: 'true', args: '${{ zookeeper }}' } },
};
const CUT = { fault: 'partition', from: 'rest', to: 's1', ports: [80] };

test.each([
  [DEFAULTS, CUT, CUT],
  [SHARED_NETWORK, CUT, undefined],
  [WITH_ZOOKEEPER, CUT, { fault: 'partition', between: [['s1'], ['z1']] }],
  [{ ...SHARED_NETWORK, hosts: WITH_ZOOKEEPER.hosts }, CUT, undefined],
  [WITHOUT_DISKS, { fault: 'disk' }, undefined],
  [DEFAULTS, { fault: 'clock' }, undefined],
  [DEFAULTS, { fault: 'expire-session' }, undefined],
  [WITH_ZOOKEEPER, { fault: 'expire-session' }, { fault: 'expire-session' }],
  [WITHOUT_DISKS, { fault: 'power-off' }, { fault: 'power-off', synced: true }],
  [DEFAULTS, { fault: 'power-off' }, { fault: 'power-off' }],
  [DEFAULTS, { fault: 'disk' }, undefined],
  [DEFAULTS, { fault: 'disk' }, { fault: 'disk' }, ['disk']],
  [WITHOUT_DISKS, { fault: 'disk' }, undefined, ['disk']],
])('in %j, %j becomes %j', async (cluster, step, adapted, kinds?: string[]) => {
  const programs = { Member: { command: 'true' } };
  const { registries } = await runnerInThisThread().load(
    { programs, ...cluster },
    { timeline: [] },
  );
  const [model, registry] = [...registries][0]!;
  const fault = { kind: step.fault, step, victims: [{ hosts: ['s1'], hitsOne: false }] };
  expect(forRealProcesses(fault, model, registry, kinds)?.step).toEqual(adapted);
});

const STALL = { failure: { exit: 1, by: 'expectation' } };

function lossOn(...missingOn: string[]) {
  const finalReads = ['s1', 's2'].map((server) => ({ server, answeredKeys: 1 }));
  const history = { collection: { finalReads, lost: [{ missingOn }] } };
  return { failure: { exit: 1, by: 'lost-writes' }, workloads: [{ history }] };
}

test.each([
  ['a pass', 1, undefined, {}],
  ['a stall', 0.5, undefined, STALL],
  ['a stall', 1, 'slow-machine', STALL],
  ['a stall with lag', 0.5, 'slow-machine', { ...STALL, realProcesses: { lagMs: 9_000 } }],
  ['a failed start', 1, undefined, { ...STALL, virtualTimeMs: 100 }],
  ['a stale read', 1, undefined, { failure: { exit: 1, by: 'linearizability' } }],
  ['a loss on all servers', 1, undefined, lossOn('s1', 's2')],
  ['a loss on one server', 1, 'slow-machine', lossOn('s2')],
  ['a loss on one server', 0.5, undefined, lossOn('s2')],
  ['an undecided history', 0.5, 'no-verdict', { failure: { exit: 3 } }],
  [
    'an unread server',
    0.5,
    'no-verdict',
    { vacuous: [{ code: 'check/unread-server', effect: 'doubts' }] },
  ],
])('%s at a load of %d has the doubt %s', (_, load, kind, fields) => {
  const result = { vacuous: [], virtualTimeMs: 60_000, ...fields } as unknown as ScenarioResult;
  expect(doubtAbout(result, load)?.kind).toBe(kind);
});
