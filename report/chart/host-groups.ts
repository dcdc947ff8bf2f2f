/** Groups a chart's hosts by site and rack, and collapses similar hosts into one entry (a "fold"). */

import { groupBy, runsOf, unique } from '../../core/base/util/lists.ts';
import type { ChartPeriod, HostChart, RunChart } from '../../core/result/chart.ts';
import { shownSpans } from './defects.ts';

/** A cluster of this size is shown host by host. */
export const MAX_UNFOLDED_HOSTS = 6;
/** Fewer hosts or racks than this are not worth folding. */
const MIN_FOLDED = 3;
/** Hosts count as similar only if the times of their state changes differ by at most this fraction of the timeline. */
const TIME_TOLERANCE = 0.05;

export type Located = Pick<HostChart, 'name' | 'site' | 'rack'>;

/** The hosts of a rack, or of several racks of one site whose hosts are all alike. */
export interface RackGroup<Host> {
  readonly site: string | undefined;
  /** Empty for hosts without a rack. */
  readonly racks: readonly string[];
  /** Each has one host, or several that are alike. Single hosts come first, since they are the exceptions. */
  readonly folds: readonly (readonly Host[])[];
}

/** Groups hosts by rack. The racks of a site stay together; otherwise the order follows the cluster file. */
export function groupHosts<Host extends Located>(
  hosts: readonly Host[],
  areAlike: (a: Host, b: Host) => boolean,
): RackGroup<Host>[] {
  const mayFold = (a: Host, b: Host) => hosts.length > MAX_UNFOLDED_HOSTS && areAlike(a, b);
  const isUniform = (rack: readonly Host[]) =>
    rack[0]!.rack !== undefined && rack.every((host) => mayFold(rack[0]!, host));

  return groupBy(hosts, ({ site = '' }) => site).flatMap((siteHosts) => {
    const racks = groupBy(siteHosts, ({ rack = '' }) => rack);
    const rackFolds = fold(racks, (a, b) => mayFold(a[0]!, b[0]!) && isUniform(a) && isUniform(b));
    return rackFolds.map((similarRacks) => ({
      site: siteHosts[0]!.site,
      racks: similarRacks.flatMap(([first]) => first!.rack ?? []),
      folds: fold(similarRacks.flat(), mayFold).sort(
        (a, b) => Number(a.length > 1) - Number(b.length > 1),
      ),
    }));
  });
}

/**
 * Puts each item into the first group whose first member it resembles. Groups smaller than `MIN_FOLDED` are split up
 * again, and the others take the position of their first member: `a b a b a` gives `[a a a] [b] [b]`.
 */
function fold<T>(items: readonly T[], areAlike: (a: T, b: T) => boolean): T[][] {
  const folds: T[][] = [];
  const foldOfItem = items.map((item) => {
    const similarFold = folds.find(([first]) => areAlike(first!, item));
    if (similarFold) similarFold.push(item);
    else folds.push([item]);
    return similarFold ?? folds.at(-1)!;
  });
  return items.flatMap((item, at) => {
    const itemFold = foldOfItem[at]!;
    if (itemFold.length < MIN_FOLDED) return [[item]];
    return itemFold[0] === item ? [itemFold] : [];
  });
}

/** Folds hosts that had the same faults, and the same states at about the same times, after `fromMs`. */
export function groupByHistory(chart: RunChart, fromMs: number): RackGroup<HostChart>[] {
  const toleranceMs = (chart.endMs - fromMs) * TIME_TOLERANCE;
  const histories = new Map(chart.hosts.map((host) => [host, historyOf(host, chart, fromMs)]));
  const groups = groupHosts(chart.hosts, (a, b) => {
    const [historyA, historyB] = [histories.get(a)!, histories.get(b)!];
    return (
      historyA.signature === historyB.signature &&
      historyA.timesMs.every(
        (timeMs, at) => Math.abs(timeMs - historyB.timesMs[at]!) <= toleranceMs,
      )
    );
  });
  return mostRelevantFirst(groups);
}

/** Sorts hosts by their relevance to the failure. This can split a rack into several groups. */
function mostRelevantFirst(groups: readonly RackGroup<HostChart>[]): RackGroup<HostChart>[] {
  const sorted = groups
    .flatMap(({ folds }, group) => folds.map((hosts) => ({ group, hosts })))
    .sort((a, b) => (b.hosts[0]!.relevance ?? 0) - (a.hosts[0]!.relevance ?? 0));
  return runsOf(sorted, ({ group }) => group).map((run) => ({
    ...groups[run[0]!.group]!,
    folds: run.map(({ hosts }) => hosts),
  }));
}

/** Summarizes a host's states and faults as a comparison key, with the times of the changes listed separately. */
function historyOf(
  { name, dark, bands, relevance }: HostChart,
  { faults }: RunChart,
  fromMs: number,
) {
  const recent = <T extends ChartPeriod>(periods: readonly T[]) =>
    periods.filter(({ toMs }) => toMs > fromMs);
  const states = bands.map((band) => [
    band.role,
    recent(shownSpans(band)).map(({ state, paused, defect }) => [state, paused, defect]),
    band.atFailure?.conditions.map(({ message }) => message),
  ]);
  const periods = recent([...dark, ...bands.flatMap((band) => shownSpans(band))]);
  const isHit = faults.map(({ hosts }) => hosts.includes(name));

  return {
    signature: JSON.stringify([states, recent(dark).length, isHit, relevance]),
    timesMs: periods.flatMap((period) => [Math.max(fromMs, period.fromMs), period.toMs]),
  };
}

/** The last number of a name, with the text before and after it. */
const NUMBERED = /^(.*?)(\d+)(\D*)$/;

/** Writes names with ranges, much as a cluster file does: `m1, w[01:08,10]`. */
export function formatRanges(names: readonly string[]): string {
  const numbered = names.map((name, at) => {
    const [, before = name, digits = '', after = ''] = NUMBERED.exec(name) ?? [];
    // Names that count up have the same difference between number and position.
    return { name, before, digits, after, offset: Number(digits) - at };
  });
  const families = runsOf(numbered, ({ before, digits, after }) => [before, after, digits === '']);
  const texts = families.flatMap((family) => {
    const { before, digits, after } = family[0]!;
    if (family.length < MIN_FOLDED || digits === '') return family.map(({ name }) => name);
    const ranges = runsOf(family, ({ offset }) => offset).map((range) =>
      unique([range[0]!.digits, range.at(-1)!.digits]).join(':'),
    );
    return `${before}[${ranges.join(',')}]${after}`;
  });
  return texts.join(', ');
}
