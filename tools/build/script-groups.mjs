/**
 * Decides which modules share a script. By itself, the bundler splits them for each of its many entry points and lazy
 * imports, so that a thread would open, check and link some 200 scripts. Modules outside these groups are split that way.
 */

import { resolve, sep } from 'node:path';

const COMMAND_LINE = 'cli/main.ts';
const BASE_PLUGIN = 'plugins/linux/index.ts';
/** Built-in plugins in dependency order. `node` is omitted, since it cannot run in a browser. */
const PLUGINS = [
  'linux',
  'zookeeper',
  'hadoop-common',
  'journalnode',
  'hdfs-ha',
  'hbase',
  'yarn-ha',
  'mapreduce',
];
const entryOf = (plugin) => `plugins/${plugin}/index.ts`;

const REPORTER = 'report/reporters/pretty.ts';
/** What the threads of everyday commands load. */
const USERS = [
  [COMMAND_LINE],
  ['cli/commands/run/action.ts', 'features/project/load-project.ts', REPORTER],
  ['cli/commands/validate/action.ts', REPORTER],
  ['features/run/pool/run-worker.ts'],
  ['core/workers/host-thread.ts', 'features/run/host-factory.ts'],
  ['features/test-api/index.ts'],
];

/**
 * Entry points that share some modules with `USERS`, but must not be made to load the others. A browser, for example,
 * lacks most of Node's modules.
 */
const KEPT_APART = [['ui/engine/worker.ts'], ['core/plugin/history.ts'], [entryOf('node')]];

/**
 * Returns the bundler's groups. A group also takes the imports of its modules, unless an earlier group has them.
 * @param pluginEntries the plugins and public modules that a browser can load
 */
export function scriptGroups(pluginEntries) {
  const byBasePlugin = importedBy([BASE_PLUGIN]);
  return [
    group('basics', byBasePlugin, importedBy([COMMAND_LINE])),
    group('plugin-api', byBasePlugin, isIn('core')),
    groupsByUsers(pluginEntries),
    group('zookeeper-engine', importedBy([entryOf('zookeeper')]), isIn('core/zookeeper')),
    ...PLUGINS.map((name) => group(name, importedBy([entryOf(name)]), isPartOf(name))),
  ];
}

function group(name, ...tests) {
  return {
    debugName: name,
    name: (id, graph) => (tests.every((test) => test(id, graph)) ? name : null),
  };
}

/**
 * Groups the modules that the same entry points load. A group's name has a 0 for each entry point that loads it, and
 * the bundler sorts groups by name, so the most used come first.
 */
function groupsByUsers(pluginEntries) {
  const users = USERS.map(importedBy);
  const all = [...users, ...[...KEPT_APART, pluginEntries].map(loadedWith)];
  function name(id, graph) {
    if (!users.some((uses) => uses(id, graph))) return null;
    return `shared-${all.map((uses) => (uses(id, graph) ? 0 : 1)).join('')}`;
  }
  return { debugName: 'shared', name };
}

/** `linux` also declares the basic checks and faults. */
function isPartOf(plugin) {
  const tests = [plugin, ...(plugin === 'linux' ? ['basics'] : [])].map((name) =>
    isIn(`plugins/${name}`),
  );
  return (id) => tests.some((test) => test(id));
}

function isIn(directory) {
  const prefix = resolve(directory) + sep;
  return (id) => id.startsWith(prefix);
}

/** Returns a test of whether one of the files imports a module statically, directly or not. */
function importedBy(files) {
  let found;
  return (id, graph) => {
    found ??= allImports(files, graph);
    return found.has(id);
  };
}

/** Like {@link importedBy}, but also true for the files themselves. */
function loadedWith(files) {
  const isImported = importedBy(files);
  const own = new Set(files.map((file) => resolve(file)));
  return (id, graph) => own.has(id) || isImported(id, graph);
}

function allImports(files, graph) {
  const found = new Set(files.flatMap((file) => graph.getModuleInfo(resolve(file)).importedIds));
  for (const id of found)
    for (const next of graph.getModuleInfo(id)?.importedIds ?? []) found.add(next);
  return found;
}
