/** Reserved names: the built-in plugins, and the keywords of the scenario language. */

/** The plugin API version, checked by `requires: { quorate: … }`. */
export const PLUGIN_API_VERSION = '1.0.0';

/** Built-in plugins; `linux` is always loaded. */
export const BUILT_IN_PLUGINS: readonly string[] = [
  'linux',
  'kerberos',
  'zookeeper',
  'recipes',
  'hadoop-common',
  'journalnode',
  'hdfs-ha',
  'hbase',
  'yarn-ha',
  'mapreduce',
  'node',
];

/** The roles of the built-in systems. A cluster loads the plugin of a role that it names. */
export const BUILT_IN_ROLES: Readonly<Record<string, readonly string[]>> = {
  zookeeper: ['QuorumPeerMain'],
  'hdfs-ha': [
    'NameNode',
    'DataNode',
    'DFSZKFailoverController',
    'SecondaryNameNode',
    'JournalNode',
  ],
  'yarn-ha': ['ResourceManager', 'NodeManager', 'JobHistoryServer'],
  hbase: ['HMaster', 'HRegionServer'],
};

/** The built-in plugin that brings a role, which may be written in any case. */
export function builtInPluginOf(role: string): string | undefined {
  const isIt = (name: string) => name.toLowerCase() === role.toLowerCase();
  return Object.keys(BUILT_IN_ROLES).find((plugin) => BUILT_IN_ROLES[plugin]!.some(isIt));
}

/** The product names that `--software` accepts. `hbase-shell` is versioned separately only with `--executor real`. */
export const PRODUCTS: readonly string[] = ['zookeeper', 'hadoop', 'hbase', 'hbase-shell', 'java'];

/** The built-in plugin that cannot load in a browser, because it needs Node.js and the user's files. */
export const NODE_ONLY_PLUGIN = 'node';

/**
 * Maps each sub-plugin to its parent. A sub-plugin is loaded with its parent and uses the parent's prefix: the
 * workload of `mapreduce` is `yarn-ha/jobs`.
 */
const PARENTS: ReadonlyMap<string, string> = new Map([['mapreduce', 'yarn-ha']]);

/** Returns the parent of a sub-plugin. Other plugin names are returned unchanged. */
export function rootPluginOf(plugin: string): string {
  return PARENTS.get(plugin) ?? plugin;
}

/** Returns the full name of an event. A name without `/` belongs to `plugin`. */
export function eventKind(plugin: string, name: string): string {
  return name.includes('/') ? name : `${plugin}/${name}`;
}

export function subPluginsOf(plugin: string): readonly string[] {
  return [...PARENTS.keys()].filter((part) => PARENTS.get(part) === plugin);
}

export function withSubPlugins<P extends { readonly name: string }>(
  { name }: P,
  all: readonly P[],
): P[] {
  return all.filter((plugin) => rootPluginOf(plugin.name) === name);
}

/** Whether all plugins are built in. Built-in plugins are stateless, so hosts and runs can share their modules. */
export function areBuiltIn(plugins: readonly string[]): boolean {
  return plugins.every((name) => BUILT_IN_PLUGINS.includes(name));
}

/** The keywords of a step. Fault options cannot have these names, because they share the step's YAML map. */
export const STEP_KEYS: readonly string[] = [
  'run',
  'type',
  'transcript',
  'write',
  'configure',
  'expect',
  'wait',
  'fault',
  'heal',
  'accept-loss',
  'lesson',
  'let',
  'steps',
  'parallel',
  'use',
  'for',
  'before',
  'after',
  'if possible',
  'as',
  'at',
  'name',
  'note',
  'differs',
  'shows',
  'skip',
  'without',
];

/** A key of the built-in commands that not every server has, such as `mail`. An entry of `programs` may take their names. */
export const REPLACEABLE = Symbol.for('quorate.replaceable');
