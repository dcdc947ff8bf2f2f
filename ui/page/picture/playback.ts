/**
 * The events of a run for playback, and the playback speed. A vote takes a fraction of a millisecond
 * and a time-out takes many seconds, so no constant speed can show both.
 */

import { messageAt } from '../../../core/base/errors/message.ts';
import type { RunChart } from '../../../core/result/chart.ts';
import { type ShownSpan, withDefect } from '../../../report/chart/defects.ts';
import type { TimeFolding } from '../chart/folding.ts';
import { t, translateField, translateTerm } from '../language/language.ts';

export interface PlaybackEvent {
  /** For a message, the midpoint of its transit. */
  readonly timeMs: number;
  /** Empty for a fault, and `a → b` for a message. */
  readonly host: string;
  readonly role: string;
  readonly what: () => string;
}

export function playbackEvents(chart: RunChart): PlaybackEvent[] {
  const { hosts, faults, holds = [], flights = [], endMs } = chart;
  const story: PlaybackEvent[] = [];
  const add = (timeMs: number, host: string, role: string, what: () => string) => {
    if (timeMs < endMs) story.push({ timeMs, host, role, what });
  };

  for (const fault of faults) {
    const { fromMs, toMs } = fault;
    const title = messageAt(fault, 'title');
    add(fromMs, '', '', () => t('fault: {title}', { title }));
    if (toMs > fromMs) add(toMs, '', '', () => t('healed: {title}', { title }));
  }

  for (const { name, bands } of hosts) {
    for (const { role, spans } of bands) {
      for (const [at, span] of spans.entries()) {
        add(span.fromMs, name, role, () => describeState(span));
        if (spans[at + 1]?.fromMs !== span.toMs) add(span.toMs, name, role, () => t('ends'));
      }
    }
  }

  for (const { host, role, lock, fromMs, toMs } of holds) {
    add(fromMs, host, role, () => t('acquires the lock {lock}', { lock: basename(lock) }));
    add(toMs, host, role, () => t('no longer holds the lock {lock}', { lock: basename(lock) }));
  }

  for (const flight of flights) {
    const { from, to, fromMs, toMs } = flight;
    add((fromMs + toMs) / 2, `${from} → ${to}`, '', () => translateField(flight, 'text'));
  }
  return story.sort((a, b) => a.timeMs - b.timeMs);
}

/** The same event on one host or on several, at the time of the last. */
export interface RecentEvent extends Omit<PlaybackEvent, 'host'> {
  readonly hosts: string[];
}

/** Equal events on different hosts within this time are merged into one entry. */
const LIKE_EVENTS_MS = 5_000;

/** The last `maxEntries` entries, newest first. With `mayFold`, an event that many hosts had is listed once. */
export function lastEvents(
  story: readonly PlaybackEvent[],
  maxEntries: number,
  mayFold: boolean,
): RecentEvent[] {
  const entries: RecentEvent[] = [];
  for (let at = story.length - 1; at >= 0; at--) {
    const { host, ...event } = story[at]!;
    // The entries that are close enough in time to absorb this event. Even when the list is full, the walk continues
    // until there are none, so that each entry gets all its hosts.
    const nearbyEntries = entries.filter(
      ({ timeMs }) => mayFold && timeMs - event.timeMs <= LIKE_EVENTS_MS,
    );
    const equalEntry = nearbyEntries.find(
      ({ hosts, role, what }) =>
        role !== '' && role === event.role && what() === event.what() && !hosts.includes(host),
    );
    if (equalEntry) equalEntry.hosts.push(host);
    else if (entries.length < maxEntries) entries.push({ ...event, hosts: [host] });
    else if (nearbyEntries.length === 0) break;
  }

  return entries;
}

export function describeState({
  state,
  paused,
  defect,
}: Pick<ShownSpan, 'state' | 'paused' | 'defect'>): string {
  const text = state === '' ? t('running') : translateTerm(state);
  return withDefect(
    paused ? t('{state}, paused', { state: text }) : text,
    defect && translateTerm(defect),
  );
}

export function basename(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Playback durations at normal speed, in wall-clock milliseconds. */
const FLIGHT_MS = 1_200;
const MIN_GAP_MS = 120;
const MAX_GAP_MS = 1_200;
/** Gaps between events play this much faster than virtual time, within the limits above. */
const GAP_SPEEDUP = 3;

/**
 * Maps virtual time (`times`) to playback time (`shown`). The run is split at each event, and at both ends of each
 * flight (a message in transit). An interval within a flight gets its share of `FLIGHT_MS`; if flights overlap, the
 * first one sets the pace. Any other interval is a gap.
 */
export function playbackTiming(
  { flights = [], endMs }: RunChart,
  story: readonly PlaybackEvent[],
): Pick<TimeFolding, 'times' | 'shown'> {
  const edges = flights.flatMap(({ fromMs, toMs }) => [fromMs, toMs]);
  const boundariesMs = [0, endMs, ...edges, ...story.map(({ timeMs }) => timeMs)];
  const times = [...new Set(boundariesMs)]
    .filter((time) => time >= 0 && time <= endMs)
    .sort((a, b) => a - b);
  const shown = [0];

  let flightIndex = 0;
  for (let at = 1; at < times.length; at++) {
    const [fromMs, lengthMs] = [times[at - 1]!, times[at]! - times[at - 1]!];
    while (flights[flightIndex] && flights[flightIndex]!.toMs <= fromMs) flightIndex++;
    const flight = flights[flightIndex];
    const playbackMs =
      flight && flight.fromMs <= fromMs
        ? (FLIGHT_MS * lengthMs) / (flight.toMs - flight.fromMs)
        : Math.min(MAX_GAP_MS, Math.max(MIN_GAP_MS, lengthMs / GAP_SPEEDUP));
    shown.push(shown[at - 1]! + playbackMs);
  }

  return { times, shown };
}
