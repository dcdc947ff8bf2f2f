/**
 * Resolves a built-in plugin, an npm package with or without `quorate-plugin-`, or a path that
 * starts with `.` or `/`. The result is a built-in name or an absolute path.
 */

import { existsSync, readFileSync } from 'node:fs';
import { Module } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { QuorateError } from '../../base/errors/quorate-error.ts';
import { isPath } from '../../base/util/paths.ts';
import { nearest } from '../values/names.ts';
import { BUILT_IN_PLUGINS } from './reserved.ts';

const PREFIX = 'quorate-plugin-';

/** Resolves a plugin from `baseDir`, the folder of the file that names it. @throws QuorateError plugin/unknown */
export function resolveSpecifier(specifier: string, baseDir: string): string {
  if (BUILT_IN_PLUGINS.includes(specifier)) return specifier;
  if (isPath(specifier)) {
    const path = resolve(baseDir, specifier);
    if (existsSync(path)) return path;
    throw unknownPluginError(specifier, `there is no file ${path}`);
  }
  const directory = findPluginPackage(specifier, baseDir);
  if (directory === undefined) throw unknownPluginError(specifier, hintFor(specifier, baseDir));
  const entry = entryOf(directory);
  if (entry === undefined)
    throw unknownPluginError(specifier, `${directory} has no file that it exports`);
  return entry;
}

/** The folder of the npm package of this name, with or without `quorate-plugin-`. */
export function findPluginPackage(specifier: string, baseDir: string): string | undefined {
  for (const name of packageNames(specifier)) {
    const directory = plugAndPlayDirectory(name, baseDir) ?? packageDirectory(name, baseDir);
    if (directory !== undefined) return directory;
  }
  return undefined;
}

/** `scheduler` -> `quorate-plugin-scheduler`; `@me/scheduler` -> `@me/quorate-plugin-scheduler`. */
function packageNames(specifier: string): readonly string[] {
  const [, scope = '', name = specifier] = /^(@[^/]+\/)?(.+)$/.exec(specifier) ?? [];
  const prefixedNames = name.startsWith(PREFIX) ? [] : [`${scope}${PREFIX}${name}`];
  return [...prefixedNames, specifier];
}

/** Searches `node_modules` in this folder and its parents, as Node does. */
function packageDirectory(name: string, baseDir: string): string | undefined {
  for (let directory = resolve(baseDir); ; directory = dirname(directory)) {
    const candidate = join(directory, 'node_modules', name);
    if (existsSync(join(candidate, 'package.json'))) return candidate;
    if (dirname(directory) === directory) return undefined;
  }
}

interface PlugAndPlay {
  resolveToUnqualified(name: string, issuer: string): string | null;
}

/** A project of Yarn 2 or later has no `node_modules`. Yarn adds a function to Node that knows its packages. */
function plugAndPlayDirectory(name: string, baseDir: string): string | undefined {
  const { findPnpApi } = Module as { findPnpApi?: (path: string) => PlugAndPlay | null };
  const issuer = join(resolve(baseDir), '/');
  try {
    return findPnpApi?.(issuer)?.resolveToUnqualified(name, issuer) ?? undefined;
  } catch {
    // The project does not depend on such a package.
    return undefined;
  }
}

interface Manifest {
  readonly exports?: unknown;
  readonly main?: unknown;
}

function entryOf(directory: string): string | undefined {
  const manifest = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')) as Manifest;
  const exported = exportedFile(manifest.exports);
  const main = typeof manifest.main === 'string' ? manifest.main : 'index.js';
  const candidates = exported === undefined ? [main, `${main}.js`, `${main}/index.js`] : [exported];
  return candidates.map((candidate) => join(directory, candidate)).find((path) => existsSync(path));
}

/** Resolves the main entry of `exports` as for an `import`. */
function exportedFile(exports: unknown): string | undefined {
  if (typeof exports === 'string') return exports;
  if (typeof exports !== 'object' || exports === null) return undefined;
  const conditions = exports as Readonly<Record<string, unknown>>;
  for (const key of ['.', 'import', 'node', 'default', 'require']) {
    const file = exportedFile(conditions[key]);
    if (file !== undefined) return file;
  }
  return undefined;
}

function hintFor(specifier: string, baseDir: string): string | undefined {
  const file = [specifier, `${specifier}.ts`, `${specifier}.js`].find((name) =>
    existsSync(resolve(baseDir, name)),
  );
  if (file !== undefined) return `to load a file, use a path: \`./${file}\``;
  const meant = nearest(specifier, BUILT_IN_PLUGINS);
  return meant === undefined ? undefined : `did you mean \`${meant}\`?`;
}

function unknownPluginError(name: string, detail: string | undefined): QuorateError {
  const builtIn = BUILT_IN_PLUGINS.map((plugin) => `\`${plugin}\``).join(', ');
  return new QuorateError('plugin/unknown', { name, builtIn }, detail);
}
