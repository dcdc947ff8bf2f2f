/** A measure that cannot move satisfies every limit. So each has two runs that differ in one cause, and in its value. */

import { expect, test } from 'vitest';
import { STANDARD_MEASURES } from '../../core/plugin/declarations/workload.ts';
import { builtInRegistry } from '../support/built-in.ts';
import { play } from '../support/play.ts';

interface Twin {
  readonly cause: string;
  readonly cluster: object;
  readonly client?: { readonly workload: string } & Record<string, unknown>;
  /** The calm run has only the `wait` steps of these. */
  readonly steps: readonly object[];
  /** Keys that only the second run sets. */
  readonly conf?: object;
  /** An invariant that would end the run before the workload has looked. */
  readonly without?: string;
  /** Measures that more than double. Those without a dot are the client's. */
  readonly rises: readonly string[];
  /** Measures that fall below half. */
  readonly falls?: readonly string[];
}

const MUTANTS = new URL('../fixtures/plugins/hdfs-test.ts', import.meta.url).pathname;
const ENSEMBLE = { extends: 'quorate/zookeeper' };
const HDFS = ['NameNode', 'DataNode'];
const YARN = [...HDFS, 'ResourceManager', 'NodeManager'];
const HBASE = [...HDFS, 'QuorumPeerMain', 'HMaster', 'HRegionServer'];

const single = (roles: string[]) => ({ hosts: { m1: { roles }, c1: {} } });
const wait = (seconds: number) => ({ wait: `${seconds}s` });
const typed = (run: string) => ({ host: 'm1', run });
const hbase = (commands: string) => typed(`echo "${commands}" | hbase shell -n`);
const restart = (process: string) => ({ fault: 'restart', process });
const safeMode = (seconds: number) => [
  typed('hdfs dfsadmin -safemode enter'),
  wait(seconds),
  typed('hdfs dfsadmin -safemode leave'),
];
const counters = { workload: 'zookeeper/counters' };
const names = { workload: 'hdfs-ha/names', every: '500ms' };
const jobs = { workload: 'yarn-ha/jobs' };

const TWINS: readonly Twin[] = [
  {
    cause: 'a slow network',
    cluster: ENSEMBLE,
    client: counters,
    steps: [{ fault: 'delay', between: ['c1', 'rest'], by: '200ms' }, wait(6)],
    rises: ['p50', 'p90', 'p99', 'max', 'longest-gap', 'longest-outage'],
    falls: ['ops', 'acknowledged', 'acknowledged-writes', 'rate'],
  },
  {
    cause: 'a leader that dies among writes',
    cluster: ENSEMBLE,
    client: { ...counters, clients: 3, counters: 3 },
    steps: [
      wait(0.5),
      { fault: 'disk', host: 'each follower QuorumPeerMain', is: 'hung' },
      wait(0.2),
      { fault: 'kill', process: 'leader QuorumPeerMain' },
      { heal: 'all' },
      wait(1),
    ],
    rises: ['errors', 'unknown', 'took-place', 'zookeeper.without-leader'],
  },
  {
    cause: 'an overwritten counter',
    cluster: ENSEMBLE,
    client: counters,
    steps: [wait(2), typed('zkCli.sh set /counters/1 999')],
    rises: ['lost', 'unexplained'],
  },
  {
    cause: 'a short session of a client that is cut off',
    cluster: ENSEMBLE,
    conf: { 'zoo.cfg': { maxSessionTimeout: 5_000 } },
    client: { workload: 'zookeeper/idle' },
    steps: [wait(2), { fault: 'partition', between: ['c1', 'rest'], for: '10s' }, wait(30)],
    rises: ['expired'],
    falls: ['granted'],
  },
  {
    cause: 'a lock that wakes all who wait',
    cluster: {
      ...ENSEMBLE,
      plugins: ['recipes'],
      hosts: { c1: { roles: 'lock-user' } },
      conf: { 'recipes.properties': { clients: 15, every: '100ms', lock: 'queue' } },
    },
    conf: { 'recipes.properties': { clients: 15, every: '100ms', lock: 'naive' } },
    steps: [wait(2)],
    rises: ['recipes.messages-per-release'],
  },
  {
    cause: 'safe mode',
    cluster: single(HDFS),
    client: names,
    steps: [wait(2), ...safeMode(3)],
    rises: ['errors', 'error-rate', 'failed'],
  },
  {
    cause: 'a NameNode that is down',
    cluster: single(HDFS),
    client: names,
    steps: [wait(2), restart('NameNode'), wait(5)],
    rises: ['failed', 'hdfs-ha.without-active'],
  },
  {
    cause: 'deleted files',
    cluster: single(HDFS),
    client: { ...names, every: '50ms' },
    steps: [
      wait(8),
      typed('hdfs dfs -mv /names/c1 /away'),
      wait(0.3),
      typed('hdfs dfs -mkdir -p /names/c1'),
    ],
    rises: ['not-done'],
  },
  {
    cause: 'a NameNode that is gone from the start',
    cluster: single(HDFS),
    client: { workload: 'hdfs-ha/reads' },
    steps: [{ fault: 'kill', process: 'NameNode' }, wait(3)],
    rises: ['failed', 'unserved'],
  },
  {
    cause: 'a file whose first line replaces all others',
    cluster: single(HDFS),
    client: { workload: 'hdfs-ha/append', every: '2s' },
    steps: [
      wait(8),
      ...safeMode(4),
      typed(
        'hdfs dfs -cat /appended.log > all; head -1 all > one; cat one one | hdfs dfs -put -f - /appended.log',
      ),
    ],
    rises: ['failed', 'lost', 'twice'],
  },
  {
    cause: 'a NameNode that dies before a file is closed',
    cluster: single(HDFS),
    client: { workload: 'hdfs-ha/append', every: '500ms' },
    steps: [
      wait(2),
      { fault: 'delay', between: ['c1', 'm1'], by: '50ms' },
      { wait: { event: 'hdfs-ha/replica', state: 'FINALIZED' }, within: '5s' },
      { fault: 'kill', process: 'NameNode' },
      { heal: 'everything' },
      wait(5),
    ],
    rises: ['unknown', 'took-place'],
  },
  {
    cause: 'a deposed NameNode that still answers',
    cluster: { extends: 'quorate/hdfs-ha-tuned' },
    client: { workload: 'hdfs-ha/reads' },
    steps: [wait(3), { fault: 'partition', between: [['m1', 'c1'], 'rest'] }, wait(90)],
    rises: ['hdfs-ha.stale-reads'],
  },
  {
    cause: 'safe mode, deleted results and a ResourceManager without recovery',
    cluster: single(YARN),
    client: jobs,
    steps: [
      wait(15),
      ...safeMode(20),
      typed('hdfs dfs -rm -r /jobs/c1-1'),
      restart('ResourceManager'),
      wait(10),
    ],
    rises: [
      'failed',
      'lost',
      'forgotten',
      'yarn-ha.without-active',
      'yarn-ha.until-nodes-are-back',
    ],
  },
  {
    cause: 'a ResourceManager that runs ended jobs again',
    cluster: { extends: 'quorate/yarn-ha-tuned', plugins: [MUTANTS] },
    without: 'yarn-ha/applications-survive',
    client: jobs,
    steps: [
      { fault: 'hdfs-test/mutant', process: 'each ResourceManager', error: 'run-finished-again' },
      wait(25),
      { fault: 'kill', process: 'active ResourceManager' },
    ],
    rises: ['ended-twice', 'yarn-ha.job-duration'],
  },
  {
    cause: 'a restarted RegionServer and a truncated table',
    cluster: single(HBASE),
    client: { workload: 'hbase/rows', every: '200ms' },
    steps: [
      wait(10),
      restart('HRegionServer'),
      wait(15),
      hbase("disable 'rows'"),
      wait(3),
      hbase("truncate_preserve 'rows'"),
      wait(2),
    ],
    rises: ['failed', 'lost', 'wrong-reads', 'hbase.region-closed'],
  },
];

async function measuresOf({ cluster, client, steps, conf, without }: Twin, isCalm: boolean) {
  const run = await play({
    cluster: { ...cluster, ...(!isCalm && conf && { conf }) },
    ...(client && { workloads: { client: { ...client, host: 'c1' } } }),
    ...(without && { without: { invariant: without, because: 'the workload has to see it too' } }),
    timeline: isCalm ? steps.filter((step) => 'wait' in step) : steps,
  });
  run.expectPassed();
  return { ...run.result.measures, ...run.result.workloads[0]?.measures };
}

test.each(TWINS)('$cause moves $rises', async (twin) => {
  const calm = await measuresOf(twin, true);
  const troubled = await measuresOf(twin, false);
  for (const name of twin.rises)
    expect.soft(troubled[name]!.value, name).toBeGreaterThan(2 * calm[name]!.value);
  for (const name of twin.falls ?? [])
    expect.soft(troubled[name]!.value, name).toBeLessThan(calm[name]!.value / 2);
});

test('each built-in measure has a twin', async () => {
  const { measures, workloads } = await builtInRegistry();
  const movedBy = (twins: readonly Twin[]) =>
    twins.flatMap(({ rises, falls = [] }) => [...rises, ...falls]);
  for (const name of [...Object.keys(STANDARD_MEASURES), ...measures.keys()])
    expect(movedBy(TWINS)).toContain(name);
  for (const [workload, { definition }] of workloads) {
    const moved = movedBy(TWINS.filter(({ client }) => client?.workload === workload));
    for (const name of Object.keys(definition.measures ?? {}))
      expect(moved, workload).toContain(name);
  }
});
