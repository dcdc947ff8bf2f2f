/** Loads the plugins of a cluster from a source: by import, or from objects in memory. */

import { QuorateError, throwAll } from '../../base/errors/quorate-error.ts';
import { omit } from '../../base/util/records.ts';
import type { PluginDefinition } from '../declarations/define.ts';
import { prepareDocuments } from '../keys/document.ts';
import { BUILT_IN_PLUGINS, subPluginsOf } from './reserved.ts';
import { validatePluginShape } from './shape.ts';

export const BASE_PLUGIN = 'linux';

/** Resolves and loads plugins: by import, or from objects that the caller provides. */
export interface PluginSource {
  /** @throws QuorateError plugin/unknown */
  resolve(specifier: string, baseDir: string): string;
  /** @throws QuorateError */
  load(resolved: string): Promise<PluginDefinition>;
  /** Called before each simulation, including each replay, so that the source can provide fresh plugins. */
  reset?(): void;
  /** Extra plugins to load after the plugins that the cluster lists. */
  readonly added?: readonly string[];
}

/**
 * Loads plugins in order, `linux` first. `baseDir`: the folder for relative paths and npm packages.
 * @throws QuorateError plugin/unknown, and the errors of the source
 */
export async function loadPluginsFrom(
  source: PluginSource,
  specifiers: readonly string[],
  baseDir: string,
): Promise<PluginDefinition[]> {
  const wanted = [BASE_PLUGIN, ...specifiers.filter((specifier) => specifier !== BASE_PLUGIN)];
  const plugins: PluginDefinition[] = [];
  const isMissing = (name: string) =>
    !wanted.includes(name) && !plugins.some((plugin) => plugin.name === name);

  const load = async (specifier: string) => {
    const plugin = await source.load(source.resolve(specifier, baseDir));
    for (const needed of requiredBuiltIns(plugin)) if (isMissing(needed)) await load(needed);
    // Avoid a duplicate: a sub-plugin requires its parent, and loading the parent also loads the sub-plugin.
    if (!plugins.includes(plugin)) plugins.push(plugin);
    for (const subPlugin of subPluginsOf(plugin.name))
      if (isMissing(subPlugin)) await load(subPlugin);
  };

  for (const specifier of wanted) await load(specifier);
  await prepareDocuments(plugins);
  return plugins;
}

/** The built-in plugins that a plugin requires. They are loaded automatically. */
export function requiredBuiltIns({ requires = {} }: PluginDefinition): readonly string[] {
  return Object.keys(requires).filter((name) => BUILT_IN_PLUGINS.includes(name));
}

/** Plugins that have already passed validation. Cached because every run loads its plugins again. */
const validatedPlugins = new WeakSet<object>();

/**
 * Validates and freezes a plugin. `label` names the plugin's source in errors.
 * @throws QuorateError plugin/no-plugin, plugin/same-name, and errors in the definition
 */
export function validatePlugin(value: unknown, label: string): PluginDefinition {
  const why = whyNoPlugin(value);
  if (why !== undefined) throw new QuorateError('plugin/no-plugin', { name: label, why });
  const plugin = value as PluginDefinition;
  if (!validatedPlugins.has(plugin)) throwAll(validatePluginShape(plugin, plugin.name));
  if (BUILT_IN_PLUGINS.includes(plugin.name) && plugin.name !== label) {
    throw new QuorateError('plugin/same-name', { name: plugin.name });
  }
  validatedPlugins.add(plugin);
  return deepFreeze(plugin);
}

/** A test validates the built-in plugins, so that not every thread has to. Their large tables of keys are left untouched. */
export function freezeBuiltIn(plugin: PluginDefinition): PluginDefinition {
  deepFreeze(omit(plugin, ['configuration']));
  return Object.freeze(plugin);
}

function whyNoPlugin(value: unknown): string | undefined {
  if (value === undefined) return 'it has no default export';
  if (typeof value !== 'object' || value === null) {
    return `its default export is a ${typeof value}`;
  }
  const { name } = value as { name?: unknown };
  if (typeof name === 'string' && /^[a-z][a-z0-9-]*$/.test(name)) return undefined;
  return 'its `name` is missing, or contains characters other than lower-case letters, digits and `-`';
}

/** Freezes the definition with all plain objects and arrays in it. */
function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && !Array.isArray(value)) return value;
  Object.freeze(value);
  for (const inner of Object.values(value)) deepFreeze(inner);
  return value;
}
