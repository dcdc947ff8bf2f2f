/** Turns the outcomes of the watch into notes. ../record.ts defines the watches and a fall. */

import type { Observation } from '../../../base/observation.ts';
import { groupBy } from '../../../base/util/lists.ts';
import type { Note } from '../../../result/note.ts';
import { isLocated } from '../../../result/note.ts';
import { jobRunning } from '../../../rules/commands/job-running.ts';
import { Judge } from '../../../rules/judge.ts';
import { servingUnconfirmed } from '../../../rules/vacuous/serving-unconfirmed.ts';
import type { Waiver } from '../../../rules/waiver.ts';
import type { CheckFall } from '../../../rules/watch/watched-check.ts';
import type { WatchProfile } from '../../../scenario/watch-profiles.ts';
import { INSTANT_US, SHORT_WATCH_US } from '../durations.ts';
import type { RecordedCheck, WatchRecord } from '../record.ts';
import type { Outcome } from './inquiry.ts';
import { isFinalQuery } from './queries.ts';
import type { Watch } from './select-watch.ts';
import { followsLastFault, isUntouchedByFault, lastDisruption } from './select-watch.ts';
import { type Fall, truthAt } from './signals.ts';
import { hasWaited, incidentalWaitUs } from './waits.ts';

/** Notes that also need replays to be settled, although not the watch's replays. */
const NOTES_FOR_REPLAYS = [jobRunning.code, servingUnconfirmed.code];

export interface NoteSettings {
  readonly profile: WatchProfile;
  readonly record: WatchRecord;
  /** The notes that the run has given. */
  readonly notes: readonly Note[];
  readonly waivers: readonly Waiver[] | undefined;
  /** A served or interactive run is `unavailable`. */
  readonly replays: 'possible' | 'real-processes' | 'unavailable';
}

export interface JudgedCheck {
  readonly check: RecordedCheck;
  readonly watch: Watch;
  readonly outcome: Outcome;
}

export interface WatchNotes {
  readonly notes: readonly Note[];
  /** The keys of the notes that this run withdraws for all runs of its file. */
  readonly withdrawn: readonly string[];
}

export function notesOfWatch(judged: readonly JudgedCheck[], settings: NoteSettings): WatchNotes {
  const judge = new Judge(settings);
  for (const judgedCheck of judged) {
    const observation = observationOf(judgedCheck, settings);
    if (observation) judge.observe(observation, judgedCheck.check);
  }

  const ofExpect = judged.filter(({ check }) => check.owner === 'expect');
  for (const ofStep of groupBy(
    ofExpect,
    ({ check }) => `${JSON.stringify(check.stepAt)} ${check.stepEndedUs}`,
  )) {
    const title = `expect: ${ofStep.map(({ check }) => check.title).join(', ')}`;
    const observation = observationOfStep(ofStep, settings.record);
    if (observation) judge.observe(observation, { title, at: ofStep[0]!.check.stepAt! });
  }

  if (settings.replays !== 'possible') observeMissingReplay(judge, judged, settings);
  return { notes: judge.notes, withdrawn: judge.withdrawn };
}

/** For the checks of an `expect` that is about a fault. Those that were rejected have a note of their own. */
function observationOfStep(
  judged: readonly JudgedCheck[],
  record: WatchRecord,
): Observation | undefined {
  const { check } = judged[0]!;
  const { awaitedFromUs, actionCount } = check;
  const disruption = lastDisruption(check, record);
  const isRejected = judged.some(({ outcome }) => ['failed', 'unverified'].includes(outcome.kind));
  if (!disruption || isRejected) return undefined;

  const facts = {
    wasAlwaysTrue: judged.every((each) => isUntouchedByFault(each.check, record, each.watch)),
    hasSurvived: judged.every(isSurvival),
  };

  if (awaitedFromUs === undefined) {
    const endsTimeline = record.timelineEnd.timeUs - check.stepEndedUs <= INSTANT_US;
    return endsTimeline && followsLastFault(check, record.actions) && !hasWaited({ check, record })
      ? { kind: 'last-check-watched', ...facts }
      : undefined;
  }

  const followsFault = record.actions[actionCount - 1]!.isFault;
  // With `since`, the window may be that of an earlier fault, or of a fault that commands have followed.
  const isAboutFault =
    awaitedFromUs >= disruption.beganUs && (followsFault || awaitedFromUs <= disruption.endedUs);
  const claimsSurvival =
    judged.some((each) => each.check.claimsSurvival) &&
    !judged.some((each) => each.check.claimsChange);
  return isAboutFault ? { kind: 'recovery-watched', ...facts, claimsSurvival } : undefined;
}

function isSurvival({ outcome, check }: JudgedCheck): boolean {
  if (outcome.kind === 'transient') return !check.isCombined;
  return 'isClean' in outcome && outcome.isClean;
}

function observationOf(
  { check, outcome }: JudgedCheck,
  { replays, record }: NoteSettings,
): Observation | undefined {
  const fall = outcome.kind === 'failed' ? outcome.fall : undefined;
  if (check.owner === 'query' && !isFinalQuery(check, record))
    return { kind: 'interim-query-repeated', change: fall };

  if (outcome.kind === 'unverified' && replays === 'possible')
    return { kind: 'replay-incomplete', error: outcome.error };
  if (outcome.kind === 'repaired')
    return {
      kind: 'check-saved-by-repair',
      incidentalWaitUs: incidentalWaitUs({ check, record }),
    };

  if (check.owner === 'query') return { kind: 'query-repeated', change: fall };
  if (outcome.kind !== 'failed') return undefined;

  const hasLaterCommand = record.actions.some(
    ({ isFault, hosts, endedUs }) =>
      !isFault && hosts.length > 0 && truthAt(check, endedUs) === false,
  );
  return {
    kind: 'check-fell',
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

/** Observes that the run cannot be replayed, at each note or check that needed a replay. */
function observeMissingReplay(
  judge: Judge,
  judged: readonly JudgedCheck[],
  { notes, replays }: NoteSettings,
): void {
  const noted = notes
    .filter(isLocated)
    .filter(({ code }) => NOTES_FOR_REPLAYS.includes(code))
    .map(({ subject, at, code }) => ({ title: subject, at, code }));
  const unverified = judged
    .filter(({ watch, outcome }) => watch.early && outcome.kind === 'unverified')
    .map(({ check }) => check);

  const hasRealProcesses = replays === 'real-processes';
  for (const subject of [...noted, ...unverified]) {
    const needsClients = 'code' in subject && subject.code === servingUnconfirmed.code;
    judge.observe({ kind: 'replay-impossible', hasRealProcesses, needsClients }, subject);
  }
}
