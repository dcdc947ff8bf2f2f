/**
 * `quorate assess`: runs a cluster without a fault, and then works in the order of value. It decides each single
 * failure, groups the failed ones by cause, tests remedies, and confirms them. Only then does it measure the failed
 * rows in full, which cannot make them pass. docs/your-cluster.md describes the result.
 *
 * The result is a table with a "row" for each single failure, and a "cell" for each service in that row. A "trial"
 * (`RowTrial`) does the runs of one row. The row is "decided" once its verdict is known, and "partial" until its worst
 * case has been measured. The "baseline" is the cluster with the services that work without a fault; the other services
 * are "broken".
 */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import { masterRoleQuorums } from '../../core/scenario/single-points.ts';
import {
  BROKEN_WITHOUT_FAULT,
  describeOpenAssumption,
  identifyAssumptions,
  openAssumptions,
} from '../import/index.ts';
import { OrderedScheduler } from '../run/pool/ordered-scheduler.ts';
import { diagnostic, noteFields, notesOf, warningFields } from '../trials/diagnostic.ts';
import { settingsOfHosts } from '../trials/host-equivalence.ts';
import { ROW_NAMES } from '../trials/identifiers.ts';
import { serviceNameOf } from '../trials/services.ts';
import { describeStartTimes, type StartTimes } from '../trials/start-times.ts';
import type { DetectedCluster, UserCluster } from '../trials/target.ts';
import { requireDaemons } from '../trials/target.ts';
import { ignoredKeys, listImportantWarnings } from '../trials/user-keys.ts';
import { Interrupted, type VariantContext } from '../trials/variant.ts';
import { decideVerdict, describeUnfinishedRuns } from '../trials/verdict.ts';
import { standInOfAll } from '../trials/working-services.ts';
import { accountOf } from './account.ts';
import { type AdviceOptions, Adviser, type AssessmentAdvice } from './advice/advice.ts';
import { measureMargins } from './advice/tolerances.ts';
import type {
  Assessment,
  FailureTable,
  Finding,
  NewerDefault,
  Row,
  StatedLimit,
} from './assessment.ts';
import { claimsOf } from './comparison/claims.ts';
import { type AcceptedRisk, resolveRisks, withAcceptance } from './comparison/policy.ts';
import { derivePredictions, type Prediction } from './findings/derive.ts';
import { inOrderOfFindings, untested, verifyFindings } from './findings/verify.ts';
import { isBrokenInAllAlternatives } from './rows/alternatives.ts';
import {
  type Baseline,
  type BaselineOptions,
  type BaselineResult,
  findBaseline,
} from './rows/baseline.ts';
import { listCauses, withConfirmations } from './rows/causes.ts';
import {
  namesOfFailure,
  possibleFailures,
  type SingleFailure,
  singleFailures,
} from './rows/failures.ts';
import { listRisks } from './rows/known-bugs.ts';
import { compareOutcomes, truthOfOutcome } from './rows/outcome.ts';
import { podAssumptions } from './rows/pod-rows.ts';
import { testNewerReleases, withReleases } from './rows/releases.ts';
import { createTrials, MIN_RUNS, type RowTrial } from './rows/row-trial.ts';
import {
  chooseSimulatedCluster,
  deployedServices,
  pluginsWithMasters,
  type SimulatedCluster,
  unmeasuredServiceNotes,
} from './scope.ts';

const NO_FAULT = { name: ROW_NAMES.noFault, alike: [], singlePoints: [] };
/** An average, used only to estimate progress. */
const FURTHER_RUNS_OF_FAILING_ROW = 3;
const SYSTEMD_NOTE =
  ' This counts towards an outage only if `systemd` or a restart policy restarts them.';

export interface AssessOptions
  extends Omit<
      BaselineOptions,
      'client' | 'guesses' | 'assumed' | 'reread' | 'ignoredKeys' | 'pods' | 'keepsFolders'
    >,
    Omit<AdviceOptions, keyof AssessProgress> {
  /** Selects failures by their names. */
  readonly only: { readonly text: string; test(name: string): boolean } | undefined;
  /** Simulate all workers, even if many are equivalent. */
  readonly allHosts: boolean;
  readonly startTimes: StartTimes;
  readonly limitReasons: readonly StatedLimit[];
  readonly acceptedRisks: readonly AcceptedRisk[];
  readonly measuresMargins: boolean;
  readonly givesAdvice: boolean;
  /** Stop once the remedies are confirmed. */
  readonly isQuick: boolean;
  readonly jobs: number;
  readonly isInterrupted: () => boolean;
}

export interface AssessProgress
  extends Pick<AdviceOptions, 'onPhase' | 'onFixTested' | 'onFixesConfirmed'> {
  onClusterDetected(detected: FaultFreeResult['detected']): void | Promise<void>;
  /** Called once the rows have contradicted a finding. */
  onWithdrawn?(finding: Finding): void;
  onRow(row: Row, number: number, total: number): void;
  /** Called at the first failed row, after the first run of each row, and again when all rows are decided. */
  onCauses(table: FailureTable): Promise<void>;
  onSearch(): void;
}

export interface AssessResult {
  readonly assessment: Assessment;
  /** The generated cluster and scenario files: path relative to the root -> text. */
  readonly files: ReadonlyMap<string, string>;
}

/** What is known before the first run. */
interface Setup extends SimulatedCluster {
  readonly target: UserCluster;
  readonly context: VariantContext;
  readonly options: AssessOptions;
  readonly baselineOptions: BaselineOptions;
  /** The rows that the cluster can have, for any choice of leaders. */
  readonly possible: readonly SingleFailure[];
  readonly predictions: readonly Prediction[];
  readonly acceptedRisks: readonly AcceptedRisk[];
}

interface FaultFreeResult extends BaselineResult {
  readonly detected: DetectedCluster & Pick<Assessment, 'account' | 'findings'>;
}

interface TestedFailures {
  readonly failures: readonly SingleFailure[];
  /** `failures`, and those that `--only` has excluded. */
  readonly candidates: readonly SingleFailure[];
  /** Fewer than `failures` after an interruption. */
  readonly trials: readonly RowTrial[];
}

interface Results {
  readonly rows: readonly Row[];
  readonly advice?: AssessmentAdvice | undefined;
  readonly isAdviceComplete: boolean;
}

interface Measurements extends Results {
  readonly faultFree: FaultFreeResult;
  readonly tested: TestedFailures;
  readonly margins: Assessment['margins'];
  readonly unknownWithoutFault: string | undefined;
}

/** @throws QuorateError assess/… */
export async function assess(
  target: UserCluster,
  context: VariantContext,
  options: AssessOptions,
  progress: AssessProgress,
): Promise<AssessResult> {
  requireDaemons(target);
  const setup = prepare(target, context, options);
  const faultFree = await runWithoutFault(setup, progress);
  const { baseline } = faultFree;
  const tested = await runFailures(setup, faultFree, progress);
  const results: Results = baseline
    ? await examineFailedRows(setup, baseline, tested.trials, progress)
    : { rows: [], isAdviceComplete: false };

  const margins = baseline && (await findMargins(baseline, options, progress));
  const unknownWithoutFault = await findAssumptionBehindBaselineFailure(setup, faultFree);
  const assessment = conclude(setup, {
    ...results,
    faultFree,
    tested,
    margins,
    unknownWithoutFault,
  });
  const generated = new Map([
    ...faultFree.files,
    ...(baseline?.variant.files ?? []),
    ...(results.advice?.files ?? []),
  ]);

  return {
    assessment: withReleases(assessment, target.cluster),
    // Rows save their scenarios in completion order, so sort them to keep the HTML report deterministic.
    files: new Map([...generated].sort(([a], [b]) => (a < b ? -1 : 1))),
  };
}

/** Rejects a wrong name in the options before anything runs. @throws QuorateError assess/… */
function prepare(target: UserCluster, context: VariantContext, options: AssessOptions): Setup {
  const cluster = chooseSimulatedCluster(target, options);
  const possible = possibleFailures(cluster.layout);
  selectFailures(possible, options.only);

  const acceptedRisks = resolveRisks(
    options.acceptedRisks,
    possible.flatMap(namesOfFailure),
    deployedServices(target.cluster),
  );

  const baselineOptions: BaselineOptions = {
    ...options,
    client: cluster.layout.client,
    guesses: target.guesses,
    assumed: target.assumed,
    reread: target.reread,
    pods: target.pods,
    ignoredKeys: ignoredKeys(target.cluster).ofRecovery.map(({ key }) => key),
  };
  const predictions = derivePredictions(target, cluster.layout);
  return {
    ...cluster,
    target,
    context,
    options,
    possible,
    predictions,
    acceptedRisks,
    baselineOptions,
  };
}

async function runWithoutFault(setup: Setup, progress: AssessProgress): Promise<FaultFreeResult> {
  // Start the baseline first: it collects the secrets in the files, which the description must hide.
  const baselineSearch = findBaseline(setup.context, setup.draft, setup.baselineOptions);
  const detected = describeCluster(setup);
  const [baselineResult] = await Promise.all([
    baselineSearch.catch(unlessInterrupted),
    progress.onClusterDetected(detected),
  ]);
  return { baseline: undefined, broken: [], files: new Map(), ...baselineResult, detected };
}

function describeCluster(setup: Setup): FaultFreeResult['detected'] {
  const { target, options, draft, layout, possible } = setup;
  const assumptions = [
    ...target.assumptions.map((text) => draft.secrets.inMessage(text)),
    ...setup.assumptions,
    ...unmeasuredServiceNotes(target),
    ...podAssumptions(target.cluster.model.hosts, target.pods),
    describeStartTimes(options.startTimes, SYSTEMD_NOTE),
  ];
  const account = accountOf(target, layout, possible, options.only?.text);
  const findings = setup.predictions.map(untested);
  const { path, source, hosts } = target;
  return { path, source, hosts, assumptions, account, findings };
}

/** Runs the selected failures of the services that work. */
async function runFailures(
  setup: Setup,
  { baseline, broken }: FaultFreeResult,
  progress: AssessProgress,
): Promise<TestedFailures> {
  const { layout, options } = setup;
  const workingPlugins = layout.registry.plugins.filter(
    (plugin) => !broken.some(({ service }) => service === serviceNameOf(plugin)),
  );
  const candidates = baseline
    ? singleFailures({
        ...layout,
        leaders: await baseline.leaders(options.seed),
        masters: [...masterRoleQuorums(workingPlugins).keys()],
      })
    : [];

  // If only rows of a broken service are selected, the report says why it is broken.
  const mayBeEmpty = broken.length > 0;
  const failures = selectFailures(candidates, options.only, mayBeEmpty);
  const trials = baseline
    ? await runRows(createTrials(failures, baseline), baseline, setup, progress)
    : [];

  for (const finding of verifyFindings(setup.predictions, trials, candidates))
    if (finding.status === 'withdrawn') progress.onWithdrawn?.(finding);
  return { failures, candidates, trials };
}

function risksOf(row: Row, { possible, acceptedRisks }: Setup): AcceptedRisk[] {
  const names = possible.filter(({ name }) => name === row.name).flatMap(namesOfFailure);
  return acceptedRisks.filter(({ failure }) => names.includes(failure));
}

/** A partial row is never accepted, since its worst case may exceed what the user accepts. */
function applyAcceptedRisks(row: Row, setup: Setup): Row {
  return row.isPartial ? row : withAcceptance(row, risksOf(row, setup));
}

/** Searches for fixes and measures the failed rows in full. If interrupted, returns the results so far. */
async function examineFailedRows(
  setup: Setup,
  baseline: Baseline,
  trials: readonly RowTrial[],
  progress: AssessProgress,
): Promise<Results> {
  const { options } = setup;
  const decided = trials.map((trial) => applyAcceptedRisks(trial.reportedRow, setup));
  const table = tableOf(decided, trials, baseline, options);
  const failing = inOrderOfHarm(trials, table);
  const { onPhase, onFixTested, onFixesConfirmed } = progress;
  const adviser = options.givesAdvice
    ? new Adviser(trials, failing, baseline, { ...options, onPhase, onFixTested, onFixesConfirmed })
    : undefined;

  let newerDefaults: readonly NewerDefault[][] = [];
  let isAdviceComplete = false;
  try {
    if (options.isInterrupted()) throw new Interrupted();

    await progress.onCauses(table);
    if (adviser && failing.length > 0) progress.onSearch();
    await adviser?.findRemedies(table.causes ?? []);

    if (!options.isQuick) {
      onPhase('looking for worst cases', FURTHER_RUNS_OF_FAILING_ROW * failing.length);
      await Promise.all(trials.map((trial) => trial.finish()));
      newerDefaults = await Promise.all(trials.map((trial) => testNewerReleases(trial, baseline)));
      await adviser?.testAlternatives();
    }
    isAdviceComplete = true;
  } catch (error) {
    unlessInterrupted(error);
  }

  const rows = trials.map((trial, at) => ({
    ...applyAcceptedRisks(finalRow(trial, options), setup),
    ...(newerDefaults[at]?.length ? { newerDefaults: newerDefaults[at] } : {}),
  }));
  return { rows, advice: adviser?.adviceFor(rows), isAdviceComplete };
}

/** Returns the trials that do not pass and are not accepted. Unknown rows have no cause, and come last. */
function inOrderOfHarm(
  trials: readonly RowTrial[],
  { causes = [], rows }: FailureTable,
): RowTrial[] {
  const failingRows = rows.filter(({ holds, accepted }) => !holds && accepted === undefined);
  const names = new Set([
    ...causes.flatMap((cause) => cause.rows),
    ...failingRows.map(({ name }) => name),
  ]);
  return [...names].flatMap((name) => trials.filter(({ failure }) => failure.name === name));
}

async function findMargins(
  baseline: Baseline,
  options: AssessOptions,
  progress: AssessProgress,
): Promise<Assessment['margins']> {
  if (!options.measuresMargins) return undefined;
  progress.onPhase('measuring the margins');
  return measureMargins(baseline).catch(unlessInterrupted);
}

/** Describes the assumption that may be why the cluster fails without any fault. */
async function findAssumptionBehindBaselineFailure(
  { target, context, draft, baselineOptions }: Setup,
  { baseline, broken }: FaultFreeResult,
): Promise<string | undefined> {
  const baselineFails = baseline?.outcome.holds === false;
  if (broken.length === 0 && !baselineFails) return undefined;

  const unverified = openAssumptions(target.assumed, BROKEN_WITHOUT_FAULT);
  const isBrokenRegardless =
    broken.some(({ isNotSimulated }) => !isNotSimulated) &&
    (await isBrokenInAllAlternatives(unverified, { context, draft }, baselineOptions).catch(
      unlessInterrupted,
    ));
  if (isBrokenRegardless) return undefined;

  const assumed = unverified[0] ?? (baselineFails ? undefined : standInOfAll(broken));
  return assumed && draft.secrets.inMessage(describeOpenAssumption(assumed));
}

/** Decides the verdict, and assembles the report. */
function conclude(setup: Setup, measurements: Measurements): Assessment {
  const { target, context, options, draft } = setup;
  const { faultFree, tested, advice, margins, unknownWithoutFault } = measurements;
  const { baseline, broken, detected } = faultFree;

  const {
    rows: advisedRows = measurements.rows,
    changes = [],
    files: _,
    ...otherAdvice
  } = advice ?? {};
  const { services, withoutFault, rows, causes } = tableOf(
    advisedRows,
    tested.trials,
    baseline,
    options,
  );

  const interrupted = options.isInterrupted();
  const observed = {
    ...detected,
    assumed: identifyAssumptions(target.assumed, draft.secrets),
    services,
    broken,
    withoutFault,
    ...(unknownWithoutFault && { unknownWithoutFault }),
    rows,
  };

  const servicesWithMasters = new Set(pluginsWithMasters(target.cluster).map(serviceNameOf));
  const notRun = [...servicesWithMasters].filter((name) => !services.includes(name));
  const unfinishedRuns = describeUnfinishedRuns(context.record);
  const risks = baseline ? listRisks(tested.failures, baseline.config) : [];
  const fixes = [
    ...changes,
    ...(advice?.followUpChanges ?? []),
    ...(advice?.structuralChanges ?? []),
  ];
  const fixIds = [...fixes, ...(advice?.decisions ?? [])].map(({ id }) => id);
  const findings = verifyFindings(setup.predictions, tested.trials, tested.candidates, fixIds);
  const claims = claimsOf({ ...observed, findings, interrupted });
  const { status, otherHarms, doubts } = baseline?.variant.verdict(claims) ?? {
    ...decideVerdict(context.record, claims),
    doubts: [],
  };

  const skipped = tested.candidates.length - tested.failures.length;
  const isAdviceIncomplete = interrupted && options.givesAdvice && !measurements.isAdviceComplete;

  return {
    passed: status === 'pass',
    interrupted,
    ...reportedOptions(options),
    ...(target.cluster.model.defaultRestartTimes && { hasDefaultRestartTimes: true }),
    ...observed,
    findings,
    ...(causes && { causes: withConfirmations(causes, fixes) }),
    changes,
    ...otherAdvice,
    ...(options.isQuick && { isQuick: true }),
    ignoredKeys: ignoredKeys(target.cluster),
    ...warningFields(listImportantWarnings(draft)),
    ...(options.only && { only: { text: options.only.text, skipped } }),
    ...(notRun.length > 0 && { notRun }),
    ...(isAdviceIncomplete && { isAdviceIncomplete: true }),
    ...(margins && { margins }),
    ...(baseline && { settings: settingsOfHosts(baseline.config.cluster.hosts) }),
    ...(otherHarms.length > 0 && { otherHarms }),
    ...(unfinishedRuns.length > 0 && { unfinishedRuns }),
    ...(doubts.length > 0 && { doubts }),
    ...(risks.length > 0 && { risks }),
    ...(!options.givesAdvice && { isAdviceSkipped: true }),
  };
}

function reportedOptions(options: AssessOptions) {
  const { seed, uptime, limitMs, serviceLimitsMs, limitReasons, waitMs } = options;
  return {
    seed,
    ...(uptime && { uptime: { minMs: uptime.min / 1_000, maxMs: uptime.max / 1_000 } }),
    limitMs,
    ...(serviceLimitsMs && { serviceLimitsMs }),
    ...(limitReasons.length > 0 && { limitReasons }),
    waitMs,
  };
}

/** @param rows one for each trial, in the same order */
function tableOf(
  rows: readonly Row[],
  trials: readonly RowTrial[],
  baseline: Baseline | undefined,
  { limitMs }: AssessOptions,
): FailureTable {
  const explained = rows.map((row, at) => ({ row, evidence: trials[at]!.evidence }));
  return {
    causes: listCauses(explained, baseline?.modes ?? []),
    rows: worstFirst(rows),
    withoutFault: baseline && { ...NO_FAULT, ...baseline.outcome },
    services: baseline?.config.services.map(({ name }) => name) ?? [],
    limitMs,
  };
}

function worstFirst(rows: readonly Row[]): Row[] {
  return rows.toSorted((a, b) => compareOutcomes(b, a));
}

/** @throws QuorateError assess/no-such-failure */
function selectFailures(
  failures: readonly SingleFailure[],
  only: AssessOptions['only'],
  mayBeEmpty = false,
): SingleFailure[] {
  if (!only || failures.length === 0) return [...failures];

  // Match equivalent hosts only if no row name matches, so that a short filter selects no unexpected rows.
  const named = failures.filter(({ name }) => only.test(name));
  const selected =
    named.length > 0
      ? named
      : failures.filter(({ otherNames }) => otherNames?.some((name) => only.test(name)));
  if (selected.length > 0 || mayBeEmpty) return selected;

  const names = formatList(failures.map(({ name }) => name));
  throw new QuorateError('assess/no-such-failure', { text: only.text, names });
}

/**
 * Returns the rows that were decided before any interruption. One run can fail a row, whereas a pass takes up to six.
 * So each row gets its first run before any gets a second, and most causes are known halfway through.
 */
async function runRows(
  trials: readonly RowTrial[],
  baseline: Baseline,
  setup: Setup,
  progress: AssessProgress,
): Promise<RowTrial[]> {
  const { options } = setup;
  const queue = inOrderOfFindings(trials, setup.predictions);
  const done = new Set<RowTrial>();
  const reportCauses = async () => {
    const failed = [...done].filter(({ row }) => risksOf(row, setup).length === 0);
    const table = tableOf(
      failed.map((trial) => trial.reportedRow),
      failed,
      baseline,
      options,
    );
    await progress.onCauses(table);
    return table.causes!.length > 0;
  };

  let hasReportedCause = false;
  // Applies `decides` to each undecided trial, and reports the rows in order. A job yields true if its row is decided,
  // false if it needs more runs, and undefined if it was interrupted.
  const decideWith = async (decides: (trial: RowTrial) => Promise<boolean>) => {
    const undecided = queue.filter((trial) => !done.has(trial));
    const scheduler = new OrderedScheduler({
      count: undecided.length,
      // Queue one more job than there are threads, so that no thread idles while a scenario loads.
      jobs: options.jobs + 1,
      begin: (at) => decides(undecided[at]!).catch(unlessInterrupted),
      isLast: (isDecided) => isDecided === undefined,
    });

    for (const [at, trial] of undecided.entries()) {
      const isDecided = await scheduler.take(at)?.report;
      if (!isDecided) continue;

      done.add(trial);
      progress.onRow(trial.reportedRow, done.size, trials.length);
      if (!hasReportedCause) hasReportedCause = await reportCauses();
    }
  };

  progress.onPhase('testing each failure', MIN_RUNS * trials.length);
  await decideWith((trial) => trial.screen());

  if (!options.isInterrupted()) {
    await reportCauses();
    await decideWith((trial) => trial.decide().then(() => true));
  }

  const decided = trials.filter((trial) => done.has(trial));
  // Only a failure is final. A pass, an unknown result and an accepted risk need all of their runs.
  const needingAllRuns = decided.filter(
    ({ row }) => truthOfOutcome(row) !== false || risksOf(row, setup).length > 0,
  );
  await Promise.all(needingAllRuns.map((trial) => trial.finish().catch(unlessInterrupted)));
  return decided;
}

function finalRow(trial: RowTrial, { isInterrupted }: AssessOptions): Row {
  if (trial.isFinished) return trial.row;
  const row = trial.savePartialRow();
  if (!isInterrupted()) return row;
  const note = diagnostic(
    'assess/interrupted',
    {},
    'This run was interrupted, so the outages may be longer.',
  );
  return { ...row, ...noteFields([...notesOf(row), note]) };
}

function unlessInterrupted(error: unknown): undefined {
  if (error instanceof Interrupted) return undefined;
  throw error;
}
