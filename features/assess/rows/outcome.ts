/**
 * Converts the result of a run to the cells of a row, and compares outcomes.
 *
 * A cell holds one service's outage and data loss. A "problem" is anything else that fails the row, such as a violated
 * invariant or an expired session. What a cell already shows is not repeated as a problem.
 */

import { english, identityOf, isMessage, messageAt } from '../../../core/base/errors/message.ts';
import { unique, uniqueBy } from '../../../core/base/util/lists.ts';
import type { Truth } from '../../../core/base/util/truth.ts';
import { COMMAND_NOT_IN_RELEASE } from '../../../core/result/caveats.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { CaveatResult, ScenarioResult } from '../../../core/result/result.ts';
import { readNotes } from '../../../core/result/stored-notes.ts';
import { isHistoryUndecided } from '../../../core/result/verdict.ts';
import { isStartGap, scriptIncomplete } from '../../../core/rules/commands/script-incomplete.ts';
import { consequenceOf } from '../../../report/summary/short-notes.ts';
import type { RunOutput } from '../../run/pool/run-pool.ts';
import {
  type Diagnostic,
  diagnostic,
  diagnosticOfCaveat,
  noteFields,
  notesOf,
} from '../../trials/diagnostic.ts';
import { unfinishedReason } from '../../trials/facts.ts';
import { type Harm, isSevere, largestHarms } from '../../trials/harm.ts';
import { limitOf } from '../../trials/limits.ts';
import {
  countLosses,
  measuresOf,
  processesAt,
  type TrialDaemon,
} from '../../trials/measurements.ts';
import type { TrialOutput } from '../../trials/runner.ts';
import type { TestedService } from '../../trials/services.ts';
import {
  describeExpiry,
  failedByExpiry,
  readSessions,
  type SessionResult,
  worstSessions,
} from '../../trials/sessions.ts';
import type { Cell, FailureTable, Row, RowOutcome } from '../assessment.ts';
import { problemFields, problemOfHarm, problemsOf, type RowProblem } from './problems.ts';
import type { TrialConfig } from './scenarios.ts';
import { type Unknown, unknownBecause } from './unknown.ts';
import { unknownReason } from './wordings.ts';

/** Converts a run's result to an outcome. `file` is the scenario's path, if the scenario was saved. */
export function outcomeFromResult(
  { result, harms }: Pick<TrialOutput, 'result' | 'harms'>,
  config: TrialConfig,
  file = '',
): RowOutcome {
  const { passed, caveats = [] } = result;
  const cells = config.services.map((service) => cellOf(service, result, config, file));
  const severeHarms = harms.filter(isSevere);
  const sessions = readSessions(result, config.sessionsMs);
  const undeclaredCaveats = caveats.filter((caveat) => !isDeclaredBug(caveat, config));

  const harmsToReport = severeHarms.filter(
    (harm) => !isRunFailure(harm, result) && !isInCells(harm, cells, config),
  );
  const problems = [
    ...sessionProblems(sessions),
    ...failureProblems(result, cells, config),
    ...harmsToReport.map(problemOfHarm),
    ...bugProblems(undeclaredCaveats),
  ];

  const notedCaveats = undeclaredCaveats.filter((caveat) => needsNote(caveat, config));
  const notModelled = notedCaveats
    .filter(({ kind }) => kind === 'not-modelled')
    .flatMap(({ name }) => name.split('=', 1));

  return {
    holds: passed && problems.length === 0 && severeHarms.length === 0,
    cells,
    ...problemFields(problems),
    ...noteFields([
      ...notedCaveats.map((caveat) => diagnosticOfCaveat(caveat)),
      ...scriptNotes(result),
    ]),
    ...(notModelled.length > 0 && { notModelled }),
    scenarios: [file],
    ...(unfinishedReason(result) !== undefined && { isUnfinished: true }),
    ...(sessions.length > 0 && { sessions }),
    ...(severeHarms.length > 0 && { harms: severeHarms }),
  };
}

function sessionProblems(sessions: readonly SessionResult[]): RowProblem[] {
  return sessions
    .filter(({ expired }) => expired === true)
    .map((session) => ({
      kind: 'session',
      of: `${session.requestedMs} ms`,
      text: describeExpiry(session),
    }));
}

/** Returns the run's failure as a problem, unless a cell or an expired session already shows it. */
function failureProblems(
  result: ScenarioResult,
  cells: readonly Cell[],
  config: TrialConfig,
): RowProblem[] {
  const { failure, steps } = result;
  if (!failure || isHistoryUndecided(failure) || failedByExpiry(result, config.sessionsMs))
    return [];

  const isFailedCheck = failure.kind === 'expectation';
  if (isFailedCheck && failure.step !== undefined && cells.some(isMeasuredFailure)) return [];

  // All failed checks have the same message, so only the step tells them apart.
  const step = steps.find(({ path }) => path === failure.step);
  const stepName = step?.name ?? (isFailedCheck ? step?.title : undefined);
  const text = stepName ? `${stepName}: ${failure.message}` : failure.message;
  return [{ kind: 'failure', of: `${failure.kind} ${stepName ?? failure.by}`, text }];
}

function bugProblems(caveats: readonly CaveatResult[]): RowProblem[] {
  return caveats
    .filter(({ isCertain }) => isCertain)
    .map(({ name, text }) => ({ kind: 'known-bug', of: name, text }));
}

/** known-bugs.ts reports such bugs from the release and the fault, whether or not a run hits them. */
function isDeclaredBug({ name }: CaveatResult, { registry }: TrialConfig): boolean {
  return registry.plugins.some(({ service }) => service?.knownBugs?.[name]);
}

function needsNote(caveat: CaveatResult, { ignoredKeys }: TrialConfig): boolean {
  // Quorate generated the commands, so one that the release lacks is not the user's concern.
  if (consequenceOf(caveat)?.code === COMMAND_NOT_IN_RELEASE) return false;
  return !caveat.isCertain && !ignoredKeys.includes(caveat.name);
}

/** A gap of the start stage would repeat the note that a daemon gets when a row restarts it. */
function scriptNotes(result: ScenarioResult): Diagnostic[] {
  return readNotes(result)
    .filter((note) => note.code === scriptIncomplete.code && !isStartGap(note))
    .map(({ code, subject, message }) => {
      const { name = '' } = isMessage(message) ? message.facts : {};
      return diagnostic(code, { program: subject, name }, `${subject}: ${english(message)}.`);
    });
}

/** Whether the harm is already reported as the run's failure. */
function isRunFailure({ kind }: Harm, { failure }: ScenarioResult): boolean {
  const isDefectInCode = kind === 'crash' && failure?.exit === 3;
  return kind === 'invariant' || isDefectInCode;
}

export function isInCells(
  { of }: Harm,
  cells: readonly Cell[],
  { services }: TrialConfig,
): boolean {
  return cells.some(({ lost = {} }, at) =>
    Object.keys(lost).some((measure) => of === `${services[at]!.handle}.${measure}`),
  );
}

/** An outcome is unknown if only cells that depend on a missing fact keep it from holding. */
export function truthOfOutcome({ holds, cells, problems, isUnplayed }: RowOutcome): Truth {
  if (holds) return true;
  if (isUnplayed) return 'unknown';

  const hasFailedCell = cells.some((cell) => !cell.holds && !cell.unknown);
  if (hasFailedCell || problems.length > 0) return false;
  return cells.some(({ unknown }) => unknown) ? 'unknown' : false;
}

/** Returns the failure rows plus the fault-free run, which can fail too. */
export function allRows({ rows, withoutFault }: FailureTable): Row[] {
  return withoutFault ? [...rows, withoutFault] : [...rows];
}

function cellOf(
  service: TestedService,
  result: ScenarioResult,
  config: TrialConfig,
  file: string,
): Cell {
  const limitMs = limitOf(config, service.name);
  const { 'longest-outage': measure, 'longest-gap': gap } = measuresOf(service, result);
  const outageMs = measure && measure.value / 1_000;
  const missesLimit = outageMs === undefined || outageMs > limitMs;
  const lost = countLosses(service, result);
  const unknown =
    !missesLimit &&
    !lost &&
    isHistoryUndecided(result.failure) &&
    describeUndecided(result.failure!);

  return {
    service: service.name,
    holds: !missesLimit && !hasLoss({ lost }) && !unknown,
    ...unknown,
    outageMs,
    ...(gap && !gap.isOpen && { gapMs: gap.value / 1_000 }),
    ...(limitMs !== config.limitMs && { limitMs }),
    needsOperator: missesLimit && measure?.isOpen === true,
    lost,
    outage: result.failure?.outages?.find(({ workload }) => workload === service.handle),
    scenario: file,
  };
}

function describeUndecided(failure: Failure): Unknown {
  const cause = identityOf(messageAt(failure, 'message'));
  return unknownBecause(unknownReason('undecided', { cause, detail: failure.message }));
}

export function hasLoss({ lost = {} }: Pick<Cell, 'lost'>): boolean {
  return Object.keys(lost).length > 0;
}

/** Returns the cell's outage, or Infinity if the clients did not recover or never worked. */
export function outageLengthMs({ needsOperator, outageMs = Infinity }: Cell): number {
  return needsOperator ? Infinity : outageMs;
}

function isMeasuredFailure({ holds, outageMs }: Cell): boolean {
  return !holds && outageMs !== undefined;
}

/** Returns a positive number if `a` is worse than `b`. */
export function compareCells(a: Cell, b: Cell): number {
  return Number(hasLoss(a)) - Number(hasLoss(b)) || compareOutages(a, b);
}

export function compareOutages(a: Cell, b: Cell): number {
  return Number(a.needsOperator) - Number(b.needsOperator) || (a.outageMs ?? 0) - (b.outageMs ?? 0);
}

/** Merges the outcomes of several runs, keeping the worst cell for each service. */
export function mergeWorstOutcomes(outcomes: readonly RowOutcome[]): RowOutcome {
  const cells = outcomes[0]!.cells.map((_, at) =>
    mergeWorstCells(outcomes.map((outcome) => outcome.cells[at]!)),
  );
  const notModelled = unique(outcomes.flatMap((outcome) => outcome.notModelled ?? []));
  const sessions = worstSessions(outcomes.flatMap((outcome) => outcome.sessions ?? []));
  const down = outcomes.flatMap((outcome) => outcome.down ?? []);
  const harms = largestHarms(outcomes.flatMap((outcome) => outcome.harms ?? []));

  return {
    holds: outcomes.every(({ holds }) => holds),
    cells,
    ...problemFields(outcomes.flatMap(problemsOf)),
    ...(notModelled.length > 0 && { notModelled }),
    ...noteFields(outcomes.flatMap(notesOf)),
    scenarios: unique(outcomes.flatMap(({ scenarios }) => scenarios)),
    ...(outcomes.some(({ isUnfinished }) => isUnfinished) && { isUnfinished: true }),
    ...(harms.length > 0 && { harms }),
    ...(sessions.length > 0 && { sessions }),
    ...(down.length > 0 && { down: uniqueBy(down, ({ host, role }) => `${host} ${role}`) }),
  };
}

/**
 * A cell's parts can come from different runs. Its outage is the longest. For `lost`, a loss outranks unverified data
 * (undefined), which outranks intact data (`{}`). The cell is unknown only if no run has definitely failed it.
 */
function mergeWorstCells(cells: readonly Cell[]): Cell {
  const longest = cells.toSorted((a, b) => compareOutages(b, a))[0]!;
  const { unknown: _unknown, doubts: _doubts, ...measured } = longest;
  const { lost } = cells.find(hasLoss) ?? cells.find((cell) => !cell.lost) ?? longest;

  const failing = cells.filter(({ holds }) => !holds);
  const unknownCell = failing.every((cell) => cell.unknown) ? failing[0] : undefined;
  const { unknown, doubts } = unknownCell ?? {};

  return {
    ...measured,
    lost,
    holds: failing.length === 0,
    ...(unknown && { unknown }),
    ...(doubts && { doubts }),
  };
}

/** Positive if `a` is worse. Ranks by lost data, then need for an operator, problems, and outage length. */
export function compareOutcomes(a: RowOutcome, b: RowOutcome): number {
  const severityOfB = severityOf(b);
  const differences = severityOf(a).map((value, at) => value - severityOfB[at]!);
  return differences.find((difference) => difference !== 0) ?? 0;
}

/** The figures by which outcomes are ranked, the most important first. */
function severityOf({ holds, cells, problems }: RowOutcome): number[] {
  return [
    Number(!holds),
    cells.filter(hasLoss).length,
    cells.filter(({ needsOperator }) => needsOperator).length,
    problems.length,
    cells.reduce((sum, { outageMs = 0 }) => sum + outageMs, 0),
  ];
}

/** Returns the start time of the fault, or undefined if the run ended before it. Faults in a group only prepare it. */
export function faultTimeMs({ steps }: ScenarioResult): number | undefined {
  return steps.find(
    ({ verb, setup, depth, passed }) => verb === 'fault' && !setup && depth === 0 && passed,
  )?.startMs;
}

/** Returns the daemons that ran before the fault but are down at `timeMs`, in start order. */
export function daemonsDownAt(
  timeMs: number,
  { result, chart }: RunOutput,
  config: TrialConfig,
): TrialDaemon[] {
  const before = processesAt(chart, (faultTimeMs(result) ?? timeMs) - 1);
  const after = processesAt(chart, timeMs - 1);
  const planned = [...config.registry.roles.keys()].flatMap((role) =>
    config.cluster.hosts.flatMap(({ name, roles }) =>
      roles.includes(role) ? { host: name, role } : [],
    ),
  );

  const includesDaemon = (daemons: readonly TrialDaemon[], { host, role }: TrialDaemon) =>
    daemons.some((daemon) => daemon.host === host && daemon.role === role);
  return planned.filter(
    (daemon) => includesDaemon(before, daemon) && !includesDaemon(after, daemon),
  );
}
