/**
 * Everything that the loaded plugins define, by name. Built-in faults and expectations have bare
 * names (`kill`, `znode`), others are `plugin/name`; events and invariants always have a prefix.
 * The registry is immutable, and used by the main thread and by host threads.
 */

import { QuorateError, throwAll } from '../../base/errors/quorate-error.ts';
import { lazy } from '../../base/util/lazy.ts';
import { mapValues } from '../../base/util/records.ts';
import type { AdviceDefinition } from '../declarations/advice.ts';
import type {
  ClusterPlan,
  ClusterView,
  CommandDefinition,
  ConfigurationFile,
  ConfigurationSpec,
  EventDefinition,
  ExpectationDefinition,
  FailureMode,
  FaultDefinition,
  InvariantDefinition,
  PluginDefinition,
  RoleDefinition,
} from '../declarations/define.ts';
import type { ProgramPlan } from '../declarations/programs.ts';
import type { MeasureDefinition, WorkloadDefinition } from '../declarations/workload.ts';
import { expandConfigurationSpec } from '../keys/configuration-keys.ts';
import type { ReadContext } from '../values/type.ts';
import { registrationErrors, unknownMasterErrors } from './registration.ts';
import { BUILT_IN_PLUGINS, rootPluginOf } from './reserved.ts';

export { BUILT_IN_PLUGINS } from './reserved.ts';

/** A definition and the name of its plugin. Definitions of a sub-plugin carry the parent's name. */
export interface RegistryEntry<D> {
  readonly plugin: string;
  readonly definition: D;
}

export type Entries<D> = ReadonlyMap<string, RegistryEntry<D>>;

export interface Registry {
  readonly plugins: readonly PluginDefinition[];
  /** Keyed by the name that `jps` prints. For the keys of the other maps, see {@link qualifiedName}. */
  readonly roles: Entries<RoleDefinition>;
  readonly commands: Entries<CommandDefinition>;
  readonly configurationFiles: Entries<ConfigurationFile>;
  readonly faults: Entries<FaultDefinition>;
  readonly expectations: Entries<ExpectationDefinition>;
  readonly events: Entries<EventDefinition>;
  readonly invariants: Entries<InvariantDefinition>;
  readonly workloads: Entries<WorkloadDefinition>;
  readonly measures: Entries<MeasureDefinition>;
  readonly advice: Entries<AdviceDefinition>;
  readonly failureModes: Entries<FailureMode>;
}

/** Combines plugins, in order. @throws SeveralErrors with all conflicts */
export function makeRegistry(plugins: readonly PluginDefinition[]): Registry {
  const errors: QuorateError[] = [...registrationErrors(plugins)];
  const entries = mapValues(KINDS, (_, kind) => collectEntries(plugins, kind as Kind, errors));
  const declarations = fileDeclarationsOf(plugins, errors);
  throwAll(errors);
  const files = lazy(() => mergeFiles(declarations));
  return {
    plugins,
    get configurationFiles() {
      return files();
    },
    ...(entries as Pick<Registry, Kind>),
  };
}

/** Adds the roles and the workload of a cluster's programs. @throws SeveralErrors */
export function addProgramRoles(
  registry: Registry,
  programs: readonly ProgramPlan[] = [],
): Registry {
  const complete = programs.length === 0 ? registry : withProgramRoles(registry, programs);
  // Only now are all roles known, since a program may be a master too.
  throwAll(unknownMasterErrors(complete.plugins));
  return complete;
}

function withProgramRoles(registry: Registry, programs: readonly ProgramPlan[]): Registry {
  const plugins = registry.plugins.map((plugin) => {
    const { roleOf } = plugin;
    if (!roleOf) return plugin;
    const roles = Object.fromEntries(programs.map((program) => [program.name, roleOf(program)]));
    return { ...plugin, ...plugin.serviceOf?.(programs), roles: { ...plugin.roles, ...roles } };
  });
  return makeRegistry(plugins);
}

export function pluginNames(registries: Iterable<Registry>): readonly string[] {
  return [...new Set([...registries].flatMap(({ plugins }) => plugins.map(({ name }) => name)))];
}

type FileDeclarations = Entries<ConfigurationFile[]>;

/** Collects configuration files and expands keys-only declarations. Plugins may each add keys to one file. */
function fileDeclarationsOf(
  plugins: readonly PluginDefinition[],
  errors: QuorateError[],
): FileDeclarations {
  const files = new Map<string, RegistryEntry<ConfigurationFile[]>>();
  for (const { name: plugin, configuration = {} } of plugins) {
    for (const [name, spec] of Object.entries<ConfigurationSpec>(configuration)) {
      const definition = expandConfigurationSpec(plugin, name, spec);
      const registered = files.get(name);
      if (!registered) files.set(name, { plugin: rootPluginOf(plugin), definition: [definition] });
      else if (registered.definition[0]!.path === definition.path)
        registered.definition.push(definition);
      else {
        const parameters = { first: registered.plugin, second: plugin, what: 'a file', name };
        errors.push(new QuorateError('plugin/clash', parameters));
      }
    }
  }

  return files;
}

function mergeFiles(declarations: FileDeclarations): Entries<ConfigurationFile> {
  return new Map(
    [...declarations].map(([name, { plugin, definition }]) => [
      name,
      { plugin, definition: definition.reduce(withKeysOf) },
    ]),
  );
}

function withKeysOf(first: ConfigurationFile, second: ConfigurationFile): ConfigurationFile {
  const nameLists = [first.known, second.known].filter((names) => names !== undefined);
  // Cache the known key names: there are thousands, and the list is consulted for every key of a file.
  let names: readonly string[] | undefined;
  return {
    ...first,
    keys: { ...first.keys, ...second.keys },
    readWith: [...new Set([...(first.readWith ?? []), ...(second.readWith ?? [])])],
    renamed: { ...first.renamed, ...second.renamed },
    defaultOf: (key) => first.defaultOf?.(key) ?? second.defaultOf?.(key),
    ...(nameLists.length > 0 && { known: () => (names ??= nameLists.flatMap((list) => list())) }),
  };
}

/** Maps each plugin section with named definitions to the noun used in name conflict messages. */
const KINDS = {
  roles: 'a role',
  commands: 'a command',
  faults: 'a fault',
  expectations: 'an expectation',
  events: 'an event',
  invariants: 'an invariant',
  workloads: 'a workload',
  measures: 'a metric',
  advice: 'advice',
  failureModes: 'a failure mode',
} as const;

type Kind = keyof typeof KINDS;

const isBuiltIn = (plugin: string): boolean => BUILT_IN_PLUGINS.includes(rootPluginOf(plugin));

function collectEntries(
  plugins: readonly PluginDefinition[],
  kind: Kind,
  errors: QuorateError[],
): Entries<unknown> {
  const entries = new Map<string, RegistryEntry<unknown>>();
  for (const plugin of plugins) {
    for (const [key, definition] of Object.entries(plugin[kind] ?? {})) {
      const name = qualifiedName(plugin.name, kind, key);
      const registered = entries.get(name);
      // A plugin that is loaded twice is reported as `plugin/same-name`, and not again for each definition.
      if (registered?.plugin === plugin.name) continue;

      // A user's command wins over a built-in one, so that adding a built-in command never breaks a plugin.
      const isOverride =
        kind === 'commands' &&
        registered &&
        isBuiltIn(registered.plugin) !== isBuiltIn(plugin.name);
      if (isOverride && isBuiltIn(plugin.name)) continue;
      if (registered && !isOverride) {
        const parameters = {
          first: registered.plugin,
          second: plugin.name,
          what: KINDS[kind],
          name,
        };
        errors.push(new QuorateError('plugin/clash', parameters));
        continue;
      }

      entries.set(name, { plugin: rootPluginOf(plugin.name), definition });
    }
  }

  return entries;
}

/** Returns the name by which scenarios refer to a definition. A key that contains `/` is already qualified. */
export function qualifiedName(plugin: string, kind: Kind, key: string): string {
  if (kind === 'roles' || kind === 'commands') return key;
  if (kind === 'measures') return `${rootPluginOf(plugin)}.${key}`;
  const isUnprefixed =
    (kind === 'faults' || kind === 'expectations') && BUILT_IN_PLUGINS.includes(plugin);
  return isUnprefixed || key.includes('/') ? key : `${rootPluginOf(plugin)}/${key}`;
}

/** Returns `leader` for `scheduler/leader`. An expectation's subject is the option with this name. */
export function unqualifiedName(name: string): string {
  return name.slice(name.lastIndexOf('/') + 1);
}

/** Whether a program is a cluster daemon: a role, but not a system service such as `sshd` that every host runs. */
export function isDaemonRole({ roles, plugins }: Registry, program: string): boolean {
  return roles.has(program) && !plugins.some(({ services }) => services?.includes(program));
}

/** Returns the event kinds of a plugin, with their prefix. */
export function eventKindsOfPlugin(registry: Registry, plugin: string): readonly string[] {
  return [...registry.events].flatMap(([kind, entry]) => (entry.plugin === plugin ? [kind] : []));
}

/** Indexes the roles by lower-case name and alias, for selectors. */
export function roleIndex(roles: Entries<RoleDefinition>): ReadContext['roles'] {
  const index = new Map<string, { role: string; states: readonly string[] }>();
  for (const [role, { definition }] of roles) {
    const entry = {
      role,
      states: definition.states,
      groupOf: definition.group ?? definition.electorate,
      holders: definition.holders,
    };
    for (const word of [role.toLowerCase(), ...(definition.aliases ?? [])]) index.set(word, entry);
  }
  return index;
}

/** Indexes the commands that `jps` lists, by their own names and by those that it prints. */
export function clientIndex(commands: Registry['commands']): ReadonlyMap<string, string> {
  const index = new Map<string, string>();
  for (const [command, { definition }] of commands) {
    if (!definition.jvm) continue;
    for (const name of [command, ...(definition.jpsNames ?? [])]) index.set(name, command);
  }
  return index;
}

/** Creates a `ClusterView`. Roles must already have been assigned to the hosts. */
export function clusterView(cluster: ClusterPlan, registry: Registry): ClusterView {
  const { name, hosts } = cluster;
  const running = (role: string) => hosts.filter(({ roles }) => roles.includes(role));

  return {
    name,
    hosts,
    hostsOf: (role) => running(role).map((host) => host.name),
    clients: (role) => {
      const port = registry.roles.get(role)?.definition.port;
      const addresses = running(role).map((host) =>
        port ? `${host.name}:${port(host)}` : host.name,
      );
      return addresses.join(',');
    },
  };
}
