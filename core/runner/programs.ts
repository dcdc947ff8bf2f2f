/** Turns the plugins' definitions into the programs that a host can run. */

import { releaseDifferencesFor } from '../plugin/declarations/releases.ts';
import type { CommandDefinition, RoleDefinition } from '../plugin/declarations/role.ts';
import { createConfReader } from '../plugin/keys/conf-reader.ts';
import { freshDefinitionFactory, isFromUserFile } from '../plugin/loading/fresh-plugin.ts';
import type { Registry } from '../plugin/loading/registry.ts';
import { areBuiltIn } from '../plugin/loading/reserved.ts';
import { CLIENT_STAND_IN } from '../simulator/host/outside/stand-ins.ts';
import type { Release } from '../simulator/host/release.ts';
import type { Program } from '../simulator/host/system.ts';
import { workloadProgram } from '../timeline/workloads/operations.ts';
import { findCallOrigin, markSourceLine } from '../workers/call-origin.ts';
import { clientProgram } from './clients/client-program.ts';
import type { RunSpecification } from './specification.ts';
import { createEventChecker } from './undeclared-events.ts';

const ROLE_STARTUP = { minMs: 500, maxMs: 900 };
const COMMAND_STARTUP = { minMs: 1, maxMs: 3 };

/** What a program takes from its plugin, rather than from its own definition. */
type PluginTraits = Pick<
  Program,
  'plugin' | 'conf' | 'release' | 'isUserCode' | 'checkEvent' | 'callOrigin' | 'markLine'
>;

/**
 * Returns everything that a host can run, by name: roles, commands, workloads and the clients that probe writes. Roles
 * must be added before workloads, whose `cachesDns` depends on them.
 */
export function programsOf(
  registry: Registry,
  spec: RunSpecification,
): ReadonlyMap<string, Program> {
  const { plugins } = registry;
  const traitsOf = traitsByPlugin(registry, spec);
  const programs = new Map<string, Program>();

  for (const [name, { plugin, definition }] of registry.roles) {
    // Capturing a stack for every promise is too slow for a search, which sets `recordedRoles`. The search reruns each
    // finding without that option, and gets the call sites then.
    const keepsCallSites = !areBuiltIn([plugin]) && !spec.recordedRoles;
    programs.set(
      name,
      roleProgram(name, definition, plugins, { keepsCallSites, ...traitsOf(plugin) }),
    );
  }

  for (const [name, { plugin, definition }] of registry.commands) {
    // A role wins over a built-in command, so that adding a command never breaks a cluster with a `logger` of its own.
    if (registry.roles.has(name) && areBuiltIn([plugin])) continue;
    programs.set(name, commandProgram(name, definition, plugins, traitsOf(plugin)));
  }

  for (const [name, { plugin, definition }] of registry.workloads) {
    const fresh = freshDefinitionFactory(plugins, 'workloads', definition);
    // Make a workload cache DNS like a JVM if its plugin has Java daemons, since their real clients are Java too.
    const cachesDns = [...programs.values()].some((other) => other.plugin === plugin && other.jvm);
    programs.set(name, { ...workloadProgram(name, fresh), cachesDns, ...traitsOf(plugin) });
  }

  for (const { name, writes } of plugins) {
    if (!writes?.attempt) continue;
    const client = clientProgram(name, freshDefinitionFactory(plugins, 'writes', writes.attempt));
    programs.set(client.name, { ...client, ...traitsOf(name) });
  }

  if (spec.clientHosts?.length) programs.set(CLIENT_STAND_IN.name, CLIENT_STAND_IN);
  return programs;
}

function roleProgram(
  name: string,
  definition: RoleDefinition,
  plugins: Registry['plugins'],
  traits: PluginTraits & Pick<Program, 'keepsCallSites'>,
): Program {
  const { jvm = true, startup = ROLE_STARTUP, exitDelay } = definition;
  const fresh = freshDefinitionFactory(plugins, 'roles', definition);
  const main: Program['main'] = (sys, args) => fresh().main(sys, args);
  return { name, kind: 'role', jvm, startup, exitDelay, main, ...traits };
}

function commandProgram(
  name: string,
  definition: CommandDefinition,
  plugins: Registry['plugins'],
  traits: PluginTraits,
): Program {
  const {
    jvm = false,
    startup = COMMAND_STARTUP,
    usage,
    javaVariables,
    setuid = false,
  } = definition;
  const fresh = freshDefinitionFactory(plugins, 'commands', definition);
  const main: Program['main'] = (sys, args) => fresh().main(sys, args);
  return { name, kind: 'command', jvm, startup, usage, javaVariables, setuid, main, ...traits };
}

function movedPortsOf(
  { plugins }: Registry,
  { hosts, software }: RunSpecification['cluster'],
): Release['movedPorts'] {
  if (!software) return undefined;

  const files = hosts.flatMap(({ conf }) => Object.values(conf));
  const values = files.flatMap(({ keys }) => Object.values(keys));
  return Object.assign(
    {},
    ...plugins.map(({ releases }) => releases?.movedPorts?.(software, values)),
  );
}

function traitsByPlugin(
  registry: Registry,
  { cluster, recordedRoles }: RunSpecification,
): (plugin: string) => PluginTraits {
  const { plugins } = registry;
  const { software } = cluster;
  const isDistribution = cluster.distribution !== undefined;
  const hosts = cluster.hosts.map(({ name }) => name);

  const movedPorts = movedPortsOf(registry, cluster);
  const releases = new Map<string, Program['release']>();
  const callOrigins = new Map<string, Program['callOrigin']>();
  const lineMarkers = new Map<string, Program['markLine']>();
  for (const plugin of plugins) {
    const { name } = plugin;
    if (software)
      releases.set(name, {
        ...releaseDifferencesFor(plugins, software, name, isDistribution),
        movedPorts,
      });
    if (!areBuiltIn([name]) && recordedRoles?.length !== 0)
      callOrigins.set(name, () => findCallOrigin(isFromUserFile(plugin)));
    if (isFromUserFile(plugin) && !recordedRoles) lineMarkers.set(name, markSourceLine);
  }

  return (plugin) => ({
    plugin,
    conf: createConfReader(registry, plugin, hosts),
    release: releases.get(plugin),
    isUserCode: !areBuiltIn([plugin]),
    checkEvent: areBuiltIn([plugin]) ? undefined : createEventChecker(registry, plugin),
    callOrigin: callOrigins.get(plugin),
    markLine: lineMarkers.get(plugin),
  });
}
