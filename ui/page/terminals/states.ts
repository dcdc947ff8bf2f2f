/** Summarizes the state of a host for a terminal's title: `leader · active`, `no power`. */

import type { RunChart } from '../../../core/result/chart.ts';
import { periodAt } from '../chart/periods.ts';
import { t, translateTerm } from '../language/language.ts';

export function describeHostState(
  { hosts, endMs }: RunChart,
  name: string,
  timeMs: number,
): string {
  const host = hosts.find((chart) => chart.name === name);
  if (!host) return '';
  if (periodAt(host.dark, timeMs, endMs)) return t('powered off');
  const spans = host.bands.map(({ spans }) => periodAt(spans, timeMs, endMs));
  const states = spans.flatMap((span) =>
    span?.standing === 'leads' ? translateTerm(span.state) : [],
  );
  return [...new Set(states)].join(' · ');
}
