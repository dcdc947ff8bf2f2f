/** Finds the heartbeats, retries and other repeats that a sequence diagram shows as one row. */

import { english } from '../../../core/base/errors/message.ts';
import { groupBy, runsOf } from '../../../core/base/util/lists.ts';
import {
  groupRepeats,
  requestKey,
  resultKey,
  withoutNumbers,
} from '../../../core/trace/calls/fold.ts';
import {
  type CallEntry,
  type DiagramEntries,
  lifelinesOf,
  membersOf,
  type NoteEntry,
} from './entries.ts';
import { countStates } from './lifelines.ts';
import { countUntil } from './sorted.ts';

/** Entries that are alike, oldest first. Most series have only one. */
export type Series = readonly (CallEntry | NoteEntry)[];

const MIN_REPEATS = 3;
/** A series ends with a gap that is this many times its usual one, and at least `MIN_PAUSE_MS`. */
const PAUSE_FACTOR = 10;
const MIN_PAUSE_MS = 2_000;

export function findSeries(entries: DiagramEntries): Series[] {
  const { calls, notes, lifelines } = entries;
  const faultsMs = faultTimes(entries);
  const lifelineIndexes = new Map(lifelines.map((line, at) => [line, at]));
  const similarNotes = groupBy(
    notes,
    ({ kind, on, text }) => `${kind} ${lifelineIndexes.get(on)} ${withoutNumbers(english(text))}`,
  );
  return [...groupCalls(calls), ...similarNotes]
    .flatMap((group) => splitAtChanges(group, faultsMs))
    .flatMap((series) =>
      series.length >= MIN_REPEATS ? [series] : series.map((entry) => [entry]),
    );
}

/** When faults began and ended, in ascending order. */
export function faultTimes({ banners }: DiagramEntries): number[] {
  return banners
    .filter(({ kind }) => kind !== 'step')
    .map(({ timeMs }) => timeMs)
    .sort((a, b) => a - b);
}

/**
 * Counts the `breaksMs` up to an entry, and the states that its processes have entered by then. The count only serves
 * for comparison: if two entries on the same lifelines have equal counts, nothing changed between them.
 */
export function countChanges(entry: CallEntry | NoteEntry, breaksMs: readonly number[]): number {
  return lifelinesOf(entry).reduce(
    (sum, line) => sum + countStates(line, entry.timeMs),
    countUntil(breaksMs, entry.timeMs, (breakMs) => breakMs),
  );
}

/** A quorum call repeats the previous one if each server responds as before. An outage already holds its repeats. */
function groupCalls(calls: readonly CallEntry[]): Series[] {
  const merged = calls.filter(({ members }) => members);
  const outages = merged.filter(({ bundle }) => bundle?.kind === 'outage');
  const quorumCalls = groupBy(
    merged.filter(({ bundle }) => bundle?.kind === 'quorum'),
    (call) => `${call.from.host} ${call.from.pid} ${requestKey(call)}`,
  );
  return [
    ...groupRepeats(calls.filter(({ members }) => !members)),
    ...quorumCalls.flatMap((alike) => runsOf(alike, responsesKey)),
    ...outages.map((outage) => [outage]),
  ];
}

function responsesKey(quorumCall: CallEntry): string {
  return membersOf(quorumCall)
    .map((call) => `${call.to.host}:${call.to.port} ${resultKey(call)}`)
    .sort()
    .join();
}

/** The same call means something else after a fault, a pause, or a new state of either process. */
function splitAtChanges(group: Series, faultsMs: readonly number[]): Series[] {
  if (group.length < MIN_REPEATS) return [group];

  const gapsMs = group.slice(1).map(({ timeMs }, at) => timeMs - group[at]!.timeMs);
  const medianGapMs = Float64Array.from(gapsMs).sort()[(gapsMs.length - 1) >> 1]!;
  const pauseMs = Math.max(MIN_PAUSE_MS, PAUSE_FACTOR * medianGapMs);

  const parts: (CallEntry | NoteEntry)[][] = [];
  let previousChangeCount = -1;
  for (const [at, entry] of group.entries()) {
    const changeCount = countChanges(entry, faultsMs);
    if (changeCount !== previousChangeCount || gapsMs[at - 1]! > pauseMs) parts.push([]);
    parts.at(-1)!.push(entry);
    previousChangeCount = changeCount;
  }
  return parts;
}
