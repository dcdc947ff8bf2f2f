/** Maps virtual time to pixels, and back. */

import type { ChartPeriod } from '../../../core/result/chart.ts';
import { interpolate, type TimeFolding } from './folding.ts';

/** The visible range, in the displayed time of `TimeFolding`. */
export interface VisibleRange {
  readonly from: number;
  readonly to: number;
}

export class TimeScale {
  private readonly perPx: number;

  constructor(
    readonly folding: TimeFolding,
    readonly view: VisibleRange,
    /** The width of the chart in pixels. */
    readonly width: number,
  ) {
    this.perPx = (view.to - view.from) / width;
  }

  x(timeMs: number): number {
    const { times, shown } = this.folding;
    return (interpolate(times, shown, timeMs) - this.view.from) / this.perPx;
  }

  timeAt(x: number): number {
    const { times, shown } = this.folding;
    return interpolate(shown, times, this.view.from + x * this.perPx);
  }

  /** The folded periods in view. */
  folds(): ChartPeriod[] {
    const { times, folds } = this.folding;
    const periods = folds.map((at) => ({ fromMs: times[at]!, toMs: times[at + 1]! }));
    return periods.filter(({ fromMs, toMs }) => this.x(toMs) > 0 && this.x(fromMs) < this.width);
  }
}

const MIN_VIEW_MS = 0.1;

/** Scales a view by `factor`, keeping the position `around` fixed. */
export function zoomView(
  view: VisibleRange,
  factor: number,
  around: number,
  end: number,
): VisibleRange {
  const length = Math.min(end, Math.max(MIN_VIEW_MS, (view.to - view.from) * factor));
  const share = (around - view.from) / (view.to - view.from);
  return within(around - share * length, length, end);
}

export function panView(view: VisibleRange, by: number, end: number): VisibleRange {
  return within(view.from + by, view.to - view.from, end);
}

function within(from: number, length: number, end: number): VisibleRange {
  const start = Math.max(0, Math.min(from, end - length));
  return { from: start, to: start + length };
}
