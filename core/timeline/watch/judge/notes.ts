/**
 * Gives a note to each check that did not last, and dismisses the notes of vacuous checks that did.
 *
 * A note is open if it says that a check may have passed too early, and can still fail the run. Dismissing it keeps it
 * in the result, but makes it minor, so that it fails nothing. ../record.ts defines the watches and a fall.
 */

import { type Facts, msg, type Text } from '../../../base/errors/message.ts';
import { groupBy } from '../../../base/util/lists.ts';
import type { Note } from '../../../result/note.ts';
import { createNote, moreSevere, noteKey } from '../../../scenario/strict.ts';
import type { StrictLevel, StrictRule } from '../../../scenario/strict-levels.ts';
import type { WatchRules } from '../../../scenario/watch-levels.ts';
import { formatPlainSeconds, SECOND } from '../../../simulator/kernel/time.ts';
import { SHORT_WATCH_US } from '../durations.ts';
import type { RecordedCheck, WatchRecord } from '../record.ts';
import type { Outcome } from './inquiry.ts';
import type { Watch } from './select-watch.ts';
import { type Fall, truthAt } from './signals.ts';
import { incidentalWaitUs } from './waits.ts';

const TOO_SOON = 'check/too-soon';
const HELD_BEFORE_FAULT = 'check/held-before-fault';
/** Notes that also need replays to be settled, although not the watch's replays. */
const NOTES_FOR_REPLAYS: readonly string[] = ['check/job-running', 'check/serving-unconfirmed'];

/** The rule of a note, by the watch in which the check failed and by the lowest level that rejects it. */
const RULES = {
  short: {
    3: 'check/did-not-last',
    4: 'check/did-not-last',
    5: 'check/did-not-last:fewer-excuses',
  },
  long: {
    3: 'check/false-later',
    4: 'check/false-later:any-harm',
    5: 'check/false-later:fewer-excuses',
  },
  unverified: {
    3: 'check/not-verified',
    4: 'check/not-verified:any-watch',
    5: 'check/not-verified:fewer-excuses',
  },
} as const;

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
  /** For a check that failed or is unverified: its outcome at the frozen levels, if they accept it. */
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
  const { replays, silencedNotes } = settings;
  const wasWatched = replays === 'possible' || (rules.hasShortWatch && judged.length > 0);
  const kept = settings.notes.map((note) =>
    wasWatched && isDismissed(note, judged, settings)
      ? { ...note, isMinor: true }
      : withMeasuredAdvice(note, judged),
  );

  const onlyDismisses = rules.longWatch === 'too-soon';
  const checkNotes = onlyDismisses
    ? []
    : judged.flatMap((judgedCheck) => notesOf(judgedCheck, rules, settings));
  const replayNotes = replays === 'real-processes' ? noteOnRealProcesses(judged, kept) : [];
  const added = [...checkNotes, ...replayNotes];

  // The rounds of a loop give one note, which must fail every level that one of them fails.
  const merged = groupBy(added, noteKey).map((duplicates) => duplicates.reduce(moreSevere));
  return [...kept, ...merged.filter(({ code }) => !silencedNotes.includes(code))];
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
  if (note.code === TOO_SOON) return expectsFailure || notedChecks.every(hasSurvived);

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
    const hint = msg`[stops-being-true] It stops being true ${formatPlainSeconds(fall.afterUs)} after this step. To see why, ${editThatShows(fall, check)}.`;
    return { ...note, hint };
  }
  return note;
}

function outcomeAt(level: StrictLevel, judged: JudgedCheck): Outcome {
  return level < lowestLevelOf(judged) ? (judged.frozenExcuse ?? judged.outcome) : judged.outcome;
}

function isSurvival(outcome: Outcome, check: RecordedCheck): boolean {
  if (outcome.kind === 'transient') return !check.isCombined;
  return 'isClean' in outcome && outcome.isClean;
}

/** The new note, if any, for a check that fell or could not be verified. */
function notesOf(
  judged: JudgedCheck,
  rules: WatchRules,
  { replays, record }: NoteSettings,
): Note[] {
  const { check, outcome } = judged;
  const note = (rule: StrictRule, facts: Facts) => createNote(check.title, rule, facts, check.at);

  if (outcome.kind === 'unverified' && replays === 'possible') {
    const why = outcome.error ?? msg`[replay-ended-early] the replay ended early`;
    return [note(RULES.unverified[lowestLevelOf(judged)], { why })];
  }
  const briefUs =
    outcome.kind === 'repaired' ? incidentalWaitUs({ check, record, rules }) : undefined;
  if (briefUs !== undefined)
    return [note('check/brief-outage', { time: formatPlainSeconds(briefUs) })];
  if (outcome.kind !== 'failed') return [];

  const { fall } = outcome;
  const facts = { time: formatPlainSeconds(fall.afterUs), saw: fall.saw };
  if (check.owner === 'query') return [note('check/result-changed', facts)];

  const edit = withAdviceOnCommands(editThatShows(fall, check), check, record);
  return [note(RULES[outcome.watch][lowestLevelOf(judged)], { ...facts, edit })];
}

/** The lowest level whose watch rejects the check. */
function lowestLevelOf({ check, watch, frozenExcuse }: JudgedCheck): 3 | 4 | 5 {
  if (frozenExcuse || check.owner === 'query') return 5;
  return watch.kind === 'short' || watch.early === 'while-impaired' ? 4 : 3;
}

/**
 * The edit after which a plain run fails at this fall, with a full report. It adds a step and changes none: `for` on
 * a step with `within` would wait for the next period in which the check is true, and could pass.
 */
function editThatShows({ afterUs }: Fall, { owner, isFinal }: RecordedCheck): Text {
  // Round up to a multiple of the short watch that lies strictly after the fall.
  const periods = Math.floor(afterUs / SHORT_WATCH_US) + 1;
  const duration = `${(periods * SHORT_WATCH_US) / SECOND}s`;
  if (owner === 'group') return msg`[end-group-with-wait] end the group with \`wait: ${duration}\``;
  if (owner === 'scenario')
    return msg`[end-timeline-with-wait] end the timeline with \`wait: ${duration}\``;
  return isFinal
    ? msg`[repeat-check-last] repeat the check as the last step of the timeline, with \`for: ${duration}\` and no \`within\``
    : msg`[repeat-check-next] repeat the check in the next step, with \`for: ${duration}\` and no \`within\``;
}

/** A command that passed while the check was false may assert the new state, which the judge cannot see. */
function withAdviceOnCommands(edit: Text, check: RecordedCheck, { actions }: WatchRecord): Text {
  const hasCommand = actions.some(
    ({ isFault, hosts, endedUs }) =>
      !isFault && hosts.length > 0 && truthAt(check, endedUs) === false,
  );
  if (!hasCommand) return edit;
  return msg`[command-expects-nothing] ${edit}. If a later command already asserts the new state, assert that in an \`expect\` step too`;
}

/** A run with real processes cannot be replayed. Says so once, at the first note or check that needed a replay. */
function noteOnRealProcesses(judged: readonly JudgedCheck[], notes: readonly Note[]): Note[] {
  const unsettledNote = notes.find(
    ({ code, isMinor }) => NOTES_FOR_REPLAYS.includes(code) || (code === TOO_SOON && !isMinor),
  );
  const unverified = judged.filter(
    ({ watch, outcome }) => watch.early && outcome.kind === 'unverified',
  );
  const unexcused = unsettledNote?.at
    ? { title: unsettledNote.subject, at: unsettledNote.at }
    : unverified.find(({ frozenExcuse }) => !frozenExcuse)?.check;
  const noted = unexcused ?? unverified[0]?.check;
  if (!noted) return [];

  const rule = RULES.unverified[unexcused ? 3 : 5];
  const why = msg`[real-processes-not-replayable] a run with real processes cannot be replayed; add \`for\` to show that the check stays true`;
  return [createNote(noted.title, rule, { why }, noted.at)];
}

function isOpen({ code, isMinor }: Note): boolean {
  return !isMinor && (code === TOO_SOON || code === HELD_BEFORE_FAULT);
}

function isAbout(note: Note, { stepAt }: RecordedCheck): boolean {
  return noteKey(note) === noteKey({ ...note, at: stepAt });
}
