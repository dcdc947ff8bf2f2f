/** Chooses the plugins whose configuration keys or daemons occur in a source. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { ImportSource, PluginDefinition } from '../../core/plugin/declarations/define.ts';
import { type Statement, statementOf } from '../../core/plugin/declarations/statement.ts';
import { rootPluginOf, withSubPlugins } from '../../core/plugin/loading/reserved.ts';
import type { SourceContents } from './reading.ts';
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
  { copies, machines = [] }: SourceContents,
  source: ImportSource,
): PluginChoice {
  const partsOf = (plugin: PluginDefinition) => withSubPlugins(plugin, systems.plugins);
  const filesOf = (plugin: PluginDefinition) =>
    partsOf(plugin).flatMap(({ configuration = {} }) => Object.keys(configuration));

  const shown = new Set(machines.flatMap(({ roles }) => roles));
  const hasDaemon = (plugin: PluginDefinition) =>
    partsOf(plugin).some(({ roles = {} }) => Object.keys(roles).some((role) => shown.has(role)));
  const hasFile = (plugin: PluginDefinition) =>
    copies.some(({ name }) => filesOf(plugin).includes(name) && systems.hasKeys(name));
  const found = systems.withWorkloads.filter(
    (definition) => definition.importing && (hasDaemon(definition) || hasFile(definition)),
  );
  const [refusal] = found.flatMap(({ importing }) => importing?.refusal?.(source) ?? []);
  if (refusal) throw new QuorateError('import/nothing-to-play', { path, why: refusal });

  // One imaginary host with all the files. Of several files with one name, the longest comes last and wins.
  const sketch = systems.parseUnchecked(copies.toSorted((a, b) => a.text.length - b.text.length));
  // Trust a complete list of daemons over the files, which may include some for systems that are not run.
  const isExact =
    machines.length > 0 && machines.every((machine) => machine.isExact) && source.isManaged;

  const isBroken = (definition: PluginDefinition) =>
    copies.some(
      ({ name, text }) => filesOf(definition).includes(name) && !systems.isReadable(name, text),
    );

  /** Returns why a plugin is left out. Undefined if it is used, and '' if the reason is not worth reporting. */
  const whyLeftOut = (definition: PluginDefinition) => {
    // An unreadable file cannot show that its system is unused, so keep the plugin.
    if (isBroken(definition)) return undefined;
    if (isExact && !hasDaemon(definition)) return '';
    return definition.importing?.leftOut?.({ ...sketch, roles: [...shown] }, source);
  };

  const reasons = new Map(found.map((definition) => [definition, whyLeftOut(definition)]));
  const listed = found.filter((definition) => reasons.get(definition) === undefined);

  const statementsOn = (definition: PluginDefinition): Statement[] => {
    const reason = reasons.get(definition);
    if (!reason) return [];
    return [typeof reason === 'string' ? statementOf({ why: reason }) : reason];
  };

  if (listed.length === 0) {
    const why =
      found
        .flatMap(statementsOn)
        .map((statement) => statement.why)
        .join(' ') ||
      'It contains no daemon that Quorate simulates, and no configuration file for one.';
    throw new QuorateError('import/nothing-to-play', { path, why });
  }

  // The plugins are in dependency order, so one backward pass also finds the indirect requirements.
  const needed = new Set(listed.map(({ name }) => name));
  for (const { name, requires = {} } of systems.plugins.toReversed()) {
    if (needed.has(name)) for (const other of Object.keys(requires)) needed.add(other);
  }

  const loaded = systems.plugins.filter(({ name }) => needed.has(rootPluginOf(name)));
  // Also list a system that has no files in the source, if a listed system stores its data in it.
  const running = loaded.filter(
    (definition) => listed.includes(definition) || (definition.workloads && definition.formatted),
  );

  return {
    listed: running,
    loaded,
    files: new Set(loaded.flatMap(filesOf)),
    assumptions: found.filter((definition) => !running.includes(definition)).flatMap(statementsOn),
  };
}
