/**
 * `quorate rehearse`: runs a plan under load, then with one failure in each intermediate state, then
 * fails over the masters. docs/rehearse.md describes the result.
 *
 * Each phase may add a claim, from which `trials/verdict.ts` decides the status. A claim that holds and `shows` harms
 * marks them as reported and tolerated. That is how a failed rollback, or harm that the old cluster suffers too,
 * appears in the report without failing the plan.
 */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { Truth } from '../../core/base/util/truth.ts';
import { collectSubstitutedReleases } from '../../core/plugin/declarations/releases.ts';
import { collectUnconfirmedReleases } from '../../core/scenario/unconfirmed-releases.ts';
import { listRefusals } from '../changes/refusals.ts';
import { throwUnsupported } from '../changes/subject.ts';
import { describeOpenAssumption, identifyAssumptions } from '../import/index.ts';
import { OrderedScheduler } from '../run/pool/ordered-scheduler.ts';
import { warningFields } from '../trials/diagnostic.ts';
import { describeDoubt, openDoubts } from '../trials/doubts.ts';
import { TRIAL_NAMES } from '../trials/identifiers.ts';
import { worstSessions } from '../trials/sessions.ts';
import { Interrupted } from '../trials/variant.ts';
import type { ReportClaim } from '../trials/verdict.ts';
import type { BrokenService } from '../trials/working-services.ts';
import { findWorkingServices, standInOfAll } from '../trials/working-services.ts';
import {
  describeAssumedPart,
  listRehearsalAssumptions,
  listRehearsalWarnings,
  listUncertainties,
} from './notes.ts';
import { type GeneratedPlan, makePlan } from './plan/make-plan.ts';
import { listDaemons, type Plan } from './plan/plan.ts';
import type { Changes, FaultResult, Rehearsal, RehearsalProblem } from './rehearsal.ts';
import {
  findBreakingSetting,
  findDataLossStep,
  type PlanTest,
  stepReports,
} from './runs/diagnose.ts';
import { failOverMasters, type PostPlanFailovers } from './runs/failovers.ts';
import { findFatalDifferences } from './runs/fatal-differences.ts';
import { FaultTrials, listRolloutFaults, type RolloutFault } from './runs/faults.ts';
import {
  findTrialProblems,
  hasTrialStarted,
  longestOutagePerService,
  outagesByStep,
  sortProblemsByStep,
  unverifiedServices,
} from './runs/outcome.ts';
import type { MeasuredRun } from './runs/regressions.ts';
import { RollbackTrials, runRollback } from './runs/rollback-trials.ts';
import {
  planEndSteps,
  type RehearsalContext,
  type RehearsalTrial,
  runTrial,
  servicesForTrial,
  splitAtClientStart,
} from './runs/trial.ts';

export interface RehearseOptions {
  readonly injectsFaults: boolean;
  readonly jobs: number;
  readonly changes: Changes;
}

export interface RehearseProgress {
  onPlan(steps: number): void;
  onPhase(name: string, expectedRuns?: number): void;
  onFault(fault: FaultResult, number: number, total: number): void;
}

/** A part of the result, with its claim for the verdict. */
type PhaseResult = Partial<Rehearsal> & { readonly claim?: ReportClaim };

/** The plan's run under load, on which the later phases build. */
interface PlanRun {
  readonly context: RehearsalContext;
  readonly plan: Plan;
  /** The first trial with a problem, or else the first of all. */
  readonly trial: RehearsalTrial;
}

/** Use two seeds, since one could pass by luck. The large offset keeps `--seed 1` and `--seed 2` from overlapping. */
const SEED_OFFSETS = [0, 1_000];

/** @throws QuorateError rehearse/… */
export function generateRolloutPlan({ subject, roles }: RehearsalContext): GeneratedPlan {
  const { next, old, cluster } = subject;
  throwUnsupported(listRefusals(subject, roles));

  const plan = makePlan(subject, roles, next ? [] : listDaemons(cluster.model.hosts));
  if (plan.steps.length > 0) return plan;
  if (next)
    throw new QuorateError('rehearse/no-change', {
      old: old.path,
      new: next.patchFile ?? next.path,
    });

  throw new QuorateError('rehearse/unsupported', {
    what: `a rolling restart of ${old.path}`,
    why: 'no plugin has a procedure for its daemons',
  });
}

/** Runs only the plan under load, without failures and rollbacks. @throws QuorateError rehearse/… */
export async function measurePlan(context: RehearsalContext): Promise<MeasuredRun> {
  const { initial: _, ...plan } = generateRolloutPlan(context);
  const seeds = SEED_OFFSETS.map((offset) => context.seed + offset);
  const { trials } = await runPlanWithSeeds(context, plan, seeds);
  const problems = trials.flatMap((trial) => findTrialProblems(trial, context.limitMs));
  return {
    problems,
    outages: longestOutagePerService(trials.flatMap(outagesByStep)),
    stoppedAt: undefined,
    isUnfinished: problems.some(({ kind }) => kind === 'unfinished'),
  };
}

export async function rehearse(
  context: RehearsalContext,
  plan: Plan | GeneratedPlan,
  options: RehearseOptions,
  progress: RehearseProgress,
): Promise<Rehearsal> {
  const { subject, limitMs } = context;
  let rehearsal: Rehearsal = {
    status: 'unknown',
    interrupted: false,
    old: subject.old.path,
    new: subject.next?.patchFile ?? subject.next?.path,
    plan: plan.path,
    seeds: SEED_OFFSETS.map((offset) => context.seed + offset),
    limitMs,
    services: servicesForTrial(subject, false).map(({ name }) => name),
    broken: [],
    changes: options.changes,
    preparations: plan.preparations ?? [],
    helpers: plan.helpers,
    notReadBack: plan.notReadBack,
    steps: stepReports(plan.steps, []),
    scenario: undefined,
    problems: [],
    culprit: undefined,
    simulatedRollback: undefined,
    rollbacks: undefined,
    faults: undefined,
    failovers: [],
    unknowns: [],
    ...warningFields([]),
    ...collectSubstitutedReleases(subject.cluster.registry.plugins, subject.cluster.model.software),
    ...collectUnconfirmedReleases(subject.cluster.registry, subject.cluster.model),
    assumptions: listRehearsalAssumptions(context, plan),
    assumed: identifyAssumptions(
      [...subject.old.assumed, ...(subject.next?.assumed ?? [])],
      subject.variant.draft.secrets,
    ),
  };
  progress.onPlan(plan.steps.length);

  const claims: ReportClaim[] = [];
  try {
    for await (const { claim, ...fields } of phaseResults(
      context,
      plan,
      rehearsal,
      options,
      progress,
    )) {
      rehearsal = { ...rehearsal, ...fields };
      if (claim) claims.push(claim);
    }
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    rehearsal = { ...rehearsal, interrupted: true };
    claims.push({ holds: 'unknown' }, claimOf(rehearsal.problems, { ifAny: false }));
  }

  if (rehearsal.unknowns.length > 0) claims.push({ holds: 'unknown' });
  const { unfinishedRuns, doubts, ...verdict } = subject.variant.verdict(claims);
  const unknowns = [
    ...unfinishedRuns,
    ...rehearsal.unknowns,
    ...openDoubts(doubts).map(describeDoubt),
  ];
  return { ...rehearsal, ...verdict, unknowns, ...(doubts.length > 0 && { doubts }) };
}

/** The claim that the plan has no problem. `ifAny` is its value if there are some. */
function claimOf(problems: readonly RehearsalProblem[], { ifAny }: { ifAny: Truth }): ReportClaim {
  return {
    holds: problems.length === 0 || ifAny,
    shows: problems.flatMap(({ harms = [] }) => harms),
  };
}

/**
 * Yields each part of the result as soon as it is known, so that an interrupted rehearsal can report it.
 *
 * Faults and failovers are tried only if the plan itself has no problem. A generated plan (`'initial' in plan`) for a
 * change then has one more phase. If the plan or a failover failed, it searches for the setting to blame, and runs the
 * rollback from that point. Otherwise it runs the rollbacks from all steps.
 */
async function* phaseResults(
  initialContext: RehearsalContext,
  plan: Plan | GeneratedPlan,
  { seeds, changes }: Rehearsal,
  options: RehearseOptions,
  progress: RehearseProgress,
): AsyncGenerator<PhaseResult> {
  progress.onPhase('running the plan', seeds.length);
  const { context, trials, rollbackTrials } = await runPlanWithSeeds(initialContext, plan, seeds);
  const { subject } = context;
  const trial = trials.find((candidate) => hasProblems(candidate, context)) ?? trials[0]!;
  const run = { context, plan, trial };

  const broken = hasTrialStarted(trial) ? [] : await brokenServices(context);
  if (broken.length > 0) {
    yield brokenClusterResult(context, broken);
    return;
  }

  const trialProblems = await locateProblems(run);
  const fatalDifferences = findFatalDifferences(changes, plan, trial);
  const planProblems = sortProblemsByStep([...trialProblems, ...fatalDifferences]);
  const steps = stepReports(plan.steps, trials);
  const sessions = worstSessions(trials.flatMap((seedTrial) => seedTrial.sessions ?? []));
  yield {
    steps,
    ...(sessions.length > 0 && { sessions }),
    problems: planProblems,
    scenario: trial.save(),
    ...warningFields(listRehearsalWarnings(context, plan, trial)),
  };

  // A rolling restart changes no configuration, so failovers are tested only if faults are injected too.
  const isChange = subject.next !== undefined || plan.path !== undefined;
  const triesFailures = planProblems.length === 0 && (options.injectsFaults || isChange);
  const { problems, afterPlan } = triesFailures
    ? yield* failurePhaseResults(run, options, progress)
    : { problems: planProblems, afterPlan: undefined };

  const [firstProblem] = afterPlan?.problems ?? planProblems;
  if (firstProblem && 'initial' in plan && subject.next) {
    progress.onPhase('looking for the cause');
    // What is known to fail on the real software needs no search for its cause.
    const isCauseKnown = fatalDifferences.length > 0;
    const tests = createPlanTests(seeds, afterPlan);
    const [culprit, simulatedRollback] = await Promise.all([
      isCauseKnown ? undefined : findBreakingSetting(context, changes.settings, tests),
      runRollback(context, plan, trial, firstProblem),
    ]);
    yield {
      culprit,
      simulatedRollback,
      claim: claimOf(simulatedRollback?.problems ?? [], { ifAny: true }),
    };
  } else if (rollbackTrials) {
    progress.onPhase('running the rollbacks');
    const outages = steps.flatMap((step) => step.outages);
    const { failures, ...rollbacks } = await rollbackTrials.runAll(outages, seeds.slice(0, -1));
    yield { ...rollbacks, claim: claimOf(failures, { ifAny: true }) };
  }

  const evidence = { trial, problems, hasNewClients: afterPlan?.hasNewClients ?? true };
  const { texts, mayExplainFailure } = listUncertainties(context, plan, changes, evidence);
  yield {
    unknowns: texts,
    claim: claimOf(problems, { ifAny: mayExplainFailure ? 'unknown' : false }),
  };
}

function hasProblems(trial: RehearsalTrial, { limitMs }: RehearsalContext): boolean {
  return findTrialProblems(trial, limitMs).length > 0;
}

function brokenClusterResult(
  context: RehearsalContext,
  broken: readonly BrokenService[],
): PhaseResult {
  const standIn = standInOfAll(broken);
  const assumption =
    describeAssumedPart(context, [], false) ?? (standIn && describeOpenAssumption(standIn));
  const isUnknown = assumption || broken.every(({ isNotSimulated }) => isNotSimulated);

  return {
    broken,
    unknowns: assumption ? [assumption] : [],
    claim: {
      holds: isUnknown ? 'unknown' : false,
      shows: broken.flatMap(({ harms = [] }) => harms),
    },
  };
}

/** Returns the trial's problems. A data loss shows only at the end, so further runs search for its step. */
async function locateProblems({ context, plan, trial }: PlanRun): Promise<RehearsalProblem[]> {
  const problems = findTrialProblems(trial, context.limitMs);
  if (!problems.some(({ kind }) => kind === 'loss')) return problems;

  const step = await findDataLossStep(context, plan, trial);
  return problems.map((problem) => (problem.kind === 'loss' ? { ...problem, step } : problem));
}

/** Injects faults during the plan, and fails over the masters after it. Returns the problems of both. */
async function* failurePhaseResults(
  { context, plan, trial }: PlanRun,
  { injectsFaults, jobs }: RehearseOptions,
  progress: RehearseProgress,
): AsyncGenerator<PhaseResult, { problems: RehearsalProblem[]; afterPlan: PostPlanFailovers }> {
  const injections = injectsFaults ? listRolloutFaults(context, plan, trial) : [];
  progress.onPhase(injectsFaults ? 'injecting failures' : 'failing over', injections.length + 1);

  const faults: FaultResult[] = [];
  const onFault = (fault: FaultResult) => {
    faults.push(fault);
    progress.onFault(fault, faults.length, injections.length);
  };

  let afterPlan: PostPlanFailovers;
  try {
    [afterPlan] = await Promise.all([
      failOverMasters(context, plan),
      injectFaults(new FaultTrials(context, plan), injections, jobs, onFault),
    ]);
  } catch (error) {
    if (error instanceof Interrupted && injectsFaults) yield { faults, problems: harmsOf(faults) };
    throw error;
  }

  const problems = [...afterPlan.problems, ...harmsOf(faults)];
  yield {
    faults: injectsFaults ? faults : undefined,
    failovers: afterPlan.failovers,
    problems,
    claim: { holds: true, shows: afterPlan.preexistingHarms },
  };
  return { problems, afterPlan };
}

/**
 * Returns the tests for a plan with only some of the changes. `fails` repeats what has failed: a failover if
 * `afterPlan` is given, and otherwise the run under load. `passes` requires both to work.
 */
function createPlanTests(
  seeds: readonly number[],
  afterPlan: PostPlanFailovers | undefined,
): Record<'fails' | 'passes', PlanTest> {
  const passes: PlanTest = async (context, plan) =>
    !(await failsUnderLoad(context, plan, seeds)) && !(await breaksFailover(context, plan));
  if (!afterPlan) return { fails: (context, plan) => failsUnderLoad(context, plan, seeds), passes };

  const regression = afterPlan.failovers.find(
    ({ problem, failsBefore }) => problem && !failsBefore,
  );
  const roles = regression ? [regression.role] : [];
  return { fails: (context, plan) => breaksFailover(context, plan, roles), passes };
}

async function failsUnderLoad(
  context: RehearsalContext,
  plan: Plan,
  seeds: readonly number[],
): Promise<boolean> {
  const trials = await Promise.all(seeds.map((seed) => runPlan(context, plan, seed)));
  return trials.some((trial) => hasProblems(trial, context));
}

async function breaksFailover(
  context: RehearsalContext,
  plan: Plan,
  roles?: readonly string[],
): Promise<boolean> {
  const { problems } = await failOverMasters(context, plan, roles);
  return problems.length > 0;
}

/**
 * Runs the plan with each seed. If some clients never verify their data, reruns it without their data-loss check, which
 * would fail every run.
 */
async function runPlanWithSeeds(context: RehearsalContext, plan: Plan, seeds: readonly number[]) {
  const runs = await runOncePerSeed(context, plan, seeds);
  const { trials } = runs;
  const ended = trials.filter(({ result }) => result.failure?.step === 'end' || result.passed);
  const [first = [], ...others] = ended.map(unverifiedServices);
  const unverified = first.filter((name) => others.every((names) => names.includes(name)));
  return unverified.length === 0 ? runs : runOncePerSeed({ ...context, unverified }, plan, seeds);
}

/** The run with the last seed continues into the rollbacks, which saves one run of the plan. */
async function runOncePerSeed(
  context: RehearsalContext,
  plan: Plan | GeneratedPlan,
  seeds: readonly number[],
) {
  const lastSeed = seeds.at(-1)!;
  const rollbackTrials =
    'initial' in plan && context.subject.next
      ? new RollbackTrials(context, plan, lastSeed)
      : undefined;
  // Do not share the run with `--session`, since session metrics would then include the rollbacks.
  const sharesLastRun = rollbackTrials && !context.sessionsMs?.length;
  const trials = await Promise.all(
    seeds.map(
      async (seed) =>
        (sharesLastRun && seed === lastSeed && (await rollbackTrials.runWholePlan())) ||
        runPlan(context, plan, seed),
    ),
  );
  return { context, trials, rollbackTrials };
}

function runPlan(context: RehearsalContext, plan: Plan, seed: number): Promise<RehearsalTrial> {
  const ending = planEndSteps(context, plan);
  const name = TRIAL_NAMES.plan;
  return runTrial(context, { name, plan, ...splitAtClientStart(plan.steps), ending, seed });
}

async function brokenServices(context: RehearsalContext): Promise<readonly BrokenService[]> {
  const { seed, limitMs } = context;
  const { variant, client } = context.subject;
  const options = { command: 'rehearse', client, seed, limitMs } as const;
  const { broken, files } = await findWorkingServices(variant.context, variant.draft, options);
  for (const [path, text] of files) variant.files.set(path, text);
  return broken;
}

function harmsOf(faults: readonly FaultResult[]): RehearsalProblem[] {
  return faults.flatMap(({ harm, lost }) =>
    harm ? { ...harm, reason: `if ${lost.host} fails then, ${harm.reason}` } : [],
  );
}

async function injectFaults(
  trials: FaultTrials,
  injections: readonly RolloutFault[],
  jobs: number,
  onResult: (result: FaultResult) => void,
): Promise<void> {
  const scheduler = new OrderedScheduler({
    count: injections.length,
    // Use one more job than there are threads, so that no thread idles while a scenario loads.
    jobs: jobs + 1,
    begin: (at) => trials.run(injections[at]!).catch((error: Error) => error),
    isLast: (result) => result instanceof Error,
  });

  for (const at of injections.keys()) {
    const result = await scheduler.take(at)!.report;
    if (result instanceof Error) throw result;
    onResult(result);
  }
}
