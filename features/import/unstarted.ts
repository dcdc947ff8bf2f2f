/**
 * Finds the systems that a deployment of containers does not start, although it has files for them.
 *
 * Projects often copy a whole configuration directory, so a `yarn-site.xml` does not show that YARN runs. But an image's
 * own script can start anything. So a system counts as started unless the source shows that it is not:
 * - Its files name its hosts, and each is either no container or one whose command names other daemons.
 * - Or they name none, and every container that could have it states other daemons.
 * A system that another one uses is kept, since it may run outside the deployment.
 */

import { isIPv4 } from 'node:net';
import { unique, uniqueBy } from '../../core/base/util/lists.ts';
import { type Assumption, outside } from '../../core/plugin/declarations/assumption.ts';
import type { PluginDefinition } from '../../core/plugin/declarations/define.ts';
import { idOf } from '../../core/plugin/declarations/statement.ts';
import { rootPluginOf } from '../../core/plugin/loading/reserved.ts';
import { masterRoleQuorums } from '../../core/scenario/single-points.ts';
import { LOCALHOST } from '../source-files/host-names.ts';
import type { ImportInput } from '../source-files/input.ts';
import { shortName } from './hosts.ts';
import { withDependencies } from './plugins.ts';
import {
  type ConfFile,
  mayRunDaemon,
  type SourceContents,
  type SourceHost,
  type StartedContainer,
  type UnstartedSystem,
} from './reading.ts';
import { findStartedRoles, type StartedRoles } from './scripts/project-scripts.ts';
import type { PluginCatalog } from './systems.ts';
import { assume } from './wordings.ts';

const PLAIN_ENTRYPOINT = /(^|\/)(sh|bash|hdfs|yarn|mapred|hbase)$/;
/** A name such as `RM_HOST`, which a script fills in. */
const PLACEHOLDER_NAME = /^[A-Z_][A-Z\d_-]+$/;

interface Deployment {
  readonly systems: PluginCatalog;
  readonly reading: SourceContents;
  readonly containers: readonly SourceHost[];
  readonly scripts: StartedRoles;
}

export function withUnstartedSystems(
  input: ImportInput,
  systems: PluginCatalog,
  reading: SourceContents,
): SourceContents {
  const { machines: containers = [], copies } = reading;
  if (!input.onlyStarted) return reading;
  if (!containers.some(mayRunDaemon) || containers.some(({ start }) => !start)) return reading;

  const scripts = findStartedRoles(input, systems, reading);
  const unused = findUnusedPlugins({ systems, reading, containers, scripts });
  const usedFiles = systems.plugins
    .filter((plugin) => !unused.some((other) => rootPluginOf(plugin.name) === other.name))
    .flatMap((plugin) => systems.fileNamesOf(plugin));

  const unstarted = new Map<string, UnstartedSystem>();
  const leftovers: ConfFile[] = [];
  for (const plugin of unused) {
    const names = systems.fileNamesOf(plugin).filter((name) => !usedFiles.includes(name));
    const own = copies.filter(({ name }) => names.includes(name));
    const files = unique(own.map(({ name }) => name));
    const service = plugin.service?.name ?? plugin.name;
    unstarted.set(plugin.name, {
      files: names,
      reason: assume('unstarted-system', { service, files }),
    });
    leftovers.push(...own);
  }

  const warnings = leftovers.flatMap((copy) => findInvalidValues(copy, input, systems));
  const assumptions = [...uniqueBy(warnings, idOf), ...(reading.assumptions ?? [])];
  return { ...reading, unstarted, assumptions };
}

function findUnusedPlugins(deployment: Deployment): PluginDefinition[] {
  const { systems } = deployment;
  const plugins = systems.withWorkloads.filter(({ importing }) => importing?.daemons);
  const hasMasters = (plugin: PluginDefinition) => masterRoleQuorums([plugin]).size > 0;

  // Backwards, so that the users of a plugin are known before it is judged.
  const used: PluginDefinition[] = [];
  for (const plugin of plugins.filter(hasMasters).toReversed())
    if (isStarted(plugin, deployment) || isUsedBy(used, plugin, deployment)) used.push(plugin);

  // A plugin without masters, such as MapReduce, runs wherever all that it needs does.
  const unused = plugins.filter((plugin) => hasMasters(plugin) && !used.includes(plugin));
  const lacksRequirement = ({ requires = {} }: PluginDefinition) =>
    unused.some(({ name }) => name in requires);
  return [
    ...unused,
    ...plugins.filter((plugin) => !hasMasters(plugin) && lacksRequirement(plugin)),
  ];
}

function isStarted(plugin: PluginDefinition, deployment: Deployment): boolean {
  const { systems, reading, containers, scripts } = deployment;
  const roles = systems.rolesOf(plugin);
  const shown = containers.flatMap((container) => [
    ...container.roles,
    ...(container.likely ?? []),
  ]);
  if ([...shown, ...scripts.started].some((role) => roles.includes(role))) return true;
  if (isNamedAfter(plugin, deployment)) return true;

  const fileNames = systems.fileNamesOf(plugin);
  const own = reading.copies.filter(({ name }) => fileNames.includes(name));
  const hostNames = [
    ...systems.hostsNamedIn(reading.copies).filter(({ role = '' }) => roles.includes(role)),
    ...own
      .flatMap((copy) => systems.hostsNamedIn([copy]))
      .filter(({ role }) => !role || roles.includes(role)),
  ].flatMap(({ name }) => (name === LOCALHOST ? [] : name));

  const open = containers.filter((container) => !container.isExact);
  if (hostNames.length > 0) {
    const mayStartMore = (container: SourceHost) =>
      scripts.startsUnnamed || !hasDaemonCommand(container);
    return open
      .filter(mayStartMore)
      .some((container) => hostNames.some((name) => mayBeNamed(container, name, reading)));
  }

  const images = containers.filter(mayRunDaemon).map(({ kind }) => kind);
  const couldHaveIt = ({ name, kind = '' }: SourceHost) =>
    images.includes(kind) ||
    kind.startsWith('./') ||
    own.some(({ hosts }) => hosts?.includes(name));
  return open
    .filter(couldHaveIt)
    .some(
      (container) => scripts.startsUnnamed || container.roles.length === 0 || runsScript(container),
    );
}

/** Whether a container such as `yarn`, or a script such as `start-yarn.sh`, is named after the whole system. */
function isNamedAfter(
  { service, name: id }: PluginDefinition,
  { containers, scripts }: Deployment,
): boolean {
  const system = (service?.name ?? id).toLowerCase();
  return (
    scripts.startedGroups.some((group) => group === 'all' || system.endsWith(group)) ||
    containers.some(({ name, roles }) => roles.length === 0 && name.toLowerCase().includes(system))
  );
}

/** A plugin stores its data in a file system that it requires, but needs another service only if its files name it. */
function isUsedBy(
  users: readonly PluginDefinition[],
  plugin: PluginDefinition,
  { systems, reading }: Deployment,
): boolean {
  const loaded = withDependencies(users, systems).filter((other) => other !== plugin);
  if (!loaded.some(({ requires = {} }) => plugin.name in requires)) return false;
  if (plugin.formatted) return true;

  const fileNames = loaded.flatMap((user) => systems.fileNamesOf(user));
  const files = reading.copies.filter(({ name }) => fileNames.includes(name));
  return files.some((copy) =>
    systems.hostsNamedIn([copy]).some(({ role = '' }) => systems.rolesOf(plugin).includes(role)),
  );
}

/** Whether the container's own command names its daemon, as opposed to its image's name. */
function hasDaemonCommand(container: SourceHost): boolean {
  const hasCommand = container.start!.commands.some((command) => command.trim() !== '');
  return container.roles.length > 0 && hasCommand && !runsScript(container);
}

function runsScript({ start }: SourceHost): boolean {
  const hasOwnEntrypoint = ({ replacesEntrypoint, command }: StartedContainer) =>
    replacesEntrypoint && !PLAIN_ENTRYPOINT.test(command[0] ?? '');
  return (
    start!.commands.some((command) => /\.sh\b/.test(command)) ||
    start!.containers.some(hasOwnEntrypoint)
  );
}

/** A container without a fixed address may have any, and one on the host's network any name. */
function mayBeNamed(container: SourceHost, name: string, { groups }: SourceContents): boolean {
  if (container.hasNodeName || PLACEHOLDER_NAME.test(name)) return true;
  if (isIPv4(name)) return (container.address ?? name) === name;

  const names = [container.name, ...(container.aliases ?? [])].map(shortName);
  return (
    names.includes(shortName(name)) ||
    groups?.get(shortName(name))?.includes(container.name) === true
  );
}

function findInvalidValues(
  copy: ConfFile,
  input: ImportInput,
  systems: PluginCatalog,
): Assumption[] {
  const { name, text, path } = copy;
  const warning = (subject: string, line?: number, key?: string) => {
    const inCopy = {
      file: path ? input.at(path).file : name,
      line: line ?? 1,
      column: 1,
      length: 1,
    };
    const at = (!path && copy.locate?.(inCopy, key)) || inCopy;
    return outside(assume('invalid-leftover', { place: `${at.file}:${at.line}`, subject }));
  };

  const failure = systems.syntaxErrorIn(name, text);
  if (failure) return [warning('the XML', failure.line)];

  return systems
    .keysIn(name, text)
    .filter(
      ({ key, value }) =>
        !value.includes('${') && !systems.accepts(name, key, value.trim(), input.at(path ?? name)),
    )
    .map(({ key, line }) => warning(`the value of \`${key}\``, line, key));
}
