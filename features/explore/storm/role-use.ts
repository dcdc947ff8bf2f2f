/** Derives from the footprints of runs whether a user's role writes to its disk, and which systems it depends on. */

import { unique } from '../../../core/base/util/lists.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import {
  areBuiltIn,
  NODE_ONLY_PLUGIN,
  rootPluginOf,
} from '../../../core/plugin/loading/reserved.ts';
import type { RunCoverage } from '../../../core/trace/coverage.ts';
import type { Footprint } from '../../../core/trace/footprints.ts';

export interface RoleUse {
  /** Whether the role has changed its own disk at any time. */
  readonly usesDisk: boolean;
  /** The ports on which it listens, and those to which it connects. */
  readonly ports: readonly number[];
  /** The role's own plugin, and the plugins whose daemons it needs directly or indirectly. */
  readonly systems: readonly string[];
}

export interface ObservedRuns {
  readonly calm: RunCoverage;
  readonly failover: RunCoverage | undefined;
}

export function isUsersPlugin(plugin: string): boolean {
  return plugin === NODE_ONLY_PLUGIN || !areBuiltIn([plugin]);
}

export function systemOf(role: string, { roles }: Registry): string | undefined {
  const plugin = roles.get(role)?.plugin;
  return plugin && rootPluginOf(plugin);
}

export function readRoleUse(role: string, runs: ObservedRuns, registry: Registry): RoleUse {
  const roleFootprints = footprintsOf(runs).filter(({ program }) => program === role);
  return {
    usesDisk: roleFootprints.some(({ changesDisk }) => changesDisk),
    ports: unique(
      roleFootprints.flatMap(({ listensOn, connectsTo }) => [...listensOn, ...connectsTo]),
    ),
    systems: systemsReachedFrom([role], runs, registry),
  };
}

/** A system counts as a whole, since it may need a daemon to which nobody connects. */
export function systemsReachedFrom(
  programs: readonly string[],
  runs: ObservedRuns,
  registry: Registry,
): string[] {
  const reached = new Set(programs);
  const systems = new Set<string>();
  // The loop also visits the roles that it adds, and so finds indirect dependencies.
  for (const program of reached) {
    for (const role of peersOf(program, runs, registry)) reached.add(role);
    const system = systemOf(program, registry);
    if (system === undefined) continue;
    systems.add(system);
    for (const role of registry.roles.keys())
      if (systemOf(role, registry) === system) reached.add(role);
  }

  return [...systems];
}

function footprintsOf({ calm, failover }: ObservedRuns): Footprint[] {
  return [...(calm.footprints ?? []), ...(failover?.footprints ?? [])];
}

/** Returns the roles to which a program connects. */
function peersOf(caller: string, runs: ObservedRuns, { roles }: Registry): string[] {
  const footprints = footprintsOf(runs);
  const called = footprints.flatMap(({ program, connectsTo }) =>
    program === caller ? connectsTo : [],
  );
  return footprints.flatMap(({ program, listensOn }) =>
    roles.has(program) && listensOn.some((port) => called.includes(port)) ? program : [],
  );
}
