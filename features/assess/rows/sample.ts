/** Runs one attempt: a single failure, with a given seed and fault time. */

import type { ScenarioResult } from '../../../core/result/result.ts';
import {
  type Diagnostic,
  diagnostic,
  diagnosticId,
  noteFields,
  notesOf,
} from '../../trials/diagnostic.ts';
import { violationsOfKind } from '../../trials/facts.ts';
import type { Evidence } from '../../trials/failure-modes.ts';
import { isSevere } from '../../trials/harm.ts';
import { highestLimitOf, limitOf } from '../../trials/limits.ts';
import type { Leaders, TrialDaemon } from '../../trials/measurements.ts';
import { leadersAt, processesAt } from '../../trials/measurements.ts';
import type { TrialOutput } from '../../trials/runner.ts';
import type { Cell, RowOutcome } from '../assessment.ts';
import type { Baseline } from './baseline.ts';
import { collectFailureEvidence } from './evidence.ts';
import type { Injection } from './failures.ts';
import { missedRoles, nextTarget } from './missed-leaders.ts';
import {
  compareOutcomes,
  daemonsDownAt,
  faultTimeMs,
  hasLoss,
  outcomeFromResult,
} from './outcome.ts';
import { inPhase, problemFields, problemsOf } from './problems.ts';
import {
  attemptSeed,
  configForAttempt,
  dependsOn,
  faultScenario,
  hasSetupSteps,
  isTemporaryFault,
  REPAIR_AFTER_MS,
  type RowAttempt,
  type TrialConfig,
} from './scenarios.ts';
import { findTakeover } from './takeover.ts';

export interface AttemptResult {
  readonly attempt: RowAttempt;
  /** The attempt that actually ran. It differs from `attempt` if the first run missed a leader and was retried. */
  readonly executed: RowAttempt;
  /** The roles whose leader the fault should have hit, but did not. */
  readonly missed: readonly string[];
  readonly leadersAtFault: Leaders;
  /** Explains why the worst-case timing could not be used, if so. */
  readonly timingNotes: readonly Diagnostic[];
  /** The leaders that the scenario was built for. Undefined if the worst-case timing could not be set up. */
  readonly leaders: Leaders | undefined;
  /** The run's outcome. Its scenario paths are empty, since the scenario is not saved yet. */
  readonly outcome: RowOutcome;
  /** For each cell, the facts that failure modes are matched against. */
  readonly evidence: readonly Evidence[];
  /** One per cell. False if the run left out that service's clients because the fault cannot affect it. */
  readonly wasMeasured: readonly boolean[];
  /** The run was ended early while clients were still waiting, so their outages are lower bounds. */
  readonly isCutShort: boolean;
  /** One per cell. True if its clients had not recovered when the run ended. */
  readonly isWaiting: readonly boolean[];
  /** The daemons that an operator would find down. */
  readonly downAtRepair: readonly TrialDaemon[];
}

/** How a run was set up. */
interface RunSetup extends Pick<AttemptResult, 'attempt' | 'leaders' | 'timingNotes'> {
  readonly waitMs: number;
}

/** How far a short run extends past the outage limit. Covers the recovery check's 45 s delay and client think time. */
const VERDICT_SLACK_MS = 75_000;
/** How many seeds may be skipped for missing the worst case, for example when no job runs on the failing host. */
const MAX_SKIPPED_SEEDS = 2;
/** A daemon has come back once it has run for this long. One in a crash loop never has. */
const MIN_UPTIME_MS = 30_000;

/** Runs an attempt only until its verdict is known, since simulating an outage of 20 minutes is expensive. */
export async function runUntilVerdict(
  attempt: RowAttempt,
  baseline: Baseline,
): Promise<AttemptResult> {
  const shortRun = await runSample(attempt, baseline, shortWaitMs(baseline.config));
  // A run can also be truncated by several slow operations, none over the limit. It then needs a full-length run.
  const isDecided =
    !shortRun.isCutShort || shortRun.outcome.cells.some((cell) => cell.needsOperator);
  return isDecided ? shortRun : runUntilRecovery(shortRun.attempt, baseline);
}

/** Clears `needsOperator` for a truncated run, since its waiting clients might still have recovered. */
export function reportedCell(cell: Cell, { isCutShort }: AttemptResult): Cell {
  return isCutShort && cell.needsOperator ? { ...cell, needsOperator: false, isCutShort } : cell;
}

/** How long after the fault a run is cut short. */
export function shortWaitMs(config: TrialConfig): number {
  return Math.min(config.waitMs, highestLimitOf(config, config.services) + VERDICT_SLACK_MS);
}

export function runUntilRecovery(attempt: RowAttempt, baseline: Baseline): Promise<AttemptResult> {
  return runSample(attempt, baseline, baseline.config.waitMs);
}

/** Runs the attempt. If a container loses folders and a service stays down or loses data, runs it with them too. */
async function runSample(
  attempt: RowAttempt,
  baseline: Baseline,
  waitMs: number,
): Promise<AttemptResult> {
  const sample = await runOnTarget(attempt, baseline, waitMs);
  const { config } = baseline;
  const isHarmed = (cell: Cell) => cell.needsOperator || hasLoss(cell);
  const losesFolders = attempt.injection.followUpWithoutLoss && !config.keepsFolders;
  if (!losesFolders || !sample.outcome.cells.some(isHarmed)) return sample;

  const withVolumes = { ...baseline, config: { ...config, keepsFolders: true } };
  const control = await runOnTarget(sample.attempt, withVolumes, waitMs);
  const evidence = sample.evidence.map((ofCell, at) => {
    // A daemon that cannot start without its folders shows their effect, even if something else also stops the service.
    const needsFolders = (role: string) =>
      !ofCell.returnedRoles?.includes(role) && dependsOn(config.services[at]!.plugin, role, config);
    const isBetter =
      !isHarmed(control.outcome.cells[at]!) ||
      control.evidence[at]!.returnedRoles?.some(needsFolders) === true;
    const isDueToLostFolders = isHarmed(sample.outcome.cells[at]!) && isBetter;
    return { ...ofCell, facts: { ...ofCell.facts, isDueToLostFolders } };
  });
  return { ...sample, evidence };
}

/** If the fault misses a leader, retries on an equivalent host or without the worst-case timing. */
async function runOnTarget(
  attempt: RowAttempt,
  baseline: Baseline,
  waitMs: number,
): Promise<AttemptResult> {
  const firstTry = await runWithSetup(attempt, baseline, waitMs);
  if (firstTry.missed.length === 0) return firstTry;

  const isUntimed = firstTry.leaders === undefined;
  const target = nextTarget(attempt.injection, firstTry.leadersAtFault, baseline.config);
  if (!target && !isUntimed) return firstTry;

  const retry = { ...firstTry.attempt, injection: target ?? attempt.injection, isUntimed };
  const secondTry = await runWithSetup(retry, baseline, waitMs);
  // Losing a follower can be worse than losing the leader, and a failure must not be dropped.
  if (!firstTry.outcome.holds && compareOutcomes(firstTry.outcome, secondTry.outcome) > 0)
    return { ...firstTry, missed: secondTry.missed };

  const notes = [...firstTry.timingNotes, ...notesOf(secondTry.outcome)];
  return {
    ...secondTry,
    attempt: firstTry.attempt,
    outcome: { ...secondTry.outcome, ...noteFields(notes) },
  };
}

/**
 * Runs the attempt, including the setup steps that move leaders and wait for the worst-case timing. These steps can
 * fail on a healthy cluster. The attempt is then repeated with up to `MAX_SKIPPED_SEEDS` other seeds, and finally
 * without any setup, which `leaders = undefined` requests. An empty map only means that no leader has to move.
 */
async function runWithSetup(
  attempt: RowAttempt,
  baseline: Baseline,
  waitMs: number,
): Promise<AttemptResult> {
  const { variant, config } = baseline;
  const { injection, skipped = 0 } = attempt;
  const leaders: Leaders =
    injection.leads.length > 0 ? await baseline.leaders(attemptSeed(attempt, config)) : new Map();
  const run = await variant.run(faultScenario(attempt, { ...config, waitMs }, leaders));

  // Without setup steps, or after harm, an early failure is the result.
  const { failure } = run.result;
  const isEarly = failure?.exit === 1 && faultTimeMs(run.result) === undefined;
  const isSetupFailure =
    isEarly && !run.harms.some(isSevere) && hasSetupSteps(attempt, config, leaders);
  if (!isSetupFailure)
    return evaluateRun(run, { attempt, leaders, timingNotes: [], waitMs }, baseline);

  if (skipped < MAX_SKIPPED_SEEDS)
    return runWithSetup({ ...attempt, skipped: skipped + 1 }, baseline, waitMs);

  const timingNotes = [otherTimingNote(failure.actual?.split('\n')[0] ?? failure.message)];
  const plainRun = await variant.run(faultScenario(attempt, { ...config, waitMs }, undefined));
  return evaluateRun(plainRun, { attempt, leaders: undefined, timingNotes, waitMs }, baseline);
}

function evaluateRun(
  run: TrialOutput,
  { attempt, leaders, timingNotes, waitMs }: RunSetup,
  baseline: Baseline,
): AttemptResult {
  const { config } = baseline;
  const { injection } = attempt;
  const { result, chart } = run;
  const outcome = outcomeFromResult(run, configForAttempt(attempt, config));
  const faultMs = faultTimeMs(result);
  const wasInjected = faultMs !== undefined;

  // Look 1 ms before the fault, which may itself end a leadership.
  const leadersAtFault = leadersAt(chart, (faultMs ?? 0) - 1);
  const missed = wasInjected ? missedRoles(injection, leadersAtFault) : [];
  const notes = [
    ...timingNotes,
    ...followerNotes(injection, missed),
    ...newNotes(outcome, baseline),
  ];
  const problems = problemsOf(outcome).map((problem) =>
    wasInjected ? problem : inPhase('before-fault', problem),
  );

  const endMs = result.virtualTimeMs;
  const repairMs = Math.min((faultMs ?? 0) + REPAIR_AFTER_MS, endMs);
  const down = daemonsDownAt(endMs, run, config).filter(
    (daemon) => !isEndedByFault(daemon, injection),
  );

  const measuredCells = config.services.map(({ name }) =>
    outcome.cells.find(({ service }) => service === name),
  );
  const cells = config.services.map((service, index) => ({
    ...(measuredCells[index] ?? unaffectedCell(service.name)),
    ...findTakeover(service, injection, run),
    fault: injection.name,
  }));
  const returnedRoles = findReturnedRoles(injection, run);
  const evidence = cells.map((cell, index) => {
    const limitMs = limitOf(config, cell.service);
    const service = config.services[index]!;
    return {
      ...collectFailureEvidence(cell, service, result, injection.fault, limitMs),
      returnedRoles,
    };
  });
  const isWaiting = config.services.map(({ handle }) => hasWaitingClients(handle, result));

  return {
    attempt,
    executed: attempt,
    missed,
    leadersAtFault,
    timingNotes,
    leaders,
    outcome: { ...outcome, cells, ...problemFields(problems), ...noteFields(notes), down },
    evidence,
    wasMeasured: measuredCells.map(Boolean),
    isCutShort: waitMs < config.waitMs && wasInjected && isWaiting.includes(true),
    isWaiting,
    downAtRepair: daemonsDownAt(repairMs, run, config),
  };
}

/** Only a kill or a replacement ends a daemon on a host that stays usable. */
function findReturnedRoles({ fault, hosts, followUp }: Injection, run: TrialOutput): string[] {
  if (fault.fault !== 'kill' && !followUp) return [];

  const endMs = run.result.virtualTimeMs;
  return processesAt(run.chart, endMs - 1)
    .filter(({ host }) => host === hosts[0]!.name)
    .filter(({ state, fromMs }) => state !== 'starting' && fromMs <= endMs - MIN_UPTIME_MS)
    .map(({ role }) => role);
}

function otherTimingNote(reason: string): Diagnostic {
  return diagnostic(
    'assess/other-timing',
    {},
    `The worst-case timing could not be set up (${reason}), so the fault was injected at a different time.`,
  );
}

function followerNotes({ hosts }: Injection, missed: readonly string[]): Diagnostic[] {
  if (missed.length === 0) return [];

  const host = hosts[0]!.name;
  const text = `${host} could not be made the leader (${missed.join(', ')}), so it was tested as a follower.`;
  return [diagnostic('assess/tested-as-follower', { host, roles: missed.join() }, text)];
}

/** Returns the notes that the run without a fault does not have. */
function newNotes(outcome: RowOutcome, baseline: Baseline): Diagnostic[] {
  const baselineIds = notesOf(baseline.outcome).map(diagnosticId);
  return notesOf(outcome).filter((note) => !baselineIds.includes(diagnosticId(note)));
}

/** A passing placeholder for a service that this run left out. The row's first run measures all services. */
function unaffectedCell(service: string): Cell {
  const outage = { outageMs: 0, outage: undefined, needsOperator: false };
  return { service, holds: true, ...outage, lost: {}, scenario: '' };
}

export function hasWaitingClients(handle: string, { failure }: ScenarioResult): boolean {
  const missed = violationsOfKind(failure?.violations ?? [], 'measure');
  return missed.some(({ measure }) => measure === `${handle}.unserved`);
}

/** Whether the fault killed the daemon directly. An exit caused by a pause, partition or full disk does not count. */
function isEndedByFault({ host, role }: TrialDaemon, injection: Injection): boolean {
  // Do not report exits on a follower's host, since the row is named after a different host.
  const exitsByItself = isTemporaryFault(injection) && !injection.isFollower;
  if (exitsByItself || injection.fault.fault === 'disk') return false;
  return injection.hosts.some(({ name }) => name === host) && (injection.role ?? role) === role;
}
