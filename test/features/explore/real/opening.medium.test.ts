/** The storms that a real service gets. No process starts: the runs that observe the service are made up. */

import { expect, test, vi } from 'vitest';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import { prepareScenarioUnderTest } from '../../../../features/explore/open-subject.ts';
import { openingCases } from '../../../../features/explore/opening-progress.ts';
import { withDependenciesFirst } from '../../../../features/explore/real/application.ts';
import { arrangeRealOpening } from '../../../../features/explore/real/opening.ts';
import { stormToScenario } from '../../../../features/explore/storm/scenario.ts';
import {
  drawnFaults,
  openingStorm,
  parseMicrosOrZero,
  type Storm,
} from '../../../../features/explore/storm/storm.ts';
import { StormGenerator } from '../../../../features/explore/storm/storm-generator.ts';
import { StormRunner } from '../../../../features/explore/trial.ts';
import { loadProject } from '../../../../features/project/load-project.ts';
import type { TrialOutput } from '../../../../features/trials/runner.ts';
import { tempProject } from '../../../support/temp-project.ts';
import { runnerInThisThread } from '../support.ts';

const HOSTS = ['s1', 's2', 's3'];

function observation(leaders: number): TrialOutput {
  const states = HOSTS.map((_, index) => ['Db', index < leaders ? 'leader' : 'follower']);
  const measures = { lost: { value: 0 }, 'longest-gap': { value: 300_000 } };
  const workloads = [{ name: 'clients', workload: 'node/clients', measures }];
  const sharedRoles = leaders > 1 ? ['Db'] : [];
  return {
    result: { passed: true, steps: [], measures: {}, sightings: [{ seenMs: 0 }], workloads },
    coverage: { states, finalStates: states, sharedRoles, moments: [], footprints: [] },
  } as unknown as TrialOutput;
}

async function search({ nemesis = {}, workload = {}, leaders = 1, disk = {} } = {}) {
  const operations = {
    get: { run: 'echo ${{ key }}' },
    put: { run: 'echo ${{ key }} ${{ value }}' },
  };
  const Db = {
    command: 'true',
    cwd: '..',
    states: { leader: 'leading', follower: 'following' },
    standing: { leader: 'leads' },
    workload: { model: 'key-value', operations, ...workload },
  };
  const cluster = {
    disk,
    programs: { Db },
    hosts: { 's[1:3]': { roles: 'Db' } },
  };
  const runner = runnerInThisThread();
  vi.spyOn(runner, 'run').mockResolvedValue(observation(leaders));
  const { loaded } = await runner.read([
    ['a.yaml', JSON.stringify({ cluster, timeline: [], nemesis })],
  ]);
  const subject = await prepareScenarioUnderTest(
    loaded.find((one) => 'cluster' in one)!,
    0,
    runner,
    false,
  );

  const guide = new StormGenerator(subject);
  const storms = guide.opening({ storm: guide.calm(), points: [] }, new RandomStream(1, 'test'));
  return { subject, guide, storms, trials: new StormRunner(runner, [subject]) };
}

const faultsOf = (storm: Storm) => drawnFaults(storm).map(({ step }) => step);

test('the opening begins with crashes of all members in bursts, and then shares clusters', async () => {
  const { storms, subject, trials } = await search({ disk: { isolated: false } });
  expect(faultsOf(subject.firstRuns[1]!.storm)).toMatchObject([{ between: ['leader Db', HOSTS] }]);
  expect(faultsOf(storms[0]!)).toMatchObject(
    ['kill', 'stop', 'power-off', 'power-off', 'power-off'].map((fault) => ({
      fault,
      host: HOSTS,
    })),
  );
  expect(stormToScenario(storms[0]!, subject).workloads).toMatchObject({
    clients: { bursts: true },
  });

  expect(storms.map(({ opening }) => opening.split(', ')[0]).slice(0, 5)).toEqual([
    'stop after kill of Db',
    'kill during recovery of Db',
    'partition of leader Db',
    'kill of leader Db',
    'kill of follower Db',
  ]);
  expect(storms).toHaveLength(6);
  expect(openingCases(storms)).toHaveLength(13);
  for (const storm of storms) expect((await trials.load(storm)).problems).toEqual([]);
});

test('without power failures, all members are killed, within the limit on faults', async () => {
  const { storms } = await search({ nemesis: { except: 'power-off', faults: 2 } });
  expect(faultsOf(storms[1]!)).toMatchObject(Array(2).fill({ fault: 'kill', host: HOSTS }));
  expect(Math.max(...storms.map((storm) => faultsOf(storm).length))).toBe(2);
});

test.each([
  [{}, ['write', 'unlink', 'rename']],
  [{ kinds: ['kill'] }, ['node/printed']],
])('with %o, a recovery is killed at %o', async (nemesis, moments) => {
  const { storms, trials } = await search({ nemesis });
  const storm = storms.find(({ opening }) => opening === 'kill during recovery of Db')!;
  const triggers = faultsOf(storm).flatMap(({ before, after }) => before ?? after ?? []);
  expect(triggers.map(({ call, event }) => call ?? event)).toEqual(moments);
  expect((await trials.load(storm)).problems).toEqual([]);
});

test('a spared majority never crashes', async () => {
  const { storms } = await search({ nemesis: { spare: 'majority of Db' } });
  expect(openingCases(storms)).not.toContain('round blackout of Db');
  expect(openingCases(storms)).toContain('kill of follower Db');
});

test('an accepted cause cannot hide another item', async () => {
  const accept = [{ cause: 'clients-is-not-served-during-kill', because: 'it has no failover' }];
  expect((await search({ nemesis: { accept } })).storms).toHaveLength(15);
});

test('a command that must be undone shares no cluster', async () => {
  const { subject, guide } = await search();
  const actions = [{ kind: 'remove', step: { run: 'remove' }, undo: { run: 'add' } }];
  const cases = ['a', 'b', 'c'].map((opening) => ({
    ...openingStorm(opening, guide.calm(), []),
    actions,
  }));
  const storms = arrangeRealOpening(cases, guide.calm(), subject, new RandomStream(1, 'test'));
  expect(storms.slice(2)).toEqual(cases);
});

test('several leaders get more keys, and every member is cut off', async () => {
  const { subject, storms, trials } = await search({ leaders: 3 });
  expect(subject.workloads).toMatchObject({ shards: { keys: 9 } });
  expect((await trials.load(storms[0]!)).problems).toEqual([]);
  for (const host of HOSTS) expect(openingCases(storms)).toContain(`partition of Db on ${host}`);
});

test("the user's own number of keys stays, with a note", async () => {
  const { subject } = await search({ leaders: 3, workload: { keys: 3 } });
  expect(Object.keys(subject.workloads)).toEqual(['clients']);
  expect(subject.notes.map(({ code }) => code)).toContain('explore/few-keys');
});

test('no random fault waits for a call, which the disk might not see', async () => {
  const { generator } = (await search()).subject;
  const steps = Array.from({ length: 100 }, (_, seed) =>
    generator.next(['kill'], undefined, new RandomStream(seed, 'test')),
  ).flatMap((actions) => actions.map(({ step }) => step));
  expect(steps.filter(({ before, after }) => before ?? after)).toEqual([]);
});

test('a swarm storm waits for about a minute', async () => {
  const { guide } = await search({ nemesis: { spare: 'majority of Db' } });
  const { actions, kind } = guide.next(new RandomStream(1, 'test'), true);
  expect(kind).toBe('swarm');
  expect(actions.reduce((us, { step }) => us + parseMicrosOrZero(step.wait), 0)).toBeLessThan(
    100e6,
  );
});

test('with an accepted cause, no swarm storm can hide another failure behind it', async () => {
  const nemesis = { accept: [{ cause: 'clients-lost-after-kill', because: 'known' }] };
  const { subject } = await search({ nemesis });
  expect(new StormGenerator(subject).next(new RandomStream(1, 'a'), true).kind).not.toBe('swarm');
});

test.each<[object, object, string[]]>([
  [{}, {}, ['hung', 'torn', 'hung', 'torn', 'hung from rename', 'plain']],
  [{}, { except: ['disk'] }, ['torn', 'torn']],
  [{}, { kinds: ['disk', 'power-off'], faults: 5 }, ['failing', 'plain']],
  [{ 'relies-on-syncfs': true }, {}, []],
])(
  'with isolated disks, %o and %o, aimed power failures follow in the first storm',
  async (disk, nemesis, aimed) => {
    const { storms } = await search({ disk, nemesis });

    const faults = storms[0]!.actions.flatMap(({ step: { fault, is, from, torn } }) => {
      if (fault === 'disk') return from ? `${is} from ${from}` : String(is);
      if (fault === 'power-off') return torn ? 'torn' : 'plain';
      return [];
    });
    expect(faults).toEqual(['plain', 'plain', 'plain', ...aimed]);
  },
);

test("an application's storms begin with its database, although a cache calls itself master", async () => {
  const workload = { model: 'none', operations: { read: { http: 'GET /' } } };
  const { root } = tempProject({
    'compose.yaml': JSON.stringify({
      services: { api: { image: 'api' }, cache: { image: 'redis' }, db: { image: 'postgres' } },
    }),
    'cluster.yaml': JSON.stringify({ compose: '.', services: { api: { http: 80, workload } } }),
  });
  const [cluster] = (await loadProject(['cluster.yaml'], { cwd: root })).clusters;
  const roles = [
    { role: 'Api', hosts: ['api'] },
    { role: 'Redis', hosts: ['cache'], leads: 'master' },
    { role: 'Postgres', hosts: ['db'], leads: 'primary' },
  ];

  expect(withDependenciesFirst({ roles }, cluster).roles).toEqual([
    { role: 'Postgres', hosts: ['db'] },
    { role: 'Redis', hosts: ['cache'] },
    { role: 'Api', hosts: ['api'] },
  ]);
});
