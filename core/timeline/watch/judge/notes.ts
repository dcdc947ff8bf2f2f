/**
 * Observes each check that did not last, and dismisses the notes of vacuous checks that did.
 *
 * A note is open if it says that a check may have passed too early, and can still fail the run. Dismissing it keeps it
 * in the result, but makes it minor, so that it fails nothing. ../record.ts defines the watches and a fall.
 */

import { msg } from '../../../base/errors/message.ts';
import type { Observation } from '../../../base/observation.ts';
import type { Note } from '../../../result/note.ts';
import { jobRunning } from '../../../rules/commands/job-running.ts';
import { Judge, noteKey } from '../../../rules/judge.ts';
import { LATEST_STRICT_LEVEL, type StrictLevel } from '../../../rules/levels.ts';
import { heldBeforeFault } from '../../../rules/vacuous/held-before-fault.ts';
import { servingUnconfirmed } from '../../../rules/vacuous/serving-unconfirmed.ts';
import { tooSoon } from '../../../rules/vacuous/too-soon.ts';
import {
  type CheckFall,
  editThatShows,
  type WatchedCheck,
} from '../../../rules/watch/watched-check.ts';
import type { WatchRules } from '../../../scenario/watch-levels.ts';
import { formatPlainSeconds } from '../../../simulator/kernel/time.ts';
import { SHORT_WATCH_US } from '../durations.ts';
import type { RecordedCheck, WatchRecord } from '../record.ts';
import type { Outcome } from './inquiry.ts';
import { isFinalQuery } from './queries.ts';
import type { Watch } from './select-watch.ts';
import { type Fall, truthAt } from './signals.ts';
import { incidentalWaitUs } from './waits.ts';

/** Notes that also need replays to be settled, although not the watch's replays. */
const NOTES_FOR_REPLAYS = [jobRunning.code, servingUnconfirmed.code];

export interface NoteSettings {
  readonly level: StrictLevel;
  readonly record: WatchRecord;
  /** The notes that the run has given. */
  readonly notes: readonly Note[];
  /** The codes that the cluster's `without` turns off. */
  readonly silencedNotes: readonly string[];
  /** The scenario has `fails`. */
  readonly expectsFailure: boolean;
  /** `unavailable` is for real hosts and interactive runs, whose notes simply stand. */
  readonly replays: 'possible' | 'real-processes' | 'unavailable';
}

export interface JudgedCheck {
  readonly check: RecordedCheck;
  readonly watch: Watch;
  readonly outcome: Outcome;
  /** For a check that failed or is unverified: its outcome at levels 3 and 4, if they accept it. */
  readonly frozenExcuse: Outcome | undefined;
}

/** Whether the check's step has a note that a watch can dismiss. */
export function hasOpenNote(check: RecordedCheck, notes: readonly Note[]): boolean {
  return notes.some((note) => isOpen(note) && isAbout(note, check));
}

export function settledNotes(
  judged: readonly JudgedCheck[],
  rules: WatchRules,
  settings: NoteSettings,
): Note[] {
  const { replays } = settings;
  const wasWatched = replays === 'possible' || (rules.hasShortWatch && judged.length > 0);
  const kept = settings.notes.map((note) =>
    wasWatched && isDismissed(note, judged, settings)
      ? { ...note, isMinor: true }
      : withMeasuredAdvice(note, judged),
  );

  // The rounds of a loop give one note, which must fail every level that one of them fails.
  const judge = new Judge(settings);
  const onlyDismisses = rules.longWatch === 'too-soon';
  for (const judgedCheck of onlyDismisses ? [] : judged) {
    const observation = observationOf(judgedCheck, rules, settings);
    if (observation) judge.observe(observation, judgedCheck.check);
  }
  if (replays === 'real-processes') observeMissingReplay(judge, judged, kept);

  return [...kept, ...judge.notes];
}

/** A check that a fault never made false is a fair claim of survival, once a watch has seen it stay true. */
function isDismissed(
  note: Note,
  judged: readonly JudgedCheck[],
  { expectsFailure, level }: NoteSettings,
): boolean {
  if (!isOpen(note)) return false;

  const notedChecks = judged.filter(({ check }) => isAbout(note, check));
  const hasSurvived = (noted: JudgedCheck) => isSurvival(outcomeAt(level, noted), noted.check);
  // What a scenario with `fails` does after its expected failure is no part of its claim.
  if (note.code === tooSoon.code) return expectsFailure || notedChecks.every(hasSurvived);

  return (
    notedChecks.length > 0 &&
    notedChecks.every(
      (noted) => noted.watch.early && noted.check.claimsSurvival && hasSurvived(noted),
    )
  );
}

/**
 * Replaces a note's hint with one that says when the check stopped being true. The generic hint lets the user guess a
 * duration, and a guess that is too short would pass.
 */
function withMeasuredAdvice(note: Note, judged: readonly JudgedCheck[]): Note {
  if (!isOpen(note)) return note;
  for (const { check, outcome } of judged) {
    if (outcome.kind !== 'failed' || !isAbout(note, check)) continue;
    const { fall } = outcome;
    const hint = msg`[stops-being-true] It stops being true ${formatPlainSeconds(fall.afterUs)} after this step. To see why, ${editThatShows(describeFall(fall, check))}.`;
    return { ...note, hint };
  }
  return note;
}

function outcomeAt(level: StrictLevel, { outcome, frozenExcuse }: JudgedCheck): Outcome {
  return level < LATEST_STRICT_LEVEL ? (frozenExcuse ?? outcome) : outcome;
}

function isSurvival(outcome: Outcome, check: RecordedCheck): boolean {
  if (outcome.kind === 'transient') return !check.isCombined;
  return 'isClean' in outcome && outcome.isClean;
}

function observationOf(
  { check, watch, outcome, frozenExcuse }: JudgedCheck,
  rules: WatchRules,
  { replays, record }: NoteSettings,
): Observation | undefined {
  const fall = outcome.kind === 'failed' ? outcome.fall : undefined;
  if (check.owner === 'query' && !isFinalQuery(check, record))
    return { kind: 'interim-query-repeated', change: fall };

  const watched: WatchedCheck = {
    watch:
      watch.kind === 'short' ? 'short' : watch.early === 'while-impaired' ? 'impaired' : 'early',
    hasOldExcuse: frozenExcuse !== undefined || check.owner === 'query',
  };

  if (outcome.kind === 'unverified' && replays === 'possible')
    return { kind: 'replay-incomplete', ...watched, error: outcome.error };
  if (outcome.kind === 'repaired')
    return {
      kind: 'check-saved-by-repair',
      incidentalWaitUs: incidentalWaitUs({ check, record, rules }),
    };

  if (check.owner === 'query') return { kind: 'query-repeated', change: fall };
  if (outcome.kind !== 'failed') return undefined;

  const hasLaterCommand = record.actions.some(
    ({ isFault, hosts, endedUs }) =>
      !isFault && hosts.length > 0 && truthAt(check, endedUs) === false,
  );
  return {
    kind: 'check-fell',
    ...watched,
    during: outcome.watch,
    fall: describeFall(outcome.fall, check),
    hasLaterCommand,
  };
}

function describeFall({ afterUs, saw }: Fall, { owner, isFinal }: RecordedCheck): CheckFall {
  // Round up to a multiple of the short watch that lies strictly after the fall.
  const coveringUs = (Math.floor(afterUs / SHORT_WATCH_US) + 1) * SHORT_WATCH_US;
  if (owner === 'group' || owner === 'scenario') return { afterUs, saw, coveringUs, owner };
  return { afterUs, saw, coveringUs, owner: isFinal ? 'final' : 'expect' };
}

/** A run with real processes cannot be replayed. Observes that once, at the first note or check that needed a replay. */
function observeMissingReplay(
  judge: Judge,
  judged: readonly JudgedCheck[],
  notes: readonly Note[],
): void {
  const unsettledNote = notes.find(
    ({ code, isMinor }) => NOTES_FOR_REPLAYS.includes(code) || (code === tooSoon.code && !isMinor),
  );
  const unverified = judged.filter(
    ({ watch, outcome }) => watch.early && outcome.kind === 'unverified',
  );
  const unexcused = unsettledNote?.at
    ? { title: unsettledNote.subject, at: unsettledNote.at }
    : unverified.find(({ frozenExcuse }) => !frozenExcuse)?.check;

  const subject = unexcused ?? unverified[0]?.check;
  if (subject) judge.observe({ kind: 'replay-impossible', hasOldExcuse: !unexcused }, subject);
}

function isOpen({ code, isMinor }: Note): boolean {
  return !isMinor && (code === tooSoon.code || code === heldBeforeFault.code);
}

function isAbout(note: Note, { stepAt }: RecordedCheck): boolean {
  return noteKey(note) === noteKey({ ...note, at: stepAt });
}
