/** Computes what the cluster diagram shows at a given time: roles, locks, broken links and messages. */

import { english, messageAt, type Text } from '../../../core/base/errors/message.ts';
import { uniqueBy } from '../../../core/base/util/lists.ts';
import type {
  ChartCondition,
  Flight,
  Hold,
  LinkChange,
  RunChart,
} from '../../../core/result/chart.ts';
import { type ShownSpan, shownSpans } from '../../../report/chart/defects.ts';
import { conditionsAt } from '../../../report/chart/failure-marks.ts';
import type { Located } from '../../../report/chart/host-groups.ts';
import { periodAt, periodContains } from '../chart/periods.ts';
import { binarySearch } from '../chart/search.ts';

export interface HostScene extends Located {
  readonly isPoweredOff: boolean;
  /** The titles of the host's active faults, except link and power faults. */
  readonly faults: readonly Text[];
  readonly roles: readonly RoleScene[];
}

export interface RoleScene {
  readonly role: string;
  /** Undefined if the role is not running. */
  readonly span: ShownSpan | undefined;
  readonly conditions: readonly ChartCondition[];
  readonly locks: readonly Hold[];
  /** True for a command or a workload, which the diagram shows only while it holds a lock. */
  readonly isTransient: boolean;
}

/** A link with a fault. Its two hosts are in the order in which they are drawn. */
export interface BrokenLink {
  readonly first: string;
  readonly second: string;
  readonly isCut: boolean;
  /** Set if only the packets that this host sends are affected. */
  readonly onlyFrom: string | undefined;
  /** Empty if all ports are affected. */
  readonly ports: readonly number[];
}

export interface NetworkFault extends LinkChange {
  /** The packets from `to` to `from` are affected too. */
  readonly isMutual: boolean;
}

export interface MessageInTransit extends Flight {
  /** From 0 at the sender to 1 at the receiver. */
  readonly share: number;
  /** The link is cut, or the receiver has no power. */
  readonly isLost: boolean;
}

/**
 * Returns each host's card. A role appears once for each of its running processes, or once without a span if none runs.
 * Locks are matched by host and role, so they are shown on the leading process, or else on the first.
 */
export function hostsAt(chart: RunChart, timeMs: number): HostScene[] {
  const { endMs, holds = [] } = chart;
  const held = holds.filter((hold) => periodContains(hold, timeMs, endMs));
  const faults = chart.faults.filter(
    (fault) => !fault.links && periodContains(fault, timeMs, endMs),
  );

  return chart.hosts.map(({ dark, bands, ...located }) => {
    const { name } = located;
    const isPoweredOff = periodAt(dark, timeMs, endMs) !== undefined;
    const own = held.filter(({ host }) => host === name);
    const all = bands.map((band) => ({
      role: band.role,
      span: periodAt(shownSpans(band), timeMs, endMs),
      conditions: conditionsAt(chart, band, timeMs),
    }));

    const roles = [...new Set([...all, ...own].map(({ role }) => role))].flatMap((role) => {
      const spans = all.flatMap((band) => (band.role === role && band.span ? [band.span] : []));
      const isTransient = !all.some((band) => band.role === role);
      const leader = spans.findIndex(({ standing }) => standing === 'leads');
      const holder = Math.max(0, leader);

      return (spans.length > 0 ? spans : [undefined]).map((span, at) => {
        const locks = at === holder ? own.filter((hold) => hold.role === role) : [];
        const conditions = (span && all.find((band) => band.span === span)?.conditions) ?? [];
        return { role, span, conditions, locks, isTransient };
      });
    });
    const active = faults.filter(({ hosts }) => hosts.length === 0 || hosts.includes(name));
    const titles = isPoweredOff ? [] : active.map((fault) => messageAt(fault, 'title'));
    return { ...located, isPoweredOff, faults: titles, roles };
  });
}

/** Returns a grouping key that is equal for hosts whose cards differ only in the host name. */
export function appearanceOf({ isPoweredOff, faults, roles }: HostScene): string {
  const states = roles.map(({ role, span, conditions, locks }) => [
    role,
    span?.state,
    span?.paused,
    span?.defect,
    conditions.map(({ message }) => message),
    locks.map(({ lock }) => lock),
  ]);
  return JSON.stringify([isPoweredOff, faults.map(english), states]);
}

/** Returns the active network faults. A fault that affects both directions becomes one entry with `isMutual`. */
export function networkFaultsAt(chart: RunChart, timeMs: number): NetworkFault[] {
  const keyOf = ({ from, to, isCut, ports }: LinkChange) =>
    JSON.stringify([from, to, isCut, ports]);
  const changes = uniqueBy(changesAt(chart, timeMs), keyOf);
  const keys = changes.map(keyOf);
  return changes.flatMap((change, at) => {
    const back = keys.indexOf(keyOf({ ...change, from: change.to, to: change.from }));
    return back >= 0 && back < at ? [] : { ...change, isMutual: back >= 0 };
  });
}

/** The site or rack that consists of exactly these hosts, if they are several. */
export function wholePlaceOf({ hosts }: RunChart, names: readonly string[]) {
  const first = hosts.find(({ name }) => name === names[0]);
  const isWhole = (key: 'site' | 'rack') =>
    first?.[key] !== undefined &&
    hosts.every((host) => names.includes(host.name) === (host[key] === first[key]));
  if (names.length < 2) return undefined;
  if (isWhole('site')) return { site: first!.site };
  return isWhole('rack') ? { racks: [first!.rack!] } : undefined;
}

/**
 * Merges the active faults into at most one link per pair of hosts. A cut hides milder faults, such as a delay, so the
 * direction and the ports then come from the cuts alone.
 */
export function brokenLinksAt(
  chart: RunChart,
  timeMs: number,
  names: readonly string[] = chart.hosts.map(({ name }) => name),
): BrokenLink[] {
  const changes = changesAt(chart, timeMs);
  if (changes.length === 0) return [];

  return names.flatMap((name, at) =>
    names.slice(at + 1).flatMap((other) => {
      const both = changes.filter((link) => joins(link, name, other) || joins(link, other, name));
      const isCut = both.some((link) => link.isCut);
      const worst = both.filter((link) => link.isCut === isCut);
      if (worst.length === 0) return [];

      const there = worst.some((link) => joins(link, name, other));
      const back = worst.some((link) => joins(link, other, name));
      const sender = there ? name : other;
      const isWhole = worst.some(({ ports }) => ports.length === 0);
      const ports = isWhole ? [] : [...new Set(worst.flatMap((link) => link.ports))];

      return {
        first: name,
        second: other,
        isCut,
        ports,
        onlyFrom: there && back ? undefined : sender,
      };
    }),
  );
}

export function messagesAt(chart: RunChart, timeMs: number): MessageInTransit[] {
  const { flights = [] } = chart;
  // Binary search works on end times too, because all messages have the same duration.
  const first = binarySearch(flights.length, (at) => flights[at]!.toMs > timeMs);
  const end = binarySearch(flights.length, (at) => flights[at]!.fromMs > timeMs);
  return flights.slice(first, end).map((flight) => ({
    ...flight,
    share: (timeMs - flight.fromMs) / (flight.toMs - flight.fromMs),
    isLost: isLost(chart, flight),
  }));
}

function isLost(chart: RunChart, { from, to, fromMs }: Flight): boolean {
  const { dark } = chart.hosts.find(({ name }) => name === to)!;
  if (periodAt(dark, fromMs, chart.endMs)) return true;
  const cuts = changesAt(chart, fromMs).filter(({ isCut, ports }) => isCut && ports.length === 0);
  return from !== to && cuts.some((link) => joins(link, from, to));
}

function changesAt({ faults, endMs }: RunChart, timeMs: number) {
  return faults.flatMap((fault) =>
    periodContains(fault, timeMs, endMs) ? (fault.links ?? []) : [],
  );
}

function joins(link: Record<'from' | 'to', readonly string[]>, from: string, to: string): boolean {
  return link.from.includes(from) && link.to.includes(to);
}
