/** Finds the cluster file whose corrections apply to a source, so that a command may name either. */

import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { parseDocument } from 'yaml';
import { readText } from '../../core/base/input/text.ts';
import { displayPath } from '../../core/base/util/paths.ts';
import { isClusterName } from '../../core/scenario/named-clusters.ts';
import { CLUSTER_FILE, isUrl } from '../import/index.ts';

/** What a command reads: a cluster file, a source, or a source with the corrections of a cluster file. */
export interface ClusterPaths {
  readonly path: string;
  /** The cluster file with the corrections. They are applied to `path`, even if the file names a different source. */
  readonly project?: string | undefined;
}

/** Compose files and manifests have none of these top-level keys. */
const QUORATE_KEYS = ['hosts', 'extends', 'source', 'compose', 'cluster', 'timeline'];

/** Whether the path is a Quorate YAML file. */
export function isOurs(path: string): boolean {
  const isFile = statSync(resolve(path), { throwIfNoEntry: false })?.isFile();
  if (isFile === undefined) return isClusterName(path);
  if (!isFile || !/\.ya?ml$/i.test(path)) return false;
  const text = readText(path);
  // The pattern also finds a key behind a syntax error; the parser finds it in indented YAML and in JSON.
  const atLineStart = new RegExp(`^\\W{0,3}(?<![ \\t#])(${QUORATE_KEYS.join('|')})["']?\\s*:`, 'm');
  if (atLineStart.test(text)) return true;
  const document = parseDocument(text);
  return QUORATE_KEYS.some((key) => document.has(key));
}

/** The absolute path under `source:`. */
function sourceOf(file: string): string | undefined {
  if (!existsSync(file) || !isOurs(file)) return undefined;
  const source = parseDocument(readText(file)).get('source');
  return typeof source === 'string' ? resolve(dirname(file), source) : undefined;
}

/**
 * Resolves a path to its project's cluster file, if there is one. The path may be the project directory, or a source
 * that is named by a cluster file in a parent directory or the working directory.
 */
export function withOwnProject(path: string): ClusterPaths {
  if (isUrl(path) || !existsSync(path) || isOurs(path)) return { path };
  const clusterFileInside = join(path, CLUSTER_FILE);
  if (sourceOf(clusterFileInside)) return { path: displayPath('.', clusterFileInside) };

  const file = [...ancestorsOf(path), '.']
    .map((directory) => join(directory, CLUSTER_FILE))
    .find((candidate) => sourceOf(candidate) === resolve(path));
  return { path: file === undefined ? path : displayPath('.', file) };
}

/** The directories above a path, the nearest first. */
function ancestorsOf(path: string): string[] {
  const directories = [];
  for (let below = resolve(path); below !== dirname(below); below = dirname(below))
    directories.push(dirname(below));
  return directories;
}

/** Resolves the path of OLD or NEW. A side without corrections of its own uses the other side's cluster file. */
export function besideProject(path: string, otherSide: string): ClusterPaths {
  const resolved = withOwnProject(path);
  const project = withOwnProject(otherSide).path;
  const source = sourceOf(project);
  if (source === undefined || isUrl(path) || isOurs(resolved.path)) return resolved;
  // An older checkout may predate the cluster file. Look for its source at the same relative path.
  const isMissingFile = basename(path) === basename(project) && !existsSync(path);
  const directory = isMissingFile ? dirname(path) : path;
  const relativeSource = relative(dirname(project), source);
  if (!relativeSource.startsWith('..') && existsSync(join(directory, relativeSource)))
    return { path: displayPath('.', join(directory, relativeSource)), project };
  return { path, project };
}
