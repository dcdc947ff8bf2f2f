/** Hit testing for the chart: the event or state at a position, and the neighbouring events. */

import { messageAt, msg } from '../../../core/base/errors/message.ts';
import type { ChartEvent, ChartPeriod, OutageBar } from '../../../core/result/chart.ts';
import type { EventRef } from '../../../core/simulator/kernel/trace.ts';
import { shownSpans } from '../../../report/chart/defects.ts';
import { conditionsAt } from '../../../report/chart/failure-marks.ts';
import { formatTimestamp, humanDuration } from '../../../report/text/units.ts';
import { t, translate, translateField } from '../language/language.ts';
import { describeState } from '../picture/playback.ts';
import { periodAt } from './periods.ts';
import type { Row } from './rows.ts';
import { type ChartScene, faultsOnHost } from './scene.ts';
import { binarySearch } from './search.ts';

type ChartData = Pick<ChartScene, 'chart' | 'events'>;

/** An event that the user has selected. */
export interface SelectedEvent {
  readonly host: string;
  readonly process: string;
  readonly timeMs: number;
  readonly event: EventRef;
}

export function eventsInRow(
  events: readonly ChartEvent[],
  { host, band, fold }: Row,
): ChartEvent[] {
  if (fold) return [];
  return events.filter((event) => event.host === host.name && event.role === (band?.role ?? ''));
}

/** Returns the nearest event within `reachMs`, or else the event that started the row's current state. */
export function eventAt(
  { chart, events }: ChartData,
  row: Row,
  timeMs: number,
  reachMs = 0,
): SelectedEvent | undefined {
  const { host, band } = row;
  const distance = (event: ChartEvent) => Math.abs(event.timeMs - timeMs);
  const near = eventsInRow(events, row).filter((event) => distance(event) <= reachMs);
  const [nearest] = near.sort((a, b) => distance(a) - distance(b));
  if (nearest) {
    return { host: host.name, process: nearest.role, timeMs: nearest.timeMs, event: nearest.event };
  }

  const periods = band ? shownSpans(band) : faultsOnHost(chart, host.name);
  const last = periods.findLast(({ fromMs, toMs }) => fromMs <= timeMs && timeMs <= toMs);
  if (!last) return undefined;

  const where = band ? { host: host.name, process: band.role } : { host: '', process: '' };
  return { ...where, timeMs: last.fromMs, event: last.event };
}

/** Describes a row at a time: `m2 NameNode: active since 66.821 s`. */
export function describeRow({ chart, events }: ChartData, row: Row, timeMs: number): string {
  const { host, band, fold } = row;
  const name = fold
    ? t('{host} (and {count} similar)', { host: host.name, count: fold.hosts.length - 1 })
    : host.name;
  const since = (what: string, { fromMs }: ChartPeriod) =>
    t('{what} since {time} s', { what, time: formatTimestamp(fromMs) });
  const powerOff = periodAt(host.dark, timeMs, chart.endMs);

  if (!band) {
    const faults = faultsOnHost(chart, host.name).filter(
      ({ fromMs, toMs }) => fromMs <= timeMs && timeMs <= toMs,
    );
    const descriptions = faults.map((fault) => since(`${translateField(fault, 'title')},`, fault));
    if (powerOff && descriptions.length === 0) descriptions.push(since(t('powered off'), powerOff));
    return `${name}: ${descriptions.join('; ') || t('no fault')}`;
  }

  const subject = `${name} ${band.role}`;
  if (row.outage) return `${subject}: ${since(`${outageLabel(row.outage)},`, row.outage)}`;

  const reasons = conditionsAt(chart, band, timeMs).map((condition) =>
    translateField(condition, 'message'),
  );
  if (reasons.length > 0) return `${subject} ${reasons.join('; ')}`;

  const event = eventsInRow(events, row).find((chartEvent) => chartEvent.timeMs === timeMs);
  if (event) return `${subject} ${translateField(event, 'sentence')}`;

  const span = periodAt(shownSpans(band), timeMs, chart.endMs);
  return `${subject}: ${span ? since(describeState(span), span) : t(powerOff ? 'powered off' : 'not running')}`;
}

export function outageLabel(outage: OutageBar): string {
  const time = humanDuration(outage.toMs - outage.fromMs);
  return translate(msg`[waited] ${messageAt(outage, 'subject')} waited ${time}`);
}

/** The time of the next or previous event or state change in a row. */
export function adjacentEventTime(
  { chart, events }: ChartData,
  row: Row,
  timeMs: number,
  direction: 1 | -1,
): number | undefined {
  const { host, band } = row;
  const periods: readonly ChartPeriod[] = band ? shownSpans(band) : faultsOnHost(chart, host.name);
  // A row can have a million periods, so examine only the periods near this time.
  const at = binarySearch(periods.length, (index) => periods[index]!.toMs >= timeMs);
  const times = [
    ...periods.slice(Math.max(0, at - 1), at + 2).flatMap(({ fromMs, toMs }) => [fromMs, toMs]),
    ...eventsInRow(events, row).map((event) => event.timeMs),
  ].sort((a, b) => a - b);

  return direction === 1
    ? times.find((time) => time > timeMs)
    : times.findLast((time) => time < timeMs);
}
