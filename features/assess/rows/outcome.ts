/**
 * Converts the result of a run to the cells of a row, and compares outcomes.
 *
 * A cell holds one service's outage and data loss. A "problem" is anything else that fails the row, such as a violated
 * invariant or an expired session. What a cell already shows is not repeated as a problem.
 */

import { identityOf, messageAt } from '../../../core/base/errors/message.ts';
import { uniqueBy } from '../../../core/base/util/lists.ts';
import type { Truth } from '../../../core/base/util/truth.ts';
import { COMMAND_NOT_IN_RELEASE } from '../../../core/result/caveats.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { CaveatResult, ScenarioResult } from '../../../core/result/result.ts';
import { SCRIPT_INCOMPLETE } from '../../../core/simulator/host/records/mistakes.ts';
import { consequenceOf } from '../../../report/summary/short-notes.ts';
import type { RunOutput } from '../../run/pool/run-pool.ts';
import { diagnostic, diagnosticOfCaveat, noteFields, notesOf } from '../../trials/diagnostic.ts';
import { isUndecided, unfinishedReason } from '../../trials/facts.ts';
import { type Harm, isSevere, largestHarms } from '../../trials/harm.ts';
import { limitOf } from '../../trials/limits.ts';
import type { TrialDaemon } from '../../trials/measurements.ts';
import { countLosses, measuresOf, processesAt } from '../../trials/measurements.ts';
import type { TrialOutput } from '../../trials/runner.ts';
import type { TestedService } from '../../trials/services.ts';
import {
  describeExpiry,
  failedByExpiry,
  readSessions,
  worstSessions,
} from '../../trials/sessions.ts';
import type { Cell, RowOutcome } from '../assessment.ts';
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
  const cells = config.services.map((service) => cellOf(service, result, config, file));
  const { failure, passed, steps, caveats = [], vacuous = [] } = result;
  const isShownByCells =
    failure?.kind === 'expectation' && failure.step !== undefined && cells.some(isBad);
  const step = steps.find(({ path }) => path === failure?.step);
  // All failed checks have the same message, so only the step tells them apart.
  const missed = step?.name ?? (failure?.kind === 'expectation' ? step?.title : undefined);
  const whatFailed: RowProblem = {
    kind: 'failure',
    of: `${failure?.kind} ${missed ?? failure?.by}`,
    text: `${missed ? `${missed}: ` : ''}${failure?.message}`,
  };

  // Skip bugs that a plugin declares. known-bugs.ts reports them from the release and the fault, whether or not a run
  // hits them.
  const isDeclared = ({ name }: CaveatResult) =>
    config.registry.plugins.some(({ service }) => service?.knownBugs?.[name]);
  const bugs = caveats.filter((caveat) => caveat.isCertain && !isDeclared(caveat));

  // A violated invariant or a defect in code (exit code 3) is already reported as the run's failure.
  const isShown = (harm: Harm) =>
    harm.kind === 'invariant' ||
    (harm.kind === 'crash' && failure?.exit === 3) ||
    isInCells(harm, cells, config);

  const severe = harms.filter(isSevere);
  const sessions = readSessions(result, config.sessionsMs);
  const isExpiry = failedByExpiry(result, config.sessionsMs);
  const problems = [
    ...sessions
      .filter(({ expired }) => expired === true)
      .map(
        (session): RowProblem => ({
          kind: 'session',
          of: `${session.requestedMs} ms`,
          text: describeExpiry(session),
        }),
      ),
    ...(failure && !isShownByCells && !isExpiry && !isUndecided(failure) ? [whatFailed] : []),
    ...severe.flatMap((harm) => (isShown(harm) ? [] : problemOfHarm(harm))),
    ...bugs.map(({ name, text }): RowProblem => ({ kind: 'known-bug', of: name, text })),
  ];

  const noted = caveats
    // Skip caveats about commands missing from the release, since Quorate generated those commands.
    .filter((caveat) => consequenceOf(caveat)?.code !== COMMAND_NOT_IN_RELEASE)
    .filter((caveat) => !bugs.includes(caveat) && !isDeclared(caveat))
    .filter((caveat) => !config.ignoredKeys.includes(caveat.name));
  const notModelled = noted.flatMap(({ kind, name }) =>
    kind === 'not-modelled' ? name.split('=', 1) : [],
  );

  const scriptNotes = vacuous
    .filter(({ code }) => code === SCRIPT_INCOMPLETE)
    .map(({ check, why, messages }) =>
      diagnostic(
        SCRIPT_INCOMPLETE,
        { program: check, name: messages?.why?.facts.name ?? '' },
        `${check}: ${why}.`,
      ),
    );

  const holds = passed && problems.length === 0 && severe.length === 0;
  const outcome = {
    holds,
    cells,
    ...problemFields(problems),
    ...noteFields([...noted.map((caveat) => diagnosticOfCaveat(caveat)), ...scriptNotes]),
    ...(notModelled.length > 0 && { notModelled }),
    scenarios: [file],
    ...(unfinishedReason(result) !== undefined && { isUnfinished: true }),
    ...(sessions.length > 0 && { sessions }),
  };
  return severe.length > 0 ? { ...outcome, harms: severe } : outcome;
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
  const isOnlyUnknown = cells.every((cell) => cell.holds || cell.unknown);
  return (
    isOnlyUnknown && cells.some(({ unknown }) => unknown) && problems.length === 0 && 'unknown'
  );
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
  const isLong = outageMs === undefined || outageMs > limitMs;
  const lost = countLosses(service, result);
  const unknown =
    !isLong && !lost && isUndecided(result.failure) && describeUndecided(result.failure!);

  return {
    service: service.name,
    holds: !isLong && !hasLoss({ lost }) && !unknown,
    ...unknown,
    outageMs,
    ...(gap && !gap.isOpen && { gapMs: gap.value / 1_000 }),
    ...(limitMs !== config.limitMs && { limitMs }),
    needsOperator: isLong && measure?.isOpen === true,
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

function isBad({ holds, outageMs }: Cell): boolean {
  return !holds && outageMs !== undefined;
}

/** Returns a positive number if `a` is worse than `b`. */
export function compareCells(a: Cell, b: Cell): number {
  return Number(hasLoss(a)) - Number(hasLoss(b)) || compareOutages(a, b);
}

export function compareOutages(a: Cell, b: Cell): number {
  return Number(a.needsOperator) - Number(b.needsOperator) || (a.outageMs ?? 0) - (b.outageMs ?? 0);
}

/**
 * Merges the outcomes of several runs, keeping the worst cell for each service.
 *
 * A cell's parts can come from different runs. Its outage is the longest. For `lost`, a loss outranks unverified data
 * (undefined), which outranks intact data (`{}`). The cell is unknown only if no run has definitely failed it.
 */
export function mergeWorstOutcomes(outcomes: readonly RowOutcome[]): RowOutcome {
  const cells = outcomes[0]!.cells.map((_, at) => {
    const all = outcomes.map((outcome) => outcome.cells[at]!);
    const [longest] = all.toSorted((a, b) => compareOutages(b, a));
    const { lost } = all.find(hasLoss) ?? all.find((cell) => !cell.lost) ?? longest!;
    const open = all.filter(({ holds }) => !holds);
    const { unknown, doubts } = (open.every((cell) => cell.unknown) && open[0]) || {};
    const { unknown: _unknown, doubts: _doubts, ...cell } = longest!;

    return {
      ...cell,
      lost,
      holds: open.length === 0,
      ...(unknown && { unknown }),
      ...(doubts && { doubts }),
    };
  });

  const joined = (part: 'notModelled' | 'scenarios') => [
    ...new Set(outcomes.flatMap((outcome) => outcome[part] ?? [])),
  ];
  const sessions = worstSessions(outcomes.flatMap((outcome) => outcome.sessions ?? []));
  const down = outcomes.flatMap((outcome) => outcome.down ?? []);
  const harms = largestHarms(outcomes.flatMap((outcome) => outcome.harms ?? []));
  const holds = outcomes.every((outcome) => outcome.holds);

  return {
    holds,
    cells,
    ...problemFields(outcomes.flatMap(problemsOf)),
    ...(joined('notModelled').length > 0 && { notModelled: joined('notModelled') }),
    ...noteFields(outcomes.flatMap(notesOf)),
    scenarios: joined('scenarios'),
    ...(outcomes.some(({ isUnfinished }) => isUnfinished) && { isUnfinished: true }),
    ...(harms.length > 0 && { harms }),
    ...(sessions.length > 0 && { sessions }),
    ...(down.length > 0 && { down: uniqueBy(down, ({ host, role }) => `${host} ${role}`) }),
  };
}

/** Positive if `a` is worse. Ranks by lost data, then need for an operator, problems, and outage length. */
export function compareOutcomes(a: RowOutcome, b: RowOutcome): number {
  const [first, second] = [a, b].map(({ holds, cells, problems }) => [
    Number(!holds),
    cells.filter(hasLoss).length,
    cells.filter(({ needsOperator }) => needsOperator).length,
    problems.length,
    cells.reduce((sum, { outageMs = 0 }) => sum + outageMs, 0),
  ]) as [number[], number[]];
  const differences = first.map((value, at) => value - second[at]!);
  return differences.find((difference) => difference !== 0) ?? 0;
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

  const among = (all: readonly TrialDaemon[], { host, role }: TrialDaemon) =>
    all.some((daemon) => daemon.host === host && daemon.role === role);
  return planned.filter((daemon) => among(before, daemon) && !among(after, daemon));
}
