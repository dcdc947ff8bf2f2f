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

import type { CheckWatch } from '../../../result/watches.ts';
import { type WatchProfile, withoutReplays } from '../../../scenario/watch-profiles.ts';
import type { Experiment, MadeExperiment } from '../experiment.ts';
import type { RecordedCheck } from '../record.ts';
import {
  combineExperiments,
  evaluate,
  type Inquiry,
  indexResults,
  type Outcome,
  type Watched,
} from './inquiry.ts';
import { judgeLongWatch } from './long-watch.ts';
import { type JudgedCheck, type NoteSettings, notesOfWatch, type WatchNotes } from './notes.ts';
import { isFallExpected } from './queries.ts';
import { isChangedByJob, selectQueryWatch } from './query-watch.ts';
import { findRecovery } from './recovery.ts';
import { type NoWatch, selectWatch } from './select-watch.ts';
import { judgeShortWatch } from './short-watch.ts';

export type RecordedRun = NoteSettings;

export type Judgement =
  | { readonly experiments: readonly Experiment[] }
  | (WatchNotes & { readonly watches: readonly CheckWatch[] });

export function judgeWatches(run: RecordedRun, made: readonly MadeExperiment[]): Judgement {
  const { record } = run;
  const profile = run.replays === 'possible' ? run.profile : withoutReplays(run.profile);
  const resultOf = indexResults(made);
  const needed: Experiment[] = [];
  const judged: JudgedCheck[] = [];
  const watches: CheckWatch[] = [];

  for (const check of record.checks) {
    if (check.owner === 'wait') continue;

    const named = { check: check.title, at: check.at };
    const watched = toWatched(check, profile, run);
    if (!watched) continue;
    if ('reason' in watched) {
      watches.push({ ...named, watch: 'none', outcome: watched.reason });
      continue;
    }

    const { watch } = watched;
    const step = evaluate(judgeCheck(watched), resultOf);
    if (step.done) {
      judged.push({ check, watch, outcome: step.value });
      watches.push({ ...named, watch: watch.kind, outcome: step.value.kind });
    } else needed.push(step.value);
  }

  if (needed.length > 0) return { experiments: combineExperiments(needed) };
  return { ...notesOfWatch(judged, run), watches };
}

function toWatched(
  check: RecordedCheck,
  profile: WatchProfile,
  { record, replays }: RecordedRun,
): Watched | NoWatch | undefined {
  const isQuery = check.owner === 'query';
  if (isQuery && !profile.repeatsQueries) return undefined;

  const watch = (isQuery ? selectQueryWatch : selectWatch)(check, record, profile);
  if (!watch || watch.kind === 'none') return watch;
  return { check, record, profile, watch, canReplay: replays === 'possible' };
}

function* judgeCheck(watched: Watched): Inquiry<Outcome> {
  const { check, record, watch } = watched;
  const outcome = yield* watch.kind === 'long' ? judgeLongWatch(watched) : judgeShortWatch(watched);
  if (outcome.kind !== 'failed') return outcome;

  if (check.owner !== 'query') return (yield* findRecovery(watched, outcome.fall)) ?? outcome;
  if (isFallExpected(check, record, outcome.fall)) return { kind: 'expected' };
  return (yield* isChangedByJob(watched, outcome.fall)) ? { kind: 'transient' } : outcome;
}
