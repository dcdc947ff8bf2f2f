/** Each process of a user's plugin gets new instances of its modules, so that no state in them outlives it. */

import type { PluginDefinition } from './define.ts';
import { BUILT_IN_PLUGINS } from './reserved.ts';

type Evaluate = () => { readonly default?: unknown };

const evaluators = new WeakMap<object, Evaluate>();

/** Says how the modules of a loaded plugin are evaluated again. */
export function canBeFresh(plugin: PluginDefinition, evaluate: Evaluate): PluginDefinition {
  evaluators.set(plugin, evaluate);
  return plugin;
}

/** Whether hosts can share this instance, since no process keeps state in it. */
export function isShareable(plugin: PluginDefinition): boolean {
  return evaluators.has(plugin) || BUILT_IN_PLUGINS.includes(plugin.name);
}

/** Returns a function that gives the definition of a role, command or workload for a new process. */
export function freshPiece<D>(
  plugins: readonly PluginDefinition[],
  kind: 'roles' | 'commands' | 'workloads',
  definition: D,
): () => D {
  for (const plugin of plugins) {
    const evaluate = evaluators.get(plugin);
    if (!evaluate) continue;
    const [key] = Object.entries(plugin[kind] ?? {}).find(([, one]) => one === definition) ?? [];
    if (key !== undefined) {
      return () => (evaluate().default as PluginDefinition)[kind]![key] as D;
    }
  }
  return () => definition;
}
