/** Every search begins with the same simple storms. */

import { expect, test } from 'vitest';
import { shrink } from '../../../../features/explore/finding/shrink.ts';
import { combineShardExplorations } from '../../../../features/explore/merge.ts';
import { stormFaults } from '../../../../features/explore/storm/storm.ts';
import { driftTrial, outboxProject, pause } from '../outbox.ts';
import { ensemble, explorer } from '../support.ts';

const OPENING = [
  'partition of sending Peer',
  'pause of sending Peer',
  'kill of sending Peer',
  'partition of receiving Peer',
  'pause of receiving Peer',
  'kill of receiving Peer',
  'round deposed-leader of Peer',
  'round blackout of Peer',
  'round lagging-follower of Peer',
  'round short-reigns of Peer',
  'round slow-election of Peer',
  'kill at outbox/promised of Peer',
  'power-off at outbox/promised of Peer',
  'kill and restart at outbox/promised of Peer',
  'long partition at outbox/promised of Peer',
  'long pause at outbox/promised of Peer',
];

test('the shards of a search run each storm of the opening once', async () => {
  const here = outboxProject('none');
  const shard = (name: string) => here.explore('a.yaml', '--runs', '2', '--shard', name);
  const merged = combineShardExplorations([await shard('1/2'), await shard('2/2')]);
  expect(merged).toMatchObject({ passed: true, storms: 18 });
  expect(Object.entries(merged.coverage.opening!)).toEqual(OPENING.map((name) => [name, 1]));
});

test.each(['1', '2'])(
  'with seed %s, one pause of a follower is found in its turn',
  async (seed) => {
    const { findings } = await outboxProject('drift').explore('a.yaml', '--bail', '--seed', seed);
    expect(findings).toMatchObject([
      { first: 7, faults: [expect.stringMatching(/pause.*receiving Peer.* # for 15s$/)] },
    ]);
  },
);

test('a limit on retries is found by an outage that begins at an event', async () => {
  const here = outboxProject('retries');
  const { findings } = await here.explore('a.yaml', '--runs', '1', '--bail');
  expect(findings).toMatchObject([
    {
      first: 16,
      faults: [expect.stringMatching(/partition.* # at `outbox\/promised`.*, for 3m$/)],
    },
  ]);
  expect(await here.run('run', findings[0]!.scenario!.file)).toMatchObject({ code: 1 });
});

test.each([
  ['except: pause', /pause/],
  ['outage: 0s', /long/],
  ['spare: a', /sending|long/],
  ['targets: b', /sending|long/],
])('the opening obeys `%s`', async (rule, forbidden) => {
  const here = outboxProject('none', `nemesis: { ${rule} }`);
  const names = Object.keys((await here.explore('a.yaml', '--runs', '1')).coverage.opening!);
  expect(names.filter((name) => name.startsWith('kill'))).not.toEqual([]);
  expect(names.filter((name) => forbidden.test(name))).toEqual([]);
});

test('no single fault is longer than `outage`', async () => {
  const here = outboxProject('drift', 'nemesis: { outage: 10s }');
  expect(await here.explore('a.yaml', '--runs', '1')).toMatchObject({ code: 0 });
});

test('if a state could select a spared host, each other host is hit', async () => {
  const here = explorer({ 'a.yaml': ensemble('nemesis: { kinds: kill, spare: m1 }') });
  const { coverage } = await here.explore('a.yaml', '--runs', '1');
  expect(coverage.opening).toEqual({
    'kill of QuorumPeerMain on m2': 1,
    'kill of QuorumPeerMain on m3': 1,
  });
});

test('a short `within` counts from the fault', async () => {
  const rules = 'nemesis: { kinds: pause, within: 8s }';
  const here = explorer({ 'a.yaml': ensemble(rules).replace('every: 5s', 'every: 1s') });
  const { findings } = await here.explore('a.yaml', '--runs', '1', '--bail');
  expect(findings).toMatchObject([{ title: expect.stringContaining('during a fault') }]);
});

test('shrinking replaces two pauses that are both needed by a longer one', async () => {
  expect((await driftTrial(...pause('b', 8))).trial.symptom).toBeUndefined();
  // Without its `heal`, the first pause would last long enough by itself.
  const [fault, wait] = pause('b', 9);
  const timed = () => [{ ...fault!, step: { ...fault!.step, for: '8s' } }, { ...wait! }];
  const { trial, trials } = await driftTrial(...timed(), ...timed());
  const shrunk = await shrink(trial, trials, () => {});
  expect(stormFaults(shrunk.trial.storm)).toHaveLength(1);
});

test("a finding has the duration that was drawn from a range in the user's timeline", async () => {
  const steps = 'timeline: [{ fault: pause, process: Peer, host: b, for: 20s..29s }, { wait: 1m }]';
  const { findings } = await outboxProject('drift', steps).explore('a.yaml');
  expect(findings[0]!.faults).toEqual([expect.stringMatching(/for: 2\ds\w* }$/)]);
});
