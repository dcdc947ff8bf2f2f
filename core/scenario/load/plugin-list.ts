/** The plugins of one cluster, in the order in which they are registered. */

import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { PluginDefinition } from '../../plugin/declarations/define.ts';
import { type PluginSource, requiredBuiltIns } from '../../plugin/loading/plugin-source.ts';
import { subPluginsOf } from '../../plugin/loading/reserved.ts';
import type { Span } from '../../plugin/values/source.ts';
import type { Sources } from './sources.ts';

export class PluginList {
  /** The folder of each plugin, by the name that it declares. */
  readonly directories = new Map<string, string>();
  readonly #byResolvedName = new Map<string, PluginDefinition>();
  readonly #source: PluginSource;
  readonly #sources: Sources;

  constructor(source: PluginSource, sources: Sources) {
    this.#source = source;
    this.#sources = sources;
  }

  get resolvedNames(): string[] {
    return [...this.#byResolvedName.keys()];
  }

  get definitions(): PluginDefinition[] {
    return [...this.#byResolvedName.values()];
  }

  /** Loads a plugin once: after the built-in plugins that it requires, and before its sub-plugins. */
  async add(name: string, writtenAt: Span): Promise<void> {
    const resolved = this.#resolve(name, writtenAt);
    if (this.#byResolvedName.has(resolved)) return;

    const plugin = await this.#source.load(resolved);
    if (this.definitions.includes(plugin)) return;

    for (const required of requiredBuiltIns(plugin)) await this.add(required, writtenAt);
    // A sub-plugin requires its parent, which has just added it.
    if (this.#byResolvedName.has(resolved)) return;

    this.#byResolvedName.set(resolved, plugin);
    this.directories.set(plugin.name, directoryOf(resolved));
    for (const subPlugin of subPluginsOf(plugin.name)) await this.add(subPlugin, writtenAt);
  }

  get(name: string, writtenAt: Span): PluginDefinition | undefined {
    return this.#byResolvedName.get(this.#resolve(name, writtenAt));
  }

  #resolve(name: string, writtenAt: Span): string {
    return this.#source.resolve(name, this.#sources.directoryOf(writtenAt.file));
  }
}

/** The folder of a resolved plugin, which is a path or a file URL. */
function directoryOf(resolved: string): string {
  return dirname(resolved.startsWith('file:') ? fileURLToPath(resolved) : resolved);
}
