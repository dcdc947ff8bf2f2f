/**
 * Runs a simulated scenario on the real software (or takes its saved outcome), and compares the two.
 *
 * A real run is only one of many possible executions, so the simulation gets three more chances to agree with it:
 * - slack, the extra time that real runs are allowed, if the simulation fails (`retryWithSlack`);
 * - other seeds, if the results differ (`compareOutcomes`);
 * - longer uptimes before the first step, if anything still differs (`compareAtOtherUptimes`).
 */

import { IMPORT_SOURCE } from '../../../core/plugin/loading/loader.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { loadClusterRegistry } from '../../../core/runner/machines.ts';
import { allSteps, type ScenarioModel } from '../../../core/scenario/model.ts';
import { STAGES_BEFORE_RUNNING } from '../../../core/scenario/uptime.ts';
import { losslessPowerCuts } from '../../../features/apache/disks-on-demand.ts';
import type { PlayablePart } from '../../../features/apache/prepare.ts';
import { type RealOptions, realRunner } from '../../../features/apache/runner.ts';
import { withSlack } from '../../../features/apache/slack.ts';
import type { LeftOutCheck } from '../../../features/apache/support/left-out.ts';
import { type Aspect, aspectsOf } from '../../../features/compare/aspects.ts';
import { compareRuns, isExplainedBySlowMachine } from '../../../features/compare/compare.ts';
import { measureLoad } from '../../../features/compare/load.ts';
import { checksWithUnknownMoment } from '../../../features/compare/monitors.ts';
import type {
  OutcomeDifference,
  RunComparison,
  SimulatedRange,
  SlowClients,
  SlowStart,
} from '../../../features/compare/outcome.ts';
import {
  type ComparedOutcome,
  haveSameResult,
  outcomeOf,
  STAGE_PATH,
} from '../../../features/compare/outcome.ts';
import {
  hasOutcomeOfIdleMachine,
  type SavedOutcome,
  saveOutcome,
  unconfirmedChecks,
} from '../../../features/compare/saved.ts';
import { findSeedsWithResult, type ResultSeeds } from '../../../features/compare/seeds.ts';
import { weakenedCounts } from '../../../features/compare/throughput.ts';
import type { UnconfirmedCheck } from '../../../features/compare/unconfirmed.ts';
import type { FormerCluster } from '../../../features/compare/upgrade/legacy-clusters.ts';
import {
  type OtherUptimes,
  uptimesAfter,
  withFixedUptime,
} from '../../../features/compare/uptimes.ts';
import type { RunPool } from '../../../features/run/pool/run-pool.ts';
import { RealProgress } from './progress.ts';

/** The result of comparing one scenario. `--json` prints an array of these. */
export interface ScenarioComparison {
  readonly name: string;
  readonly file: string;
  /** `partly same`: nothing differs, but `leftOut`, `unconfirmed`, `weakenedCounts` or `violatedInvariant` was not compared. */
  readonly verdict: 'same' | 'partly same' | 'differs' | 'cannot be played';
  /** Why there is no verdict. The outcomes are still included if both sides ran. */
  readonly why?: string;
  /** The checks that real hosts cannot observe. Both sides ran without them. */
  readonly leftOut?: readonly LeftOutCheck[];
  /** The checks that may have been added or changed since the outcome was saved. */
  readonly unconfirmed?: readonly UnconfirmedCheck[];
  /** Throughput checks that were relaxed to "more than 0", because the saved outcome has no exact counts. */
  readonly weakenedCounts?: readonly UnconfirmedCheck[];
  /** The invariant that fails the simulation. Real runs check none, so the compared simulation ran without them. */
  readonly violatedInvariant?: string | undefined;
  /** Set if the outcome was saved on an earlier version of a built-in cluster. The verdict applies only to that one. */
  readonly formerCluster?: FormerCluster | undefined;
  /** True if the real hosts had no isolated disks, so that their power failures lost nothing. */
  readonly hasLosslessPowerCuts?: boolean;
  /** True if the simulation or the real run crashed or hit a limit. */
  readonly isBroken?: boolean;
  /** The simulation passes only when given the extra time that real runs are allowed. */
  readonly needsSlack?: boolean;
  readonly differences?: readonly OutcomeDifference[];
  /** The kinds of `differences`, the most serious first. */
  readonly differsIn?: readonly Aspect[];
  /** For each duration that was compared, its value in every seed that was simulated. */
  readonly ranges?: readonly SimulatedRange[];
  readonly slowStarts?: readonly SlowStart[] | undefined;
  readonly slowClients?: SlowClients | undefined;
  /** Set if the first seed had another result than the real software. */
  readonly resultSeeds?: ResultSeeds;
  readonly otherUptimes?: OtherUptimes;
  readonly simulated?: ComparedOutcome;
  readonly real?: RealPart;
  /** The file that `--save` wrote. */
  readonly savedAs?: string;
  /** The folder that `--keep-logs` wrote. */
  readonly logs?: string;
}

type RealPart = Omit<SavedOutcome, 'name' | 'fingerprint' | 'expectations'>;

/** A scenario that has been simulated, and that real hosts can play. */
export interface ComparisonPlan {
  readonly scenario: ScenarioModel;
  readonly part: PlayablePart;
  /** What both sides run: the playable part, at `uptimeMs`. */
  readonly played: ScenarioModel;
  readonly uptimeMs: number;
  /** The simulated run with the scenario's own seed. */
  readonly first: ScenarioResult;
  /** If set, `played` has all invariants turned off. */
  readonly violatedInvariant?: string | undefined;
  readonly estimateMs: number;
  /** If set, it stands in for the real software. */
  readonly saved: SavedOutcome | undefined;
  readonly formerCluster?: FormerCluster | undefined;
}

export interface CompareContext {
  readonly pool: RunPool;
  /** If undefined, saved outcomes are used instead of the real software. */
  readonly real: RealOptions | undefined;
  readonly save: boolean;
  /** The limit of the real run. */
  readonly timeoutMs?: number;
  readonly onProgress: (line: string) => void;
}

export const SIMULATION = { executor: 'inline', collect: { states: true } } as const;
/** Matches the error that a real host's launcher prints for an unsupported command. */
const UNSUPPORTED = /quorate: (real hosts have no .*)/;

export function agrees({ verdict }: ScenarioComparison): boolean {
  return verdict === 'same' || verdict === 'partly same';
}

export function inconclusive({ name, file }: ScenarioModel, why: string): ScenarioComparison {
  return { name, file, verdict: 'cannot be played', why };
}

export function brokenComparison(
  scenario: ScenarioModel,
  { failure }: ScenarioResult,
): ScenarioComparison {
  return { ...inconclusive(scenario, failure?.message ?? 'it was stopped'), isBroken: true };
}

export async function compareScenario(
  plan: ComparisonPlan,
  context: CompareContext,
): Promise<ScenarioComparison> {
  const { scenario, part, played, uptimeMs, first, saved } = plan;
  if (saved) return compareWith(saved, plan, context);

  const { result: realResult, load } = await measureLoad(() => runOnRealHosts(plan, context));
  if (isBrokenRun(realResult)) return brokenComparison(scenario, realResult);

  const unsupported = unsupportedIn(realResult);
  if (unsupported) return inconclusive(scenario, unsupported);

  const { versions, slackMs, logs } = realResult.real!;
  const real = {
    versions,
    slackMs,
    hasExactCounts: true,
    ...(played.cluster.disk.isolated && { hasIsolatedDisks: true }),
    ...(uptimeMs > 0 && { uptimeMs }),
    simulationMs: Math.round(first.wallTimeMs),
    ...load,
    ...leftOutOf(part),
    outcome: outcomeOf(realResult),
  };
  return { ...(await compareWith(real, plan, context)), logs };
}

async function runOnRealHosts(
  { played, first, estimateMs }: ComparisonPlan,
  { pool, real, timeoutMs, onProgress }: CompareContext,
): Promise<ScenarioResult> {
  const progress = new RealProgress(first, estimateMs, onProgress);
  try {
    const { result } = await pool.run({
      scenario: played,
      options: {
        ...SIMULATION,
        seed: played.seed,
        executor: 'real',
        runner: real && realRunner(real),
      },
      timeoutMs,
      onStep: (step) => progress.finished(step),
    });
    return result;
  } finally {
    progress.stop();
  }
}

/**
 * Decides the verdict, and saves the real outcome under `--save`. The comparison is inconclusive if both sides failed
 * to start, if an overloaded machine explains every difference, or if slow clients ended the real run early.
 */
async function compareWith(
  real: RealPart,
  { scenario, part, played, first, saved, formerCluster, violatedInvariant }: ComparisonPlan,
  context: CompareContext,
): Promise<ScenarioComparison> {
  const atRealUptime = await compareOutcomes(played, first, real, context.pool);
  const hasStarted = !STAGES_BEFORE_RUNNING.includes(scenario.start) && !failsToStart(real.outcome);
  const finalComparison =
    atRealUptime.differences.length > 0 && hasStarted
      ? { ...atRealUptime, ...(await compareAtOtherUptimes(played, real, context.pool)) }
      : atRealUptime;

  // If no check is left out now, report those that the real run left out.
  const { leftOut } = { ...real, ...leftOutOf(part) };
  const unconfirmed = [
    ...(saved ? unconfirmedChecks(saved, scenario, played) : []),
    ...checksWithUnknownMoment(played, finalComparison.simulated, real.outcome),
  ];

  const weakened = real.hasExactCounts ? [] : weakenedCounts(played, real.outcome);
  const notCompared = [...(leftOut ?? []), ...unconfirmed, ...weakened];
  const isPartial = notCompared.length > 0 || violatedInvariant !== undefined;
  const compared = {
    name: scenario.name,
    file: scenario.file,
    verdict: verdictOf(finalComparison.differences, isPartial),
    ...(violatedInvariant && { violatedInvariant }),
    leftOut,
    ...(unconfirmed.length > 0 && { unconfirmed }),
    ...(weakened.length > 0 && { weakenedCounts: weakened }),
    formerCluster,
    ...(losslessPowerCuts(played).length > 0 && { hasLosslessPowerCuts: true }),
    differsIn: aspectsOf(finalComparison.differences),
    ...finalComparison,
    real,
  };
  if (failsToStart(compared.simulated) && failsToStart(real.outcome)) {
    const why = `both sides failed during start-up, so nothing was compared: ${real.outcome.failure?.said[0]}`;
    return { ...compared, ...inconclusive(scenario, why) };
  }

  const whyInconclusive =
    lateOnBusyMachine(compared.differences, real) ?? endedBySlowClients(finalComparison);
  // If the machine was too busy or too slow for a conclusive run, keep any outcome that was saved on an idle machine.
  const isSaved = context.save && !(whyInconclusive && hasOutcomeOfIdleMachine(scenario));
  const savedAs = isSaved ? saveOutcome(scenario, real) : undefined;
  return { ...compared, ...(whyInconclusive && inconclusive(scenario, whyInconclusive)), savedAs };
}

function verdictOf(
  differences: readonly OutcomeDifference[],
  isPartial: boolean,
): ScenarioComparison['verdict'] {
  if (differences.length > 0) return 'differs';
  return isPartial ? 'partly same' : 'same';
}

export function leftOutOf({ leftOut }: PlayablePart): Pick<ScenarioComparison, 'leftOut'> {
  return leftOut.length > 0 ? { leftOut } : {};
}

function failsToStart({ passed, failure }: ComparedOutcome): boolean {
  return !passed && failure?.step === STAGE_PATH && !failure.monitor;
}

function endedBySlowClients({ differences, slowClients }: RunComparison): string | undefined {
  if (differences.length > 0 || slowClients?.reached === undefined) return undefined;
  return `the real run ended at a check of ${slowClients.measure}; lower that count, or give the clients more time`;
}

function lateOnBusyMachine(
  differences: readonly OutcomeDifference[],
  { overload }: RealPart,
): string | undefined {
  const [first] = differences;
  if (!first || !overload || !differences.every(isExplainedBySlowMachine)) return undefined;
  const where = first.measure ? `in ${first.measure}` : `at step ${first.step}`;
  const machine = `its machine had a load of ${overload.load} on ${overload.cores} cores`;
  return `the real software was late ${where}, but ${machine}; if other programs were running, try again without them`;
}

/**
 * Compares the real outcome with a simulation that uses the scenario's seed. If their results differ, looks for a seed
 * that reproduces the real result, and compares with that run instead.
 */
async function compareOutcomes(
  scenario: ScenarioModel,
  firstResult: ScenarioResult,
  { outcome: real, slackMs }: RealPart,
  pool: RunPool,
) {
  const simulate = async (seed: number) => {
    const withoutSlack = seed === scenario.seed ? firstResult : await runOnce(scenario, pool, seed);
    return { seed, ...(await retryWithSlack(scenario, withoutSlack, slackMs, pool)) };
  };

  const withScenarioSeed = await simulate(scenario.seed);
  const resultSeeds =
    haveSameResult(withScenarioSeed.outcome, real) || choosesSteps(scenario)
      ? undefined
      : await findSeedsWithResult(
          real,
          withScenarioSeed.seed,
          async (seed) => (await simulate(seed)).outcome,
        );

  const [agreeingSeed] = resultSeeds?.agreeing ?? [];
  const { seed, outcome, model, needsSlack } =
    agreeingSeed === undefined ? withScenarioSeed : await simulate(agreeingSeed);
  const rerun = async (otherSeed: number) => outcomeOf(await runOnce(model, pool, otherSeed));
  const sides = { simulated: outcome, real, slackMs, rerun, simulate: simulatorOf(pool, slackMs) };
  const compared = await compareRuns({ ...scenario, seed }, sides);
  const hasNoResult = compared.slowClients?.reached !== undefined;

  return {
    ...compared,
    resultSeeds: hasNoResult ? undefined : resultSeeds,
    simulated: outcome,
    needsSlack,
  };
}

/** Looks for an uptime at which a single run, with the scenario's own seed, agrees in everything. */
async function compareAtOtherUptimes(
  scenario: ScenarioModel,
  { outcome: real, slackMs, uptimeMs: realUptimeMs = 0 }: RealPart,
  pool: RunPool,
) {
  const triedMs: number[] = [];
  for (const uptimeMs of uptimesAfter(realUptimeMs)) {
    triedMs.push(uptimeMs);
    const withLongerUptime = withFixedUptime(scenario, uptimeMs);
    const withoutSlack = await runOnce(withLongerUptime, pool, scenario.seed);
    if (isBrokenRun(withoutSlack)) continue;

    const { outcome: simulated, needsSlack } = await retryWithSlack(
      withLongerUptime,
      withoutSlack,
      slackMs,
      pool,
    );
    const compared = await compareRuns(withLongerUptime, {
      simulated,
      real,
      slackMs,
      simulate: simulatorOf(pool, slackMs),
    });
    if (compared.differences.length > 0) continue;

    const otherUptimes = { triedMs, agreeingMs: uptimeMs };
    return { ...compared, simulated, needsSlack, resultSeeds: undefined, otherUptimes };
  }

  return { otherUptimes: { triedMs } };
}

function simulatorOf(pool: RunPool, slackMs: number) {
  return async (variant: ScenarioModel): Promise<ComparedOutcome> => {
    const withoutSlack = await runOnce(variant, pool, variant.seed);
    return (await retryWithSlack(variant, withoutSlack, slackMs, pool)).outcome;
  };
}

/** A simulation that fails runs again, with the extra time that real runs get. */
async function retryWithSlack(
  scenario: ScenarioModel,
  withoutSlack: ScenarioResult,
  slackMs: number,
  pool: RunPool,
) {
  if (withoutSlack.passed)
    return { outcome: outcomeOf(withoutSlack), model: scenario, needsSlack: false };
  const model = withSlack(scenario, slackMs, await loadClusterRegistry(scenario, IMPORT_SOURCE));
  const outcome = outcomeOf(await runOnce(model, pool, withoutSlack.seed));
  return { outcome, model, needsSlack: outcome.passed };
}

/** Whether the run was interrupted or ended in an error. A failed check (exit status 1) is a comparable outcome. */
export function isBrokenRun({ failure, interrupted }: ScenarioResult): boolean {
  return interrupted || (failure?.exit ?? 1) > 1;
}

/** Whether the scenario uses `choose`. Other seeds may then run different steps, and cannot be compared. */
function choosesSteps({ timeline }: ScenarioModel): boolean {
  return allSteps(timeline).some((step) => step.verb === 'steps' && step.choose !== undefined);
}

async function runOnce(
  scenario: ScenarioModel,
  pool: RunPool,
  seed: number,
): Promise<ScenarioResult> {
  return (await pool.run({ scenario, options: { ...SIMULATION, seed } })).result;
}

function unsupportedIn({ steps }: ScenarioResult): string | undefined {
  const output = steps.flatMap(({ commands }) => commands.flatMap((command) => command.output));
  return UNSUPPORTED.exec(output.map(({ text }) => text).join(''))?.[1];
}
