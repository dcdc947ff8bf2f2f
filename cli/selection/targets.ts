/** Parses the arguments of `run` into paths to load, and line numbers as in `file.yaml:42`. */

import { existsSync } from 'node:fs';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { DISK_FILES } from '../../core/scenario/load/disk-files.ts';
import { Sources } from '../../core/scenario/load/sources.ts';

const FILE_AND_LINE = /^(.+\.ya?ml):([^/\\]*)$/i;

const LINE_NUMBER = /^[1-9]\d{0,8}$/;

export interface RunTargets {
  readonly paths: readonly string[];
  /** The requested line numbers, keyed by the file's display path. */
  readonly lines: ReadonlyMap<string, readonly number[]>;
}

/** @throws QuorateError command-line/bad-line */
export function readTargets(words: readonly string[]): RunTargets {
  const paths: string[] = [];
  const lines = new Map<string, number[]>();
  const sources = new Sources(DISK_FILES, process.cwd());
  for (const word of words) {
    const [, path, line] = FILE_AND_LINE.exec(word) ?? [];
    if (path === undefined || line === undefined || existsSync(word)) {
      paths.push(word);
      continue;
    }
    if (!LINE_NUMBER.test(line)) throw new QuorateError('command-line/bad-line', { path, line });
    paths.push(path);
    const name = sources.nameOf(path);
    lines.set(name, [...(lines.get(name) ?? []), Number(line)]);
  }

  return { paths, lines };
}
