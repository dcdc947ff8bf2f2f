/**
 * Draws a scenario that combines the language's keywords, and sometimes a twin: an equivalent scenario that is written
 * differently.
 *
 * To draw is to generate at random. A twin is drawn again from the same seed, so it must make the same choices:
 * `dice.part(name)` always starts the same stream, whatever was drawn before.
 */

import { mapValues } from '../../../core/base/util/records.ts';
import { drawMaintenance, drawRollingChange } from './changes.ts';
import { drawCheck, drawRecordingRules, drawWatches } from './checks.ts';
import { drawCluster, drawClusterSection } from './cluster.ts';
import { storeData } from './data.ts';
import { Dice } from './dice.ts';
import type { Kind, YamlMap } from './model.ts';
import { recoverySteps } from './recovery.ts';
import { BOUND_HOST, drawLeader, drawRole } from './selectors.ts';
import { drawTrouble } from './trouble.ts';
import { drawWorkloads, noHarmChecks, waitForJobs } from './workloads.ts';

/**
 * How a twin differs from its scenario. `TWIN_LAWS` says what each kind must satisfy.
 * - `renamed`: the cluster uses other names.
 * - `reordered`: the keys of its maps are reversed.
 * - `unrolled`: the loop of the rolling change is written out.
 * - `included`: the recovery and the final checks come from other files, through `use`.
 * - `substituted`: a step comes from a matrix, and the time limit from a parameter.
 * - `threads`: the same text runs with a thread per host.
 * - `negated`: a check and its negation follow the faults, so this twin must fail.
 */
export type TwinKind =
  'renamed' | 'reordered' | 'unrolled' | 'included' | 'substituted' | 'threads' | 'negated';

export interface Scenario extends YamlMap {
  readonly cluster: YamlMap;
  readonly timeline: readonly YamlMap[];
}

export interface Twin {
  readonly kind: TwinKind;
  readonly scenario: Scenario;
  /** The files of steps that it uses, by name. */
  readonly files?: Readonly<Record<string, YamlMap>>;
}

export interface Combination {
  readonly name: string;
  readonly kind: Kind;
  readonly scenario: Scenario;
  readonly twin?: Twin;
}

/** The names of the last two steps of a `negated` twin. */
export const OPPOSITE_STEPS = ['a check', 'its negation'] as const;

/** Small clusters get most of the twins, since they cost least. */
const TWIN_PERCENT: Readonly<Record<Kind, number>> = {
  zookeeper: 60,
  hdfs: 25,
  yarn: 10,
  hbase: 10,
  full: 10,
};

export function drawCombination(seed: number, index: number): Combination {
  const name = `s${seed}-${String(index).padStart(3, '0')}`;
  const dice = new Dice(seed, `combination ${index}`);
  const { kind } = drawCluster(dice, false);
  const { scenario } = drawScenario(dice, name);
  if (!dice.chance(TWIN_PERCENT[kind])) return { name, kind, scenario };
  const twinKind = hasRollingChange(scenario)
    ? 'unrolled'
    : dice.pick(['renamed', 'reordered', 'included', 'substituted', 'threads', 'negated']);
  return { name, kind, scenario, twin: drawTwin(seed, index, twinKind) };
}

export function hasRollingChange({ timeline }: Scenario): boolean {
  return timeline.some(({ each }) => typeof each === 'object' && each !== null && 'h' in each);
}

export function drawTwin(seed: number, index: number, kind: TwinKind): Twin {
  const name = `s${seed}-${String(index).padStart(3, '0')}`;
  return { kind, ...drawScenario(new Dice(seed, `combination ${index}`), name, kind) };
}

/** The scenario of a combination, with rules that put each moment at which one of many checks changes into the trace. */
export function drawWatched(seed: number, index: number): Combination {
  const { name, kind, scenario } = drawCombination(seed, index);
  const dice = new Dice(seed, `combination ${index}`);
  const whenever = drawRecordingRules(dice.part('rules'), drawCluster(dice, false));
  return { name: `${name}.watched`, kind, scenario: { ...scenario, whenever } };
}

function drawScenario(dice: Dice, name: string, twin?: TwinKind): Omit<Twin, 'kind'> {
  const cluster = drawCluster(dice, twin === 'renamed');
  const workloads = drawWorkloads(dice.part('workloads'), cluster);
  const bound = dice.part('let');
  const boundRole = drawRole(bound, cluster);
  const isStaged = dice.part('stage').chance(15);
  const section = drawClusterSection(dice.part('cluster'), cluster);
  const head = {
    name,
    seed: dice.part('seed').int(1, 9999),
    cluster: isStaged ? { ...section, stages: { loaded: storeData(cluster) } } : section,
    ...(isStaged && { start: 'loaded' }),
    ...(dice.part('uptime').chance(15) && { uptime: '5s..90s' }),
    let: { [BOUND_HOST]: drawLeader(bound, cluster, boundRole) || `any ${boundRole}` },
    ...(Object.keys(workloads).length > 0 && { workloads }),
  };

  const rolling = dice.part('rolling change');
  const maintenance = dice.part('maintenance');
  const preparation = [
    ...(isStaged ? [{ at: '1s', wait: '1s' }] : storeData(cluster)),
    ...(rolling.chance(22) ? drawRollingChange(rolling, cluster, twin === 'unrolled') : []),
    ...(maintenance.chance(40) ? drawMaintenance(maintenance, cluster) : []),
  ];
  const trouble = drawTrouble(dice.part('trouble'), cluster);
  if (twin === 'negated') {
    const check = drawCheck(dice.part('check'), cluster);
    const opposites = [
      { name: OPPOSITE_STEPS[0], expect: check },
      { name: OPPOSITE_STEPS[1], expect: { not: check } },
    ];
    return { scenario: { ...head, timeline: [...preparation, ...trouble.steps, ...opposites] } };
  }

  const recovery = [
    ...recoverySteps(cluster, trouble.hasFullDisk),
    ...waitForJobs(Object.keys(workloads)),
  ];
  const limits = noHarmChecks(cluster, Object.keys(workloads));
  const eventually = dice.part('named limits').chance(30)
    ? limits.map((check, at) => ({ name: `limit ${at + 1}`, ...check }))
    : limits;
  const scenario = {
    ...head,
    timeline: [...preparation, ...trouble.steps, ...recovery],
    ...drawWatches(dice.part('watches'), cluster),
    ...(eventually.length > 0 && { eventually }),
  };
  if (twin === 'reordered') return { scenario: reordered(scenario) };
  if (twin === 'substituted') return { scenario: substituted(scenario, trouble.steps[0]!) };
  if (twin !== 'included') return { scenario };
  const file = `${name}.steps.yaml`;
  const use = { use: `./${file}`, with: { pause: '1ms' } };
  const steps = [{ wait: '${{ params.pause }}' }, ...recovery];
  const limitsFile = `${name}.limits.yaml`;
  return {
    scenario: {
      ...scenario,
      timeline: [...preparation, ...trouble.steps, use],
      ...(limits.length > 0 && { eventually: [{ use: `./${limitsFile}` }] }),
    },
    files: {
      [file]: { params: { pause: { type: 'duration' } }, steps },
      [limitsFile]: { steps: [{ name: 'limits', expect: limits }] },
    },
  };
}

/** Reverses the keys of the scenario, its cluster, its configuration files and its steps. */
function reordered(scenario: Scenario): Scenario {
  const reversed = <T extends YamlMap>(map: T) =>
    Object.fromEntries(Object.entries(map).reverse()) as T;
  const files = (scenario.cluster.conf ?? {}) as Record<string, YamlMap | string>;
  const conf = mapValues(files, (keys) => (typeof keys === 'string' ? keys : reversed(keys)));
  const cluster = reversed({ ...scenario.cluster, conf: reversed(conf) });
  return reversed({ ...scenario, cluster, timeline: scenario.timeline.map(reversed) });
}

/** Takes one step from a matrix, and the limit of the run from a parameter. */
function substituted(scenario: Scenario, moved: YamlMap): Scenario {
  const timeline = scenario.timeline.map((step) => (step === moved ? '${{ matrix.step }}' : step));
  return {
    ...scenario,
    params: { limit: { type: 'duration', default: '90m' } },
    matrix: { step: [moved] },
    cluster: { ...scenario.cluster, limits: { time: '${{ params.limit }}' } },
    timeline: timeline as YamlMap[],
  };
}
