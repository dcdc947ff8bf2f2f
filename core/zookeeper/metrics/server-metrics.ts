/** Metrics of a process (`ServerMetrics`, `DefaultMetricsProvider`). Only `srst` resets them. */

import {
  COUNTER_SETS,
  COUNTERS,
  PERCENTILE_SETS,
  PERCENTILES,
  SUMMARIES,
  SUMMARY_SETS,
} from './names.ts';
import {
  CounterMetric,
  type Metric,
  type MetricLine,
  MetricSet,
  PercentileSummary,
  Summary,
} from './summary.ts';

type All<Names extends readonly string[], M extends Metric> = { readonly [N in Names[number]]: M };

type Metrics = All<typeof COUNTERS, CounterMetric> &
  All<typeof COUNTER_SETS, MetricSet<CounterMetric>> &
  All<typeof SUMMARIES, Summary> &
  All<typeof PERCENTILES, PercentileSummary> &
  All<typeof SUMMARY_SETS, MetricSet<Summary>> &
  All<typeof PERCENTILE_SETS, MetricSet<PercentileSummary>>;

export interface ServerMetrics extends Metrics {
  /** Yields each metric's name and value, in the order in which `mntr` prints them. */
  lines(): Generator<MetricLine>;
  all(): Iterable<readonly [name: string, Metric]>;
  reset(): void;
}

/** Creates the metrics. Called once per server process. */
export function serverMetrics(): ServerMetrics {
  const metrics: Record<string, Metric> = {};
  for (const name of COUNTERS) metrics[name] = new CounterMetric(name);
  for (const name of COUNTER_SETS) metrics[name] = new MetricSet(name, (n) => new CounterMetric(n));
  for (const name of SUMMARIES) metrics[name] = new Summary(name);
  for (const name of PERCENTILES) metrics[name] = new PercentileSummary(name);
  for (const name of SUMMARY_SETS) metrics[name] = new MetricSet(name, (n) => new Summary(n));

  for (const name of PERCENTILE_SETS) {
    metrics[name] = new MetricSet(name, (n) => new PercentileSummary(n));
  }

  const named = Object.entries(metrics);
  const metricList = named.map(([, metric]) => metric);

  // V8 has turned `metrics` into a hash table. The copy has fields, which are much faster to read.
  return {
    ...(metrics as unknown as Metrics),
    *lines() {
      for (const metric of metricList) yield* metric.lines();
    },
    all: () => named,
    reset() {
      for (const metric of metricList) metric.reset();
    },
  };
}
