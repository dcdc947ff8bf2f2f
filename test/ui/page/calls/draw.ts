/** Builds calls, and lays them out as the Calls view does. */

import { hostNames } from '../../../../core/base/util/host-names.ts';
import type { CallWithValues } from '../../../../core/result/call-log.ts';
import type { RunChart } from '../../../../core/result/chart.ts';
import { classifyCalls, mergeBundles } from '../../../../ui/page/calls/bundles.ts';
import { collectEntries } from '../../../../ui/page/calls/entries.ts';
import { type DiagramFilter, filterEntries, NO_FILTER } from '../../../../ui/page/calls/filter.ts';
import { findSeries } from '../../../../ui/page/calls/repeats.ts';
import { layOutDiagram } from '../../../../ui/page/calls/rows.ts';
import { describeRowInFull } from '../../../../ui/page/calls/wording.ts';
import type { StepBar } from '../../../../ui/page/chart/scene.ts';

export const NAMES = hostNames([]);
export const EVENT = { lane: 1, sequence: 1 };
const CHART: RunChart = { endMs: 100_000, hosts: [], faults: [], screens: [] };
export const A = { host: 'a', role: 'Client', pid: 1 };
export const B = { host: 'b', role: 'Proxy', pid: 1 };
export const C = { host: 'c', role: 'Store', pid: 1 };

export function call(
  method: string,
  startMs: number,
  more: Partial<CallWithValues> = {},
): CallWithValues {
  return {
    protocol: 'rpc',
    method,
    paths: [],
    from: A,
    to: B,
    startMs,
    endMs: startMs + 1,
    outcome: 'answered',
    ...more,
  };
}

export function everySecond(
  method: string,
  count: number,
  more?: Partial<CallWithValues>,
): CallWithValues[] {
  return Array.from({ length: count }, (_, at) => call(method, at * 1_000, more));
}

interface Options {
  readonly chart?: Partial<RunChart>;
  readonly filter?: Partial<DiagramFilter>;
  readonly steps?: readonly StepBar[];
  readonly isOpen?: boolean;
}

export function draw(
  unsorted: readonly CallWithValues[],
  { chart, filter, steps = [], isOpen = false }: Options = {},
) {
  const log = {
    calls: unsorted.toSorted((a, b) => a.startMs - b.startMs),
    console: [],
    events: [],
  };
  const all = collectEntries({ log, events: [], steps, chart: { ...CHART, ...chart } });
  const entries = filterEntries(classifyCalls(all), { ...NO_FILTER, ...filter });
  const rows = layOutDiagram(entries, findSeries(mergeBundles(entries)), () => isOpen);
  const { lifelines } = entries;
  return { lifelines, rows, texts: rows.map((row) => describeRowInFull(row, NAMES)) };
}
