/**
 * Decides whether the checks of a strict run have lasted. The rules are in docs/reference/watch.md.
 *
 * `judgeWatches` is a pure function: it runs nothing, reads no clock and keeps no state. It gets the record of a run
 * and the replays made so far, and returns either the notes or the replays that it still needs:
 *
 *     judgeWatches(run, [])                      -> { experiments: [e] }
 *     judgeWatches(run, [{ experiment: e, … }])  -> { notes, watches }
 *
 * The caller must make each experiment with the run's seed, and call again with all results so far. If the run cannot
 * be replayed, it says so in `replays`, and the first call decides. In return:
 *
 * - No experiment is asked for twice, so the loop ends.
 * - A check fails only if a signal shows that it stopped being true, or if its watch could not be completed.
 * - Whether a step caused a change is decided by a replay without it, unless the change is the step's own act. The
 *   page's "Limits" lists the cases in which the order of events must suffice.
 * - A past that was not recorded is unknown, and so is the result of a replay that did not finish. Neither excuses a check.
 *
 * Deciding during the run would be simpler, but could only go by what happens at about the same time. A lock that
 * expires just after an unrelated fault has ended looks exactly like one that the end of that fault has removed.
 */

import type { Note } from '../../../result/note.ts';
import type { CheckWatch } from '../../../result/watches.ts';
import type { StrictLevel } from '../../../rules/levels.ts';
import { temporaryResult } from '../../../rules/watch/temporary-result.ts';
import { type WatchRules, watchRulesOf, withoutReplays } from '../../../scenario/watch-levels.ts';
import type { Experiment } from '../experiment.ts';
import type { RecordedCheck } from '../record.ts';
import { findFrozenExcuse } from './frozen-excuses.ts';
import { selectInformingWatch } from './informing-watch.ts';
import {
  combineExperiments,
  evaluate,
  type Inquiry,
  indexResults,
  type MadeExperiment,
  type Outcome,
  type Watched,
} from './inquiry.ts';
import { judgeLongWatch } from './long-watch.ts';
import { hasOpenNote, type JudgedCheck, type NoteSettings, settledNotes } from './notes.ts';
import { isFallExpected, isFinalQuery } from './queries.ts';
import { findRecovery } from './recovery.ts';
import { type NoWatch, selectWatch } from './select-watch.ts';
import { judgeShortWatch } from './short-watch.ts';

export type RecordedRun = NoteSettings;

export type Judgement =
  | { readonly experiments: readonly Experiment[] }
  /** `notes` are all notes of the run, including the new ones. */
  | { readonly notes: readonly Note[]; readonly watches: readonly CheckWatch[] };

/** The highest level that accepts the excuses in frozen-excuses.ts. */
const LAST_LENIENT_LEVEL = 4;

export function judgeWatches(run: RecordedRun, made: readonly MadeExperiment[]): Judgement {
  const { record, level } = run;
  const rules = rulesAt(level, run);
  const resultOf = indexResults(made);
  const needed: Experiment[] = [];
  const judged: JudgedCheck[] = [];
  const watches: CheckWatch[] = [];

  for (const check of record.checks) {
    if (check.owner === 'wait') continue;

    const named = { check: check.title, at: check.at };
    const watched =
      check.owner === 'query' ? toWatchedQuery(check, rules, run) : toWatched(check, rules, run);
    if (!watched) continue;
    if ('reason' in watched) {
      watches.push({ ...named, watch: 'none', outcome: watched.reason });
      continue;
    }

    const { watch } = watched;
    const step = evaluate(judgeCheck(watched, run), resultOf);
    if (step.done) {
      judged.push({ check, watch, ...step.value });
      watches.push({ ...named, watch: watch.kind, outcome: step.value.outcome.kind });
    } else needed.push(step.value);
  }

  if (needed.length > 0) return { experiments: combineExperiments(needed) };
  return { notes: settledNotes(judged, rules, run), watches };
}

function rulesAt(level: StrictLevel, { expectsFailure, replays }: RecordedRun): WatchRules {
  const rules = watchRulesOf(level, expectsFailure);
  return replays === 'possible' ? rules : withoutReplays(rules);
}

function toWatched(check: RecordedCheck, rules: WatchRules, run: RecordedRun): Watched | NoWatch {
  const { record, notes, expectsFailure, replays } = run;
  const hasNote = hasOpenNote(check, notes);
  // Another round of a loop may have taken the note back.
  const watch = selectWatch({ ...check, isTooSoon: check.isTooSoon && hasNote }, record, rules);
  if (watch.kind === 'none') return watch;

  const isNoted = hasNote && !expectsFailure;
  return { check, record, rules, watch, canReplay: replays === 'possible', isNoted };
}

function toWatchedQuery(
  query: RecordedCheck,
  rules: WatchRules,
  run: RecordedRun,
): Watched | NoWatch | undefined {
  const { record, silencedNotes } = run;
  if (!rules.repeatsQueries) return undefined;
  if (isFinalQuery(query, record)) return toWatched(query, rules, run);
  if (silencedNotes.includes(temporaryResult.code)) return undefined;

  const watch = selectInformingWatch(query, record, rules);
  return watch && { check: query, record, rules, watch, canReplay: true, isNoted: false };
}

function* judgeCheck(
  watched: Watched,
  run: RecordedRun,
): Inquiry<Pick<JudgedCheck, 'outcome' | 'frozenExcuse'>> {
  const outcome = yield* judgeWatch(watched);
  if (!isRejection(outcome)) return { outcome, frozenExcuse: undefined };

  const { check, record } = watched;
  if (check.owner === 'query') {
    const isExpected = outcome.kind === 'failed' && isFallExpected(check, record, outcome.fall);
    return { outcome: isExpected ? { kind: 'expected' } : outcome, frozenExcuse: undefined };
  }

  const frozenExcuse = yield* run.level > LAST_LENIENT_LEVEL
    ? judgeLeniently(check, run)
    : findFrozenExcuse(watched, outcome);
  return { outcome, frozenExcuse };
}

/** Returns the check's outcome at the last lenient level, if that accepts it. Its note must then name a newer rule. */
function* judgeLeniently(check: RecordedCheck, run: RecordedRun): Inquiry<Outcome | undefined> {
  const watched = toWatched(check, rulesAt(LAST_LENIENT_LEVEL, run), run);
  if ('reason' in watched) return undefined;

  const outcome = yield* judgeWatch(watched);
  return isRejection(outcome) ? yield* findFrozenExcuse(watched, outcome) : outcome;
}

function* judgeWatch(watched: Watched): Inquiry<Outcome> {
  const outcome = yield* watched.watch.kind === 'long'
    ? judgeLongWatch(watched)
    : judgeShortWatch(watched);
  if (outcome.kind !== 'failed') return outcome;
  return (yield* findRecovery(watched, outcome.fall)) ?? outcome;
}

function isRejection({ kind }: Outcome): boolean {
  return kind === 'failed' || kind === 'unverified';
}
