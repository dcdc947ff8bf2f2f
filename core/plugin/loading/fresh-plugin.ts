/** Re-evaluates a user's plugin for each simulated process, so that module state cannot outlive the process. */

import type { PluginDefinition } from '../declarations/define.ts';
import { BUILT_IN_PLUGINS } from './reserved.ts';

type Evaluate = () => { readonly default?: unknown };

const evaluators = new WeakMap<object, Evaluate>();
const evaluatedOnce = new WeakSet<object>();

/** Registers the function that re-evaluates the modules of a loaded plugin. */
export function registerReloader(plugin: PluginDefinition, evaluate: Evaluate): PluginDefinition {
  evaluators.set(plugin, evaluate);
  return plugin;
}

/** For a plugin that cannot be evaluated again: `enter` is called by each of its processes, at the start. */
export function registerStart(plugin: PluginDefinition, enter: () => void): PluginDefinition {
  evaluatedOnce.add(plugin);
  return registerReloader(plugin, () => {
    enter();
    return { default: plugin };
  });
}

/** False for a built-in plugin, and for an object that a test has passed. */
export function isFromUserFile(plugin: PluginDefinition): boolean {
  return evaluators.has(plugin);
}

/** Whether hosts can share this plugin object, because no process keeps state in it. */
export function isShareable(plugin: PluginDefinition): boolean {
  return (
    (evaluators.has(plugin) && !evaluatedOnce.has(plugin)) || BUILT_IN_PLUGINS.includes(plugin.name)
  );
}

/** Returns a factory that yields a fresh role, command, workload or client for each process. */
export function freshDefinitionFactory<D>(
  plugins: readonly PluginDefinition[],
  kind: 'roles' | 'commands' | 'workloads' | 'writes',
  definition: D,
): () => D {
  for (const plugin of plugins) {
    const evaluate = evaluators.get(plugin);
    if (!evaluate) continue;
    const [key] =
      Object.entries(plugin[kind] ?? {}).find(([, candidate]) => candidate === definition) ?? [];
    if (key !== undefined) {
      return () => Reflect.get((evaluate().default as PluginDefinition)[kind]!, key) as D;
    }
  }

  return () => definition;
}
