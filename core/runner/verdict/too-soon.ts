/** Finds out whether checks came too soon after a fault, by suspending a replay at each and watching it. */

import { msg } from '../../base/errors/message.ts';
import { groupBy, uniqueBy } from '../../base/util/lists.ts';
import { warning } from '../../plugin/values/problem.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import type {
  EarlyCheck,
  ScenarioResult,
  VacuousCheck,
  WatchedCheck,
  WatchOutcome,
} from '../../scenario/result.ts';
import { noteKey, toNote } from '../../scenario/strict.ts';
import { formatSeconds } from '../../simulator/kernel/time.ts';
import type { WatchSettings } from '../../timeline/assertions/watch/check-watch.ts';
import {
  WATCH_US,
  type WatchableCheck,
  watchableChecks,
} from '../../timeline/assertions/watch/watchable-checks.ts';
import type { Replayer } from '../replay/replay.ts';

export const TOO_SOON = 'check/too-soon';
export const FALSE_LATER = 'check/false-later';
export const NOT_VERIFIED = 'check/not-verified';

/** Busy workloads make a watch expensive, so the second one ends this long after the time of the first one's failure. */
const CONFIRMATION_MARGIN_US = 120_000_000;

const UNFINISHED: WatchOutcome = {
  checks: [],
  isComplete: false,
  hasOtherFailure: false,
  error: undefined,
};

interface Watched extends WatchableCheck {
  readonly early: EarlyCheck;
  readonly outcome: WatchOutcome;
}

/**
 * Lets the note `check/too-soon` only inform if nothing goes wrong during the watch. With `notesAll`, each check that
 * becomes false also gets a note of its own, which no other round, cell or seed can take back.
 */
export async function withEarlyChecksWatched(
  result: ScenarioResult,
  early: readonly EarlyCheck[],
  scenario: ScenarioModel,
  replay: Replayer,
  notesAll: boolean,
): Promise<ScenarioResult> {
  const all = watchableChecks(scenario);
  const noted = new Set(result.vacuous.map(noteKey));
  const isNoted = (check: WatchableCheck) => noted.has(keyOfTooSoon(check));
  // What a scenario with `fails` does after its expected failure is no part of its claim.
  const confirmsNote = (one: Watched) => isNoted(one) && !scenario.fails && hadTrouble(one);
  const needed = early.filter(({ id }) => notesAll || isNoted(all[id]!));
  const watched = await watchAll(
    needed,
    scenario,
    replay,
    (one) => confirmsNote(one) || !!fallOf(one),
  );

  const confirmed = new Set(watched.filter(confirmsNote).map(keyOfTooSoon));
  const settled = result.vacuous.map((note) =>
    note.code === TOO_SOON && !confirmed.has(noteKey(note)) ? { ...note, isMinor: true } : note,
  );
  const added = uniqueBy(notesAll ? watched.flatMap(noteOfWatch) : [], noteKey).filter(
    ({ code }) => !scenario.silencedNotes?.includes(code!),
  );
  return { ...result, vacuous: [...settled, ...added] };
}

/** Watches with slow workloads first, which is cheap, and then again at their own pace whatever `wentWrong`. */
async function watchAll(
  early: readonly EarlyCheck[],
  scenario: ScenarioModel,
  replay: Replayer,
  wentWrong: (watched: Watched) => boolean,
): Promise<Watched[]> {
  const all = watchableChecks(scenario);
  const watch = async (checks: readonly EarlyCheck[], settings: WatchSettings) => {
    const watched: Watched[] = [];
    for (const until of groupBy(checks, ({ stretch }) => String(stretch))) {
      const replayed = await replay({ until, next: 'watch', ...settings });
      const outcome = replayed.watch ?? { ...UNFINISHED, error: replayed.failure?.message };
      watched.push(...until.map((one) => ({ ...all[one.id]!, early: one, outcome })));
    }
    return watched;
  };
  const slowsWorkloads = scenario.workloads.length > 0;
  const first = await watch(early, { forUs: WATCH_US, slowsWorkloads });
  const doubtful = slowsWorkloads ? first.filter(wentWrong) : [];
  const forUs = Math.max(...doubtful.map(timeToConfirm));
  const again = await watch(
    doubtful.map((one) => one.early),
    { forUs, slowsWorkloads: false },
  );
  return [...first.filter((one) => !doubtful.includes(one)), ...again];
}

function timeToConfirm(watched: Watched): number {
  return Math.min(WATCH_US, (fallOf(watched)?.afterUs ?? WATCH_US) + CONFIRMATION_MARGIN_US);
}

function fallOf({ id, outcome }: Watched): WatchedCheck['fall'] {
  return outcome.checks.find((check) => check.id === id)?.fall;
}

function keyOfTooSoon({ step }: WatchableCheck): string {
  return noteKey({ code: TOO_SOON, at: step?.at });
}

function hadTrouble({ id, outcome }: Watched): boolean {
  const own = outcome.checks.find((check) => check.id === id);
  return !outcome.isComplete || outcome.hasOtherFailure || !own || own.wasUnknown || !!own.fall;
}

function noteOfWatch(watched: Watched): VacuousCheck[] {
  const { check, outcome } = watched;
  const fall = fallOf(watched);
  if (fall) {
    const facts = { time: formatSeconds(fall.afterUs), saw: fall.saw };
    return [toNote(check.title, warning(FALSE_LATER, facts, check.at))];
  }
  if (outcome.isComplete) return [];
  const why = outcome.error ?? msg`[replay-ended-early] the replay ended early`;
  return [toNote(check.title, warning(NOT_VERIFIED, { why }, check.at))];
}
