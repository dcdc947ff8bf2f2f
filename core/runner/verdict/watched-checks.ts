/** Gives a note to each check that did not stay true, and dismisses the notes of vacuous checks that did. */

import { msg } from '../../base/errors/message.ts';
import { uniqueBy } from '../../base/util/lists.ts';
import { warning } from '../../plugin/values/problem.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import type { ScenarioResult, VacuousCheck } from '../../scenario/result.ts';
import { noteKey, toNote } from '../../scenario/strict.ts';
import type { StrictRule } from '../../scenario/strict-levels.ts';
import type { Fall } from '../../scenario/watches.ts';
import { formatSeconds } from '../../simulator/kernel/time.ts';
import { SHORT_WATCH_US } from '../../timeline/assertions/watch/watchable-checks.ts';
import type { Replayer } from '../replay/replay.ts';
import { hasOpenNote, withNotesDismissed } from './vacuous-notes.ts';
import { neededWatch, type ObservedCheck, watchWithoutLaterSteps } from './watch-plan.ts';
import { type Replayed, watchAtPace, watchInReplays } from './watch-replays.ts';

export const FALSE_LATER = 'check/false-later';
export const DID_NOT_LAST = 'check/did-not-last';
export const NOT_VERIFIED = 'check/not-verified';

export interface WatchRules {
  /** Strict level 3: every early check is watched, and not only one with a note. */
  readonly watchesAll: boolean;
  /** Strict level 4: every check must last for the short watch. */
  readonly mustLast: boolean;
}

/** No other round, cell or seed can take back the note of a check that became false. */
export async function withChecksWatched(
  result: ScenarioResult,
  observed: readonly ObservedCheck[],
  scenario: ScenarioModel,
  replay: Replayer,
  rules: WatchRules,
): Promise<ScenarioResult> {
  const { watchesAll, mustLast } = rules;
  const noted = new Set(observed.filter((one) => hasOpenNote(one, result)).map(({ id }) => id));
  const checks = observed.filter(({ id }) => watchesAll || noted.has(id));
  const byId = new Map(checks.map((one) => [one.id, one]));
  const wentWrong = (watched: Replayed) =>
    countedFall(byId.get(watched.request.id)!, watched, mustLast) !== undefined ||
    (noted.has(watched.request.id) && !scenario.fails && !watched.isClean);

  const requests = checks.flatMap((one) => neededWatch(one, mustLast) ?? []);
  const replayed = byCheck(await watchInReplays(requests, scenario, replay, wentWrong));
  const isClean = (one: ObservedCheck) => {
    const watched = replayed.get(one.id);
    const fall = (watched ?? one.followed)?.fall;
    if (mustLast && fall && isAwaitedProgress(one, fall)) return true;
    return watched ? watched.isClean : stayedTrueInRun(one);
  };
  const settled = withNotesDismissed(result, checks, scenario, isClean);
  if (!watchesAll) return settled;

  const alone = byCheck(mustLast ? await watchAlone(checks, replayed, replay) : []);
  const notes = checks.flatMap((one) => {
    const watched = alone.get(one.id) ?? replayed.get(one.id);
    if (watched) return notesOfReplay(one, watched, mustLast);
    return mustLast && one.followed?.fate === 'fell' ? didNotLast(one, one.followed.fall!) : [];
  });
  return withNotes(settled, notes, scenario);
}

export function stayedTrueInRun({ followed }: ObservedCheck): boolean {
  if (!followed || followed.wasUnknown) return false;
  return followed.fate === 'lasted' || followed.fate === 'outlasted';
}

export function didNotLast({ check }: ObservedCheck, fall: Fall): VacuousCheck {
  return toNote(check.title, warning(DID_NOT_LAST, factsOf(fall), check.at));
}

export function withNotes(
  result: ScenarioResult,
  notes: readonly VacuousCheck[],
  { silencedNotes = [] }: ScenarioModel,
): ScenarioResult {
  const added = uniqueBy(notes, noteKey).filter(({ code }) => !silencedNotes.includes(code!));
  return { ...result, vacuous: [...result.vacuous, ...added] };
}

/** A check that fell after a later action is to blame only if it also falls without that action. */
function watchAlone(
  checks: readonly ObservedCheck[],
  replayed: ReadonlyMap<number, Replayed>,
  replay: Replayer,
): Promise<Replayed[]> {
  const requests = checks.flatMap(({ id, followed }) => {
    if (!followed) return [];
    const watched = replayed.get(id);
    const isAfterAction = watched
      ? watched.request.stretch > followed.place.stretch
      : followed.fate === 'fell-after-action';
    const { fall } = watched ?? followed;
    return fall && isAfterAction ? watchWithoutLaterSteps(followed, fall) : [];
  });
  return watchAtPace(requests, replay, { forUs: SHORT_WATCH_US, slowsWorkloads: false });
}

/** Leaves out a fall that is part of the scenario's normal course. */
function countedFall(
  one: ObservedCheck,
  { request, fall }: Replayed,
  mustLast: boolean,
): Fall | undefined {
  if (!fall || !mustLast) return fall;
  if (request.forUs === undefined) return isAwaitedProgress(one, fall) ? undefined : fall;
  return fall.isProgress || fall.followsFaultChange ? undefined : fall;
}

/** Under `not`, an early check claims that there is no progress. */
function isAwaitedProgress({ check }: ObservedCheck, { isProgress }: Fall): boolean {
  return isProgress === true && check.kind === 'check';
}

function notesOfReplay(one: ObservedCheck, watched: Replayed, mustLast: boolean): VacuousCheck[] {
  const { check, early } = one;
  const { request, outcome } = watched;
  const isShort = request.forUs !== undefined;
  const ofLevel4 = (rule: StrictRule) => (isShort || early?.isOfLevel4 ? { rule } : {});
  const fall = countedFall(one, watched, mustLast);
  if (fall && isShort) return [didNotLast(one, fall)];
  if (fall) {
    const note = toNote(check.title, warning(FALSE_LATER, factsOf(fall), check.at));
    return [{ ...note, ...ofLevel4('check/false-later:any-harm') }];
  }
  if (outcome.isComplete) return [];
  const why = outcome.error ?? msg`[replay-ended-early] the replay ended early`;
  const note = toNote(check.title, warning(NOT_VERIFIED, { why }, check.at));
  return [{ ...note, ...ofLevel4('check/not-verified:any-watch') }];
}

function factsOf({ afterUs, saw }: Fall) {
  return { time: formatSeconds(afterUs), saw };
}

function byCheck(replayed: readonly Replayed[]): Map<number, Replayed> {
  return new Map(replayed.map((one) => [one.request.id, one]));
}
