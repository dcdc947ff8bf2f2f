/** The random source from which a fault draws its options. It records the victims that it returns. */

import type { FaultRandom } from '../../../core/plugin/declarations/storms.ts';
import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { ODDS } from './odds.ts';
import type { RoleUse } from './role-use.ts';
import type { Victim } from './storm.ts';

/** The possible targets of faults in a cluster. */
export interface FaultTargets {
  readonly everyHost: readonly string[];
  readonly ports: readonly number[];
  /** The hosts that may fail as a whole. */
  readonly hosts: readonly string[];
  readonly roles: readonly TargetRole[];
}

export interface TargetRole {
  readonly role: string;
  /** The hosts on which faults may hit this role. */
  readonly hosts: readonly string[];
  /** The states that a fault may select this role by. Empty if a selector could hit a host that is off limits. */
  readonly states: readonly string[];
  /** The subset of `states` seen at the end of the fault-free run. */
  readonly settledStates: readonly string[];
  readonly leads: string | undefined;
  /** If false, several hosts can be leaders at once, so a selector for the leader needs the keyword `any`. */
  readonly hasOneLeader: boolean;
  /** Known only for a user's own roles. */
  readonly use?: RoleUse;
}

/** The preferred target of a fault. The preference is ignored if that target is off limits. */
export interface PreferredTarget {
  readonly host?: string | undefined;
  /** Hosts that fail together. Those that are off limits are left out. */
  readonly hosts?: readonly string[];
  readonly role?: string | undefined;
  readonly state?: string | undefined;
  /** How many daemons of the role, or of those in the state. Default: one, and with a state the latest leader. */
  readonly count?: 'any' | 'each' | undefined;
}

export function mayHit(victim: Victim, { role, hosts }: TargetRole): boolean {
  return (victim.role ?? role) === role && victim.hosts.some((host) => hosts.includes(host));
}

/** Thrown when a fault needs a victim, but every candidate is off limits. */
export class NoTargetError extends Error {}

export class StormRandom implements FaultRandom {
  readonly hosts: readonly string[];
  readonly victims: Victim[] = [];

  constructor(
    private readonly random: RandomStream,
    private readonly targets: FaultTargets,
    private readonly preferred: PreferredTarget,
  ) {
    this.hosts = targets.everyHost;
  }

  /** Once a victim is drawn, only the ports that it uses, as far as they are known. */
  get ports(): readonly number[] {
    const { roles, ports } = this.targets;
    const hitRoles = roles.filter((target) =>
      this.victims.some((victim) => mayHit(victim, target)),
    );
    const uses = hitRoles.flatMap(({ use }) => use ?? []);
    return hitRoles.length > 0 && uses.length === hitRoles.length
      ? uses.flatMap((use) => use.ports)
      : ports;
  }

  int(min: number, max: number): number {
    return this.random.int(min, max);
  }

  pick<T>(items: readonly T[]): T {
    if (items.length === 0) throw new NoTargetError();
    return this.random.pick(items);
  }

  /**
   * Draws the victim of a host-wide fault, as host names or as a selector such as `active NameNode`. It tries in order:
   * the preferred `hosts`, the preferred `host`, the preferred `count` of a role's hosts, a selector by state, and
   * random hosts. A selector is resolved only during the run, so it is used only if all of its role's hosts may fail.
   */
  host(): string | readonly string[] {
    const { hosts, roles } = this.targets;
    const { host, role } = this.preferred;
    const preferredHosts = this.preferred.hosts?.filter((name) => hosts.includes(name));
    if (preferredHosts?.length === 0) throw new NoTargetError();
    if (preferredHosts) return this.recordVictims(preferredHosts);
    if (host !== undefined && hosts.includes(host)) return this.recordVictims([host]);

    const roleHosts = roles.find((targetRole) => targetRole.role === role)?.hosts ?? [];
    const counted = this.countedHosts(roleHosts.filter((name) => hosts.includes(name)));
    if (counted) {
      const named = this.recordVictims(counted);
      // Prefer `each`, which skips powered-off hosts. With a host list, one such host would make the whole fault be
      // skipped.
      return counted.length === roleHosts.length ? `each ${role}` : named;
    }

    const selectable = roles.filter((targetRole) =>
      targetRole.hosts.every((name) => hosts.includes(name)),
    );
    const matching = selectable.filter((targetRole) => targetRole.role === role);
    const candidateRoles = matching.length > 0 ? matching : selectable.filter(({ leads }) => leads);
    const selector =
      candidateRoles.length > 0 && this.selectByState(this.pick(candidateRoles), undefined);
    return selector || this.recordVictims(this.drawHosts(hosts));
  }

  /**
   * Draws a daemon of one of these roles, or of any role if none is given. It tries in order: the preferred `host`, the
   * preferred `count`, a selector by state, and random hosts.
   */
  process(...roles: readonly string[]): ReturnType<FaultRandom['process']> {
    const { host, role } = this.preferred;
    const allowed = this.targets.roles.filter(
      (targetRole) => roles.length === 0 || roles.includes(targetRole.role),
    );
    const matching = allowed.filter(
      (targetRole) =>
        (role ?? targetRole.role) === targetRole.role &&
        (host === undefined || targetRole.hosts.includes(host)),
    );
    const candidateRoles = matching.length > 0 ? matching : allowed;

    // Give double weight to roles that elect a leader, since they have the most bugs.
    const target = this.pick([...candidateRoles, ...candidateRoles.filter(({ leads }) => leads)]);
    const isPreferred = host !== undefined && target.hosts.includes(host);
    const named = isPreferred ? [host] : this.countedHosts(target.hosts);
    const process = !named && this.selectByState(target, target.role);
    if (process) return { process };

    const hosts = named ?? this.drawHosts(target.hosts);
    // Select with `each`, since a host may run several processes of one role.
    return { process: `each ${target.role}`, host: this.recordVictims(hosts, target.role) };
  }

  /**
   * Builds a selector from the preferred state. If there is no preference, selects the leader half of the time.
   *
   * Records the victim, unless it returns undefined. `victimRole` is the role that the fault hits, or undefined for a fault
   * of the whole host.
   */
  private selectByState(
    { role, hosts, states, leads, hasOneLeader }: TargetRole,
    victimRole: string | undefined,
  ) {
    const isPreferred = this.preferred.role === role && this.preferred.state !== undefined;
    const state = isPreferred ? this.preferred.state : this.pick([leads, undefined]);
    if (state === undefined || !states.includes(state)) return undefined;

    const isSoleLeader = state === leads && hasOneLeader;
    const { count = isSoleLeader ? undefined : 'any' } = this.preferred;
    this.victims.push({
      hosts,
      hitsOne: count !== 'each',
      role: victimRole,
      selectedBy: { role, state },
    });
    return count ? `${count} ${state} ${role}` : `${state} ${role}`;
  }

  /** Returns one or all of these hosts, if the preference is a count without a state. */
  private countedHosts(hosts: readonly string[]): readonly string[] | undefined {
    const { count, state } = this.preferred;
    if (count === undefined || state !== undefined || hosts.length === 0) return undefined;
    return count === 'each' ? hosts : [this.pick(hosts)];
  }

  /** Draws one host most of the time, and sometimes two or all. */
  private drawHosts(hosts: readonly string[]): readonly string[] {
    const count = { one: 1, two: 2, all: hosts.length }[this.pick(ODDS.common.victimHosts)];
    const chosen = this.random.shuffle(hosts).slice(0, count);
    if (chosen.length === 0) throw new NoTargetError();
    return hosts.filter((host) => chosen.includes(host));
  }

  private recordVictims(hosts: readonly string[], role?: string): string | readonly string[] {
    this.victims.push({ hosts, hitsOne: false, role });
    return hosts.length === 1 ? hosts[0]! : hosts;
  }
}
