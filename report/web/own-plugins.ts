/**
 * Compiles user plugins for the simulator that an HTML page embeds. Relative imports are bundled; imported packages
 * are not.
 */

import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, isAbsolute, posix, relative, resolve } from 'node:path';
import { toPosixPath } from '../../core/base/util/paths.ts';
import type { ClusterModel } from '../../core/scenario/model.ts';

/** Maps a plugin's name in the HTML page to the absolute path of its file. */
export type UserPlugins = ReadonlyMap<string, string>;

/** Returns the user plugins of these clusters, named by their paths relative to `folder`. */
export function collectUserPlugins(
  clusters: Iterable<ClusterModel>,
  directory: string,
): UserPlugins {
  const paths = [...clusters].flatMap(({ plugins }) => plugins.filter(isAbsolute));
  return new Map(paths.map((path) => [toPosixPath(relative(directory, path)), path]));
}

const RELATIVE_REQUIRE = /\brequire\("(\.[^"]*)"\)/g;
const ENDINGS = ['', '.ts', '.js', '.mjs', '.cjs', '/index.ts', '/index.js'];

export interface UserScript {
  /** The file's name in the page, which is relative to the same folder as the names of the plugins. */
  readonly name: string;
  readonly source: string;
  /** The body of a function, with the same line numbers as the source. */
  readonly code: string;
}

/** Compiles the plugins and every file that they import. Returns the files by their absolute paths. */
export async function compileUserPlugins(
  plugins: UserPlugins,
): Promise<ReadonlyMap<string, UserScript>> {
  const scripts = new Map<string, UserScript>();
  if (plugins.size === 0) return scripts;

  const { createJiti } = await import('jiti');
  const jiti = createJiti(import.meta.url);

  const compileWithImports = async (path: string, name: string): Promise<void> => {
    if (scripts.has(path)) return;

    const source = await readFile(path, 'utf8');
    const text = jiti.transform({ source, filename: path, ts: /ts$/.test(path) });

    const importedFiles: string[] = [];
    const code = text.replace(RELATIVE_REQUIRE, (_, id: string) => {
      const file = resolveImport(resolve(dirname(path), id));
      importedFiles.push(file);
      return `require(${JSON.stringify(file)})`;
    });
    scripts.set(path, { name, source, code });
    for (const file of importedFiles.filter(existsSync))
      await compileWithImports(file, posix.join(name, toPosixPath(relative(path, file))));
  };

  for (const [name, path] of plugins) await compileWithImports(path, name);
  return scripts;
}

/** Resolves an import to a file. Tries the usual extensions, and `x.ts` for an import of `x.js`. */
function resolveImport(path: string): string {
  const candidates = [...ENDINGS.map((ending) => path + ending), path.replace(/\.js$/, '.ts')];
  return candidates.find((file) => /\.\w+$/.test(file) && existsSync(file)) ?? path;
}
