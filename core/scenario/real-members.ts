/**
 * The programs that are real processes, and the faults that cannot reach them.
 *
 * A "member" is a real process in an otherwise simulated cluster: a program with a `command`. It uses the machine's
 * clock, and its disk too in a run without isolated disks. With `network: { isolated: false }`, traffic between members
 * bypasses the simulated network.
 */

import { QuorateError } from '../base/errors/quorate-error.ts';
import type { HostPlan } from '../plugin/cluster-plan.ts';
import type { ImagePlan } from '../plugin/declarations/containers.ts';
import { DEFAULT_STOP_GRACE_MS, serviceOn } from '../plugin/declarations/containers.ts';
import type { CommandPlan, ProgramPlan } from '../plugin/declarations/programs.ts';
import type { Registry } from '../plugin/loading/registry.ts';
import type { Selector } from '../plugin/matchers/selector.ts';
import type { ClusterModel } from './cluster-model.ts';
import type { FaultEffect, GroupResolver, HostEffect, LinkEffect } from './fault-effects.ts';

/** The host on which the connections to published ports originate. `serve` adds it. */
export const OUTSIDE_HOST = 'outside';

export type CommandProgram = ProgramPlan & { readonly command: CommandPlan };

export function commandPrograms({ programs = [] }: ClusterModel): CommandProgram[] {
  return programs.filter((program): program is CommandProgram => program.command !== undefined);
}

/** The roles of the host that are real processes. */
export function realRolesOn(cluster: ClusterModel, host: string): string[] {
  const { roles = [] } = cluster.hosts.find(({ name }) => name === host) ?? {};
  return commandPrograms(cluster).flatMap(({ name }) => (roles.includes(name) ? name : []));
}

/** The ports of the host's simulated daemons. */
export function simulatedPortsOn(
  host: HostPlan,
  cluster: ClusterModel,
  registry: Registry,
): number[] {
  const realRoles = realRolesOn(cluster, host.name);
  return host.roles
    .filter((role) => !realRoles.includes(role))
    .map((role) => registry.roles.get(role)!.definition)
    .flatMap((role) => [...(role.ports?.(host) ?? [role.port?.(host)]), role.webPort?.(host)])
    .filter((port) => port !== undefined);
}

export type ImageProgram = CommandProgram & { readonly command: { readonly image: ImagePlan } };

export function hasImage(program: ProgramPlan): program is ImageProgram {
  return program.command?.image !== undefined;
}

export function imagePrograms({ programs = [] }: ClusterModel): ImageProgram[] {
  return programs.filter(hasImage);
}

/** How long Docker would wait after the stop signal. Undefined for a process that has no image. */
export function stopGraceUs(
  cluster: ClusterModel,
  { host, program }: { readonly host: string; readonly program: string },
): number | undefined {
  const image = imagePrograms(cluster).find(({ name }) => name === program)?.command.image;
  return image && (serviceOn(image, host)?.stopGraceMs ?? DEFAULT_STOP_GRACE_MS) * 1_000;
}

/** @throws QuorateError services/unsupported, which says that `what` cannot use this cluster */
export function rejectCommands(cluster: ClusterModel, what: string): void {
  const [program] = commandPrograms(cluster);
  if (program) throw new QuorateError('services/unsupported', { name: program.name, what });
}

/** An effect that the real process on `host` does not feel. */
export interface MissedEffect {
  readonly kind: FaultEffect['kind'];
  readonly host: string;
  /** Set if the effect is lost entirely, which is an error rather than a note. */
  readonly error?:
    | 'cluster/real-host-fault'
    | 'cluster/real-disk-directory'
    | 'cluster/member-traffic';
}

export class RealMembers {
  private readonly roles: readonly string[];

  constructor(
    private readonly cluster: ClusterModel,
    private readonly registry: Registry,
    /** Hosts that run a real process as a command, whatever their roles are. */
    private readonly commandHosts: ReadonlySet<string> = new Set(),
  ) {
    this.roles = commandPrograms(cluster).map(({ name }) => name);
  }

  findMissedEffects(effects: readonly FaultEffect[]): MissedEffect[] {
    const links = effects.filter((effect) => effect.kind === 'link');
    const hostEffects = effects.filter((effect) => effect.kind !== 'link');
    const missed = [this.judgeLinks(links), ...hostEffects.map((effect) => this.judgeHost(effect))];
    return missed.filter((effect) => effect !== undefined);
  }

  /**
   * Resolves selectors before the run. A role selector expands to all hosts of the role, but only if they run the same
   * mix of real and simulated processes, so that it does not matter which host the run selects.
   */
  readonly resolveStatically: GroupResolver = (selectors) => {
    const groups = selectors.map((selector) => this.possibleHosts(selector));
    return groups.every((group) => group !== undefined) ? groups : undefined;
  };

  private possibleHosts(selector: Selector): readonly string[] | undefined {
    const { hosts } = this.cluster;
    if (selector.kind === 'host') return [selector.name];
    if (selector.kind === 'all') return hosts.map(({ name }) => name);
    if (selector.kind === 'list') return this.resolveStatically(selector.items)?.flat();
    if (selector.kind !== 'role') return undefined;
    const names = hosts
      .filter(({ roles }) => roles.includes(selector.role))
      .map(({ name }) => name);
    const processMixes = new Set(
      names.map((name) => `${this.hasMember(name)} ${this.hasOnlyMembers(name)}`),
    );
    return processMixes.size === 1 ? names : undefined;
  }

  /**
   * On a host with a member, a disk or clock fault is an error, and the loss of unsynced data gets a note, unless
   * they reach an isolated disk. A change of name or address gets a note only if a member on another host can bypass the
   * simulated network.
   */
  private judgeHost(effect: HostEffect): MissedEffect | undefined {
    const { kind, host } = effect;
    if (!this.hasMember(host)) return undefined;

    if (this.cluster.disk.isolated) {
      if (kind === 'disk' || kind === 'data-loss') return undefined;
      if (kind === 'directory') return { ...effect, error: 'cluster/real-disk-directory' };
    }

    if (kind === 'data-loss') return effect;
    if (kind !== 'names') return { ...effect, error: 'cluster/real-host-fault' };

    const hasPeer = this.cluster.hosts.some(({ name }) => name !== host && this.hasMember(name));
    return hasPeer && !this.cluster.network.isolated ? effect : undefined;
  }

  /**
   * Judges all links of one fault together. The fault misses traffic if a link joins two hosts with members, and is not
   * limited to the ports of simulated daemons (no `ports` means all). That is a note if the fault also affects some
   * simulated traffic, and an error if it affects none.
   */
  private judgeLinks(links: readonly LinkEffect[]): MissedEffect | undefined {
    if (this.cluster.network.isolated) return undefined;

    const { cluster, registry } = this;
    const serverPorts = cluster.hosts.flatMap((host) => simulatedPortsOn(host, cluster, registry));
    const simulatedPorts = [
      ...serverPorts,
      ...commandPrograms(this.cluster).map(({ http }) => http),
    ];
    const hasRealTraffic = ({ ends, ports }: LinkEffect) =>
      ends.every((end) => this.hasMember(end)) &&
      (ports.length === 0 || ports.some((port) => !serverPorts.includes(port)));
    const hasSimulatedTraffic = ({ ends, ports }: LinkEffect) =>
      ends.some((end) => !this.hasOnlyMembers(end)) &&
      (ports.length === 0 || ports.some((port) => simulatedPorts.includes(port)));

    const [host] = links.find(hasRealTraffic)?.ends ?? [];
    if (host === undefined) return undefined;
    if (links.some(hasSimulatedTraffic)) return { kind: 'link', host };
    return { kind: 'link', host, error: 'cluster/member-traffic' };
  }

  private hasMember(host: string): boolean {
    return (
      this.commandHosts.has(host) || this.rolesOn(host).some((role) => this.roles.includes(role))
    );
  }

  private hasOnlyMembers(host: string): boolean {
    return this.hasMember(host) && this.rolesOn(host).every((role) => this.roles.includes(role));
  }

  private rolesOn(host: string): readonly string[] {
    return this.cluster.hosts.find(({ name }) => name === host)?.roles ?? [];
  }
}

/** The name must be that of one of the cluster's programs. */
export function programNamed({ programs = [] }: ClusterModel, name: string): ProgramPlan {
  return programs.find((program) => program.name === name)!;
}
