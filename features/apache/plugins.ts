/** Loads the `real/` folders of built-in plugins, which hold their support for real runs. */

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Versions } from '../../core/plugin/declarations/releases.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { BUILT_IN_PLUGINS } from '../../core/plugin/loading/reserved.ts';
import type { RealDefinition } from '../../core/plugin/real.ts';
import { compiledModule } from '../../core/workers/compiled.ts';
import { forReleases } from './releases.ts';

export interface RealPlugin extends RealDefinition {
  readonly plugin: string;
  readonly directory: string;
  /** The simulated programs that the plugin replaces with a script in `real/bin`. */
  readonly launchers: readonly string[];
  readonly workloads: readonly string[];
}

/** Returns the plugins that support real runs, in dependency order, adapted to the named releases. */
export async function loadRealPluginsFor(
  { plugins }: Pick<Registry, 'plugins'>,
  named: Versions = {},
): Promise<RealPlugin[]> {
  const names = BUILT_IN_PLUGINS.filter((name) => plugins.some((plugin) => plugin.name === name));
  return forReleases(await loadRealPlugins(names), named);
}

export async function loadRealPlugins(
  plugins: readonly string[] = BUILT_IN_PLUGINS,
): Promise<RealPlugin[]> {
  const realPlugins: RealPlugin[] = [];
  for (const plugin of plugins) {
    const url = compiledModule(`plugins/${plugin}/real/index.js`);
    const directory = join(fileURLToPath(url), '..');
    if (!existsSync(directory)) continue;
    const real = ((await import(/* @vite-ignore */ url)) as { default: RealDefinition }).default;
    const namesIn = (name: string) =>
      existsSync(join(directory, name)) ? readdirSync(join(directory, name)) : [];
    const [launchers, workloads] = [namesIn('bin'), namesIn('workloads')];
    realPlugins.push({ ...real, plugin, directory, launchers, workloads });
  }

  return realPlugins;
}
