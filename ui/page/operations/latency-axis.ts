/** The logarithmic latency axis, which spans whole powers of ten. */

import type { OperationSeries } from '../../../core/result/chart.ts';

/** A logarithmic axis has no 0, so faster operations are drawn here. */
const MIN_LATENCY_MS = 0.01;
const ROOMY_DECADE_PX = 120;

export function latencyAxis(series: readonly OperationSeries[], topPx: number, bottomPx: number) {
  const powerOf = (ms: number) => Math.log10(Math.max(MIN_LATENCY_MS, ms));
  const latenciesMs = series.flatMap(({ points }) => points.map(([, latencyMs]) => latencyMs));
  const [minMs, maxMs] = [Math.min(...latenciesMs), Math.max(...latenciesMs)];
  const lowest = Math.floor(powerOf(minMs));
  const decades = Math.max(1, Math.ceil(powerOf(maxMs)) - lowest);
  const y = (ms: number) => bottomPx - ((powerOf(ms) - lowest) / decades) * (bottomPx - topPx);

  const factors = (bottomPx - topPx) / decades > ROOMY_DECADE_PX ? [2, 5, 10] : [10];
  const powersMs = Array.from({ length: decades }, (_, at) => 10 ** (lowest + at));
  const ticksMs = [10 ** lowest, ...powersMs.flatMap((ms) => factors.map((by) => ms * by))];
  const ticks = ticksMs.map((ms, at) => {
    const bound = at === 0 && minMs < MIN_LATENCY_MS ? '≤' : '';
    return { y: y(ms), label: bound + formatLatency(ms) };
  });
  return { y, ticks, max: formatLatency(maxMs) };
}

function formatLatency(ms: number): string {
  const [value, unit] = ms < 1_000 ? [ms, 'ms'] : [ms / 1_000, 's'];
  return `${Number(value.toPrecision(3))} ${unit}`;
}
