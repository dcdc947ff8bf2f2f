/** Reads the output of a run: the state of each daemon over time, and what the clients measured. */

import type { RunChart, StateSpan } from '../../core/result/chart.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { TestedService } from './services.ts';

export interface TrialDaemon {
  readonly host: string;
  readonly role: string;
}

/** Maps each role to the hosts where it is the leader. */
export type Leaders = ReadonlyMap<string, readonly string[]>;

/** Counts of lost or wrong results by measure, omitting zeros. */
export type Losses = Readonly<Record<string, number>>;

export type DaemonSpan = TrialDaemon & StateSpan;

/** Returns the periods that each daemon spent in each state. */
export function daemonSpans(chart: RunChart | undefined): DaemonSpan[] {
  return (chart?.hosts ?? []).flatMap(({ name: host, bands }) =>
    bands.flatMap(({ role, spans }) => spans.map((span) => ({ host, role, ...span }))),
  );
}

export function processesAt(chart: RunChart | undefined, timeMs: number): DaemonSpan[] {
  return daemonSpans(chart).filter(({ fromMs, toMs }) => fromMs <= timeMs && timeMs <= toMs);
}

export function leadersAt(chart: RunChart | undefined, timeMs: number): Leaders {
  const leaders = new Map<string, string[]>();
  for (const { host, role, standing } of processesAt(chart, timeMs)) {
    if (standing === 'leads') leaders.set(role, [...(leaders.get(role) ?? []), host]);
  }
  return leaders;
}

/** Returns undefined if the clients did not verify their data. */
export function countLosses(service: TestedService, result: ScenarioResult): Losses | undefined {
  const measures = measuresOf(service, result);
  if (!measures.lost) return undefined;
  const counts = service.harms.map((name) => [name, measures[name]?.value ?? 0] as const);
  return Object.fromEntries(counts.filter(([, count]) => count > 0));
}

export function measuresOf({ handle }: TestedService, { workloads }: ScenarioResult) {
  return workloads.find(({ name }) => name === handle)?.measures ?? {};
}
