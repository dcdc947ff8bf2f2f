/** Chooses the plugins whose configuration keys or daemons occur in a source. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { unique } from '../../core/base/util/lists.ts';
import type { ImportSource, PluginDefinition } from '../../core/plugin/declarations/define.ts';
import { type Statement, statementOf } from '../../core/plugin/declarations/statement.ts';
import { rootPluginOf } from '../../core/plugin/loading/reserved.ts';
import { isLeftover, type SourceContents } from './reading.ts';
import type { PluginCatalog } from './systems.ts';

export interface PluginChoice {
  /** The plugins to list under `plugins:`. All of them have workloads. */
  readonly listed: readonly PluginDefinition[];
  /** The listed plugins and their dependencies, in dependency order. */
  readonly loaded: readonly PluginDefinition[];
  /** The names of the loaded plugins' configuration files. */
  readonly files: ReadonlySet<string>;
  readonly assumptions: readonly Statement[];
}

/** @throws QuorateError import/nothing-to-play */
export function choosePlugins(
  path: string,
  systems: PluginCatalog,
  reading: SourceContents,
  source: ImportSource,
): PluginChoice {
  const candidates = systems.withWorkloads.filter(
    (plugin) =>
      plugin.importing &&
      (hasDaemon(plugin, systems, reading) || hasFile(plugin, systems, reading)),
  );
  const [refusal] = candidates.flatMap(({ importing }) => importing?.refusal?.(source) ?? []);
  if (refusal) throw new QuorateError('import/nothing-to-play', { path, why: refusal });

  const leftOut = findLeftOut(candidates, systems, reading, source);
  const chosen = candidates.filter((plugin) => !leftOut.has(plugin));
  if (chosen.length === 0) throw nothingToSimulate(path, [...leftOut.values()].flat());

  const loaded = withDependencies(chosen, systems);
  // Also list a system that has no files in the source, if a listed system stores its data in it.
  const listed = loaded.filter(
    (plugin) => chosen.includes(plugin) || (plugin.workloads && plugin.formatted),
  );
  for (const plugin of listed) leftOut.delete(plugin);

  return {
    listed,
    loaded,
    files: new Set(
      loaded
        .flatMap((plugin) => systems.fileNamesOf(plugin))
        .filter((name) => !isLeftover(name, reading)),
    ),
    assumptions: [...leftOut.values()].flat(),
  };
}

/** Maps each plugin that the source does not use to the reasons that are worth reporting. */
function findLeftOut(
  candidates: readonly PluginDefinition[],
  systems: PluginCatalog,
  reading: SourceContents,
  source: ImportSource,
): Map<PluginDefinition, Statement[]> {
  const { copies, machines = [] } = reading;
  // Of several files with one name, the longest comes last and wins.
  const longestLast = copies.toSorted((a, b) => a.text.length - b.text.length);
  const hostWithEverything = {
    ...systems.parseUnchecked(longestLast),
    roles: startedRoles(reading),
  };
  const listsAllDaemons =
    machines.length > 0 && machines.every(({ isExact }) => isExact) && source.isManaged;

  const leftOut = new Map<PluginDefinition, Statement[]>();
  for (const plugin of candidates) {
    // An unreadable file cannot show that its system is unused, but the containers can.
    const unstarted = reading.unstarted?.get(plugin.name);
    if (hasUnreadableFile(plugin, systems, reading)) {
      if (unstarted) leftOut.set(plugin, [unstarted.reason]);
      continue;
    }

    // Trust a complete list of daemons over the files, which may include some for systems that are not run.
    if (listsAllDaemons && !hasDaemon(plugin, systems, reading)) {
      leftOut.set(plugin, []);
      continue;
    }

    const reason = plugin.importing?.leftOut?.(hostWithEverything, source) ?? unstarted?.reason;
    if (reason !== undefined) leftOut.set(plugin, asStatements(reason));
  }

  return leftOut;
}

function asStatements(reason: Statement | string): Statement[] {
  if (typeof reason !== 'string') return [reason];
  return reason === '' ? [] : [statementOf({ why: reason })];
}

function nothingToSimulate(path: string, reasons: readonly Statement[]): QuorateError {
  const why =
    reasons.map((reason) => reason.why).join(' ') ||
    'It contains no daemon that Quorate simulates, and no configuration file for one.';
  return new QuorateError('import/nothing-to-play', { path, why });
}

export function withDependencies(
  plugins: readonly PluginDefinition[],
  systems: PluginCatalog,
): PluginDefinition[] {
  const needed = new Set(plugins.map(({ name }) => name));

  // The plugins are in dependency order, so one backward pass also finds the indirect requirements.
  for (const { name, requires = {} } of systems.plugins.toReversed()) {
    if (!needed.has(name)) continue;
    for (const dependency of Object.keys(requires)) needed.add(dependency);
  }

  return systems.plugins.filter(({ name }) => needed.has(rootPluginOf(name)));
}

function startedRoles({ machines = [] }: SourceContents): string[] {
  return unique(machines.flatMap(({ roles }) => roles));
}

function hasDaemon(
  plugin: PluginDefinition,
  systems: PluginCatalog,
  reading: SourceContents,
): boolean {
  return startedRoles(reading).some((role) => systems.rolesOf(plugin).includes(role));
}

function hasFile(
  plugin: PluginDefinition,
  systems: PluginCatalog,
  { copies }: SourceContents,
): boolean {
  const fileNames = systems.fileNamesOf(plugin);
  return copies.some(({ name }) => fileNames.includes(name) && systems.hasKeys(name));
}

function hasUnreadableFile(
  plugin: PluginDefinition,
  systems: PluginCatalog,
  { copies }: SourceContents,
): boolean {
  const fileNames = systems.fileNamesOf(plugin);
  return copies.some(
    ({ name, text }) => fileNames.includes(name) && !systems.isReadable(name, text),
  );
}
