/** Marks the hosts and daemons of a chart that a failure names. Reports store the chart without these marks. */

import { msg, render } from '../../core/base/errors/message.ts';
import type { Band, ChartCondition, RunChart } from '../../core/result/chart.ts';
import type { ScenarioResult } from '../../core/result/result.ts';

export function withFailureMarks(
  chart: RunChart,
  { failure, steps }: Pick<ScenarioResult, 'failure' | 'steps'>,
): RunChart {
  if (!failure) return chart;

  const { conditions = [], daemons } = failure;
  const broken = daemons?.broken ?? [];
  // The conditions that keep a daemon itself from working, rather than degrade it or concern a job or region.
  const blocking = conditions.filter(({ subject, isDegraded }) => !subject && !isDegraded);
  const leastRelevantFirst = [
    conditions.map(({ host }) => host),
    steps.flatMap(({ hit = [] }) => hit),
    [...broken, ...blocking].map(({ host }) => host),
  ];

  const hosts = chart.hosts.map((host) => {
    const bands = host.bands.map((band): Band => {
      const isOfBand = (daemon: { host: string; role: string }) =>
        daemon.host === host.name && daemon.role === band.role;
      const isRunning = band.spans.at(-1)?.toMs === chart.endMs;
      const bandConditions = isRunning ? blocking.filter(isOfBand) : [];
      if (bandConditions.length === 0 && !broken.some(isOfBand)) return band;
      const reasons = bandConditions.length > 0 ? bandConditions : lastingDefect(band, chart);
      return { ...band, atFailure: { isRunning, conditions: reasons } };
    });

    // 3 for a broken or blocked daemon, 2 if a fault hit the host, 1 for any other condition, and otherwise 0.
    const relevance = leastRelevantFirst.findLastIndex((names) => names.includes(host.name)) + 1;
    return { ...host, bands, relevance };
  });
  return { ...chart, hosts, failedAtMs: failure.atMs };
}

/**
 * Returns the defects that last until the end of the run, as conditions. A defect that ended the run immediately would
 * otherwise be unreadable, since its bar is too short for a label.
 */
function lastingDefect({ defects = [] }: Band, { endMs }: RunChart): ChartCondition[] {
  return defects
    .filter(({ toMs }) => toMs === endMs)
    .map(({ reason }) => render({ message: msg`[chart-defect] is ${reason}` }));
}

/** Returns a daemon's conditions at a time. They are sampled only at the failure, so there are none before it. */
export function conditionsAt(
  { failedAtMs = Infinity }: RunChart,
  { atFailure }: Band,
  timeMs: number,
): readonly ChartCondition[] {
  return atFailure && timeMs >= failedAtMs ? atFailure.conditions : [];
}
