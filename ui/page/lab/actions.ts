/** The fault buttons of an interactive session, each with the shell line that it types. */

import type { RunChart } from '../../../core/result/chart.ts';
import type { PageText } from '../language/language.ts';

export interface FaultTarget {
  readonly host: string;
  /** Undefined if the target is the host itself. */
  readonly role: string | undefined;
}

export interface FaultAction {
  readonly label: PageText;
  readonly line: string;
}

/**
 * Returns only the actions that would have an effect now. A lab's chart ends at the present, so a period that reaches
 * `chart.endMs` is still going on.
 */
export function availableFaultActions(chart: RunChart, { host, role }: FaultTarget): FaultAction[] {
  const chartHost = chart.hosts.find(({ name }) => name === host);
  const isPoweredOff = chartHost?.dark.at(-1)?.toMs === chart.endMs;
  if (isPoweredOff) return [{ label: 'Power on', line: `:power-on ${host}` }];
  if (role !== undefined) {
    const span = chartHost?.bands.find((band) => band.role === role)?.spans.at(-1);
    if (!span || span.toMs < chart.endMs) return [];
    const process = `${host} ${role}`;
    return [
      { label: 'Kill', line: `:kill ${process}` },
      { label: 'Stop', line: `:stop ${process}` },
      ...(span.paused ? [] : [{ label: 'Freeze' as const, line: `:pause ${process}` }]),
    ];
  }

  const isOnlyHost = chart.hosts.length === 1;
  return [
    { label: 'Power off', line: `:power-off ${host}` },
    ...(isOnlyHost ? [] : [{ label: 'Cut off' as const, line: `:cut ${host} from rest` }]),
  ];
}

/** All hosts, each followed by the roles that run on it. */
export function listFaultTargets(chart: RunChart): FaultTarget[] {
  return chart.hosts.flatMap(({ name, bands }) => [
    { host: name, role: undefined },
    ...bands
      .filter(({ spans }) => spans.at(-1)?.toMs === chart.endMs)
      .map(({ role }) => ({ host: name, role })),
  ]);
}

/** Whether a fault is still active, so that it can be healed. */
export function hasLastingFault({ faults, endMs }: RunChart): boolean {
  return faults.some(({ toMs }) => toMs >= endMs);
}
