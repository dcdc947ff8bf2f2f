/** The state of a chart's viewport: the visible period, and whether idle time is folded. */

import { useMemo, useState } from 'preact/hooks';
import type { ChartPeriod, RunChart } from '../../../core/result/chart.ts';
import { shownSpans } from '../../../report/chart/defects.ts';
import { foldIdleTime, identityTimeFolding, interpolate, type TimeFolding } from './folding.ts';
import type { StepBar } from './scene.ts';
import { panView, type VisibleRange, zoomView } from './time-scale.ts';

export interface ChartView {
  readonly folding: TimeFolding;
  readonly view: VisibleRange;
  readonly isFolded: boolean;
  fold(isFolded: boolean): void;
  /** Shows the whole run, and keeps doing so as it grows. */
  fit(): void;
  zoom(factor: number, aroundMs: number): void;
  /** Moves the view by a fraction of its width. */
  pan(share: number): void;
  /** Brings a period into view, with a margin. */
  show(period: ChartPeriod): void;
}

/** A gap without events is folded if it is longer than this fraction of the run. */
const QUIET_SHARE = 1 / 40;

export function useChartView(
  chart: RunChart,
  steps: readonly StepBar[],
  start: ChartPeriod | undefined,
): ChartView {
  const [isFolded, setFolded] = useState(false);
  /**
   * The visible period in virtual time, so that folding does not change it. Undefined means the whole
   * run. With an infinite end, the view grows with the run.
   */
  const [period, setPeriod] = useState<ChartPeriod | undefined>(start);
  const folding = useMemo(() => foldingOf(chart, steps, isFolded), [chart, steps, isFolded]);

  const { times, shown } = folding;
  const end = shown.at(-1)!;
  const toShown = (timeMs: number) => interpolate(times, shown, Math.min(timeMs, chart.endMs));
  const view = period
    ? { from: toShown(period.fromMs), to: toShown(period.toMs) }
    : { from: 0, to: end };
  const setView = (range: VisibleRange) => setPeriod(periodOf(range, folding));

  return {
    folding,
    view: view.to > view.from ? view : { from: 0, to: Math.max(end, 1) },
    isFolded,
    fold: setFolded,
    fit: () => setPeriod(undefined),
    zoom: (factor, aroundMs) => setView(zoomView(view, factor, toShown(aroundMs), end)),
    pan: (share) => setView(panView(view, share * (view.to - view.from), end)),
    show: ({ fromMs, toMs }) => {
      const wanted = { from: toShown(fromMs), to: toShown(toMs) };
      const isInView = wanted.from >= view.from && wanted.to <= view.to;
      if (!isInView) setView(centredOn(wanted, view, end));
    },
  };
}

function foldingOf(chart: RunChart, steps: readonly StepBar[], isFolded: boolean): TimeFolding {
  if (!isFolded) return identityTimeFolding(chart.endMs);
  return foldIdleTime(eventTimes(chart, steps), chart.endMs, chart.endMs * QUIET_SHARE);
}

function periodOf(
  { from, to }: VisibleRange,
  { times, shown }: TimeFolding,
): ChartPeriod | undefined {
  const reachesEnd = to >= shown.at(-1)!;
  if (from <= 0 && reachesEnd) return undefined;

  const toMs = reachesEnd ? Number.POSITIVE_INFINITY : interpolate(shown, times, to);
  return { fromMs: interpolate(shown, times, from), toMs };
}

/** Moves the view to a range, and widens it only if the range would not fit with a margin. */
function centredOn({ from, to }: VisibleRange, view: VisibleRange, end: number): VisibleRange {
  const length = Math.max(view.to - view.from, (to - from) * 1.2);
  return panView({ from: 0, to: Math.min(length, end) }, (from + to - length) / 2, end);
}

function* eventTimes(chart: RunChart, steps: readonly StepBar[]): Generator<number> {
  for (const { bands, dark } of chart.hosts)
    for (const { fromMs, toMs } of [...bands.flatMap((band) => shownSpans(band)), ...dark])
      yield* [fromMs, toMs];
  for (const { fromMs, toMs } of [...chart.faults, ...steps]) yield* [fromMs, toMs];
  for (const { timeMs } of chart.screens) yield timeMs;
}
