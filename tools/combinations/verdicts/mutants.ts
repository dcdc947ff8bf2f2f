/**
 * Derives from a true claim a mutant that cannot prove it. Each mutation says why, and knows no rule of Quorate: the
 * mutant is false, or would pass whatever the cluster did, or tests a fault or a setting that it never applies.
 *
 * A change that leaves a true and proved claim is no such mutation. "The cluster serves" holds without its fault.
 */

import { Dice } from '../draw/dice.ts';
import type { YamlMap } from '../draw/model.ts';
import {
  CLIENT,
  type Claim,
  HIT,
  LEADERS,
  type Outcome,
  type System,
  toScenario,
  VICTIM,
} from './claim.ts';
import { drawReaction, drawTakeover } from './reactions.ts';
import {
  drawDeletionClaim,
  drawRestartClaim,
  drawServingClaim,
  drawWorkloadClaim,
  WORKLOAD,
} from './survivals.ts';
import { drawTrueClaim } from './true-claims.ts';
import { misspell, withMisspeltKey, withMisspeltWord } from './typos.ts';

interface Pair {
  readonly original: YamlMap;
  readonly mutant: YamlMap;
}

type Mutate = (dice: Dice, system: System) => Pair;

/** Each mutation, and the ways to make it. */
const MUTATIONS = {
  'drop-fault': [dropFault],
  'misaim-fault': [aimAtBystander, bindBystander, aimAtNothing, awaitWrongTrigger],
  'misspell-key': [misspellKeyword, misspellKeyword, misspellProperty, misspellClass],
  'misspell-subject': [misspellReaction, misspellDeletion],
  'check-early': [checkBeforeReaction, checkBeforeReaction, dropWait, checkBeforeFault],
  'check-old-line': [neverRestart],
  'kill-client': [killClient],
} satisfies Record<string, readonly Mutate[]>;

type Mutation = keyof typeof MUTATIONS;

export interface Mutant extends Pair {
  readonly mutation: Mutation;
}

/** The cheaper systems come twice. */
const SYSTEMS: readonly System[] = [
  'zookeeper',
  'hdfs-ha',
  'yarn-ha',
  'zookeeper',
  'hdfs-ha',
  'hbase',
];

/** The mutations and systems take turns, so 42 consecutive indexes have each pair of them. */
export function drawMutant(seed: number, index: number): Mutant {
  const dice = new Dice(seed, `mutant ${index}`);
  const mutations = Object.keys(MUTATIONS) as Mutation[];
  const mutation = mutations[index % mutations.length]!;
  const system = SYSTEMS[index % SYSTEMS.length]!;
  return { mutation, ...dice.pick<Mutate>(MUTATIONS[mutation])(dice, system) };
}

function pairOf(claim: Claim, changes: Partial<Claim>): Pair {
  return { original: toScenario(claim), mutant: toScenario({ ...claim, ...changes }) };
}

/** Without its fault, the reaction never happens. */
function dropFault(dice: Dice, system: System): Pair {
  const claim = drawReaction(dice, system);
  const skipped = claim.faults.map((fault) => ({ ...fault, skip: 'for now' }));
  return pairOf(claim, { faults: dice.pick<YamlMap[]>([[], skipped, [{ wait: '1s', as: HIT }]]) });
}

/** Nor does it happen if the fault hits something else. */
function aimAtBystander(dice: Dice, system: System): Pair {
  const claim = drawReaction(dice, system);
  return pairOf(claim, { faults: claim.misaimed });
}

/** If the victim never led, "another one leads" is true from the start, and nobody has taken over. */
function bindBystander(dice: Dice, system: System): Pair {
  const { role, following } = LEADERS[system];
  const claim = drawTakeover(dice, system);
  return pairOf(claim, { head: { ...claim.head, let: { [VICTIM]: `any ${following} ${role}` } } });
}

/** No process uses this port or directory, or runs on this host, so the cluster survives nothing. */
function aimAtNothing(dice: Dice, system: System): Pair {
  const { role } = LEADERS[system];
  const claim = drawWorkloadClaim(dice, system);
  const [fault, wrongAim] = dice.pick<[YamlMap, YamlMap]>([
    [
      { fault: 'partition', between: [VICTIM, 'rest'], ports: [2888], for: '20s' },
      { ports: [2898] },
    ],
    [
      { fault: 'disk', host: VICTIM, is: 'slow', dir: '/root/zookeeper-3.8.4/data', for: '20s' },
      { dir: '/var/lib/zookeeper' },
    ],
    [{ fault: 'kill', process: role, host: VICTIM }, { host: CLIENT }],
  ]);
  const original = { ...claim, faults: [{ ...fault, as: HIT }] };
  return pairOf(original, { faults: [{ ...fault, ...wrongAim, as: HIT }] });
}

/** The victim never emits this event, or makes this call so often. So the fault never begins. */
function awaitWrongTrigger(dice: Dice, system: System): Pair {
  const { role } = LEADERS[system];
  const claim = dice.pick([drawServingClaim, drawWorkloadClaim])(dice, system);
  const fault = { fault: 'kill', process: role, host: VICTIM, as: HIT };
  const after = dice.pick([{ call: 'send', nth: 1_000_000 }, { event: 'workload/started' }]);
  const original = { ...claim, faults: [{ ...fault, after: { call: 'send' } }, { wait: '1m' }] };
  return pairOf(original, { faults: [{ ...fault, after }, { wait: '1m' }] });
}

/** The scenario does not say what its author meant. */
function misspellKeyword(dice: Dice, system: System): Pair {
  const drawClaim = dice.pick<(dice: Dice, system: System) => Claim>([
    drawReaction,
    drawWorkloadClaim,
    drawDeletionClaim,
  ]);
  const original = dice.chance(30)
    ? drawTrueClaim(dice.int(1, 9999), 1)
    : toScenario(drawClaim(dice, system));
  return { original, mutant: withMisspeltKey(dice, original) };
}

type Property = readonly [file: string, name: string, value: string | number];

const PROPERTIES: Readonly<Record<System, readonly Property[]>> = {
  zookeeper: [
    ['zoo.cfg', 'syncLimit', 2],
    ['zoo.cfg', 'maxSessionTimeout', 60_000],
  ],
  'hdfs-ha': [
    ['core-site.xml', 'ha.zookeeper.session-timeout.ms', 6_000],
    ['hdfs-site.xml', 'dfs.ha.tail-edits.period', 5],
  ],
  'yarn-ha': [
    ['yarn-site.xml', 'yarn.resourcemanager.am.max-attempts', 4],
    ['mapred-site.xml', 'mapreduce.task.timeout', 60_000],
  ],
  hbase: [
    ['hbase-site.xml', 'hbase.rpc.timeout', 20_000],
    ['hbase-site.xml', 'hbase.balancer.period', 30_000],
  ],
};

const CLASSES: Readonly<Record<System, Property>> = {
  zookeeper: ['zoo.cfg', 'serverCnxnFactory', 'org.apache.zookeeper.server.NIOServerCnxnFactory'],
  'hdfs-ha': [
    'hdfs-site.xml',
    'dfs.block.replicator.classname',
    'org.apache.hadoop.hdfs.server.blockmanagement.BlockPlacementPolicyDefault',
  ],
  'yarn-ha': [
    'yarn-site.xml',
    'yarn.nodemanager.container-executor.class',
    'org.apache.hadoop.yarn.server.nodemanager.DefaultContainerExecutor',
  ],
  hbase: [
    'hbase-site.xml',
    'hbase.master.loadbalancer.class',
    'org.apache.hadoop.hbase.master.balancer.StochasticLoadBalancer',
  ],
};

function withProperty(claim: Claim, [file, name, value]: Property): Claim {
  const cluster = { extends: claim.head.cluster, conf: { [file]: { [name]: value } } };
  return { ...claim, head: { ...claim.head, cluster } };
}

/** The claim is about a setting, and the cluster runs without it. */
function misspellProperty(dice: Dice, system: System): Pair {
  const claim = drawTakeover(dice, system);
  const [file, name, value] = dice.pick(PROPERTIES[system]);
  const mutant = withProperty(claim, [file, misspell(dice, name), value]);
  return pairOf(withProperty(claim, [file, name, value]), mutant);
}

/** Real: a daemon that cannot load the class does not start. */
function misspellClass(dice: Dice, system: System): Pair {
  const claim = drawServingClaim(dice, system);
  const [file, name, value] = CLASSES[system];
  const mutant = withProperty(claim, [file, name, misspell(dice, String(value))]);
  return pairOf(withProperty(claim, CLASSES[system]), mutant);
}

/** What the check names has never existed, so the check is false, or true whatever happens. */
function misspellReaction(dice: Dice, system: System): Pair {
  const claim = drawReaction(dice, system);
  return pairOf(claim, { outcome: withMisspeltWord(dice, claim.outcome, claim.change.subjects) });
}

/** What never existed is absent, whether or not the deletion has lasted. */
function misspellDeletion(dice: Dice, system: System): Pair {
  const claim = drawDeletionClaim(dice, system);
  return pairOf(claim, { outcome: withMisspeltWord(dice, claim.outcome, claim.subjects) });
}

/** The mutant claims that a state survives the fault. The original shows that it ends, once the cluster has noticed. */
function checkBeforeReaction(dice: Dice, system: System): Pair {
  const claim = drawReaction(dice, system);
  const { before } = claim.change;
  const isCheck = !('run' in before);
  const outcome = dice.pick<Outcome>([
    { steps: [before] },
    { steps: [{ ...before, within: '30s' }] },
    { steps: [{ wait: dice.pick(['100ms', '1s']) }, before] },
    isCheck && { steps: [before, { heal: 'everything' }] },
    isCheck && { steps: [], eventually: before.expect },
    isCheck && { steps: [], always: before.expect },
    isCheck && { steps: [], never: claim.change.after.expect },
  ]);
  return pairOf(claim, { outcome });
}

/** A takeover takes time, so the check is false at once. */
function dropWait(dice: Dice, system: System): Pair {
  const claim = drawTakeover(dice, system);
  const faults = [{ fault: 'pause', process: LEADERS[system].role, host: VICTIM, as: HIT }];
  return pairOf({ ...claim, faults }, { outcome: { steps: [claim.change.after] } });
}

/** The checks see a healthy cluster, and nothing looks at it after the fault. */
function checkBeforeFault(dice: Dice, system: System): Pair {
  const claim = drawServingClaim(dice, system);
  const { steps } = claim.outcome;
  const setup = steps.filter((step) => 'expect' in step);
  return pairOf(claim, {
    setup,
    outcome: { steps: steps.filter((step) => !setup.includes(step)) },
  });
}

/** The daemon stays down, so only the line of an earlier start can match. */
function neverRestart(dice: Dice, system: System): Pair {
  const claim = drawRestartClaim(dice, system);
  // Not `stop`: a ResourceManager that shuts down logs its transition to standby once more.
  const faults = claim.faults.map((restart) => ({ ...restart, fault: 'kill' }));
  return pairOf(claim, { faults });
}

/** The client ends before the fault, so its metrics say nothing about what the fault does to clients. */
function killClient(dice: Dice, system: System): Pair {
  const claim = drawWorkloadClaim(dice, system);
  const death = dice.pick<YamlMap>([
    { fault: 'kill', process: WORKLOAD },
    { fault: 'stop', process: WORKLOAD },
    { fault: 'power-off', host: CLIENT },
    { fault: 'reboot', host: CLIENT },
  ]);
  return pairOf(claim, { setup: [...claim.setup, death] });
}
