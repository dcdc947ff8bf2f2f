/** Reports whether the import used each file of a source, and if not, why. */

import { existsSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { unique } from '../../core/base/util/lists.ts';
import type { ImportInput } from '../source-files/input.ts';
import type { SourceFile } from './imported.ts';
import type { PluginCatalog } from './systems.ts';

/** A map from file name to text that records which files the plugins read, such as a list of workers. */
export class TrackedTexts extends Map<string, string> {
  readonly asked = new Map<string, string>();

  override get(name: string): string | undefined {
    const text = super.get(name);
    // A script counts only if it is then installed or run.
    const isScript = text?.startsWith('#!') || /\.(sh|py)$/.test(name);
    if (text !== undefined && !isScript) this.asked.set(name, text);
    return text;
  }
}

export interface UsedFiles {
  /** Absolute paths. */
  readonly paths: readonly string[];
  /** A source file also counts as used if its base name and text match one of these entries. */
  readonly texts: readonly (readonly [path: string, text: string])[];
}

export function accountForFiles(
  input: ImportInput,
  systems: PluginCatalog,
  used: UsedFiles,
): SourceFile[] {
  const confFiles = new Set(systems.confFilesAmong(input.paths));
  const usedPaths = findUsed(input, used);
  const usedNames = new Set([...usedPaths].map((path) => basename(path)));
  const useOf = (path: string): SourceFile['use'] => {
    if (usedPaths.has(path)) return 'used';
    if (isEmpty(path)) return 'empty';
    if (usedNames.has(basename(path))) return 'other-version';
    return confFiles.has(path) ? 'left-out' : 'unread';
  };

  // If the user named a single file, omit its unused neighbours unless they are configuration files.
  const listedPaths = unique([
    ...(input.file ? [input.file, ...confFiles] : input.paths),
    ...usedPaths,
  ]);
  const files: SourceFile[] = [
    ...listedPaths.map((path) => ({ path: input.nameOf(path), use: useOf(path) })),
    ...input.skipped.map((path) => ({ path: `${input.nameOf(path)}/`, use: 'skipped' as const })),
  ];
  return files.sort((a, b) => (a.path < b.path ? -1 : 1));
}

function findUsed(input: ImportInput, { paths, texts }: UsedFiles): Set<string> {
  const byName = new Map<string, Set<string | undefined>>();
  for (const [path, text] of texts)
    byName.getOrInsertComputed(basename(path), () => new Set()).add(text);
  const equal = [...input.paths, ...input.readPaths].filter((path) =>
    byName.get(basename(path))?.has(input.text(path)),
  );
  return new Set([...unique(paths).filter((path) => input.text(path) !== undefined), ...equal]);
}

function isEmpty(path: string): boolean {
  return existsSync(path) && statSync(path).size === 0;
}
