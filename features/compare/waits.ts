/**
 * Compares how long the checks after a fault had to wait, and finds the delays that JVM start-up explains.
 *
 * The slack (`--slack`) is the extra time that real runs are allowed. "Work" is what a throughput check requires.
 */

import type { ScenarioModel } from '../../core/scenario/model.ts';
import {
  type ComparedOutcome,
  type ComparedStep,
  type OutcomeDifference,
  type SlowClients,
  type SlowStart,
  STAGE_PATH,
  statesAfter,
} from './outcome.ts';
import { type SeedSampler, toleranceMs } from './seeds.ts';
import { workRequiredBy } from './throughput.ts';

const TRAILING_STATE = / \S+$/;

/** The fraction of the slack by which a real wait may exceed the simulated wait. A JVM start gets the full slack. */
export const SLACK_SHARE = 1 / 3;

interface Wait {
  /** The path of the last fault or heal before the step. */
  readonly fault: string;
  /** From that fault to the end of the step. */
  readonly ms: number;
}

interface ComparedWaits {
  readonly differences: readonly OutcomeDifference[];
  readonly slowStarts: readonly SlowStart[];
  /** The first check of throughput that held late. It is a difference unless the real clients were only slow. */
  readonly lateWork: (SlowClients & { readonly difference: OutcomeDifference }) | undefined;
}

/**
 * Stops at the first wait whose real duration is outside the range of the simulated seeds.
 *
 * A throughput check is the exception: its offset from the simulation is recorded as drift, and the comparison goes on.
 * A wait that agrees only thanks to the full slack for a JVM start is listed in `slowStarts`, once per fault.
 */
export async function compareWaits(
  scenario: ScenarioModel,
  seeds: SeedSampler,
  real: ComparedOutcome,
  slackMs: number,
): Promise<ComparedWaits> {
  const starts = stepsThatStartJvms(seeds.first, real);
  const slowStarts = new Map<string, SlowStart>();
  const differences: OutcomeDifference[] = [];
  let lateWork: ComparedWaits['lateWork'];
  // By fault: how much later than simulated a check of throughput held. The steps after it may be shifted by as much.
  const driftsMs = new Map<string, number>();
  let hasStartedJvm = false;

  for (const [step, { fault, ms: realMs }] of waitsIn(real)) {
    hasStartedJvm ||= starts.has(step);
    const withDrift = (waitsMs: readonly number[]) =>
      waitsMs.flatMap((ms) => [ms, ms + (driftsMs.get(fault) ?? 0)]);
    const extraMs = slackMs * (hasStartedJvm || starts.has(fault) ? 1 : SLACK_SHARE);
    const sample = await seeds.sample(
      (outcome) => waitsIn(outcome).get(step)?.ms,
      (waitsMs) => isNear(realMs, withDrift(waitsMs), extraMs),
    );
    if (!sample) continue;
    if (!sample.agrees) {
      const difference = differentWait(step, sample.values, realMs);
      const [work] = workRequiredBy(real.steps.find(({ path }) => path === step)!, scenario);
      if (!work) {
        differences.push(difference);
        break;
      }
      if (difference.isLate) lateWork ??= { step, measure: work.measure, difference };
      driftsMs.set(fault, realMs - sample.values[0]!);
      continue;
    }

    if (!slowStarts.has(fault) && !isNear(realMs, withDrift(sample.values), slackMs * SLACK_SHARE))
      slowStarts.set(fault, { step, simulatedMs: Math.max(...sample.values), realMs });
  }

  return { differences, slowStarts: [...slowStarts.values()], lateWork };
}

/** The most by which a real step that started a daemon's JVM took longer than the simulated one. */
export function startupDelayMs(simulated: ComparedOutcome, real: ComparedOutcome): number {
  const starts = stepsThatStartJvms(simulated, real);
  const delaysMs = real.steps.flatMap(({ path, verb, startMs, endMs }) => {
    const twin = simulated.steps.find((step) => step.path === path);
    // Only actions count. A check may have waited for anything, such as a timeout before the start, so its duration
    // does not measure the startup.
    const isAction = verb === 'fault' || verb === 'heal' || verb === 'run';
    return twin && isAction && starts.has(path)
      ? endMs - startMs - (twin.endMs - twin.startMs)
      : [];
  });
  return Math.max(0, ...delaysMs);
}

export function isNear(realMs: number, simulatedMs: readonly number[], extraMs: number): boolean {
  const [minMs, maxMs] = [Math.min(...simulatedMs), Math.max(...simulatedMs)];
  return realMs >= minMs - toleranceMs(realMs) && realMs <= maxMs + toleranceMs(maxMs) + extraMs;
}

export function differentWait(
  step: string,
  simulatedMs: readonly number[],
  realMs: number,
  since = 'after the fault',
): OutcomeDifference {
  const [minMs, maxMs] = [Math.min(...simulatedMs), Math.max(...simulatedMs)];
  const seconds = (ms: number) => (ms / 1_000).toFixed(1);
  const range = `${seconds(minMs)} to ${seconds(maxMs)}`;
  const simulated = [`${range} s ${since}, in ${simulatedMs.length} seeds`];
  const real = [`${seconds(realMs)} s ${since}`];
  return { step, what: 'time', simulated, real, isLate: realMs > maxMs };
}

/**
 * Returns the paths of the steps that start a JVM. Restarts are taken from the simulation, because they add no process
 * name to the real states, and older saved outcomes do not mark them.
 */
function stepsThatStartJvms(simulated: ComparedOutcome, real: ComparedOutcome): Set<string> {
  const restarts = simulated.steps.filter(({ restartsDaemon }) => restartsDaemon);
  const starts = real.steps.filter(({ path }, at) => path !== STAGE_PATH && addsProcess(real, at));
  return new Set([...restarts, ...starts].map(({ path }) => path));
}

/** Whether a new process, such as a YARN container, appeared during a step. */
function addsProcess(outcome: ComparedOutcome, at: number): boolean {
  const [before, after] = [at, at + 1].map((count) =>
    statesAfter(outcome, count).map((line) => line.replace(TRAILING_STATE, '')),
  );
  return after!.some((process) => !before!.includes(process));
}

/** By the path of the step. Omits steps after a command, because the start of its JVM varies. */
function waitsIn({ steps }: ComparedOutcome): Map<string, Wait> {
  const waits = new Map<string, Wait>();
  let fault: ComparedStep | undefined;
  for (const step of steps) {
    const { path, verb, passed, endMs } = step;
    if (verb === 'fault' || verb === 'heal') fault = step;
    else if (verb === 'run' || path.startsWith('end')) fault = undefined;
    else if (fault && passed) waits.set(path, { fault: fault.path, ms: endMs - fault.startMs });
  }
  return waits;
}
