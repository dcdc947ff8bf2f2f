/** Opens report destinations: stdout, or a file that is truncated first. */

import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileReason } from '../../errors/file-reason.ts';
import { QuorateError } from '../../errors/quorate-error.ts';
import { didYouMean } from '../../plugin/names.ts';
import { listOf } from '../../plugin/problem.ts';
import { untilLost } from '../../report/lost-output.ts';
import type { ReporterChoice } from '../flags/values.ts';

/** Finds the reporters of a command that has its own. @throws QuorateError command-line/bad-choice */
export function chosen<T>(
  choices: readonly ReporterChoice[] | undefined,
  known: ReadonlyMap<string, T>,
): { readonly make: T; readonly file: string | undefined }[] {
  return (choices ?? [{ name: 'pretty', file: undefined }]).map(({ name, file }) => {
    const make = known.get(name);
    if (make) return { make, file };
    const names = [...known.keys()];
    const parameters = { text: name, what: 'reporter', choices: listOf(names, 'or') };
    throw new QuorateError('command-line/bad-choice', parameters, didYouMean(name, names));
  });
}

/** Truncates a file and creates its folder. @throws QuorateError command-line/unwritable */
export function emptyFile(path: string): void {
  const folder = dirname(path);
  try {
    if (!existsSync(folder)) mkdirSync(folder, { recursive: true });
    writeFileSync(path, '');
  } catch (error) {
    throw new QuorateError('command-line/unwritable', { path, why: fileReason(error) });
  }
}

/** Creates a folder and its parents. @throws QuorateError command-line/unwritable */
export function makeFolder(path: string): void {
  try {
    mkdirSync(path, { recursive: true });
  } catch (error) {
    throw new QuorateError('command-line/unwritable', { path, why: fileReason(error) });
  }
}

export function writerTo(file: string | undefined): (text: string) => void {
  if (file === undefined) return (text) => process.stdout.write(text);
  emptyFile(file);
  return untilLost(file, (text) => appendFileSync(file, text));
}

/** Returns the text of a file for excerpts, or undefined. Reads each unknown file once. */
export function fileReader(
  sources: ReadonlyMap<string, string>,
): (file: string) => string | undefined {
  const known = new Map<string, string | undefined>(sources);
  return (file) => {
    if (!known.has(file)) known.set(file, textOf(file));
    return known.get(file);
  };
}

function textOf(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return undefined;
  }
}
