/** The clusters that plugin packages offer: `app/small` is `clusters/small.yaml` of `quorate-plugin-app`. */

import { basename, dirname, extname, join, resolve } from 'node:path';
import type { Files } from './files.ts';

const DIRECTORY = 'clusters';
const EXTENSION = '.yaml';
/** Splits `app/small` or `@scope/app/small` into the package and `small`. Does not match `./a`, `../a` or `/a`. */
const PACKAGE_AND_REST = /^((?:@[^/]+\/)?\w[\w.-]*)\/(.+)$/;

/**
 * Returns the absolute path of the cluster, if a package that is installed for `baseDir` has it. A name
 * with an extension is a path in the package. Whatever the user has at that path wins.
 */
export function findPackagedCluster(
  name: string,
  baseDir: string,
  files: Files,
): string | undefined {
  const installed = findPackage(name, baseDir, files);
  if (!installed || files.kindOf(resolve(baseDir, name))) return undefined;
  const { folder, rest } = installed;
  const paths = [join(folder, DIRECTORY, rest + EXTENSION), join(folder, rest)];
  return paths.find((path) => files.kindOf(path) === 'file');
}

/** The names of all clusters of the package with which `name` begins. */
export function listPackagedClusters(name: string, baseDir: string, files: Files): string[] {
  const installed = findPackage(name, baseDir, files);
  if (!installed) return [];
  const directory = join(installed.folder, DIRECTORY);
  if (files.kindOf(directory) !== 'directory') return [];
  return files
    .listRecursively(directory)
    .files.filter((path) => resolve(dirname(path)) === directory && extname(path) === EXTENSION)
    .map((path) => `${installed.specifier}/${basename(path, EXTENSION)}`)
    .sort();
}

function findPackage(name: string, baseDir: string, files: Files) {
  const [, specifier, rest] = PACKAGE_AND_REST.exec(name) ?? [];
  // `quorate/…` names a built-in cluster, not a plugin package.
  if (!specifier || !rest || specifier === 'quorate') return undefined;
  const folder = files.findPluginPackage?.(specifier, baseDir);
  return folder === undefined ? undefined : { specifier, folder, rest };
}
