/** The built-in plugins, from `dist`: compiling all their sources would add seconds to every test run. */

import { resolve } from 'node:path';
import { loadPluginsFrom, type PluginSource } from '../../core/plugin/loading/plugin-source.ts';
import {
  BUILT_IN_PLUGINS,
  makeRegistry,
  type Registry,
} from '../../core/plugin/loading/registry.ts';

export const DIST: PluginSource = {
  resolve: (name) => resolve(`dist/plugins/${name}/index.js`),
  load: async (path) => (await import(path)).default,
};

export async function builtInRegistry(): Promise<Registry> {
  return makeRegistry(await loadPluginsFrom(DIST, BUILT_IN_PLUGINS, '.'));
}
