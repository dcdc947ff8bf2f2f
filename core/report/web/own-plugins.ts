/**
 * Compiles user plugins for the simulator that an HTML page embeds. Relative imports are bundled; imported packages
 * are not.
 */

import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, isAbsolute, relative, resolve } from 'node:path';
import { toPosixPath } from '../../base/util/paths.ts';
import type { ClusterModel } from '../../scenario/model.ts';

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

const IMPORTS = /\brequire\("(\.[^"]*)"\)/g;
const ENDINGS = ['', '.ts', '.js', '.mjs', '.cjs', '/index.ts', '/index.js'];

/** Compiles the plugins and every file that they import. Returns each file's code as a function body, by path. */
export async function compileUserPlugins(
  plugins: UserPlugins,
): Promise<ReadonlyMap<string, string>> {
  const scripts = new Map<string, string>();
  if (plugins.size === 0) return scripts;
  const { createJiti } = await import('jiti');
  const jiti = createJiti(import.meta.url);
  const add = async (path: string): Promise<void> => {
    if (scripts.has(path)) return;
    scripts.set(path, '');
    const source = await readFile(path, 'utf8');
    const text = jiti.transform({ source, filename: path, ts: /ts$/.test(path) });
    const needed: string[] = [];
    const own = text.replace(IMPORTS, (_, id: string) => {
      const file = fileOf(resolve(dirname(path), id));
      needed.push(file);
      return `require(${JSON.stringify(file)})`;
    });
    scripts.set(path, own);
    for (const file of needed) if (existsSync(file)) await add(file);
  };
  for (const path of plugins.values()) await add(path);
  return scripts;
}

/** Resolves an import to a file. Tries the usual extensions, and `x.ts` for an import of `x.js`. */
function fileOf(path: string): string {
  const named = [...ENDINGS.map((ending) => path + ending), path.replace(/\.js$/, '.ts')];
  return named.find((file) => /\.\w+$/.test(file) && existsSync(file)) ?? path;
}
