/** Computes what the cluster diagram shows at a given time: roles, locks, broken links and messages. */

import { english, messageAt, type Text } from '../../../core/base/errors/message.ts';
import { unique, uniqueBy } from '../../../core/base/util/lists.ts';
import type {
  ChartCondition,
  Flight,
  Hold,
  HostChart,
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

type ProcessState = Pick<RoleScene, 'role' | 'span' | 'conditions'>;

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
  const heldLocks = holds.filter((hold) => periodContains(hold, timeMs, endMs));
  const activeFaults = chart.faults.filter(
    (fault) => !fault.links && periodContains(fault, timeMs, endMs),
  );

  return chart.hosts.map(({ dark, bands, ...located }) => {
    const isPoweredOff = periodAt(dark, timeMs, endMs) !== undefined;
    const faults = isPoweredOff ? [] : faultTitles(activeFaults, located.name);

    const locks = heldLocks.filter(({ host }) => host === located.name);
    const processes = processesAt(chart, bands, timeMs);
    const roleNames = unique([...processes, ...locks].map(({ role }) => role));
    const roles = roleNames.flatMap((role) => roleScenes(role, processes, locks));

    return { ...located, isPoweredOff, faults, roles };
  });
}

function faultTitles(faults: RunChart['faults'], host: string): Text[] {
  return faults
    .filter(({ hosts }) => hosts.length === 0 || hosts.includes(host))
    .map((fault) => messageAt(fault, 'title'));
}

function processesAt(chart: RunChart, bands: HostChart['bands'], timeMs: number): ProcessState[] {
  return bands.map((band) => ({
    role: band.role,
    span: periodAt(shownSpans(band), timeMs, chart.endMs),
    conditions: conditionsAt(chart, band, timeMs),
  }));
}

function roleScenes(
  role: string,
  hostProcesses: readonly ProcessState[],
  hostLocks: readonly Hold[],
): RoleScene[] {
  const processes = hostProcesses.filter((process) => process.role === role);
  const locks = hostLocks.filter((lock) => lock.role === role);
  const isTransient = processes.length === 0;

  const running = processes.filter(({ span }) => span);
  if (running.length === 0) return [{ role, span: undefined, conditions: [], locks, isTransient }];

  const holder = running.find(({ span }) => span!.standing === 'leads') ?? running[0];
  return running.map((process) => ({
    ...process,
    locks: process === holder ? locks : [],
    isTransient,
  }));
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
    const reverseIndex = keys.indexOf(keyOf({ ...change, from: change.to, to: change.from }));
    const isMutual = reverseIndex >= 0;
    const isAlreadyListed = isMutual && reverseIndex < at;
    return isAlreadyListed ? [] : { ...change, isMutual };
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

  return names.flatMap((first, at) =>
    names.slice(at + 1).flatMap((second) => brokenLinkBetween(first, second, changes) ?? []),
  );
}

function brokenLinkBetween(
  first: string,
  second: string,
  changes: readonly LinkChange[],
): BrokenLink | undefined {
  const goesThere = (change: LinkChange) => joins(change, first, second);
  const goesBack = (change: LinkChange) => joins(change, second, first);
  const onLink = changes.filter((change) => goesThere(change) || goesBack(change));
  if (onLink.length === 0) return undefined;

  const isCut = onLink.some((change) => change.isCut);
  const worst = onLink.filter((change) => change.isCut === isCut);

  const affectsAllPorts = worst.some(({ ports }) => ports.length === 0);
  const ports = affectsAllPorts ? [] : unique(worst.flatMap((change) => change.ports));

  const link = { first, second, isCut, ports };
  if (!worst.some(goesBack)) return { ...link, onlyFrom: first };
  if (!worst.some(goesThere)) return { ...link, onlyFrom: second };
  return { ...link, onlyFrom: undefined };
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
