/** Marks the rounds of steps in loops, and bounds the number of steps that a failure stores. */

import { groupBy } from '../../../core/base/util/lists.ts';
import type { StepRecord } from '../../../core/result/failure-facts.ts';

/** A timeline of up to this many steps is never cut. */
export const MAX_LISTED_STEPS = 15;
/** A bound for runs that go on for days. It applies to each of the lists in `recordsToStore`. */
const MAX_STORED_STEPS = 50;

export interface StepRun {
  readonly record: StepRecord;
  /** The same for all rounds of one step in a loop. */
  readonly source: string;
  readonly hosts: readonly string[];
}

/**
 * Makes the first round of a step stand for the later ones. Rounds that differ are folded only to shorten a long
 * timeline, since it matters which host or value came when.
 */
export function markRounds(runs: readonly StepRun[]): StepRecord[] {
  const foldedSources = sourcesToFold(runs);
  const loops = groupBy(runs, ({ source, hosts, record }) =>
    foldedSources.has(source)
      ? source
      : JSON.stringify([source, hosts, record.sentence, record.settings]),
  );

  const marked = new Map<StepRecord, StepRecord>();
  for (const loop of loops) {
    const [first, ...later] = loop.map(({ record }) => record);
    if (!first || later.length === 0) continue;

    marked.set(first, { ...first, rounds: { count: loop.length, lastMs: later.at(-1)!.timeMs } });
    for (const round of later) marked.set(round, { ...round, firstRound: first.path });
  }

  return runs.map(({ record }) => marked.get(record) ?? record);
}

/** The steps with the most rounds, until the rest fits. Equally long loops are treated alike. */
function sourcesToFold(runs: readonly StepRun[]): Set<string> {
  const longestFirst = groupBy(runs, ({ source }) => source).sort((a, b) => b.length - a.length);

  const sources = new Set<string>();
  let lineCount = runs.length;
  for (const [at, loop] of longestFirst.entries()) {
    if (lineCount <= MAX_LISTED_STEPS && loop.length !== longestFirst[at - 1]?.length) break;
    sources.add(loop[0]!.source);
    lineCount -= loop.length - 1;
  }

  return sources;
}

/** The first and last steps apart from later rounds, the last of any round, and those whose harm lasts. */
export function recordsToStore(records: readonly StepRecord[]): StepRecord[] {
  const distinct = records.filter(({ firstRound }) => firstRound === undefined);
  const lasting = records.filter(
    (step) => step.isInForce || step.effects.some(({ kind }) => kind === 'lost-data'),
  );

  const kept = new Set([
    ...distinct.slice(0, MAX_STORED_STEPS),
    ...[distinct, records, lasting].flatMap((steps) => steps.slice(-MAX_STORED_STEPS)),
  ]);
  return records.filter((step) => kept.has(step));
}
