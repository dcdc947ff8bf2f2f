/** Answers which paths and peers the programs of a run have used. Inference follows only what was really used. */

import { findNamed } from '../../../core/plugin/cluster-plan.ts';
import type { AuditRecord, ProgramUse } from '../../../core/simulator/host/records/audit.ts';
import type { Coordinator } from '../../../core/simulator/kernel/coordinator.ts';
import { askHost } from '../../../core/trace/host-queries.ts';
import type { HostProgram, TraceIndex } from '../events/trace-index.ts';

export class Usage {
  /** `audits` is keyed by lane. It is empty for real hosts. */
  private constructor(
    private readonly traceIndex: TraceIndex,
    readonly audits: ReadonlyMap<number, AuditRecord>,
  ) {}

  static async read(coordinator: Coordinator, traceIndex: TraceIndex): Promise<Usage> {
    const audits = new Map<number, AuditRecord>();
    for (const { index: lane } of traceIndex.sources.cluster.hosts) {
      const [audit] = await askHost<AuditRecord>(coordinator, lane, { kind: 'audit' });
      if (audit) audits.set(lane, audit);
    }
    return new Usage(traceIndex, audits);
  }

  get isKnown(): boolean {
    return this.audits.size > 0;
  }

  /** Whether the program has used this path, or one below it, at `since` or later. */
  hasUsed(actor: HostProgram, path: string, since: number): boolean {
    const { paths = [] } = this.useOf(actor) ?? {};
    return paths.some(([used, time]) => time >= since && isWithin(used, path));
  }

  programsOn(lane: number): HostProgram[] {
    return this.audits.get(lane)?.uses.map(({ program }) => ({ lane, program })) ?? [];
  }

  /** The daemons to which the program has tried to connect, at `since` or later. */
  peersOf(actor: HostProgram, since = 0): HostProgram[] {
    const { connections = [] } = this.useOf(actor) ?? {};
    return connections.flatMap(([address, time]) =>
      time >= since ? this.daemonsAt(address, actor.lane) : [],
    );
  }

  /** These programs, the roles that they have called from any host, the roles that those have called, and so on. */
  programsBehind(programs: readonly string[]): string[] {
    const reached = new Set(programs);
    for (const program of reached) {
      const peers = [...this.audits.keys()].flatMap((lane) => this.peersOf({ lane, program }));
      for (const peer of peers) reached.add(peer.program);
    }
    return [...reached];
  }

  /**
   * The daemons that have listened at `host:port`, or are configured to. An unknown host name means the host of `lane`.
   */
  daemonsAt(address: string, lane?: number): HostProgram[] {
    const { cluster, registry } = this.traceIndex.sources;
    const colon = address.lastIndexOf(':');
    const port = Number(address.slice(colon + 1));

    const host =
      findNamed(cluster.hosts, address.slice(0, colon)) ??
      cluster.hosts.find(({ index }) => index === lane);
    if (!host) return [];

    const hasListened = (actor: HostProgram) => this.useOf(actor)?.listensOn.includes(port);
    const listeners = this.programsOn(host.index).filter(hasListened);
    if (listeners.length > 0) return listeners;

    return host.roles
      .filter((role) => registry.roles.get(role)?.definition.port?.(host) === port)
      .map((program) => ({ lane: host.index, program }));
  }

  private useOf({ lane, program }: HostProgram): ProgramUse | undefined {
    return this.audits.get(lane)?.uses.find((use) => use.program === program);
  }
}

function isWithin(path: string, directory: string): boolean {
  return normalized(`${path}/`).startsWith(normalized(`${directory}/`));
}

/** Removes each `/name/..` from the paths in a text, so that a script's `/opt/bin/../conf` matches `/opt/conf`. */
export function normalized(text: string): string {
  return text.replace(/\/[^/\s]+\/\.\.(?=\/)/g, '');
}
