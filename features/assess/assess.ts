/**
 * `quorate assess`: runs a cluster without a fault, then with each single failure, then with the changes that
 * may help. docs/your-cluster.md describes the result.
 */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import { Secrets } from '../../core/redaction/secrets.ts';
import { OrderedScheduler } from '../../core/runner/pool/ordered-scheduler.ts';
import { masterRoleQuorums } from '../../core/scenario/single-points.ts';
import { BROKEN_WITHOUT_FAULT, describeOpenAssumption, openAssumptions } from '../import/index.ts';
import { HostEquivalence, settingsOfHosts } from '../trials/alike.ts';
import { ensureClientHost } from '../trials/client-host.ts';
import type { ClusterDraft } from '../trials/cluster-files.ts';
import { serviceNameOf } from '../trials/services.ts';
import { describeStartTimes, type StartTimes } from '../trials/start-times.ts';
import type { DetectedCluster, UserCluster } from '../trials/target.ts';
import { requireDaemons } from '../trials/target.ts';
import { formatImportantWarnings, ignoredKeys } from '../trials/user-keys.ts';
import { Interrupted, type VariantContext } from '../trials/variant.ts';
import { decideVerdict, describeUnfinishedRuns } from '../trials/verdict.ts';
import { standInOfAll } from '../trials/working-services.ts';
import { accountOf } from './account.ts';
import { type AdviceOptions, proposeChanges } from './advice/advice.ts';
import { measureMargins } from './advice/tolerances.ts';
import type { Assessment, FailureTable, Row, StatedLimit } from './assessment.ts';
import { claimsOf } from './comparison/claims.ts';
import { type AcceptedRisk, resolveRisks, withAcceptance } from './comparison/policy.ts';
import { isBrokenEitherWay } from './rows/alternatives.ts';
import { type BaselineOptions, findBaseline } from './rows/baseline.ts';
import {
  namesOfFailure,
  possibleFailures,
  type SingleFailure,
  singleFailures,
} from './rows/failures.ts';
import { listRisks } from './rows/known-bugs.ts';
import { compareOutcomes } from './rows/outcome.ts';
import { podAssumptions } from './rows/pod-rows.ts';
import { withReleases } from './rows/releases.ts';
import { createTrials, MIN_RUNS, type RowTrial } from './rows/row-trial.ts';
import {
  deployedServices,
  fewerHosts,
  pluginsWithMasters,
  unmeasuredServiceNotes,
} from './scope.ts';

const NO_FAULT = { name: 'no fault', alike: [], singlePoints: [] };
/** An average, for the progress. */
const FURTHER_RUNS_OF_FAILING_ROW = 3;
const SYSTEMD_REMARK =
  ' This counts towards an outage only if `systemd` or a restart policy restarts them.';

export interface AssessOptions
  extends Omit<BaselineOptions, 'client' | 'guesses' | 'assumed' | 'reread' | 'ignoredKeys'>,
    Omit<AdviceOptions, 'onPhase' | 'accepted'> {
  /** Selects failures by their names. */
  readonly only: { readonly text: string; test(name: string): boolean } | undefined;
  /** Simulate all workers, even if many are equivalent. */
  readonly allHosts: boolean;
  readonly startTimes: StartTimes;
  readonly limitReasons: readonly StatedLimit[];
  readonly acceptedRisks: readonly AcceptedRisk[];
  readonly measuresMargins: boolean;
  readonly givesAdvice: boolean;
  readonly jobs: number;
  readonly isInterrupted: () => boolean;
}

export interface AssessProgress extends Pick<AdviceOptions, 'onPhase'> {
  onClusterDetected(detected: DetectedCluster & Pick<Assessment, 'account'>): void | Promise<void>;
  onRow(row: Row, number: number, total: number): void;
  /** Called if rows fail and more runs follow. */
  onTable(table: FailureTable): Promise<void>;
}

export interface AssessResult {
  readonly assessment: Assessment;
  /** The generated cluster and scenario files: path relative to the root -> text. */
  readonly files: ReadonlyMap<string, string>;
}

/** @throws QuorateError assess/… */
export async function assess(
  target: UserCluster,
  context: VariantContext,
  options: AssessOptions,
  progress: AssessProgress,
): Promise<AssessResult> {
  const { cluster: original, path, source } = target;
  const { model, registry } = original;
  requireDaemons(target);
  const rackOf = (host: string) => target.hosts.find(({ name }) => name === host)?.rack;
  const { client, everyHost } = ensureClientHost(model.hosts);
  const likeness = new HostEquivalence(everyHost, registry.plugins, model.restartPolicies);
  const few = fewerHosts(target, likeness, rackOf, options.allHosts);
  const whole: ClusterDraft = {
    original,
    hosts: everyHost,
    secrets: new Secrets(),
    edits: [],
    startTimes: options.startTimes,
    restartPolicies: model.restartPolicies,
  };
  const small = { ...whole, hosts: everyHost.filter(({ name }) => !few.leftOut.has(name)) };
  const layout = {
    cluster: { name: model.name, hosts: small.hosts },
    everyHost,
    client,
    registry,
    likeness,
    rackOf,
    pods: target.pods,
    assumed: target.assumed,
    masters: [...masterRoleQuorums(registry.plugins).keys()],
  };
  const possible = possibleFailures(layout);
  selectFailures(possible, options.only);
  const stated = resolveRisks(
    options.acceptedRisks,
    possible.flatMap(namesOfFailure),
    deployedServices(original),
  );
  const judged = (row: Row) => {
    const names = possible.filter(({ name }) => name === row.name).flatMap(namesOfFailure);
    return withAcceptance(
      row,
      stated.filter(({ failure }) => names.includes(failure)),
    );
  };
  const ignored = ignoredKeys(original);
  const baselineOptions = {
    ...options,
    client,
    guesses: target.guesses,
    assumed: target.assumed,
    reread: target.reread,
    ignoredKeys: ignored.ofRecovery.map(({ key }) => key),
  };
  // Start the baseline first: it collects the secrets in the files, which the messages below must hide.
  const finding = findBaseline(context, small, baselineOptions);
  const own = [
    ...few.assumptions,
    ...unmeasuredServiceNotes(target),
    ...podAssumptions(model.hosts, target.pods),
    describeStartTimes(options.startTimes, SYSTEMD_REMARK),
  ];
  const assumptions = [...target.assumptions.map((text) => whole.secrets.inMessage(text)), ...own];
  const account = accountOf(target, layout, possible, options.only?.text);
  const detected = { path, source, hosts: target.hosts, assumptions, account };
  const [first] = await Promise.all([
    finding.catch(unlessInterrupted),
    progress.onClusterDetected(detected),
  ]);
  const { baseline, broken = [], files = [] } = first ?? {};
  const working = registry.plugins.filter(
    (plugin) => !broken.some(({ service }) => service === serviceNameOf(plugin)),
  );
  const all = baseline
    ? singleFailures({
        ...layout,
        leaders: await baseline.leaders(options.seed),
        masters: [...masterRoleQuorums(working).keys()],
      })
    : [];
  // If only rows of a broken service are selected, the report says why it is broken.
  const failures = selectFailures(all, options.only, broken.length > 0);
  const trials = await runRows(createTrials(failures, baseline!), options, progress);
  const { seed, uptime, limitMs, serviceLimitsMs, limitReasons, waitMs, only } = options;
  const table = trials.map(rowSoFar).map(judged);
  const accepted = new Set(table.flatMap((row) => (row.accepted === undefined ? [] : row.name)));
  const withoutFault = baseline && { ...NO_FAULT, ...baseline.outcome };
  const services = baseline?.setting.services.map(({ name }) => name) ?? [];
  const advises =
    options.givesAdvice && trials.length === failures.length && !options.isInterrupted();
  if (advises && table.some(({ holds, name }) => !holds && !accepted.has(name)))
    await progress.onTable({
      rows: worstFirst(table),
      withoutFault,
      services,
      limitMs,
    });
  const advice = await (baseline && advises
    ? proposeChanges(trials, baseline, { ...options, accepted, onPhase: progress.onPhase }).catch(
        unlessInterrupted,
      )
    : undefined);
  if (options.measuresMargins) progress.onPhase('measuring the margins');
  const margins = await (baseline && options.measuresMargins
    ? measureMargins(baseline).catch(unlessInterrupted)
    : undefined);
  const { rows: advised, changes = [], files: changed = [], ...more } = advice ?? {};
  const rows = advised?.map(judged) ?? table;
  const doubts = openAssumptions(target.assumed, BROKEN_WITHOUT_FAULT);
  const isSure =
    broken.some(({ isNotSimulated }) => !isNotSimulated) &&
    (await isBrokenEitherWay(doubts, { context, draft: small }, baselineOptions).catch(
      unlessInterrupted,
    ));
  const interrupted = options.isInterrupted();
  const withMasters = new Set(pluginsWithMasters(original).map(serviceNameOf));
  const notRun = [...withMasters].filter((name) => !services.includes(name));
  const failsAtRest = broken.length > 0 || withoutFault?.holds === false;
  const standIn = withoutFault?.holds === false ? undefined : standInOfAll(broken);
  const assumed = failsAtRest && !isSure && (doubts[0] ?? standIn);
  const doubt = assumed && {
    unknownWithoutFault: whole.secrets.inMessage(describeOpenAssumption(assumed)),
  };
  const claims = claimsOf({ account, broken, withoutFault, rows, interrupted, ...doubt });
  const { status, otherHarms } =
    baseline?.variant.verdict(claims) ?? decideVerdict(context.record, claims);
  const unfinishedRuns = describeUnfinishedRuns(context.record);
  const risks = baseline ? listRisks(failures, baseline.setting) : [];
  const assessment: Assessment = {
    passed: status === 'pass',
    interrupted,
    seed,
    ...(uptime && { uptime: { minMs: uptime.min / 1_000, maxMs: uptime.max / 1_000 } }),
    limitMs,
    ...(serviceLimitsMs && { serviceLimitsMs }),
    ...(limitReasons.length > 0 && { limitReasons }),
    waitMs,
    ...detected,
    services,
    broken,
    withoutFault,
    ...doubt,
    rows: worstFirst(rows),
    changes,
    ...more,
    ignoredKeys: ignored,
    warnings: formatImportantWarnings(whole),
    ...(only && { only: { text: only.text, skipped: all.length - failures.length } }),
    ...(notRun.length > 0 && { notRun }),
    ...(interrupted && options.givesAdvice && !advice && { isAdviceIncomplete: true }),
    ...(margins && { margins }),
    ...(baseline && { settings: settingsOfHosts(baseline.setting.cluster.hosts) }),
    ...(otherHarms.length > 0 && { otherHarms }),
    ...(unfinishedRuns.length > 0 && { unfinishedRuns }),
    ...(risks.length > 0 && { risks }),
    ...(!options.givesAdvice && { isAdviceSkipped: true }),
  };
  const generated = new Map([...files, ...(baseline?.variant.files ?? []), ...changed]);
  return {
    assessment: withReleases(assessment, original),
    // Rows save their scenarios as their runs end, which must not show in a page.
    files: new Map([...generated].sort(([a], [b]) => (a < b ? -1 : 1))),
  };
}

function worstFirst(rows: readonly Row[]): Row[] {
  return rows.toSorted((a, b) => compareOutcomes(b, a));
}

/** @throws QuorateError assess/no-such-failure */
function selectFailures(
  all: readonly SingleFailure[],
  only: AssessOptions['only'],
  mayBeEmpty = false,
): SingleFailure[] {
  if (!only || all.length === 0) return [...all];
  // The other hosts of a row count only if no row has the text, so that a short text selects no more than it shows.
  const named = all.filter(({ name }) => only.test(name));
  const selected =
    named.length > 0
      ? named
      : all.filter(({ otherNames }) => otherNames?.some((name) => only.test(name)));
  if (selected.length > 0 || mayBeEmpty) return selected;
  const names = formatList(all.map(({ name }) => name));
  throw new QuorateError('assess/no-such-failure', { text: only.text, names });
}

/** Gets a pass or fail for every row first, then simulates long outages to their end. Returns the decided rows. */
async function runRows(
  trials: readonly RowTrial[],
  { jobs }: AssessOptions,
  progress: AssessProgress,
): Promise<RowTrial[]> {
  progress.onPhase('testing each failure', MIN_RUNS * trials.length);
  const inFlight = new OrderedScheduler({
    count: trials.length,
    // Queue one more job than there are threads, so that no thread idles while a scenario loads.
    jobs: jobs + 1,
    begin: (at) => trials[at]!.decide().catch(unlessInterrupted),
    isLast: (trial) => trial === undefined,
  });
  const decided: RowTrial[] = [];
  for (const at of trials.keys()) {
    const trial = await inFlight.take(at)?.report;
    if (!trial) continue;
    decided.push(trial);
    progress.onRow(trial.row, at + 1, trials.length);
  }
  const failing = decided.filter(({ row }) => !row.holds);
  progress.onPhase('looking for worst cases', FURTHER_RUNS_OF_FAILING_ROW * failing.length);
  await Promise.all(decided.map((trial) => trial.finish().catch(unlessInterrupted)));
  return decided;
}

/** Returns a trial's row. Clears `needsOperator` if the trial was interrupted, since the clients might yet recover. */
function rowSoFar({ row, isFinished }: RowTrial): Row {
  if (isFinished) return row;
  const cells = row.cells.map((cell) => ({ ...cell, needsOperator: false }));
  const note = 'This run was interrupted, so the outages may be longer.';
  return { ...row, cells, scenarios: [], notes: [...row.notes, note] };
}

function unlessInterrupted(error: unknown): undefined {
  if (error instanceof Interrupted) return undefined;
  throw error;
}
