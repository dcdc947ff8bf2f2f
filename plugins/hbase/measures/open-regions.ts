/**
 * Tracks from RegionServer trace events which regions are open, and how long each region was unavailable.
 * The fields are converted because they may come from real logs, where a table called `2024` is read as a number.
 */

import type { CheckWorld, MeasureValue, TraceEvent } from '../../../core/plugin/index.ts';
import { ROUTINE_MOVE_MS } from '../routine-move.ts';
import { Installations } from './installations.ts';

interface Gap {
  readonly from: number;
  readonly to: number;
}

interface Region {
  readonly table: string;
  /** The processes (`host pid`) that have the region open. */
  readonly on: Set<string>;
  /** Since when no server has had the region open, in microseconds. Undefined if it is open or closed on purpose. */
  closedSince: number | undefined;
  /** Whether it was last closed so that another server opens it. */
  isMoved?: boolean;
  /** The cluster ID. Undefined if the server has not declared one. */
  cluster?: string | undefined;
}

const META = 'hbase:meta';
/** Its only region gets a new name in each installation, and keeps it wherever the data are moved. */
const NAMESPACE = 'hbase:namespace';

/** States of tables whose regions are closed on purpose. */
const OFF: readonly unknown[] = ['DISABLING', 'DISABLED'];

export class OpenRegions {
  private readonly regions = new Map<string, Region>();
  private readonly byProcess = new Map<string, Set<string>>();
  private readonly off = new Set<string>();
  private readonly gaps: Gap[] = [];
  private readonly installations = new Installations((cluster) =>
    this.regionsOf(cluster).some(({ on }) => on.size > 0),
  );
  /** By cluster ID: the predecessor's regions, until it is known whether they still exist. */
  private readonly inherited = new Map<string, readonly Region[]>();
  /** For each region of a replaced installation, all regions that it must open again after a rollback. */
  private readonly retired = new Map<Region, readonly Region[]>();

  /** The handlers of trace events, by kind. */
  static readonly on: Readonly<Record<string, (state: OpenRegions, event: TraceEvent) => void>> = {
    'hbase/cluster-joined': (state, event) => state.installations.joined(event),
    'hbase/region-opened': (state, { host, pid, time, data }) => {
      state.opened(String(data.region), String(data.table), `${host} ${pid}`, time);
    },
    'hbase/region-closed': (state, { host, pid, time, data }) => {
      state.closed(String(data.region), `${host} ${pid}`, time, data.moved === true);
    },
    'process/exited': (state, { host, pid, time }) => {
      const process = `${host} ${pid}`;
      for (const region of [...(state.byProcess.get(process) ?? [])]) {
        state.closed(region, process, time);
      }
    },
    'hbase/regions-replaced': (state, { data }) => {
      for (const region of data.parents as string[]) state.regions.delete(region);
    },
    'hbase/table-state': (state, { data }) => {
      if (OFF.includes(data.state)) state.off.add(String(data.table));
      else state.off.delete(String(data.table));
    },
  };

  static readonly kinds: readonly string[] = Object.keys(OpenRegions.on);

  /** The regions as they are now, for a check that reads `kinds`. */
  static of(world: CheckWorld): OpenRegions {
    const state = new OpenRegions();
    const events = OpenRegions.kinds.flatMap((kind) => world.eventsOfRun(kind));
    for (const event of events.toSorted((a, b) => a.time - b.time))
      OpenRegions.on[event.kind]?.(state, event);
    return state;
  }

  /** Every table that has existed so far, for a check that reads `kinds`. */
  static tablesOfRun(world: CheckWorld): string[] {
    const events = ['hbase/region-opened', 'hbase/table-state'].flatMap((kind) =>
      world.eventsOfRun(kind),
    );
    return [...new Set(events.map(({ data }) => String(data.table)))];
  }

  /** The enabled tables that have an open region. */
  get openTables(): string[] {
    const open = [...this.regions.values()].filter(
      ({ table, on }) => on.size > 0 && !this.off.has(table),
    );
    return [...new Set(open.map(({ table }) => table))];
  }

  /** The tables with a region that should be open, but is not on one of these processes. */
  tablesNotServedBy(servers: readonly { host: string; pid: number }[]): string[] {
    const working = servers.map(({ host, pid }) => `${host} ${pid}`);
    return [...this.regions.values()]
      .filter(
        ({ table, on, closedSince }) =>
          !this.off.has(table) && (on.size > 0 || closedSince !== undefined),
      )
      .filter(({ on }) => !working.some((process) => on.has(process)))
      .map(({ table }) => table);
  }

  /** `table` is a name, or `all`. Regions that are open only on the processes `except` do not count. */
  countOpen(table: string, except: readonly { host: string; pid: number }[] = []): number {
    const left = except.map(({ host, pid }) => `${host} ${pid}`);
    return [...this.regions.values()].filter(
      (region) =>
        (table === 'all' || region.table === table) &&
        [...region.on].some((process) => !left.includes(process)),
    ).length;
  }

  /** Whether a region of `table`, or of `all` tables, is closed only for the moment that a move takes. */
  isMoving(table: string, world: CheckWorld): boolean {
    return [...this.regions.values()].some(
      (region) =>
        (table === 'all' || region.table === table) &&
        region.isMoved &&
        region.closedSince !== undefined &&
        world.now - region.closedSince < ROUTINE_MOVE_MS * 1_000,
    );
  }

  /** The hosts on which regions of `table`, or of `all` tables, are open. */
  hostsOf(table: string): string[] {
    return [...this.regions.values()]
      .filter((region) => table === 'all' || region.table === table)
      .flatMap(({ on }) => [...on].map((process) => process.split(' ')[0]!));
  }

  /** Whether another installation has replaced the region's, so that checks no longer wait for it. */
  isRetired(name: string): boolean {
    const region = this.regions.get(name);
    return region !== undefined && region.on.size === 0 && this.retired.has(region);
  }

  longestGap(periods: readonly Gap[], now: number): MeasureValue {
    if (this.regions.size === 0) return undefined;

    const open = [...this.regions.values()].flatMap(({ closedSince, table }) =>
      closedSince === undefined || this.off.has(table)
        ? []
        : { from: closedSince, to: Number.POSITIVE_INFINITY },
    );

    let longest = 0;
    for (const period of periods) {
      for (const { from, to } of [...this.gaps, ...open]) {
        longest = Math.max(longest, Math.min(to, period.to) - Math.max(from, period.from));
      }
    }
    return open.length > 0 && periods.at(-1)?.to === now ? { atLeast: longest } : longest;
  }

  private opened(name: string, table: string, process: string, time: number): void {
    const cluster = this.installations.clusterOf(process);
    const region: Region = this.regions.get(name) ?? {
      table,
      on: new Set(),
      closedSince: undefined,
    };

    if (cluster !== undefined && table === META) this.inherit(cluster, time);
    if (cluster !== undefined && table === NAMESPACE)
      this.keepOnlyInstallationOf(region, cluster, time);
    this.regions.set(name, region);
    this.endGap(region, time);
    region.cluster = cluster;
    region.on.add(process);

    const own = this.byProcess.get(process) ?? new Set();
    this.byProcess.set(process, own.add(name));
  }

  /** A cluster answers for its predecessor's regions until `hbase:namespace` shows that it has other data. */
  private inherit(cluster: string, time: number): void {
    const old = this.installations.takePredecessor(cluster);
    const regions = old === undefined ? [] : this.regionsOf(old);
    for (const region of regions) region.cluster = cluster;
    if (old !== undefined) this.inherited.set(cluster, regions);
    // The name of hbase:meta changes with the parent znode.
    for (const region of this.regionsOf(cluster))
      if (region.table === META) this.endGap(region, time);
  }

  private keepOnlyInstallationOf(namespace: Region, cluster: string, time: number): void {
    const closed = (this.inherited.get(cluster) ?? []).filter(
      ({ table, closedSince }) => table !== META && closedSince !== undefined,
    );
    this.inherited.delete(cluster);

    for (const region of closed.includes(namespace) ? [] : closed) {
      this.endGap(region, time);
      this.retired.set(region, closed);
    }

    for (const region of this.retired.get(namespace) ?? []) {
      this.retired.delete(region);
      this.off.delete(region.table);
      region.cluster = cluster;
      if (region.on.size === 0) region.closedSince ??= time;
    }
  }

  private regionsOf(cluster: string): Region[] {
    return [...this.regions.values()].filter((region) => region.cluster === cluster);
  }

  private endGap(region: Region, time: number): void {
    if (region.closedSince !== undefined) this.gaps.push({ from: region.closedSince, to: time });
    region.closedSince = undefined;
  }

  private closed(name: string, process: string, time: number, isMoved = false): void {
    this.byProcess.get(process)?.delete(name);
    const region = this.regions.get(name);
    if (!region?.on.delete(process) || region.on.size > 0) return;
    region.isMoved = isMoved;
    if (!this.off.has(region.table)) region.closedSince = time;
  }
}
