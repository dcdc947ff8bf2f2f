/** Judges whether the simulation and the real software did the same in a scenario. */

import { IMPORTED } from '../../plugin/loader.ts';
import type { Registry } from '../../plugin/registry.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import { registryOf } from '../../scenario/run/machines.ts';
import { sidesOf } from '../sides.ts';
import { maskOf } from './mask.ts';
import { type CommandOutcome, type Outcome, type StepOutcome, statesAfter } from './outcome.ts';

export interface Difference {
  /** The path of the step. */
  readonly step: string;
  readonly what: 'result' | 'exit code' | 'output' | 'time' | 'daemons' | 'lost writes';
  readonly simulated: readonly string[];
  readonly real: readonly string[];
}

export interface Sides {
  readonly simulated: Outcome;
  readonly real: Outcome;
  readonly slackMs: number;
  /** Plays the simulation with another seed. Only called if a time differs, which may be chance. */
  again(seed: number): Promise<Outcome>;
}

/** Two waits are equally long if they differ by less than this time and this part of the shorter one. */
const CLOSE = { ms: 2_000, part: 0.25 };
/** The real one may be longer by this part of the slack too, or by all of it once a JVM had to start. */
const PART_OF_SLACK = 1 / 3;
const OTHER_SEEDS = 6;

export async function differencesOf(scenario: ScenarioModel, sides: Sides): Promise<Difference[]> {
  const { simulated, real } = sides;
  const registry = await registryOf(scenario, IMPORTED);
  const mask = maskOf(scenario.cluster, await sidesOf(registry));
  const ofCommands = simulated.steps.flatMap((step) => {
    const other = real.steps.find(({ path }) => path === step.path);
    return other?.passed === step.passed ? inCommands(step, other, mask) : [];
  });
  const result = inResult(simulated, real);
  const atEnd = result.length > 0 ? result : inEnd(simulated, real, scenario, registry);
  return [...ofCommands, ...(await inTimes(sides, scenario.seed)), ...atEnd];
}

/** Whether a slow machine explains a difference: the real side took longer, or missed a time limit. */
export function isLateness({ what, simulated, real }: Difference): boolean {
  if (what === 'time') return Number.parseFloat(real[0]!) > Number.parseFloat(simulated[0]!);
  return what === 'result' && / within [\d.]+ s$|^it came too late$/.test(real[0]!);
}

function inResult(simulated: Outcome, real: Outcome): Difference[] {
  if (simulated.passed === real.passed && simulated.failure?.step === real.failure?.step) return [];
  const first = simulated.failure && (!real.failure || simulated.steps.length <= real.steps.length);
  const step = (first ? simulated : real).failure?.step ?? real.steps.at(-1)!.path;
  const said = ({ failure }: Outcome) => (failure?.step === step ? failure.said : ['passed']);
  return [{ step, what: 'result', simulated: said(simulated), real: said(real) }];
}

function inCommands(
  step: StepOutcome,
  other: StepOutcome,
  mask: (line: string) => string,
): Difference[] {
  const exits = ({ commands = [] }: StepOutcome) => commands.map(({ exit }) => `${exit}`);
  const lines = ({ commands = [] }: StepOutcome) =>
    commands.flatMap((one) => maskedLines(one, mask));
  return (['exit code', 'output'] as const).flatMap((what) => {
    const read = what === 'output' ? lines : exits;
    return unlessSame({ step: step.path, what, simulated: read(step), real: read(other) });
  });
}

function maskedLines(command: CommandOutcome, mask: (line: string) => string): string[] {
  return (['stdout', 'stderr'] as const).flatMap((stream) =>
    (command[stream] ?? []).map(mask).flatMap((line) => (line === '' ? [] : `${stream}: ${line}`)),
  );
}

/** States in between depend on the moment, so the scenario's own checks judge those. */
function inEnd(
  simulated: Outcome,
  real: Outcome,
  { cluster }: ScenarioModel,
  registry: Registry,
): Difference[] {
  const planned = new Set(cluster.hosts.flatMap(({ roles }) => roles));
  const moving = new Set([simulated, real].flatMap(stillMoving));
  const daemons = (outcome: Outcome) =>
    statesAfter(outcome).flatMap((line) => {
      const [, role = '', state = ''] = line.split(' ');
      const standing = registry.roles.get(role)?.definition.standing?.[state];
      const leads = standing === 'leads' && !moving.has(role);
      return planned.has(role) ? [leads ? `${state} ${role}` : role] : [];
    });
  const lost = ({ measures }: Outcome) =>
    Object.entries(measures).flatMap(([name, text]) =>
      name.endsWith('.lost') ? `${name} is ${text === '0' ? text : 'more than 0'}` : [],
    );
  const step = simulated.steps.at(-1)!.path;
  return [
    ...unlessSame({ step, what: 'daemons', simulated: daemons(simulated), real: daemons(real) }),
    ...unlessSame({ step, what: 'lost writes', simulated: lost(simulated), real: lost(real) }),
  ];
}

/** Roles that changed just before the end. One side may have ended between two of their changes. */
function stillMoving(outcome: Outcome): string[] {
  const endMs = outcome.steps.at(-1)!.endMs;
  const calm = outcome.steps.filter((step) => step.endMs < endMs - CLOSE.ms);
  const before = statesAfter(outcome, calm.length);
  return statesAfter(outcome).flatMap((line) => (before.includes(line) ? [] : line.split(' ')[1]!));
}

/** Keeps the lines that only one side has. Their order is that of hash tables and of threads. */
function unlessSame(whole: Difference): Difference[] {
  const real = [...whole.real];
  const simulated = whole.simulated.filter((line) => {
    const at = real.indexOf(line);
    if (at >= 0) real.splice(at, 1);
    return at < 0;
  });
  return simulated.length + real.length === 0 ? [] : [{ ...whole, simulated, real }];
}

/** The first wait after a fault that no seed of the simulation comes close to. */
async function inTimes(
  { simulated, real, slackMs, again }: Sides,
  seed: number,
): Promise<Difference[]> {
  const seen = [waitsIn(simulated)];
  let hasStarted = false;
  for (const [step, realMs] of waitsIn(real)) {
    hasStarted ||= startsJvm(real, step);
    const all = () => seen.flatMap((waits) => waits.get(step) ?? []);
    const isFar = () =>
      realMs < Math.min(...all()) - closeTo(realMs) ||
      realMs >
        Math.max(...all()) +
          closeTo(Math.max(...all())) +
          slackMs * (hasStarted ? 1 : PART_OF_SLACK);
    if (!seen[0]!.has(step)) continue;
    while (isFar() && seen.length <= OTHER_SEEDS)
      seen.push(waitsIn(await again(seed + seen.length)));
    if (!isFar()) continue;
    const seconds = (ms: number) => (ms / 1_000).toFixed(1);
    const range = `${seconds(Math.min(...all()))} to ${seconds(Math.max(...all()))}`;
    const simulated = [`${range} s after the fault, in ${all().length} seeds`];
    return [{ step, what: 'time', simulated, real: [`${seconds(realMs)} s after the fault`] }];
  }
  return [];
}

/** Whether a process appeared during a step, such as a container. */
function startsJvm(outcome: Outcome, path: string): boolean {
  const at = outcome.steps.findIndex((step) => step.path === path);
  const [before, after] = [at, at + 1].map((count) =>
    statesAfter(outcome, count).map((line) => line.replace(/ \S+$/, '')),
  );
  return after!.some((process) => !before!.includes(process));
}

function closeTo(ms: number): number {
  return CLOSE.ms + CLOSE.part * ms;
}

/** Step -> its end since the last fault, until a command brings in the start of a JVM. */
function waitsIn({ steps }: Outcome): Map<string, number> {
  const waits = new Map<string, number>();
  let faultMs: number | undefined;
  for (const { path, verb, passed, startMs, endMs } of steps) {
    if (verb === 'fault' || verb === 'heal') faultMs = startMs;
    else if (verb === 'run' || path.startsWith('end')) faultMs = undefined;
    else if (faultMs !== undefined && passed) waits.set(path, endMs - faultMs);
  }
  return waits;
}
