/** The collectors by name. Callers request them with plain data, which can cross threads. */

import { lastWarnings, loggedErrors } from '../../trace/host-queries.ts';
import { abortsCollector } from './aborts.ts';
import { callsCollector } from './calls.ts';
import type { Collector } from './collector.ts';
import { coverageCollector } from './coverage.ts';
import { begunSteps } from './progress.ts';
import { startedProcesses } from './started-processes.ts';
import { statesCollector } from './states.ts';

const COLLECTORS = {
  /** The events of all hosts, merged into one order. */
  trace: (): Collector => ({
    keepsWholeTrace: true,
    collect: ({ reader }) => ({ trace: reader.trace }),
  }),
  chart: (settings?: { readonly withOperations: boolean }): Collector => ({
    collect: ({ reader }) => ({ chart: reader.chart(settings) }),
  }),
  /** The calls between processes, and what users' programs have printed. */
  calls: callsCollector,
  /** The states, transitions and faults of the run. */
  coverage: coverageCollector,
  /** The distinct errors of all logs. */
  errors: (): Collector => ({
    collect: async ({ coordinator, hostLanes }) => ({
      errors: await loggedErrors(coordinator, hostLanes),
    }),
  }),
  /** The steps that began, and the limits that ran out. */
  progress: (): Collector => ({
    collect: (run) => ({
      progress: {
        steps: begunSteps(run.timelineRun.scenario.timeline, run.timelineRun.stepTracker),
        limits: run.explainer.spentLimits(run),
      },
    }),
  }),
  /** Every process that started. */
  processes: (): Collector => ({
    collect: ({ reader, names }) => ({ processes: startedProcesses(reader.trace, names) }),
  }),

  /** In the result of a failed run: the last warnings of all logs. */
  warnings: (): Collector => ({
    async collect({ failure, coordinator, hostLanes, outcome }) {
      if (!failure) return {};
      return { result: { warnings: await lastWarnings(coordinator, hostLanes, outcome.end) } };
    },
  }),
  /** In the result: the daemons that ended by themselves with an error. */
  aborts: abortsCollector,
  /** In the result: the explained outages and the longest wait. This reads the whole trace. */
  waits: (): Collector => ({
    collect: (run) =>
      run.result.interrupted ? {} : { result: run.explainer.explainWaits(run, run.failure) },
  }),
  /** In each workload's result: every outage of a second or more. */
  outages: (): Collector => ({
    collect({ timelineRun, result }) {
      const workloads = result.workloads.map((workload) => ({
        ...workload,
        outages: timelineRun.workloads.outagesOf(workload.name),
      }));
      return { result: { workloads } };
    },
  }),
  /** In each step's result: the states of the daemons. */
  states: statesCollector,
  /** In each step's result: the timeouts that it waited for. */
  timeouts: (): Collector => ({
    collect: (run) => ({
      result: { steps: run.explainer.withAwaitedTimeouts(run.result.steps, run) },
    }),
  }),
} satisfies Record<string, (settings: never) => Collector>;

type CollectorName = keyof typeof COLLECTORS;

/** Requests a collector with `true`, or with its settings if it has any. */
export type CollectorRequests = {
  readonly [N in CollectorName]?: boolean | Parameters<(typeof COLLECTORS)[N]>[0];
};

export function createCollectors(requests: CollectorRequests = {}): Collector[] {
  return Object.entries(COLLECTORS).flatMap(([name, create]) => {
    const request = requests[name as CollectorName];
    const settings = request === true ? undefined : request;
    return request ? (create as (settings: unknown) => Collector)(settings) : [];
  });
}
