/** Loads the scenarios named on a command line from the disk. */

import { IMPORT_SOURCE } from '../plugin/loading/loader.ts';
import { findFiles } from './files.ts';
import { DISK_FILES } from './load/disk-files.ts';
import type { Files } from './load/files.ts';
import { Sources } from './load/sources.ts';
import { type LoadedFiles, type LoadFilesOptions, loadFiles } from './load-files.ts';

export type { PluginSource } from '../plugin/loading/plugin-source.ts';
export type { DeclaredParam, LoadedFiles } from './load-files.ts';

export interface LoadOptions extends Partial<LoadFilesOptions> {
  /** Paths are read and displayed relative to this folder; default: the current folder. */
  readonly cwd?: string;
  /** In-memory contents that override files on disk, keyed by path relative to `cwd`. */
  readonly texts?: ReadonlyMap<string, string> | undefined;
  /** Default: the disk. */
  readonly files?: Files;
}

/** Reads and checks files; see {@link LoadedFiles}. Errors in files do not reject the promise. */
export async function loadScenarios(
  paths: readonly string[],
  options: LoadOptions = {},
): Promise<LoadedFiles> {
  const { files = DISK_FILES, cwd = process.cwd(), texts } = options;
  const sources = new Sources(files, cwd, texts);
  const plugins = options.plugins ?? IMPORT_SOURCE;
  return loadFiles({ paths, ...findFiles(paths, sources) }, sources, { ...options, plugins });
}
