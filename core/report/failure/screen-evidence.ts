/** The parts of the failure screen that show evidence: the longest wait, errors, events and the cause. */

import { english, isMessage, type Message } from '../../base/errors/message.ts';
import { compact, maxBy, uniqueBy } from '../../base/util/lists.ts';
import { isDown } from '../../diagnosis/broken-daemons.ts';
import { errorInOutput, isOfSilentPeer } from '../../diagnosis/error-text.ts';
import type {
  CauseLink,
  Failure,
  OutageResult,
  StepResult,
  TimeSpent,
} from '../../scenario/result.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import { quotedError } from '../display.ts';
import { sanitizeLine } from '../text/clean.ts';
import type { Style } from '../text/style.ts';
import { formatTimestamp, humanDuration } from '../text/units.ts';
import { hitRemark } from '../transcript.ts';
import { otherOperationErrors } from './failure.ts';
import { describeWait, limitRemark, longOutages } from './outage.ts';
import { describeRepeats } from './repeats.ts';
import { clip, fits, heightOf, type Part, textPart } from './screen.ts';

const MAX_EVENTS = 8;
const MAX_ITEM_HEIGHT = 4;
const STATE_EVENTS: readonly string[] = [
  EVENT_KIND.state,
  EVENT_KIND.started,
  EVENT_KIND.exited,
  EVENT_KIND.stopped,
  EVENT_KIND.poweredOff,
];

/** The outage of the workload that the failed check is about, or else the longest. */
function failedOutage(failure: Failure): OutageResult | undefined {
  const isChecked = ({ workload }: OutageResult) =>
    failure.violations?.some(
      (violation) => violation.kind === 'measure' && violation.measure.startsWith(`${workload}.`),
    );
  const outages = longOutages(failure);
  return outages.find(isChecked) ?? outages[0];
}

export function outagePart(failure: Failure): Part {
  const outage = failedOutage(failure);
  const lines = outage ? [`${outage.workload}: ${describeWait(outage)}`] : [];
  return textPart('outage', lines, { minHeight: 0, usualHeight: 2, maxHeight: 2 });
}

/** The longest waits of the client, unless the chain of causes has a longer timeout. The property is never cut. */
export function waitPart(failure: Failure, style: Style): Part {
  const heights = { minHeight: 2, usualHeight: 3, maxHeight: 5 };
  const waits = waitsOf(failure);
  const timeouts = compact([longestTimeout(failure.causes)]);
  const isLonger = (link: CauseLink) =>
    waits.every(({ ms, key = '' }) => lengthMs(link) > ms && !link.key?.includes(key));
  if (timeouts.some(isLonger)) {
    const lines = (height: number) => timeouts.map((link) => formatEvent(link, style, height));
    return { label: 'timeout', lines, ...heights };
  }
  const format = (wait: TimeSpent, height: number) =>
    clip(`${humanDuration(wait.ms)} in ${wait.what}`, height, style.yellow(limitRemark(wait)));
  return { label: 'waited', lines: (height) => bestLines(waits, format, height), ...heights };
}

export function longestTimeout(links: readonly CauseLink[]): CauseLink | undefined {
  const timeouts = links.filter((link) => link.key && eventOf(link)?.code === EVENT_KIND.timeout);
  return maxBy(timeouts, lengthMs);
}

/** A timeout of 0 stands for a wait without a limit. */
function lengthMs(timeout: CauseLink): number {
  return Number(eventOf(timeout)?.facts.ms) || Number.POSITIVE_INFINITY;
}

/** A pending timeout may be unrelated, so it is shown only for want of other evidence. */
export function pendingLines(failure: Failure, style: Style): string[] {
  const { pendingTimeouts: [longest] = [], causes, later, comparable, actual = '' } = failure;
  const hasError = comparable && errorInOutput(actual, 0) !== undefined;
  const hasWait = later?.timeOuts?.length || waitsOf(failure).length > 0 || longestTimeout(causes);
  const isStuck = failure.daemons?.broken.some((daemon) => daemon.error || !isDown(daemon));
  if (!longest || hasError || hasWait || isStuck || failure.said?.length) return [];
  return [clip(longest.what, 2, style.yellow(limitRemark(longest)))];
}

function waitsOf(failure: Failure): TimeSpent[] {
  return (failure.waits ?? failedOutage(failure)?.spent ?? []).toSorted((a, b) => b.ms - a.ms);
}

/** The first item, cut if necessary, and as many of the next as fit whole. */
function bestLines<T>(
  ranked: readonly T[],
  format: (item: T, height: number) => string,
  height: number,
): string[] {
  const lines = ranked.map((item, at) =>
    format(item, at === 0 ? Math.min(height, MAX_ITEM_HEIGHT) : MAX_ITEM_HEIGHT),
  );
  return lines.filter((_, at) => at === 0 || fits(lines.slice(0, at + 1), height));
}

export function errorsPart(failure: Failure, style: Style): Part {
  const errors = tellingErrors(failure);
  const format = (link: CauseLink, height: number) => formatEvent(link, style, height);
  // One row would hold only the time and the daemon.
  const lines = (height: number) => (height < 2 ? [] : bestLines(errors, format, height));
  return { label: 'errors', lines, minHeight: 0, usualHeight: 6, maxHeight: 8 };
}

/** They may be harmless, so they are shown only for want of a cause. */
export function actionsPart(failure: Failure, style: Style): Part {
  const actions = rootOf(failure) ? [] : (failure.actions ?? []);
  const format = (link: CauseLink, height: number) => formatEvent(link, style, height);
  const lines = (height: number) => (height < 2 ? [] : bestLines(actions, format, height));
  return { label: 'earlier', lines, minHeight: 0, usualHeight: 4, maxHeight: 7 };
}

/** The errors in the chain, of the clients and in the logs, without those that other parts show. */
function tellingErrors(failure: Failure): CauseLink[] {
  const { causes, said = [], daemons, daemonErrors = [] } = failure;
  const down = daemons?.broken.filter(isDown) ?? [];
  // A failed connection is news only if it keeps failing, and nothing on the screen explains it.
  const isNoise = ({ sentence, times = 1 }: CauseLink) =>
    isOfSilentPeer(sentence) &&
    (times === 1 ||
      rootOf(failure) !== undefined ||
      down.some(({ host }) => sentence.includes(host)));
  const logged = daemonErrors
    .filter((error) => !isNoise(error))
    .filter(({ process }) => !down.some(({ role, error }) => error && role === process))
    .filter(({ sentence }) => !down.some(({ error }) => error?.includes(sentence)))
    .filter(({ sentence }) => !causes.some((link) => quotedError(link) === sentence));
  const errors = compact([causes.find(quotedError), said[0], ...logged]);
  return errors.filter((link) => !isShownElsewhere(link, failure));
}

function isShownElsewhere(link: CauseLink, failure: Failure): boolean {
  const { daemons, actual = '' } = failure;
  const root = rootOf(failure);
  const error = quotedError(link);
  return (
    (link.sentence === root?.sentence && link.place?.line === root.place?.line) ||
    (daemons?.broken ?? []).some(
      (daemon) => daemon.error && link.sentence.includes(daemon.error),
    ) ||
    (error !== undefined && (actual.includes(error) || errorInOutput(actual, 0)?.message === error))
  );
}

/** The events that say most, oldest first. */
export function eventsPart(failure: Failure, style: Style): Part {
  const ranked = uniqueBy(
    tellingEvents(failure),
    ({ host, sentence, place }) => `${host || place?.line} ${sentence}`,
  )
    .slice(0, MAX_EVENTS)
    .map((link) => ({ link, line: formatEvent(link, style) }));
  // Of events at one moment, a chain has the effect before its cause.
  const order = (link: CauseLink) => failure.causes.indexOf(link);
  const lines = (height: number) => {
    let room = height;
    const shown: typeof ranked = [];
    for (const event of ranked) {
      const rows = heightOf([event.line]);
      if (rows > room) continue;
      shown.push(event);
      room -= rows;
    }
    shown.sort(({ link: a }, { link: b }) => a.timeMs - b.timeMs || order(b) - order(a));
    return shown.map(({ line }) => line);
  };
  const hasOwn = Boolean(failure.ownEvents?.length);
  return {
    label: 'events',
    lines,
    minHeight: 0,
    usualHeight: hasOwn ? 6 : 3,
    maxHeight: hasOwn ? 11 : 6,
  };
}

/** In the order of their worth, and without what other parts show. */
function tellingEvents(failure: Failure): CauseLink[] {
  const { causes, ownEvents = [], evidence = [], said = [], lastChange } = failure;
  const isShown = (link: CauseLink) =>
    isShownElsewhere(link, failure) ||
    link.sentence === said[0]?.sentence ||
    link === longestTimeout(causes);
  const own = ['fault', 'event', 'warning'].map((kind) =>
    ownEvents.filter((event) => event.kind === kind && !isShown(event)).toReversed(),
  );
  const steps = evidence.filter(({ place, process }) => place && !process);
  const reactions = causes.filter((link) => !isAboutState(link));
  const hasError = causes.some(quotedError);
  return compact([
    lastChange,
    ...steps,
    ...own.map(([last]) => last),
    // What a step did to a file or a key.
    reactions.find(({ isInferred, process, host }) => isInferred && host && !process),
    !hasError &&
      !lastChange &&
      (faultNearOutage(failure) ?? reactions.find(({ process }) => process)),
    ...own.flat(),
    otherOperationErrors(failure)[0],
    ...(steps.length > 0 ? [] : evidence.toReversed().slice(0, 2)),
  ]).filter((link) => !isShown(link));
}

/** The fault nearest in time to the start of an outage that is over. The chain only explains how it ended. */
function faultNearOutage(failure: Failure): CauseLink | undefined {
  const { causes, faults = [] } = failure;
  const outage = failedOutage(failure);
  if (!outage || outage.isOpen || rootOf(failure)) return undefined;
  const distanceMs = ({ timeMs }: CauseLink) => Math.abs(timeMs - outage.fromMs);
  const steps = [...faults, ...causes.filter(({ place, process }) => place && !process)];
  const near = steps.filter((step) => distanceMs(step) < outage.toMs - outage.fromMs);
  return maxBy(near, (step) => -distanceMs(step));
}

/** The part `broken` has the states. */
function isAboutState(link: CauseLink): boolean {
  if (link.messages?.sentence?.code === 'still') return true;
  const event = eventOf(link);
  // A remark, such as the files that a power loss damaged, is worth its line.
  return event?.english === link.sentence && STATE_EVENTS.includes(event.code);
}

/** The sentence of an event is joined with its remarks, even if it has none. */
function eventOf({ messages }: CauseLink): Message | undefined {
  const event = messages?.sentence?.facts[0];
  return isMessage(event) ? event : undefined;
}

function formatEvent(link: CauseLink, style: Style, height = 3): string {
  const { timeMs, host, process, sentence, key } = link;
  const repeats = english(describeRepeats(link));
  const who = compact([process, host]).join(' on ');
  const text = `${style.dim(`at ${formatTimestamp(timeMs)} s,`)} ${who && `${who}: `}${sanitizeLine(sentence)}`;
  const remarks = compact([key && style.yellow(key), repeats && style.dim(repeats)]);
  const end = [...remarks, ...placeOf(link, style)].map((part) => `   ${part}`).join('');
  return clip(text, height, end);
}

export function causePart(failure: Failure, steps: readonly StepResult[], style: Style): Part {
  const root = rootOf(failure);
  const heights = { minHeight: 1, usualHeight: 2, maxHeight: 3 };
  if (!root) return textPart('cause', [], heights);
  const step = steps.findLast(
    ({ file, line, startMs }) =>
      file === root.place?.file && line === root.place.line && startMs <= root.timeMs,
  );
  const text = style.bold(sanitizeLine(root.sentence)) + (step ? hitRemark(step) : '');
  const end = `   ${placeOf(root, style).join('')}`;
  return {
    label: 'cause',
    lines: (height) => [clip(text, height, end)],
    ...heights,
  };
}

/** The fault or edit that there is evidence against, or the line of the user's code that threw. */
function rootOf({ causes }: Failure): CauseLink | undefined {
  const last = causes.at(-1);
  return last?.place && (last.isCause || quotedError(last)) ? last : undefined;
}

function placeOf({ place }: CauseLink, style: Style): string[] {
  return place ? [style.dim(`${place.file}:${place.line}`)] : [];
}
