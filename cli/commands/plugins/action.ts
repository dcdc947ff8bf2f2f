/** Implements `quorate plugins`: shows built-in plugins and those that clusters load. */

import { existsSync } from 'node:fs';
import { isDynamicPattern } from 'tinyglobby';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { PluginDefinition } from '../../../core/plugin/declarations/define.ts';
import { importPlugin } from '../../../core/plugin/loading/loader.ts';
import { BUILT_IN_PLUGINS } from '../../../core/plugin/loading/registry.ts';
import { didYouMean } from '../../../core/plugin/values/names.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { isClusterName } from '../../../core/scenario/named-clusters.ts';
import { type LoadedFiles, loadProject } from '../../../features/project/load-project.ts';
import { formatTable, packLines } from '../../../report/text/width.ts';
import { CommandOutput } from '../../output/command-output.ts';
import { relativeToCwd } from '../../scaffold.ts';
import type { SharedFlags } from '../command.ts';
import { type DefinitionGroup, listDefinitions, type PluginField } from './parts.ts';

interface KnownPlugin {
  readonly plugin: PluginDefinition;
  /** Where the plugin comes from: `built in`, or its file path. */
  readonly from: string;
}

const DEFAULT_COLUMNS = 80;
/** The width of the label column to the left of each list. */
const LABEL_WIDTH = 20;

/** Returns the exit code. @throws QuorateError command-line/no-such-plugin */
export async function pluginsCommand(
  words: readonly string[],
  flags: SharedFlags & { readonly json?: boolean },
): Promise<number> {
  const isPath = (word: string) =>
    existsSync(word) || isClusterName(word) || isDynamicPattern(word);
  const paths = words.filter(isPath);
  const names = words.filter((word) => !isPath(word));
  // Skip loading the folder, which takes seconds, if only built-in plugins are requested.
  const areBuiltIn = names.length > 0 && names.every((name) => BUILT_IN_PLUGINS.includes(name));
  const loaded = areBuiltIn && paths.length === 0 ? undefined : await loadProject(paths);
  const available = await knownPlugins(loaded?.registries ?? new Map());
  const page = new CommandOutput(flags.color);

  // Report problems only for explicit paths, not for files that happen to be in the current folder.
  const problems = paths.length > 0 && loaded ? loaded.problems : [];
  await page.problems({ problems, sources: loaded?.sources ?? new Map() });
  const shown = names.length === 0 ? available : names.map((name) => findPlugin(name, available));

  if (flags.json) page.json(shown.map(toJson));
  else if (names.length > 0) page.print(shown.flatMap((plugin) => detailLines(plugin, page)));
  else page.print(shown.flatMap((plugin) => summaryLines(plugin, page)));
  return problems.length > 0 ? 2 : 0;
}

/** Returns the built-in plugins, then those that the clusters load, without duplicates. */
async function knownPlugins(registries: LoadedFiles['registries']): Promise<KnownPlugin[]> {
  const pluginsByName = new Map<string, KnownPlugin>();
  for (const name of BUILT_IN_PLUGINS) {
    pluginsByName.set(name, { plugin: await importPlugin(name), from: 'built in' });
  }

  for (const [cluster, { plugins }] of registries) {
    // Specifiers and plugins are paired by position. `linux` is loaded first, without being listed.
    const specifiers = ['linux', ...cluster.plugins];
    for (const [index, plugin] of plugins.entries()) {
      const from = specifiers[index] ?? '';
      if (!pluginsByName.has(plugin.name))
        pluginsByName.set(plugin.name, { plugin, from: relativeToCwd(from) });
    }
  }

  return [...pluginsByName.values()];
}

function findPlugin(name: string, available: readonly KnownPlugin[]): KnownPlugin {
  const match = available.find(({ plugin }) => plugin.name === name);
  if (match) return match;
  const names = available.map(({ plugin }) => plugin.name);
  const hint = didYouMean(name, names)?.toString().replace(/^d/, 'D');
  throw new QuorateError('command-line/no-such-plugin', { name, names: formatList(names) }, hint);
}

function heading({ plugin, from }: KnownPlugin, { style }: CommandOutput): string {
  const { name, version = '1.0.0' } = plugin;
  return `${style.bold(name)} ${version}   ${style.dim(from)}`;
}

function summaryLines(entry: KnownPlugin, page: CommandOutput): string[] {
  const { style } = page;
  const rows = listDefinitions(entry.plugin).flatMap(({ kind, pieces }) => {
    const names = pieces.map(({ name, facts }) =>
      facts.states === undefined ? name : `${name} (${facts.states})`,
    );
    const items = names.map((name, index) => (index < names.length - 1 ? `${name},` : name));
    const lines = packLines(items, ' ', (process.stdout.columns || DEFAULT_COLUMNS) - LABEL_WIDTH);
    return lines.map((line, index) => [`  ${style.dim(index === 0 ? kind : '')}`, line]);
  });
  return [heading(entry, page), `  ${entry.plugin.summary}`, ...formatTable(rows), ''];
}

function detailLines(entry: KnownPlugin, page: CommandOutput): string[] {
  const parts = listDefinitions(entry.plugin).flatMap((part) => partInDetail(part, page));
  return [heading(entry, page), entry.plugin.summary, ...parts, ''];
}

function partInDetail({ kind, pieces }: DefinitionGroup, { style }: CommandOutput): string[] {
  const lines = pieces.flatMap(({ name, summary, facts, fields }) => [
    `  ${style.bold(name)}${summary === '' ? '' : `   ${summary}`}`,
    ...Object.entries(facts).map(([word, text]) => `      ${style.dim(`${word}:`)} ${text}`),
    ...formatTable(fields.map((field) => fieldRow(field))).map((line) => `      ${line}`),
  ]);
  return ['', style.cyan(kind), ...lines];
}

function fieldRow(field: PluginField): string[] {
  const description = [field.about, defaultNote(field)].filter((part) => part !== '').join(' ');
  return [field.name, field.type, description];
}

function defaultNote(field: PluginField): string {
  if (field.default !== undefined) return `(default: ${field.default})`;
  return field.optional ? '(optional)' : '';
}

function toJson({ plugin, from }: KnownPlugin) {
  const { name, summary, version = '1.0.0', requires = {} } = plugin;
  const parts = Object.fromEntries(
    listDefinitions(plugin).map(({ kind, pieces }) => [kind, pieces]),
  );
  return { name, version, summary, from, requires, ...parts };
}
