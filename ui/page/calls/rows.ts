/**
 * Lays out the entries of a sequence diagram as rows, in the order of time.
 *
 * Entries collapse on two levels. A bundle joins the calls to a quorum, or the failures of a periodic call
 * (bundles.ts). A series joins repeats, such as heartbeats, and each repeat can be a bundle (repeats.ts).
 */

import {
  type Bundle,
  type CallEntry,
  type DiagramEntries,
  type DiagramEntry,
  isAnswered,
  lifelinesOf,
  membersOf,
} from './entries.ts';
import type { Lifeline } from './lifelines.ts';
import type { Series } from './repeats.ts';
import { countUntil } from './sorted.ts';

export interface DiagramRow {
  readonly entry: DiagramEntry;
  readonly timeMs: number;
  /**
   * A call has separate rows for its `request` and its `end` if something of note happens between them.
   * Calls that keep failing are shown again with their `last` attempt.
   */
  readonly part: 'whole' | 'request' | 'end' | 'last';
  /** The repeats to which the entry belongs. */
  readonly series?: Series | undefined;
  /** Whether the row stands for all of `series`. */
  readonly isFolded?: boolean;
  /** The bundle that the row stands for, or that was expanded to show it. */
  readonly bundle?: Bundle | undefined;
}

/** What the user can expand: a bundle, or a series, which its first entry identifies. */
export type Fold = Bundle | DiagramEntry;

/** A call that takes this long ends in a row of its own, unless it is answered before the next row. */
const SLOW_MS = 100;

/** The order within one instant: a cause comes before its effect. */
const RANKS = {
  step: 0,
  fault: 1,
  healed: 1,
  end: 2,
  state: 3,
  event: 3,
  console: 3,
  call: 4,
  failure: 5,
};

/** A series can have thousands of calls, and its row is drawn again at each scroll. */
const CALLS_OF_SERIES = new WeakMap<Series, readonly CallEntry[]>();

export function layOutDiagram(
  entries: DiagramEntries,
  allSeries: readonly Series[],
  isOpen: (fold: Fold) => boolean,
): DiagramRow[] {
  const single = [...entries.banners, ...entries.states].map((entry) => wholeRow(entry));
  const repeatable = allSeries
    .flatMap((series) => rowsOfSeries(series, isOpen))
    .flatMap((row) => rowsOfBundle(row, isOpen));
  const rows = [...single, ...repeatable].sort(byTime);
  const actions = actionsByLifeline(rows);

  const result: DiagramRow[] = [];
  for (const [at, row] of rows.entries()) {
    const nextMs = rows[at + 1]?.timeMs ?? Infinity;
    const closing = closingRow(row, nextMs, actions, entries.endMs);
    result.push(closing?.part === 'end' ? { ...row, part: 'request' } : row);
    if (closing) result.push(closing);
  }
  return result.sort(byTime);
}

/** The last row at or before a time, or -1. */
export function rowIndexAt(rows: readonly DiagramRow[], timeMs: number): number {
  return countUntil(rows, timeMs, timeOfRow) - 1;
}

/** The calls that a row stands for. */
export function callsOf({ entry, series, isFolded, part }: DiagramRow): readonly CallEntry[] {
  if (!series || !isFolded || part === 'last') return membersOf(entry);
  if (!CALLS_OF_SERIES.has(series)) CALLS_OF_SERIES.set(series, series.flatMap(membersOf));
  return CALLS_OF_SERIES.get(series)!;
}

/** What the space bar expands or collapses in a row. */
export function foldOf({ bundle, series }: DiagramRow): Fold | undefined {
  return bundle ?? series?.[0];
}

function rowsOfBundle(row: DiagramRow, isOpen: (fold: Fold) => boolean): DiagramRow[] {
  const { entry, isFolded } = row;
  if (isFolded || entry.kind !== 'call' || !entry.members) return [row];
  const { bundle, members } = entry;
  return isOpen(bundle!)
    ? members.map((call) => ({ ...wholeRow(call), bundle }))
    : [{ ...row, bundle }];
}

function rowsOfSeries(series: Series, isOpen: (fold: Fold) => boolean): DiagramRow[] {
  if (series.length === 1) return [wholeRow(series[0]!)];
  if (isOpen(series[0]!)) return series.map((entry) => wholeRow(entry, series));
  return [wholeRow(series[0]!, series, true)];
}

function wholeRow(entry: DiagramEntry, series?: Series, isFolded = false): DiagramRow {
  return { entry, timeMs: entry.timeMs, part: 'whole', series, isFolded };
}

type Actions = ReadonlyMap<Lifeline, readonly DiagramRow[]>;

/** The rows in which each process does something itself. */
function actionsByLifeline(rows: readonly DiagramRow[]): Actions {
  const actions = new Map<Lifeline, DiagramRow[]>();
  for (const row of rows) {
    const { entry } = row;
    const [actor] = lifelinesOf(entry);
    if (!actor || (entry.kind === 'call' && entry.isNotification)) continue;
    if (!actions.has(actor)) actions.set(actor, []);
    actions.get(actor)!.push(row);
  }
  return actions;
}

/**
 * Returns the second row of a call, if it needs one. `nextMs` is the time of the row after `row`.
 * - A collapsed series of unsuccessful calls gets a `last` row if other rows come before its last attempt.
 * - A single call gets an `end` row if it is slow or its callee acts meanwhile, unless it is answered by `nextMs`.
 * - An outage, or a collapsed bundle by itself, gets none.
 */
function closingRow(
  row: DiagramRow,
  nextMs: number,
  actions: Actions,
  runEndMs: number,
): DiagramRow | undefined {
  const { entry, series, isFolded } = row;
  if (entry.kind !== 'call' || entry.bundle?.kind === 'outage') return undefined;
  if (isFolded) {
    const last = series!.at(-1)!;
    const isRepeatedLater = !isAnswered(entry) && nextMs < last.timeMs;
    return isRepeatedLater ? { ...row, entry: last, timeMs: last.timeMs, part: 'last' } : undefined;
  }
  if (entry.members) return undefined;

  const endMs = entry.endMs ?? runEndMs;
  if (nextMs >= endMs && entry.outcome === 'answered') return undefined;

  const isSplit = endMs - entry.startMs >= SLOW_MS || actsMeanwhile(entry, actions);
  return isSplit ? { ...row, timeMs: endMs, part: 'end' } : undefined;
}

/** Whether the callee's first action after the start of the call comes before the call's end. */
function actsMeanwhile({ callee, startMs, endMs }: CallEntry, actions: Actions): boolean {
  if (endMs === undefined) return false;

  const calleeActions = actions.get(callee) ?? [];
  const nextAction = calleeActions[countUntil(calleeActions, startMs, timeOfRow)];
  return nextAction !== undefined && nextAction.timeMs < endMs;
}

function timeOfRow({ timeMs }: DiagramRow): number {
  return timeMs;
}

function byTime(a: DiagramRow, b: DiagramRow): number {
  return a.timeMs - b.timeMs || rankOf(a) - rankOf(b);
}

function rankOf({ entry, part, timeMs }: DiagramRow): number {
  const isOver = part === 'end' || (entry.kind === 'call' && entry.endMs === timeMs);
  return RANKS[isOver ? 'end' : entry.kind];
}
