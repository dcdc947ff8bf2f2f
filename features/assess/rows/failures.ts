/** Lists the single failures of a cluster. Each becomes a row of the table. */

import { groupBy, unique, uniqueBy } from '../../../core/base/util/lists.ts';
import { type ClusterPlan, type HostPlan, isNamed } from '../../../core/plugin/cluster-plan.ts';
import type { Assumption } from '../../../core/plugin/declarations/assumption.ts';
import { leadingStates } from '../../../core/plugin/declarations/service.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import { voteOf } from '../../../core/scenario/single-points.ts';
import { RandomStream } from '../../../core/simulator/kernel/random.ts';
import type { Pod } from '../../import/index.ts';
import type { HostEquivalence } from '../../trials/host-equivalence.ts';
import { ROW_NAMES } from '../../trials/identifiers.ts';
import type { Leaders } from '../../trials/measurements.ts';
import { podReplacementSteps } from './pod-rows.ts';

const MAX_SERIES = 99;

export interface SingleFailure {
  readonly name: string;
  /** Set if a whole rack or site fails. */
  readonly group?: 'rack' | 'site';
  /** The equivalent hosts or racks that this failure also represents. */
  readonly equivalentTargets: readonly string[];
  /** The row's name for each equivalent host or rack. `--only` and accepted risks match these too. */
  readonly otherNames?: readonly string[];
  /** The name of a failure that other hosts cannot tell from this one. For a partition, that is the power loss. */
  readonly similarTo?: string;
  /** The variants of the fault, such as on a leader and on a follower. The row shows the worst. */
  readonly injections: readonly Injection[];
}

export interface Injection {
  readonly name: string;
  /** The step, in the scenario language. */
  readonly fault: Readonly<Record<string, unknown>> & { readonly fault: string };
  /** Steps that run right after the fault and bring the daemons back up. */
  readonly followUp?: readonly object[];
  readonly hosts: readonly HostPlan[];
  readonly isOfRack?: boolean;
  /** If set, only this daemon fails rather than the whole host. */
  readonly role?: string;
  /** The roles whose leader must be on the first host when the fault begins. */
  readonly leads: readonly string[];
  /** The same fault on equivalent hosts, in case the leadership cannot be moved to the first host. */
  readonly equivalents?: readonly Injection[];
  /** True if the target host is a follower. Plugins then do not move work to it before the fault. */
  readonly isFollower?: boolean;
  /**
   * Selects the series of seeds for this injection. By default, it is the series shared by all rows that target a
   * leader.
   */
  readonly series?: number;
}

export interface ClusterLayout {
  /** The hosts that are simulated. */
  readonly cluster: ClusterPlan;
  /** All of the user's hosts. */
  readonly everyHost: readonly HostPlan[];
  readonly client: string;
  readonly registry: Registry;
  /** The master roles, excluding those of services that are broken even without a fault. */
  readonly masters: readonly string[];
  readonly equivalence: HostEquivalence;
  /** The leaders after the start of the cluster. */
  readonly leaders: Leaders;
  readonly pods: ReadonlyMap<string, Pod>;
  /** The import's assumptions, which say which hosts share a physical machine. */
  readonly assumed: readonly Assumption[];
  rackOf(host: string): string | undefined;
}

export function singleFailures(layout: ClusterLayout): SingleFailure[] {
  const all = [
    ...daemonFailures(layout),
    ...hostFailures(layout),
    ...machineFailures(layout),
    ...rackFailures(layout),
    ...siteFailures(layout),
  ];
  return all.map(withOwnSeeds);
}

/**
 * Gives a row its own seeds, since more seeds find more rare bugs. Injections that target a leader share theirs,
 * because each new seed costs an extra run to find the leaders.
 */
function withOwnSeeds(failure: SingleFailure): SingleFailure {
  const series = new RandomStream(0, failure.similarTo ?? failure.name).int(1, MAX_SERIES);
  const injections = failure.injections.map((injection) =>
    injection.leads.length > 0 ? injection : { ...injection, series },
  );
  return { ...failure, injections };
}

/** All rows that the cluster can have, for any choice of leaders. */
export function possibleFailures(layout: Omit<ClusterLayout, 'leaders'>): SingleFailure[] {
  const { cluster, masters } = layout;
  const led = (host: string): Leaders => new Map(masters.map((role) => [role, [host]]));
  const ofLeaders = cluster.hosts
    .filter(({ roles }) => roles.some((role) => masters.includes(role)))
    .flatMap(({ name }) => daemonFailures({ ...layout, leaders: led(name) }));
  const all = [...ofLeaders, ...singleFailures({ ...layout, leaders: new Map() })];
  return uniqueBy(all, ({ name }) => name);
}

/** The names by which `--only` and accepted risks can refer to a row. */
export function namesOfFailure({ name, otherNames = [] }: SingleFailure): string[] {
  return [name, ...otherNames];
}

/**
 * Returns the rows for each group of equivalent hosts: a power loss, a partition, a full disk and, for a pod, its
 * replacement. Each hits the group's first host while that leads all of its elected roles. A power loss and a partition
 * also hit the host that leads the fewest roles after startup, unless even that host leads them all.
 */
function hostFailures(layout: ClusterLayout): SingleFailure[] {
  const { cluster, client, equivalence, everyHost, leaders, pods, registry } = layout;
  const servers = cluster.hosts.filter(({ roles }) => roles.length > 0);

  return groupBy(servers, (host) => equivalence.of(host)).flatMap((group) => {
    // Fail the first host of the group: clients try it first, so losing it costs the most.
    const first = group[0]!;
    const leads = elected(first, layout);
    const led = (host: HostPlan) =>
      leads.filter((role) => leaders.get(role)?.includes(host.name)).length;
    const follower = group.reduce((least, host) => (led(host) < led(least) ? host : least));
    const kind = equivalence.of(first);
    const equivalentTargets = everyHost.flatMap((host) =>
      host.name !== first.name && equivalence.of(host) === kind ? host.name : [],
    );

    const failure = (
      describe: (host: string) => string,
      fault: (host: string) => Injection['fault'],
      triesFollower = led(follower) < leads.length,
    ) => {
      const injection = (host: HostPlan, leads: readonly string[]): Injection => ({
        name: leads.length > 0 ? ROW_NAMES.whileLeading(describe(host.name)) : describe(host.name),
        fault: fault(host.name),
        hosts: [host],
        leads,
      });

      const others = triesFollower ? [{ ...injection(follower, []), isFollower: true }] : [];
      return {
        name: describe(first.name),
        equivalentTargets,
        otherNames: equivalentTargets.map(describe),
        injections: [onFirstOf(group, (host) => injection(host, leads)), ...others],
      };
    };

    const full = failure(
      ROW_NAMES.fullDisk,
      (host) => ({ fault: 'disk', host, is: 'full' }),
      false,
    );

    // Do not take down the client host, since that would leave nothing to measure.
    if (first.name === client) return [full];
    const powerOff = failure(ROW_NAMES.powerOff, (host) => ({ fault: 'power-off', host }));
    const partition = failure(ROW_NAMES.partition, (host) => ({
      fault: 'partition',
      between: [host, 'rest'],
    }));
    const failures = [powerOff, { ...partition, similarTo: powerOff.name }, full];
    if (!pods.has(first.name)) return failures;

    const describe = ROW_NAMES.replacedPod;
    const name = describe(first.name);
    const injection = onFirstOf(
      group.filter((host) => pods.has(host.name)),
      (host) => ({
        name: describe(host.name),
        ...podReplacementSteps(host, pods.get(host.name)!, registry),
        hosts: [host],
        leads,
      }),
    );

    return [
      ...failures,
      {
        name,
        equivalentTargets,
        otherNames: equivalentTargets.map(describe),
        injections: [injection],
      },
    ];
  });
}

/**
 * Returns a `kill` row and a `pause` row for each master role, aimed at its leader if it has one. Daemons that are not
 * equivalent, for example because their files differ, get separate rows, whose names then include the host.
 */
function daemonFailures(layout: ClusterLayout): SingleFailure[] {
  const { cluster, registry, equivalence, leaders, masters } = layout;
  return masters.flatMap((role) => {
    const hosts = cluster.hosts.filter(({ roles }) => roles.includes(role));
    const { plugin, definition } = registry.roles.get(role)!;
    const { requires = {} } = registry.plugins.find(({ name }) => name === plugin)!;

    const reads = (file: string) => {
      const owner = registry.configurationFiles.get(file)?.plugin;
      return owner === undefined || owner === plugin || owner in requires;
    };

    const groups = groupBy(
      hosts,
      (host) => `${equivalence.ofDaemon(host, role)} ${equivalence.ofFiles(host, reads)}`,
    );

    return groups.flatMap((group) => {
      const host = group.find(({ name }) => leaders.get(role)?.includes(name)) ?? group[0]!;
      const [state] =
        voteOf(host, role, registry.plugins).weight > 0 ? leadingStates(definition) : [];
      const isOfPlugin = (other: string) => registry.roles.get(other)!.plugin === plugin;
      const leads = state ? elected(host, layout).filter(isOfPlugin) : [];
      const daemon = { role, state, isOnly: hosts.length === 1 };
      const others = groups.length > 1 ? group.filter((other) => other !== host) : [];
      const isRepeated = host.roles.filter((candidate) => candidate === role).length > 1;
      const process = isRepeated ? `any ${state ?? ''} ${role}` : role;

      return (['kill', 'pause'] as const).map((kind) => {
        const name = ROW_NAMES[kind]({
          ...daemon,
          host: groups.length > 1 ? host.name : undefined,
        });

        const otherNames = others.map((other) => ROW_NAMES[kind]({ ...daemon, host: other.name }));
        const injection = onFirstOf(unique([host, ...group]), (target) => {
          const fault = { fault: kind, process, host: target.name };
          return { name, fault, hosts: [target], role, leads };
        });
        return { name, equivalentTargets: [], otherNames, injections: [injection] };
      });
    });
  });
}

function machineFailures({ cluster, client, assumed }: ClusterLayout): SingleFailure[] {
  return assumed.flatMap(({ affects }) => {
    if (affects?.verdicts !== 'machine') return [];
    const hosts = cluster.hosts.filter(
      (host) => host.name !== client && affects.hosts.some((name) => isNamed(host, name)),
    );
    if (hosts.length < 2) return [];
    const names = hosts.map((host) => host.name);
    const name = ROW_NAMES.machinePowerOff(names);
    const fault = { fault: 'power-off', host: names };
    return { name, equivalentTargets: [], injections: [{ name, fault, hosts, leads: [] }] };
  });
}

function rackFailures(layout: ClusterLayout): SingleFailure[] {
  const { cluster, everyHost, client, equivalence, rackOf } = layout;

  const racksOf = (hosts: readonly HostPlan[]) =>
    groupBy(
      hosts.filter(({ name }) => name !== client && rackOf(name) !== undefined),
      ({ name }) => rackOf(name)!,
    );

  const nameOf = (rack: readonly HostPlan[]) => rackOf(rack[0]!.name)!;
  const all = racksOf(everyHost);
  if (all.length < 2) return [];
  const simulated = racksOf(cluster.hosts);

  // Count at most two hosts of each kind: a second master in a rack matters, but more workers hardly do.
  const kindsIn = (rack: readonly HostPlan[]) =>
    groupBy(rack, (host) => equivalence.of(host)).flatMap((group) =>
      group.slice(0, 2).map((host) => equivalence.of(host)),
    );

  return groupBy(all, (rack) => kindsIn(rack).sort().join()).flatMap((racks) => {
    const hosts = simulated.find((rack) => racks.map(nameOf).includes(nameOf(rack)));
    if (!hosts) return [];

    const describe = ROW_NAMES.rackPowerOff;
    const name = describe(nameOf(hosts));
    const fault = { fault: 'power-off', host: hosts.map((host) => host.name) };
    const equivalentTargets = racks.map(nameOf).filter((rack) => rack !== nameOf(hosts));
    const injections = groupInjections({ name, fault, hosts, isOfRack: true }, layout);

    return [
      {
        name,
        group: 'rack',
        equivalentTargets,
        otherNames: equivalentTargets.map(describe),
        injections,
      },
    ];
  });
}

/** The clients stay outside the failed site, since otherwise nothing could be measured. */
function siteFailures(layout: ClusterLayout): SingleFailure[] {
  const servers = layout.cluster.hosts.filter(
    ({ name, roles }) => name !== layout.client && roles.length > 0,
  );
  const sites = groupBy(servers, ({ site = '' }) => site);
  if (sites.length < 2) return [];

  return sites.flatMap((hosts) => {
    const { site } = hosts[0]!;
    if (site === undefined) return [];
    const names = hosts.map(({ name }) => name);

    const failure = (name: string, fault: Injection['fault']): SingleFailure => {
      return {
        name,
        group: 'site',
        equivalentTargets: [],
        injections: groupInjections({ name, fault, hosts }, layout),
      };
    };

    return [
      failure(ROW_NAMES.sitePowerOff(site), { fault: 'power-off', host: names }),
      failure(ROW_NAMES.sitePartition(site), { fault: 'partition', between: [names, 'rest'] }),
    ];
  });
}

/** Fails a rack or a site while each of its masters leads, so that the row does not depend on who won an election. */
function groupInjections(injection: Omit<Injection, 'leads'>, layout: ClusterLayout): Injection[] {
  const { hosts } = injection;
  const survivors = layout.cluster.hosts.filter((host) => !hosts.includes(host));

  // Try each role once, and only if it also runs on a surviving host.
  const untried = new Set(survivors.flatMap(({ roles }) => roles));
  const injections: Injection[] = [];
  for (const host of hosts) {
    const leads = elected(host, layout).filter((role) => untried.has(role));
    if (leads.length === 0) continue;

    for (const role of leads) untried.delete(role);
    const peers = hosts.filter((peer) =>
      leads.every((role) => elected(peer, layout).includes(role)),
    );
    injections.push(
      onFirstOf(peers, (leader) => {
        const name = ROW_NAMES.whileLeading(injection.name, leader.name);
        return { ...injection, name, hosts: unique([leader, ...hosts]), leads };
      }),
    );
  }

  return injections.length > 0 ? injections : [{ ...injection, leads: [] }];
}

/** Builds the injection for the first host. If it must hit a leader, the other hosts become its fallbacks. */
function onFirstOf(
  [first, ...others]: readonly HostPlan[],
  injectionOn: (host: HostPlan) => Injection,
): Injection {
  const injection = injectionOn(first!);
  return injection.leads.length > 0
    ? { ...injection, equivalents: others.map(injectionOn) }
    : injection;
}

/** Returns the host's roles that elect a leader and also run on another host. */
function elected(host: HostPlan, { cluster, registry, masters }: ClusterLayout): string[] {
  return masters.filter(
    (role) =>
      host.roles.includes(role) &&
      voteOf(host, role, registry.plugins).weight > 0 &&
      leadingStates(registry.roles.get(role)!.definition).length > 0 &&
      cluster.hosts.some((other) => other !== host && other.roles.includes(role)),
  );
}
