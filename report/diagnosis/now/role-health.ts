/** The health of roles at the end of a run. */

import { leadingStates, type NeededDaemons } from '../../../core/plugin/declarations/service.ts';
import { masterRoleQuorums } from '../../../core/scenario/single-points.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { type InjectedFault, isInForce } from '../events/injected-faults.ts';
import type { HostProgram, TraceIndex } from '../events/trace-index.ts';

/** The state, at the end of the run, of a daemon that was started at least once. */
export interface DaemonStatus extends HostProgram {
  /** The daemon's last change, such as a start, a new state, a pause or an exit. */
  readonly change: TraceRecord;
  readonly state: string | undefined;
  /** Whether the daemon has exited or is paused. */
  readonly isDown: boolean;
  /** A fault that still affects the daemon, its host or its links. */
  readonly activeFault: InjectedFault | undefined;
}

export class RoleHealth {
  private readonly masters: ReadonlyMap<string, NeededDaemons>;

  constructor(
    private readonly traceIndex: TraceIndex,
    private readonly faults: readonly InjectedFault[],
  ) {
    this.masters = masterRoleQuorums(traceIndex.sources.registry.plugins);
  }

  members(program: string): DaemonStatus[] {
    return this.traceIndex.sources.cluster.hosts.flatMap(
      ({ index: lane }) => this.member({ lane, program }) ?? [],
    );
  }

  member(actor: HostProgram): DaemonStatus | undefined {
    const changes = this.traceIndex.changesOf(actor);
    const change = changes.at(-1);
    if (!change) return undefined;

    const lastReport = changes.findLast(
      ({ kind }) => kind === EVENT_KIND.state || kind === EVENT_KIND.started,
    );

    return {
      ...actor,
      change,
      state: lastReport?.kind === EVENT_KIND.state ? lastReport.data.state : undefined,
      isDown: change.kind === EVENT_KIND.exited || change.kind === EVENT_KIND.stopped,
      activeFault: this.faults.findLast((fault) => isInForce(fault) && fault.hits(actor)),
    };
  }

  rolesOf(plugin: string | undefined): string[] {
    const { roles } = this.traceIndex.sources.registry;
    return [...roles].flatMap(([name, role]) => (role.plugin === plugin ? name : []));
  }

  mastersOf(plugin: string | undefined): DaemonStatus[] {
    return this.rolesOf(plugin)
      .filter((role) => this.isMaster(role))
      .flatMap((role) => this.members(role));
  }

  isMaster(role: string): boolean {
    return this.masters.has(role);
  }

  /** Whether its service lists the role as neither master nor worker, like a SecondaryNameNode. */
  isAuxiliary(role: string): boolean {
    const { plugins, roles } = this.traceIndex.sources.registry;
    const workers = plugins.find(({ name }) => name === roles.get(role)?.plugin)?.service?.workers;
    return workers !== undefined && !workers.includes(role) && !this.isMaster(role);
  }

  /** Whether the role declares a leader state (`leads`), but no reachable process is in that state. */
  isLeaderless(role: string): boolean {
    const { definition } = this.traceIndex.sources.registry.roles.get(role) ?? {};
    const leading = definition ? leadingStates(definition) : [];
    const leads = (member: DaemonStatus) =>
      isReachable(member) && leading.includes(member.state ?? '');
    return leading.length > 0 && !this.members(role).some(leads);
  }

  /** The broken roles of the plugins that this one requires, directly or not. */
  brokenDependencies(plugin: string | undefined): string[] {
    const { plugins } = this.traceIndex.sources.registry;
    const needed = new Set([plugin]);
    for (const dependent of needed) {
      const { requires = {} } = plugins.find(({ name }) => name === dependent) ?? {};
      for (const name of Object.keys(requires)) needed.add(name);
    }
    needed.delete(plugin);
    return [...needed].reverse().flatMap((name) => this.brokenRoles(name));
  }

  /** The roles of a plugin that have no leader, or too few processes that run without a fault. */
  brokenRoles(plugin: string | undefined): string[] {
    const isHit = ({ isDown, activeFault }: DaemonStatus) => isDown || activeFault !== undefined;
    return this.rolesOf(plugin).filter(
      (role) =>
        this.members(role).length > 0 &&
        (this.hasTooFewWithout(role, isHit) || this.isLeaderless(role)),
    );
  }

  /**
   * Whether the role cannot work without the members for which `isLost` holds. A master role may need all of its
   * members or a majority; otherwise one is enough. Only daemons that were started at least once are members.
   */
  hasTooFewWithout(role: string, isLost: (member: DaemonStatus) => boolean): boolean {
    const members = this.members(role);
    if (this.masters.get(role) === 'all') return members.some(isLost);
    const tooFew = this.masters.get(role) === 'majority' ? members.length / 2 : 0;
    return members.filter((member) => !isLost(member)).length <= tooFew;
  }
}

export function isReachable({ isDown, activeFault }: DaemonStatus): boolean {
  return !isDown && !activeFault?.affectsLinks;
}
