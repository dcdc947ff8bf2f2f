/**
 * A tuned cluster must survive whatever it survives with the defaults. If one timeout is shortened without its
 * partner, a healthy process is given up for dead during a failover. No failover here may do any harm, so the
 * slower runs with the defaults are not needed. Set `TUNING_SEEDS=10` after changing a built-in cluster.
 */

import { describe, expect, test } from 'vitest';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import { CLUSTER_NAMES, tunedName } from '../../core/scenario/named-clusters.ts';
import { play } from '../support/play.ts';

interface System {
  readonly role: string;
  readonly leader: string;
  readonly workload: object;
}

const ZOOKEEPER: System = {
  role: 'QuorumPeerMain',
  leader: 'leader QuorumPeerMain',
  workload: { workload: 'zookeeper/counters', every: '5s' },
};
const HDFS: System = {
  role: 'NameNode',
  leader: 'active NameNode',
  workload: { workload: 'hdfs-ha/names', every: '5s' },
};
const YARN: System = {
  role: 'ResourceManager',
  leader: 'active ResourceManager',
  workload: { workload: 'yarn-ha/jobs' },
};
const HBASE: System = {
  role: 'HMaster',
  leader: 'active HMaster',
  workload: { workload: 'hbase/rows', every: '5s' },
};

const FAULTS = {
  kill: (process: string) => ({ fault: 'kill', process }),
  // A freeze that outlasts the expiry also costs each ApplicationMaster that starts meanwhile, as the manual says.
  pause: (process: string) => ({ fault: 'pause', process, for: '45s' }),
  'power-off': (host: string) => ({ fault: 'power-off', host }),
};
type Fault = keyof typeof FAULTS;

const SEEDS = Array.from({ length: Number(process.env.TUNING_SEEDS ?? 1) }, (_, at) => at + 1);

interface Failover {
  readonly cluster: string | object;
  readonly systems: readonly System[];
  readonly leader: string;
  readonly fault: Fault;
}

function scenarioOf({ cluster, systems, leader, fault }: Failover) {
  const names = systems.map(({ role }) => `${role.toLowerCase()}-client`);
  const clients = systems.map(({ workload }, at) => [names[at], { ...workload, host: 'c1' }]);
  const untilBusy = systems.includes(YARN)
    ? { expect: { count: 'map YarnChild', is: 'at least 1' }, within: '1m' }
    : { wait: '15s' };
  // Only ZooKeeper's client passes a lost connection on to its caller.
  const harmful = systems.includes(ZOOKEEPER) ? 'lost' : 'errors';
  return {
    cluster,
    workloads: Object.fromEntries(clients),
    timeline: [
      untilBusy,
      FAULTS[fault](leader),
      // Outlasts the longest of the tuned timeouts, and the failover before it.
      { wait: '100s' },
      { expect: { cluster: 'led' }, as: 'recovered' },
      {
        expect: names.map((name) => ({
          measure: `${name}.acknowledged`,
          since: 'recovered',
          is: 'at least 1',
        })),
        // A task on a lost host may only be repeated after `mapreduce.task.timeout`.
        within: '20m',
      },
    ],
    eventually: names.map((name) => ({ measure: `${name}.${harmful}`, is: 0 })),
  };
}

/** Lists a failed assertion, and the processes and nodes that were lost although the fault had spared them. */
async function harmOf(failover: Failover, seed: number): Promise<string[]> {
  const run = await play(scenarioOf(failover), { seed, executor: 'inline', strict: false });
  const fault = run.steps.find(({ verb }) => verb === 'fault');
  const events = (kind: string): Record<string, unknown>[] =>
    run.trace
      .filter((event) => event.kind === kind && event.time >= (fault?.startMs ?? 0) * 1_000)
      .map(({ host, pid, data }) => ({ ...(data as object), host, pid }));
  const [poweredOff] = events('host/powered-off');
  const [paused] = events('process/stopped');
  const exits = events('process/exited')
    .filter(({ host, pid }) => host !== paused?.host || pid !== paused?.pid)
    .filter(({ host, signal }) => host !== poweredOff?.host && signal !== 'KILL')
    .filter(({ program, code }) => DAEMONS.has(program) && code !== 0)
    .map(({ program, code }) => `${program} exited with ${code}`);
  const lostNodes = events('yarn-ha/node')
    .filter(({ node, state }) => state === 'LOST' && !`${node}`.startsWith(`${poweredOff?.host}:`))
    .map(({ node }) => `${node} was lost`);
  return [...exits, ...lostNodes, ...(run.passed ? [] : [run.report()])];
}

const { clusters } = await loadScenarios([...new Set(CLUSTER_NAMES.map(tunedName))]);
const rolesOf = ({ hosts }: (typeof clusters)[number]) => hosts.flatMap(({ roles }) => roles);
const DAEMONS = new Set<unknown>([...clusters.flatMap(rolesOf), 'MRAppMaster']);

describe.each(clusters)('$file', (cluster) => {
  const onZooKeeper = [HDFS, YARN, HBASE].filter(({ role }) => rolesOf(cluster).includes(role));
  const systems = onZooKeeper.length > 0 ? onZooKeeper : [ZOOKEEPER];
  const faults = Object.keys(FAULTS) as Fault[];
  const cases = systems.flatMap(({ leader }) => faults.map((fault) => ({ leader, fault })));

  test.each(cases)('$fault of the $leader harms nothing else', async (hit) => {
    for (const seed of SEEDS) {
      const harm = await harmOf({ cluster: cluster.file, systems, ...hit }, seed);
      expect.soft(harm, `seed ${seed}`).toEqual([]);
    }
  });
});

test('with the default pause between retries, the short expiry ends a healthy ApplicationMaster', async () => {
  const conf = { 'yarn-site.xml': { 'yarn.resourcemanager.connect.retry-interval.ms': 30_000 } };
  const cluster = { extends: 'quorate/yarn-ha-tuned', conf };
  const failover: Failover = { cluster, systems: [YARN], leader: YARN.leader, fault: 'kill' };
  let harm: string[] = [];
  for (let seed = 1; seed <= 20 && harm.length === 0; seed++) harm = await harmOf(failover, seed);
  expect(harm).toContain('MRAppMaster exited with 143');
});
