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
import { listRefusals } from '../changes/refusals.ts';
import { throwUnsupported } from '../changes/subject.ts';
import { describeOpenAssumption, identifyAssumptions } from '../import/index.ts';
import { OrderedScheduler } from '../run/pool/ordered-scheduler.ts';
import { warningFields } from '../trials/diagnostic.ts';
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
    wayBack: undefined,
    waysBack: undefined,
    faults: undefined,
    failovers: [],
    unknowns: [],
    ...warningFields([]),
    ...collectSubstitutedReleases(subject.cluster.registry.plugins, subject.cluster.model.software),
    assumptions: listRehearsalAssumptions(context, plan),
    assumed: identifyAssumptions(
      [...subject.old.assumed, ...(subject.next?.assumed ?? [])],
      subject.variant.draft.secrets,
    ),
  };
  progress.onPlan(plan.steps.length);

  const claims: ReportClaim[] = [];
  try {
    for await (const { claim, ...found } of findings(context, plan, rehearsal, options, progress)) {
      rehearsal = { ...rehearsal, ...found };
      if (claim) claims.push(claim);
    }
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    rehearsal = { ...rehearsal, interrupted: true };
    claims.push({ holds: 'unknown' }, claimOf(rehearsal.problems, false));
  }

  if (rehearsal.unknowns.length > 0) claims.push({ holds: 'unknown' });
  const { unfinishedRuns, ...verdict } = subject.variant.verdict(claims);
  return { ...rehearsal, ...verdict, unknowns: [...unfinishedRuns, ...rehearsal.unknowns] };
}

/** The claim that the plan has no problem. `ifAny` is its value if there are some. */
function claimOf(problems: readonly RehearsalProblem[], ifAny: Truth): ReportClaim {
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
async function* findings(
  given: RehearsalContext,
  plan: Plan | GeneratedPlan,
  { seeds, changes }: Rehearsal,
  options: RehearseOptions,
  progress: RehearseProgress,
): AsyncGenerator<Partial<Rehearsal> & { readonly claim?: ReportClaim }> {
  progress.onPhase('running the plan', seeds.length);
  const { context, trials, rollbackTrials } = await runPlanWithSeeds(given, plan, seeds);
  const { subject, limitMs } = context;
  const trial =
    trials.find((candidate) => findTrialProblems(candidate, limitMs).length > 0) ?? trials[0]!;
  const broken = hasTrialStarted(trial) ? [] : await brokenServices(context);
  if (broken.length > 0) {
    const standIn = standInOfAll(broken);
    const open =
      describeAssumedPart(context, [], false) ?? (standIn && describeOpenAssumption(standIn));
    const isUnknown = open || broken.every(({ isNotSimulated }) => isNotSimulated);

    return yield {
      broken,
      unknowns: open ? [open] : [],
      claim: {
        holds: isUnknown ? 'unknown' : false,
        shows: broken.flatMap(({ harms = [] }) => harms),
      },
    };
  }
  let problems = findTrialProblems(trial, limitMs);
  if (problems.some(({ kind }) => kind === 'loss')) {
    const step = await findDataLossStep(context, plan, trial);
    problems = sortProblemsByStep(
      problems.map((problem) => (problem.kind === 'loss' ? { ...problem, step } : problem)),
    );
  }
  // What is known to fail on the real software needs no search for its cause.
  const known = findFatalDifferences(changes, plan, trial);
  problems = sortProblemsByStep([...problems, ...known]);
  const steps = stepReports(plan.steps, trials);
  const sessions = worstSessions(trials.flatMap((own) => own.sessions ?? []));
  yield {
    steps,
    ...(sessions.length > 0 && { sessions }),
    problems,
    scenario: trial.save(),
    ...warningFields(listRehearsalWarnings(context, plan, trial)),
  };

  let after: PostPlanFailovers | undefined;
  // A rolling restart changes no configuration, so failovers are tested only if faults are injected too.
  const isChange = subject.next !== undefined || plan.path !== undefined;
  if (problems.length === 0 && (options.injectsFaults || isChange)) {
    const injections = options.injectsFaults ? listRolloutFaults(context, plan, trial) : undefined;
    const injected: FaultResult[] = [];
    const onFault = (fault: FaultResult) =>
      progress.onFault(fault, injected.push(fault), injections!.length);
    progress.onPhase(
      injections ? 'injecting failures' : 'failing over',
      (injections?.length ?? 0) + 1,
    );

    try {
      [after] = await Promise.all([
        failOverMasters(context, plan),
        injectFaults(new FaultTrials(context, plan), injections ?? [], options.jobs, onFault),
      ]);
    } catch (error) {
      if (error instanceof Interrupted && injections)
        yield { faults: injected, problems: harmsOf(injected) };
      throw error;
    }

    const faults = injections && injected;
    problems = [...after.problems, ...harmsOf(injected)];
    yield {
      faults,
      failovers: after.failovers,
      problems,
      claim: { holds: true, shows: after.preexistingHarms },
    };
  }
  const [first] = after?.problems ?? problems;
  if (first && 'initial' in plan && subject.next) {
    const failedRoles = after?.failovers
      .flatMap(({ role, problem, failsBefore }) => (problem && !failsBefore ? role : []))
      .slice(0, 1);

    const failsUnderLoad: PlanTest = async (other, partial) => {
      const runs = await Promise.all(seeds.map((seed) => runPlan(other, partial, seed)));
      return runs.some((run) => findTrialProblems(run, limitMs).length > 0);
    };

    const failsOver = async (other: RehearsalContext, partial: Plan, only?: readonly string[]) =>
      (await failOverMasters(other, partial, only)).problems.length === 0;

    const fails: PlanTest = async (other, partial) =>
      failedRoles
        ? !(await failsOver(other, partial, failedRoles))
        : failsUnderLoad(other, partial);

    const passes: PlanTest = async (other, partial) =>
      !(await failsUnderLoad(other, partial)) && failsOver(other, partial);
    progress.onPhase('looking for the cause');

    const [culprit, wayBack] = await Promise.all([
      known.length > 0
        ? undefined
        : findBreakingSetting(context, changes.settings, { fails, passes }),
      runRollback(context, plan, trial, first),
    ]);
    yield { culprit, wayBack, claim: { ...claimOf(wayBack?.problems ?? [], false), holds: true } };
  } else if (rollbackTrials) {
    progress.onPhase('running the rollbacks');
    const { failures, ...found } = await rollbackTrials.runAll(
      steps.flatMap(({ outages }) => outages),
      seeds.slice(0, -1),
    );
    yield { ...found, claim: { ...claimOf(failures, false), holds: true } };
  }
  const evidence = { trial, problems, hasNewClients: after?.hasNewClients ?? true };
  const { texts, mayExplainFailure } = listUncertainties(context, plan, changes, evidence);
  yield { unknowns: texts, claim: claimOf(problems, mayExplainFailure ? 'unknown' : false) };
}

/**
 * Runs the plan with each seed. If some clients never verify their data, reruns it without their data-loss check, which
 * would fail every run.
 */
async function runPlanWithSeeds(given: RehearsalContext, plan: Plan, seeds: readonly number[]) {
  const runs = await runOncePerSeed(given, plan, seeds);
  const { trials } = runs;
  const ended = trials.filter(({ result }) => result.failure?.step === 'end' || result.passed);
  const [first = [], ...others] = ended.map(unverifiedServices);
  const unverified = first.filter((name) => others.every((names) => names.includes(name)));
  return unverified.length === 0 ? runs : runOncePerSeed({ ...given, unverified }, plan, seeds);
}

/** The run with the last seed continues into the rollbacks, which saves one run of the plan. */
async function runOncePerSeed(
  context: RehearsalContext,
  plan: Plan | GeneratedPlan,
  seeds: readonly number[],
) {
  const last = seeds.at(-1)!;
  const rollbackTrials =
    'initial' in plan && context.subject.next ? new RollbackTrials(context, plan, last) : undefined;
  // Do not share the run with `--session`, since session metrics would then include the rollbacks.
  const shares = rollbackTrials && !context.sessionsMs?.length;
  const trials = await Promise.all(
    seeds.map(
      async (seed) =>
        (shares && seed === last && (await rollbackTrials.runWholePlan())) ||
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
