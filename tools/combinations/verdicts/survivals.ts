/** Draws claims that something still works after a fault: a workload, a deletion, or a restarted daemon. */

import { hbaseShell } from '../draw/commands.ts';
import type { Dice } from '../draw/dice.ts';
import type { Role, YamlMap } from '../draw/model.ts';
import { ZK_CLI } from '../health/clients/shipped.ts';
import {
  CLIENT,
  type Claim,
  drawHead,
  HIT,
  LEADERS,
  LOSSES,
  lossOf,
  type Outcome,
  type System,
  typed,
  VICTIM,
} from './claim.ts';

export const WORKLOAD = 'users';

const WORKLOADS: Readonly<Record<System, readonly YamlMap[]>> = {
  zookeeper: [{ workload: 'zookeeper/counters', every: '1s' }],
  'hdfs-ha': [
    { workload: 'hdfs-ha/append', every: '2s' },
    { workload: 'hdfs-ha/names', every: '2s' },
  ],
  'yarn-ha': [{ workload: 'yarn-ha/jobs', every: '20s' }],
  hbase: [{ workload: 'hbase/rows', regions: 2, every: '2s' }],
};

const HEALED = [{ heal: 'everything' }, { expect: { cluster: 'whole' }, within: '5m' }];

/** The clients of a workload get through the loss of a leader. Only its metrics say so. */
export function drawWorkloadClaim(dice: Dice, system: System): Claim {
  const { role, leading } = LEADERS[system];
  const metric = (name: string, is: unknown) => ({ measure: `${WORKLOAD}.${name}`, is });
  const limit = dice.pick([
    metric(system === 'yarn-ha' ? 'forgotten' : 'lost', 0),
    metric('longest-outage', 'at most 20m'),
    metric('errors', 'at most 500'),
    metric('error-rate', 'at most 90%'),
    metric('p99', 'at most 20m'),
    { not: metric('errors', 'more than 500') },
    { ...metric('errors', 'at most 500'), since: HIT },
    { ...metric('acknowledged-writes', 'at least 1'), since: HIT },
  ]);
  const lasts = { wait: system === 'zookeeper' ? '30s' : '2m' };
  const steps = [lasts, ...HEALED, { wait: system === 'yarn-ha' ? '6m' : '30s' }];
  const isMeasuredAtEnd = 'measure' in limit && /lost|forgotten/.test(limit.measure);

  return {
    head: {
      ...drawHead(dice, system, `${leading} ${role}`),
      workloads: { [WORKLOAD]: { ...dice.pick(WORKLOADS[system]), host: CLIENT } },
    },
    setup: [{ expect: metric('acknowledged-writes', 'at least 2'), within: '5m' }],
    faults: [lossOf(dice.pick(LOSSES), role)],
    outcome: dice.pick<Outcome>([
      { steps, eventually: limit },
      !isMeasuredAtEnd && { steps: [...steps, { expect: limit }] },
    ]),
  };
}

/** New clients can write after the loss of a leader, and the cluster is whole after the heal. */
export function drawServingClaim(dice: Dice, system: System): Claim {
  const { role, leading } = LEADERS[system];
  const serves = { expect: { cluster: 'serving' }, within: '5m' };
  return {
    head: drawHead(dice, system, `${leading} ${role}`),
    setup: [],
    faults: [lossOf(dice.pick(['kill', 'stop', 'power-off']), role)],
    outcome: { steps: dice.pick([[serves], [serves, ...HEALED], [{ wait: '30s' }, ...HEALED]]) },
  };
}

interface Deletion {
  readonly create: string;
  readonly remove: string;
  /** The check that it exists. */
  readonly check: YamlMap;
  /** A command that fails if it does not. */
  readonly query: string;
  readonly subjects: readonly string[];
}

function drawDeletion(dice: Dice, system: System): Deletion {
  const name = dice.pick(['orders', 'staging', 'report-2024', 'checkpoint']);
  const path = `/${name}`;
  const subjects = [name];
  const row = { row: name, table: 'shop', column: 'items:count' };
  const ofSystem: Record<System, Deletion> = {
    zookeeper: {
      create: `${ZK_CLI} create ${path} x`,
      remove: `${ZK_CLI} delete ${path}`,
      check: { znode: path },
      query: `${ZK_CLI} stat ${path}`,
      subjects,
    },
    'hdfs-ha': {
      create: `hdfs dfs -put /etc/hosts ${path}`,
      remove: `hdfs dfs -rm ${path}`,
      check: { hdfs: path },
      query: `hdfs dfs -test -e ${path}`,
      subjects,
    },
    'yarn-ha': {
      create: `yarn node -list > /tmp${path}`,
      remove: `yarn node -list && rm /tmp${path}`,
      check: { file: `/tmp${path}`, host: CLIENT },
      query: `test -e /tmp${path}`,
      subjects,
    },
    hbase: {
      create: hbaseShell("create 'shop', 'items'", `put 'shop', '${name}', 'items:count', '1'`),
      remove: hbaseShell(`deleteall 'shop', '${name}'`),
      check: row,
      query: `${hbaseShell(`get 'shop', '${name}'`)} | grep value=1`,
      subjects: [name, 'shop', 'count'],
    },
  };
  return ofSystem[system];
}

/** What is deleted before a failover stays deleted. `subjects` are the words of the outcome that name it. */
export function drawDeletionClaim(
  dice: Dice,
  system: System,
): Claim & { subjects: readonly string[] } {
  const { role, leading } = LEADERS[system];
  const { create, remove, check, query, subjects } = drawDeletion(dice, system);
  const exists = { ...check, exists: true };
  const isGone = { ...check, exists: false };
  const tookOver = [
    { expect: { count: `${leading} ${role}`, except: VICTIM, is: 1 }, within: '5m' },
    { expect: { cluster: 'serving' }, within: '5m' },
  ];

  return {
    head: drawHead(dice, system, `${leading} ${role}`),
    setup: [typed(create), typed(remove)],
    faults: [lossOf('kill', role)],
    outcome: dice.pick<Outcome>([
      { steps: [...tookOver, { expect: isGone }] },
      { steps: [...tookOver, { expect: { not: exists } }] },
      { steps: [...tookOver, { expect: isGone, for: '30s' }] },
      { steps: tookOver, eventually: isGone },
      { steps: [...tookOver, { steps: [{ wait: '30s' }], never: exists }] },
      { steps: [...tookOver, typed(query, { exit: 1 })] },
    ]),
    subjects,
  };
}

/** A line that each daemon logs whenever it starts. */
const START_LINES: Readonly<Record<System, readonly (readonly [Role, string])[]>> = {
  zookeeper: [
    ['QuorumPeerMain', 'New election'],
    ['QuorumPeerMain', 'LOOKING'],
  ],
  'hdfs-ha': [
    ['NameNode', 'STARTUP_MSG'],
    ['DataNode', 'successfully registered with NN'],
  ],
  'yarn-ha': [
    ['ResourceManager', 'Transitioned to standby state'],
    ['NodeManager', 'Registered with ResourceManager'],
  ],
  hbase: [
    ['HMaster', 'STARTING service HMaster'],
    ['HRegionServer', 'reportForDuty'],
  ],
};

/** A daemon comes back after a restart, as its log shows. The last of `faults` is that restart. */
export function drawRestartClaim(dice: Dice, system: System): Claim {
  const [role, contains] = dice.pick(START_LINES[system]);
  const restart = { fault: 'restart', process: role, host: VICTIM };
  const logged = { log: role, [dice.pick(['host', 'host', 'any-host'])]: VICTIM, contains };
  const awaited = { expect: logged, within: '2m' };
  const exited = { event: 'process/exited', host: VICTIM, program: role };
  const steps = [{ wait: '2m' }];
  const isSecondRestart = dice.chance(25);

  return {
    head: drawHead(dice, system, `any ${role}`),
    setup: isSecondRestart
      ? [restart, awaited, { expect: { cluster: 'whole' }, within: '5m' }]
      : [],
    faults: [{ ...restart, as: HIT }],
    outcome: dice.pick<Outcome>([
      { steps: [awaited] },
      { steps: [{ ...awaited, since: HIT }] },
      { steps: [...steps, { expect: logged }] },
      { steps, eventually: logged },
      // biome-ignore lint/suspicious/noThenProperty: a word of the language
      { steps, whenever: { when: exited, then: logged, within: '2m' } },
    ]),
  };
}
