/**
 * Gives a user's reporter an entry `measures.lost` for a workload that has not counted its losses.
 *
 * Some reporters read `lost.value` unconditionally, and others skip a missing entry and add up the rest. The entry must
 * suit both. A 0 would claim that nothing was lost, and -1 or NaN would hide another workload's loss in a sum. So the
 * value is null, and the entry is not enumerable, which keeps it out of loops over the metrics and out of JSON.
 */

import type { WorkloadResult } from '../../core/result/result.ts';
import type { Reporter, ScenarioReport } from '../reporter.ts';

const UNMEASURED = Object.freeze({ value: null, unit: 'count', text: 'not measured' });

/** A reporter may recognize a report that it has seen before. */
const adaptedReports = new WeakMap<ScenarioReport, ScenarioReport>();

export function withUnmeasuredLost(reporter: Reporter): Reporter {
  const adapted: Reporter = {
    onScenarioRepeat: (report) => reporter.onScenarioRepeat?.(adaptReport(report)),
    onScenarioEnd: (report, chart) => reporter.onScenarioEnd?.(adaptReport(report), chart),
    onRunEnd: (summary) =>
      reporter.onRunEnd?.({ ...summary, scenarios: summary.scenarios.map(adaptReport) }),
  };

  // The reporter may be an instance with private fields, so each method must be called on the reporter itself.
  return new Proxy(adapted, {
    get(_, name: keyof Reporter) {
      const member = reporter[name];
      return typeof member === 'function' ? (adapted[name] ?? member.bind(reporter)) : member;
    },
  });
}

function adaptReport(report: ScenarioReport): ScenarioReport {
  if (report.workloads.every(({ measures }) => measures.lost)) return report;
  const adapted = adaptedReports.get(report) ?? {
    ...report,
    workloads: report.workloads.map(adaptWorkload),
  };
  adaptedReports.set(report, adapted);
  return adapted;
}

function adaptWorkload(workload: WorkloadResult): WorkloadResult {
  if (workload.measures.lost) return workload;

  const measures = Object.defineProperty({ ...workload.measures }, 'lost', { value: UNMEASURED });
  return { ...workload, measures };
}
