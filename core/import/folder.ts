/** The files of the folder for `init --conf`, also those that no plugin knows. */

import { statSync } from 'node:fs';
import { basename, isAbsolute, relative, resolve, sep } from 'node:path';
import { listOf } from '../plugin/problem.ts';
import { DISK } from '../scenario/load/disk-files.ts';
import type { ConfLayer } from './cluster-file.ts';

/** Configuration files are smaller, in bytes. */
const LARGEST = 1_000_000;

export class ConfFolder {
  /** Name -> texts with their paths. Each text is there once. */
  private readonly files = new Map<string, Map<string, string>>();

  constructor(private readonly folder: string) {
    const path = resolve(folder);
    if (DISK.kindOf(path) !== 'folder') return;
    const decoder = new TextDecoder();
    for (const file of [...DISK.below(path)].sort()) {
      if (statSync(file).size > LARGEST) continue;
      const known = this.files.get(basename(file)) ?? new Map();
      this.files.set(basename(file), known.set(decoder.decode(DISK.read(file)), file));
    }
  }

  /** Name -> text; of several, the longest, which says most. */
  get texts(): ReadonlyMap<string, string> {
    return new Map([...this.files].map(([name, texts]) => [name, longest(texts.keys())]));
  }

  /** Path -> text, for the files of a name. */
  copiesOf(name: string): readonly (readonly [path: string, text: string])[] {
    return [...(this.files.get(name) ?? [])].map(([text, path]) => [path, text]);
  }

  /** The folder; or one file of each name, if a tool wrote different ones for each daemon. */
  layer(into: string, known: readonly string[]): ConfLayer {
    const own = [...this.files].filter(([name]) => known.includes(name));
    const several = own.filter(([, texts]) => texts.size > 1).map(([name]) => name);
    if (several.length === 0) return pathFrom(into, this.folder);
    const paths = own.map(([name, texts]) => [
      name,
      pathFrom(into, texts.get(longest(texts.keys()))!),
    ]);
    const why = `The folder has several different ${listOf(several)}. These are the longest.`;
    return { why, conf: Object.fromEntries(paths) };
  }
}

function longest(texts: Iterable<string>): string {
  return [...texts].reduce((best, text) => (text.length > best.length ? text : best));
}

/** Relative, so that the project can move with the files. */
function pathFrom(into: string, target: string): string {
  const path = relative(into, resolve(target)).split(sep).join('/');
  return path.startsWith('..') || isAbsolute(path) ? path : `./${path}`;
}
