/** Imports plugins. Each load of a user's plugin creates a new module instance. */

import { readFileSync } from 'node:fs';
import { QuorateError, throwAll } from '../errors/quorate-error.ts';
import type { PluginDefinition } from './define.ts';
import { moduleState } from './module-state.ts';
import { slashed } from './paths.ts';
import { checkedPlugin, loadPluginsFrom, type PluginSource } from './plugin-source.ts';
import { BUILT_IN_PLUGINS } from './reserved.ts';
import { resolveSpecifier } from './resolve.ts';

export { checkedPlugin, type PluginSource } from './plugin-source.ts';
export { resolveSpecifier } from './resolve.ts';

export const IMPORTED: PluginSource = { resolve: resolveSpecifier, load: importPlugin };

/** See {@link loadPluginsFrom}. */
export function loadPlugins(
  specifiers: readonly string[],
  baseDir: string,
  source: PluginSource = IMPORTED,
): Promise<PluginDefinition[]> {
  return loadPluginsFrom(source, specifiers, baseDir);
}

/**
 * Imports and freezes a plugin resolved by {@link resolveSpecifier}.
 * @throws QuorateError plugin/threw, plugin/no-plugin, plugin/same-name, and errors in the plugin
 */
export async function importPlugin(resolved: string): Promise<PluginDefinition> {
  const isBuiltIn = BUILT_IN_PLUGINS.includes(resolved);
  if (!isBuiltIn) checkModule(resolved);
  let module: { readonly default?: unknown };
  try {
    module = await (isBuiltIn ? importBuiltIn(resolved) : importOwn(resolved));
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    const detail = error instanceof Error ? error.stack : undefined;
    throw new QuorateError('plugin/threw', { name: resolved, why }, detail);
  }
  return checkedPlugin(module.default, resolved);
}

async function importBuiltIn(name: string): Promise<{ readonly default?: unknown }> {
  // Computed, since layering rules forbid this import, and dist has `.js` where core has `.ts`.
  const ending = import.meta.url.endsWith('.ts') ? 'ts' : 'js';
  const url = new URL(`../../plugins/${name}/index.${ending}`, import.meta.url);
  return import(/* @vite-ignore */ url.href);
}

/**
 * Evaluates a user's TypeScript or JavaScript module anew. Its `quorate/plugin` is this package, so
 * that `instanceof SystemError` works.
 */
async function importOwn(path: string): Promise<{ readonly default?: unknown }> {
  const { createJiti } = await import('jiti');
  const virtualModules = {
    'quorate/plugin': await import('./index.ts'),
    'quorate/plugin/zookeeper': await import('./zookeeper.ts'),
  };
  const jiti = createJiti(import.meta.url, { moduleCache: false, virtualModules });
  try {
    // `import` would leave JavaScript to Node, which caches every module.
    return jiti(path);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    // Handles top-level `await`, and errors, for which Node has the best messages.
    return jiti.import(path);
  }
}

/** Skips published packages: their authors test them, and they may bundle foreign code. */
function checkModule(path: string): void {
  if (slashed(path).includes('/node_modules/')) return;
  let source: string;
  try {
    source = readFileSync(path, 'utf8');
  } catch {
    return;
  }
  throwAll(
    moduleState(source).map(({ line, column, what }) => {
      const place = `${path}:${line}:${column}`;
      return new QuorateError('plugin/module-state', { place, what });
    }),
  );
}
