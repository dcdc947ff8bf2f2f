/**
 * The report's tables: the failure-by-service grid, and the comparison before and after the changes.
 *
 * A `Cell` is one service's result in a row, whereas a `Field` is an entry of a printed table. A row's `after` is its
 * outcome with the patch (the proposed property changes), and `afterAll` includes the structural changes too.
 */

import { compact } from '../../../core/base/util/lists.ts';
import {
  type Field,
  isAlarming,
  STATUS_MARKS,
  type Status,
  type Table,
  type Tone,
} from '../../../report/document/document.ts';
import { joinNames } from '../../../report/document/wording.ts';
import { statusOf } from '../../trials/verdict.ts';
import type { Cell, FailureTable, Row, RowOutcome } from '../assessment.ts';
import { hasLoss, truthOfOutcome } from '../rows/outcome.ts';
import { describeAcceptance } from './acceptance.ts';
import { newerReleaseNote } from './releases.ts';

/** An outage longer than this fraction of the outage limit is highlighted as a near miss. */
const NEAR_LIMIT = 0.85;
/** No min-max range is shown if the runs differ by less than this fraction of the longest outage. */
const MIN_SPREAD = 0.1;
/** Durations up to this are printed in seconds, longer ones in minutes. */
const MAX_SECONDS = 600;
/** The outage of a cell that needs an operator is printed in minutes from this length on. */
const OPERATOR_MINUTES_FROM_MS = 110_000;
/** A shorter outage that ends by itself is printed as `< 1 s`. */
const MIN_PRINTED_OUTAGE_MS = 1_000;
const MAX_NAMED_HOSTS = 2;
/** `briefFailureTable` recognizes this object by identity, and keeps no column for its sake. Do not copy it. */
const NOT_MEASURED: Field = { text: 'not measured', tone: 'unknown' };

/** The outcome with every safe fix, including those that are not in the patch. */
export function fixedOutcome({ afterAll, after }: Row): Row['after'] {
  return afterAll ?? after;
}

/** Whether a passing row fails with the patch, or with all fixes. */
export function isBrokenByFixes({ holds, after, afterAll }: Row): boolean {
  return holds && (after?.holds === false || afterAll?.holds === false);
}

export function isLowerBound({ needsOperator, isCutShort }: Cell): boolean {
  return needsOperator || isCutShort === true;
}

export function outcomeStatus(outcome: RowOutcome): Status {
  return statusOf(truthOfOutcome(outcome));
}

/** Formats a row's name with its equivalent hosts, such as `m1 loses power (or m2)`. */
export function rowTitle({ name, alike }: Row): string {
  if (alike.length === 0) return name;
  return `${name} (or ${alike.length > MAX_NAMED_HOSTS ? `${alike.length} more` : alike.join(', ')})`;
}

/** A figure that rests on an assumption has a `?`. */
export function formatCellOutage(cell: Cell): string {
  if (cell.outageMs === undefined) return outageDuration(cell);
  return `${cell.unknown ? '? ' : ''}${isLowerBound(cell) ? '> ' : ''}${outageDuration(cell)}`;
}

/** Formats the outage of a cell, without the `>` of a lower bound. */
export function outageDuration({ outageMs, needsOperator, isCutShort }: Cell): string {
  if (outageMs === undefined) return 'unknown';
  if (isCutShort) return formatWholeDuration(outageMs, Math.floor);
  // Round up, so that an outage over the limit never looks like a pass.
  if (!needsOperator)
    return outageMs < MIN_PRINTED_OUTAGE_MS ? '< 1 s' : formatWholeDuration(outageMs, Math.ceil);
  return outageMs < OPERATOR_MINUTES_FROM_MS
    ? formatWholeDuration(outageMs, Math.floor)
    : `${Math.round(outageMs / 60_000)} min`;
}

export function formatWholeDuration(ms: number, round = Math.ceil): string {
  return ms <= MAX_SECONDS * 1_000 ? `${round(ms / 1_000)} s` : `${round(ms / 60_000)} min`;
}

export function cellField(cell: Cell, limitMs: number): Field {
  const { outageMs = 0, range, unknown, scenario } = cell;
  const worst = formatCellOutage(cell);
  const spreadMs = range && !isLowerBound(cell) && !unknown ? outageMs - range.minMs : 0;
  const bestMs = outageMs - spreadMs;
  const hasRange = spreadMs > Math.max(1_000, MIN_SPREAD * outageMs);
  // A range in seconds names its unit only once: `40–65 s`.
  const best =
    outageMs <= MAX_SECONDS * 1_000 ? Math.ceil(bestMs / 1_000) : formatWholeDuration(bestMs);
  const text = hasRange ? `${best}–${worst}` : worst;
  return { text, tone: toneOf(cell, limitMs), scenario };
}

function toneOf(cell: Cell, limitMs: number): Tone {
  const { holds, outageMs, needsOperator, unknown } = cell;
  if (unknown || outageMs === undefined) return 'unknown';
  if (!holds) return needsOperator || hasLoss(cell) ? 'severe' : 'bad';
  if (outageMs > NEAR_LIMIT * (cell.limitMs ?? limitMs)) return 'near';
  return outageMs < MIN_PRINTED_OUTAGE_MS ? 'quiet' : 'good';
}

/** Returns the worst cell. Ranks lost data first, then other failures, then unknown results, then by outage. */
export function worstCell({ cells }: Pick<RowOutcome, 'cells'>): Cell {
  const worstFirst = cells.toSorted(
    (a, b) => severityOf(b) - severityOf(a) || (b.outageMs ?? 0) - (a.outageMs ?? 0),
  );
  return worstFirst[0]!;
}

function severityOf(cell: Cell): number {
  if (cell.holds) return 0;
  if (cell.unknown) return 1;
  return hasLoss(cell) ? 3 : 2;
}

/** Formats the worst cell of an outcome as a table field. */
export function worstField(outcome: RowOutcome, limitMs: number): Field {
  const cell = worstCell(outcome);
  const scenario = cell?.scenario ?? outcome.scenarios[0];
  if (!cell || (cell.holds && !outcome.holds)) return { text: 'fails', tone: 'bad', scenario };
  return outageField(cell, limitMs);
}

/** The worst figure of a cell, without the range of its runs. */
function outageField(cell: Cell, limitMs: number): Field {
  const { scenario } = cell;
  if (hasLoss(cell) && !cell.unknown) return { text: 'data lost', tone: 'severe', scenario };
  const timesLimit =
    cell.unknown || cell.outageMs === undefined
      ? undefined
      : cell.outageMs / (cell.limitMs ?? limitMs);
  return { text: formatCellOutage(cell), tone: toneOf(cell, limitMs), scenario, timesLimit };
}

/** `HDFS ✓ 75 s, YARN ✗ 204 s`: each service that fails with or without the changes. */
export function describeWithChanges(
  before: RowOutcome & Pick<Row, 'isPartial'>,
  after: RowOutcome,
  limitMs: number,
): string {
  const figures = after.cells.flatMap((cell, at) =>
    cell.holds && before.cells[at]!.holds
      ? []
      : `${cell.service} ${changeField(before.cells[at]!, cell, limitMs, before.isPartial).text}`,
  );
  return (
    compact([figures.join(', '), reasonBeyondCells(after)]).join('; ') || 'the cluster survives'
  );
}

/** The worst cell of each service that fails in `rows`, and the worst with all fixes, which may be in another row. */
export function describeWorstOutages(rows: readonly Row[], limitMs: number): string {
  const figures = (rows[0]?.cells ?? []).flatMap(({ service }, at) => {
    const worstOf = (outcomes: readonly RowOutcome[]) =>
      worstCell({ cells: outcomes.map(({ cells }) => cells[at]!) });
    const [before, after] = [worstOf(rows), worstOf(rows.map((row) => fixedOutcome(row) ?? row))];
    if (before.holds && after.holds) return [];

    const isPartial = rows.some((row) => row.isPartial);
    const field = rows.some(fixedOutcome)
      ? changeField(before, after, limitMs, isPartial)
      : outageField(before, limitMs);
    return `${service} ${field.text}`;
  });
  return figures.join(', ');
}

export function failureTable(
  rows: readonly Row[],
  { services, notRun = [], limitMs }: FailureTable,
): Table {
  const lines = rows.map((row): Field[] => [
    titleField(row),
    ...row.cells.map((cell) => cellField(cell, limitMs)),
    ...notRun.map((): Field => ({ text: 'not run', tone: 'unknown' })),
    lossField(row),
    operatorField(row),
  ]);
  return { head: ['', ...services, ...notRun, 'data lost', 'operator'], rows: lines };
}

/** The grid for a terminal: only rows that fail before or after the changes, and only columns with a problem. */
export function briefFailureTable(assessment: FailureTable): Table {
  const { rows, withoutFault, limitMs } = assessment;
  const shownRows = [...rows, ...(withoutFault ? [withoutFault] : [])].filter(
    (row) => !row.holds || isBrokenByFixes(row),
  );
  const fullTable = failureTable(shownRows, assessment);
  const lines = fullTable.rows.map((fields, at) =>
    withChangedCells(fields, shownRows[at]!, limitMs),
  );
  const hasAlarmOrNote = (field: Field) =>
    field !== NOT_MEASURED && (isAlarming(field) || field.note);

  // Column 0 has the row titles. Any other needs an alarm or a note, before or after the changes.
  const isColumnKept = (_: unknown, at: number) =>
    at === 0 || [...fullTable.rows, ...lines].some((row) => hasAlarmOrNote(row[at]!));
  // The report's notes name restarts and newer releases once for all rows.
  const shorten = (field: Field) => (field.isNoteNeeded ? field : { ...field, note: undefined });

  return {
    head: fullTable.head.filter(isColumnKept),
    rows: lines.map((row) => row.filter(isColumnKept).map(shorten)),
  };
}

export function beforeAndAfterTable({ rows, services, limitMs }: FailureTable): Table {
  const lines = rows.flatMap((row) => {
    const after = fixedOutcome(row);
    if (!after || (row.holds && !isBrokenByFixes(row))) return [];
    const fields = [{ text: rowTitle(row) }, ...row.cells.map((cell) => cellField(cell, limitMs))];
    const changes = { text: after.changes.join(', ') };
    return [[...withChangedCells(fields, row, limitMs), changes]];
  });
  return { head: ['', ...services, 'changes'], rows: lines };
}

/**
 * Adds the outcome with the changes to the title and the cells of a row.
 *
 * The fields must be in this order: the title, one for each cell, and then any others, which stay unchanged.
 */
function withChangedCells(
  [title, ...fields]: readonly Field[],
  row: Row,
  limitMs: number,
): Field[] {
  const { cells } = row;
  const after = fixedOutcome(row);
  if (!after) return [title!, ...fields];

  const reason = reasonBeyondCells(after);
  const notes = compact([
    reason && `with the changes: ${reason}`,
    describePatchDamage(row, limitMs),
  ]);
  const note = compact([title!.note, ...notes]).join('; ');

  return [
    notes.length > 0 ? { ...title!, note, isNoteNeeded: true } : title!,
    ...cells.map((cell, at) => changeField(cell, after.cells[at]!, limitMs, row.isPartial)),
    ...fields.slice(cells.length),
  ];
}

/** Describes what the patch breaks without the structural changes, which the figures with all fixes would hide. */
function describePatchDamage(row: Row, limitMs: number): string | undefined {
  const { cells, problems, after, afterAll } = row;
  if (!after || !afterAll) return undefined;
  const hasNewProblem = after.problems.some((problem) => !problems.includes(problem));
  const isWorse =
    hasNewProblem || after.cells.some((cell, at) => hasNewFailureOrLoss(cells[at]!, cell));
  return isWorse ? `with the patch alone: ${describeWithChanges(row, after, limitMs)}` : undefined;
}

function hasNewFailureOrLoss(before: Cell, after: Cell): boolean {
  return (before.holds && !after.holds) || (hasLoss(after) && !hasLoss(before));
}

/**
 * Formats a cell before and after the changes, such as `16 min → ✓ 75 s`. It has no mark if both sides pass. In a
 * partial row, the first figure gets `≥`, since only the rerun includes the worst case. Without that sign, the changes
 * could seem to lengthen the outage.
 */
function changeField(before: Cell, after: Cell, limitMs: number, isPartial = false): Field {
  const isAtLeast =
    isPartial &&
    !isLowerBound(before) &&
    !hasLoss(before) &&
    !before.unknown &&
    (before.outageMs ?? 0) >= MIN_PRINTED_OUTAGE_MS;

  const isFixed = after.holds && !before.holds;
  const mark = changeMark(before, after);
  const { tone, ...field } = outageField(after, limitMs);
  const text = `${isAtLeast ? '≥ ' : ''}${outageField(before, limitMs).text} → ${mark}${field.text}`;
  return { ...field, text, tone: isFixed && tone !== 'near' ? 'fixed' : tone };
}

function changeMark(before: Cell, after: Cell): string {
  if (after.holds) return before.holds ? '' : `${STATUS_MARKS.pass} `;
  return after.unknown ? '' : `${STATUS_MARKS.fail} `;
}

function titleField(row: Row): Field {
  const status = outcomeStatus(row);
  const tone = ({ pass: undefined, fail: 'bad', unknown: 'unknown' } as const)[status];
  const text = `${STATUS_MARKS[status]} ${rowTitle(row)}`;
  const reason =
    reasonBeyondCells(row) ??
    (row.cells.every(({ holds }) => holds) ? row.singlePoints[0] : undefined);
  const neededNote =
    compact([row.accepted === undefined && reason, describeAcceptance(row)]).join('; ') ||
    undefined;
  const note = neededNote ?? newerReleaseNote(row);
  return { text, tone, note, isNoteNeeded: neededNote !== undefined, scenario: row.scenarios[0] };
}

/** Returns the reason of a failure that no figure in the row shows. */
function reasonBeyondCells({ problems: [first, ...others] }: RowOutcome): string | undefined {
  return first && `${first}${others.length > 0 ? ` (and ${others.length} more)` : ''}`;
}

function lossField({ cells, scenarios, isPartial }: Row): Field {
  const cellsWithLoss = cells.filter((cell) => hasLoss(cell) && !cell.unknown);
  const scenario = scenarios.at(-1);
  if (cellsWithLoss.length > 0)
    return {
      text: cellsWithLoss.map(({ service }) => service).join(', '),
      tone: 'severe',
      scenario,
    };
  if (isPartial) return NOT_MEASURED;
  return cells.every((cell) => cell.lost && !hasLoss(cell))
    ? { text: 'no', tone: 'quiet' }
    : { text: 'unknown', tone: 'unknown' };
}

/**
 * The `operator` column. `must act` means that a service does not recover by itself. `restart` means only that some
 * daemons have exited and stay down. A partial row has not had enough runs to rule out either.
 */
function operatorField(row: Row): Field {
  const { cells, singlePoints, problems } = row;
  const note = describeNeededRestarts(row);

  const isUnknown = outcomeStatus(row) === 'unknown';
  const mustAct =
    (singlePoints.length > 0 && !isUnknown) ||
    cells.some(({ needsOperator, unknown }) => needsOperator && !unknown);
  if (mustAct) return { text: 'must act', tone: 'severe', note };
  if (row.isPartial) return NOT_MEASURED;
  if (note) return { text: 'restart', tone: 'near', note };

  return isUnknown || problems.length > 0
    ? { text: 'unknown', tone: 'unknown' }
    : { text: 'no', tone: 'quiet' };
}

function describeNeededRestarts(row: Row): string | undefined {
  const { down = [] } = row;
  if (down.length === 0) return undefined;
  if (down.length === 1) return `${downDaemonNames(row)[0]} needs a restart`;

  const hosts = [...new Set(down.map(({ host }) => host))];
  return `${down.length} daemons on ${joinNames(hosts, MAX_NAMED_HOSTS)} need a restart`;
}

export function downDaemonNames({ down = [] }: RowOutcome): string[] {
  return down.map(({ host, role }) => `${role} on ${host}`);
}
