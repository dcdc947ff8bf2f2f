/**
 * Loads a configuration file with cosmiconfig. Parses YAML and JSON, and imports code (TypeScript through
 * jiti). Returns the values as strings with their source locations.
 */

import { createHash } from 'node:crypto';
import { realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, extname, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { cosmiconfig, type Loader, type PublicExplorer } from 'cosmiconfig';
import { describeFileError } from '../../core/base/errors/file-reason.ts';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { readText } from '../../core/base/input/text.ts';
import { problem } from '../../core/plugin/values/problem.ts';
import type { MapNode, Problem, SourceNode } from '../../core/plugin/values/source.ts';
import { DISK_FILES } from '../../core/scenario/load/disk-files.ts';
import { syntheticSpan, toSourceNode } from '../../core/scenario/load/plain.ts';
import { readYaml } from '../../core/scenario/load/read-yaml.ts';
import { Sources } from '../../core/scenario/load/sources.ts';
import { compiledModule } from '../../core/workers/compiled.ts';
import { CONFIG_FILE_NAMES } from './find.ts';
import { ConfigProblems } from './problems.ts';

export interface LoadedConfig {
  /** Absolute path. */
  readonly file: string;
  readonly root: MapNode;
  readonly sources: ReadonlyMap<string, string>;
}

/** Loads the named file, or else the nearest one. @throws QuorateError with a code `config/…`; ConfigProblems */
export async function loadConfig(
  named: string | undefined,
  directory = process.cwd(),
): Promise<LoadedConfig | undefined> {
  const reader = new ConfigReader(directory);
  const explorer = createExplorer(reader.loaders());
  const result =
    named === undefined
      ? await explorer.search(directory)
      : await loadNamedFile(explorer, named, directory);
  if (!result || result.isEmpty) return undefined;

  const { config, filepath: file } = result;
  const root = config as SourceNode;
  const sources = reader.texts;
  if (root.kind === 'map') return { file, root, sources };

  const wanted = 'a map, such as `seed: 7`';
  const got = root.kind === 'list' ? 'a list' : 'a string';
  const parameters = { what: 'a configuration', wanted, got };
  throw new ConfigProblems([problem('language/wrong-shape', parameters, root.at)], sources);
}

/**
 * `cosmiconfig()` executes `.config/config.js` of the current folder, which may belong to another tool, and has no
 * option against that. So it is told that we are in a folder of our own. `process.chdir` would throw in the worker
 * thread of a test runner.
 */
function createExplorer(loaders: Record<string, Loader>): PublicExplorer {
  const { cwd } = process;
  const moduleDirectory = dirname(fileURLToPath(import.meta.url));
  process.cwd = () => moduleDirectory;
  try {
    const searchPlaces = [...CONFIG_FILE_NAMES];
    return cosmiconfig('quorate', { searchStrategy: 'project', searchPlaces, loaders });
  } finally {
    process.cwd = cwd;
  }
}

async function loadNamedFile(explorer: PublicExplorer, named: string, directory: string) {
  try {
    return await explorer.load(resolve(directory, named));
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'EISDIR')
      throw new QuorateError('config/not-found', { path: named });
    if (!syscall) throw error;
    throw new QuorateError('config/unreadable', { path: named, why: describeFileError(error) });
  }
}

class ConfigReader {
  readonly texts = new Map<string, string>();
  private readonly names: Sources;

  constructor(directory: string) {
    this.names = new Sources(DISK_FILES, directory);
  }

  loaders(): Record<string, Loader> {
    const data: Loader = (file) => this.parseData(file, readText(file));
    const javaScript: Loader = (file) => this.importCode(file, importJavaScript);
    const typeScript: Loader = (file) => this.importCode(file, importTypeScript);

    return {
      noExt: data,
      '.yaml': data,
      '.yml': data,
      '.json': data,
      '.js': javaScript,
      '.mjs': javaScript,
      '.cjs': javaScript,
      '.ts': typeScript,
      '.mts': typeScript,
      default: (file) => {
        const why = `\`${extname(file)}\` is not a supported format`;
        throw new QuorateError('config/unreadable', { path: this.names.nameOf(file), why });
      },
    };
  }

  /** Parses JSON as YAML. In a package.json, only the key `quorate` is used. */
  private parseData(file: string, text: string): unknown {
    const name = this.names.nameOf(file);
    this.texts.set(name, text);
    const isPackage = basename(file) === 'package.json';
    const { root, problems } = readYaml(name, text);
    const quorateEntry = root?.kind === 'map' && root.entries.find(({ key }) => key === 'quorate');
    // The errors of a package.json are not ours, unless it has settings for us.
    if (isPackage && !quorateEntry && !/"quorate"\s*:\s*\{/.test(text)) return {};
    const errors: readonly Problem[] = problems.filter(({ code }) => code !== 'yaml/empty');
    if (errors.length > 0) throw new ConfigProblems(errors, this.texts);
    if (!isPackage) return root;
    return quorateEntry ? { quorate: quorateEntry.value } : {};
  }

  private async importCode(
    file: string,
    load: (file: string) => Promise<unknown>,
  ): Promise<unknown> {
    const name = this.names.nameOf(file);
    let value: unknown;
    try {
      value = await load(file);
    } catch (error) {
      const { message, stack } = error instanceof Error ? error : new Error(String(error));
      throw new QuorateError('config/threw', { path: name, why: message }, stack);
    }
    if (typeof value !== 'object' || value === null) {
      throw new QuorateError('config/no-export', { path: name });
    }
    return toSourceNode(value, syntheticSpan(name));
  }
}

/** Gets past Node's two caches if the file has been edited, as under `quorate ui`. */
async function importJavaScript(file: string): Promise<unknown> {
  delete createRequire(import.meta.url).cache[realpathSync(file)];
  const version = createHash('sha256').update(readText(file)).digest('hex').slice(0, 8);
  return (await import(/* @vite-ignore */ `${pathToFileURL(file).href}?${version}`)).default;
}

async function importTypeScript(file: string): Promise<unknown> {
  const { createJiti } = await import('jiti');
  const definePath = fileURLToPath(compiledModule('cli/settings/define.js'));
  const jiti = createJiti(import.meta.url, {
    alias: { 'quorate/config': definePath },
    moduleCache: false,
  });
  return jiti.import(file, { default: true });
}
