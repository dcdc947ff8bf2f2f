/**
 * The output files of a command. Each is checked before the work starts, and replaces the existing file when the
 * command ends. A failed write does not stop the run, and is reported at the end.
 */

import { closeSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { QuorateError } from '../errors/quorate-error.ts';
import { forgetInputs, isInput } from './inputs.ts';
import { hasOutputMark, readFileHead } from './marks.ts';
import {
  commitTempFile,
  createParentDirectory,
  createTempFile,
  followLinks,
  isStream,
  replaceFile,
  unwritableError,
  withWriteErrors,
} from './write-file.ts';

/** Matches the extensions of configuration and source files, which a report never has. */
const SOURCE_NAME = /\.(ya?ml|cfg|conf|properties|env|sh|py|[cm]?[jt]s)$/i;
/** Matches the start of JSON, XML or HTML. Such a file is overwritten only if it has Quorate's mark. */
const DOCUMENT = /^\s*(\{\s*"|\[\s*[{"]|<[?!a-z])/i;

export interface OutputOptions {
  /** True for a user-defined format, as from a custom reporter, whose files lack Quorate's mark. */
  readonly isCustom?: boolean;
}

interface Output {
  readonly path: string;
  readonly isStream: boolean;
  /** Output is buffered in memory, so that a killed process leaves no temporary file behind. */
  readonly chunks: Uint8Array[];
  /** Streams only. Kept open between writes, because closing it would send EOF to a pipe's reader. */
  descriptor?: number;
  /** The temporary file that other threads append to. */
  draft?: string;
  error?: unknown;
}

let outputs: Output[] = [];

/**
 * Returns a function that appends to the file and never throws.
 * @throws QuorateError command-line/unwritable, …/output-is-input, …/not-our-file, …/output-twice
 */
export function openOutput(
  path: string,
  options: OutputOptions = {},
): (content: string | Uint8Array) => void {
  checkOutput(path, options);
  const output: Output = { path, isStream: isStream(path), chunks: [] };
  if (!output.isStream && outputs.some((other) => isSameFile(other, path)))
    throw new QuorateError('command-line/output-twice', { path });
  outputs.push(output);
  return (content) => {
    if (output.isStream) writeStream(output, content);
    else output.chunks.push(Buffer.from(content));
  };
}

/** Writes a whole file at once. @throws QuorateError as {@link checkOutput} */
export function writeOutput(path: string, content: string | Uint8Array): void {
  checkOutput(path);
  replaceFile(path, content);
}

/**
 * Creates the parent folder, and checks that the file is writable and is not one of the user's files.
 * @throws QuorateError command-line/unwritable, …/output-is-input, …/not-our-file
 */
export function checkOutput(path: string, { isCustom = false }: OutputOptions = {}): void {
  if (withWriteErrors(path, () => isStream(path))) return;
  if (isInput(path)) throw new QuorateError('command-line/output-is-input', { path });
  const head = readFileHead(path);
  const looksLikeUserFile = isCustom
    ? SOURCE_NAME.test(path) && !/\.ya?ml$/i.test(path)
    : SOURCE_NAME.test(path) || DOCUMENT.test(head);
  if (looksLikeUserFile && head !== '' && !hasOutputMark(head))
    throw new QuorateError('command-line/not-our-file', { path });
  createParentDirectory(path);
  withWriteErrors(path, () => rmSync(createTempFile(path)));
}

/** Returns the file that other threads must append to in order to write to the open output `path`. */
export function pathForAppending(path: string): string {
  const output = outputs.find((other) => other.path === path);
  if (!output || output.isStream) return path;
  if (!process.listeners('exit').includes(discardOutputs)) process.on('exit', discardOutputs);
  output.draft ??= withWriteErrors(path, () => createTempFile(path));
  return output.draft;
}

/** Records that another thread failed to append to the output `path`. */
export function failOutput(path: string, error: unknown): void {
  const output = outputs.find((other) => other.path === path);
  if (output) output.error ??= error;
}

/** Moves all outputs into place, and returns the errors. If interrupted, skips empty outputs. */
export function commitOutputs(isInterrupted: boolean): QuorateError[] {
  return outputs.flatMap(({ path, isStream, chunks, draft, error }) => {
    // Ignore a closed pipe, as in `… | head`.
    if ((error as NodeJS.ErrnoException | undefined)?.code === 'EPIPE') return [];
    if (error !== undefined) return [unwritableError(path, error)];
    if (isStream) return [];

    const content = Buffer.concat(chunks);
    const isEmpty = draft === undefined ? content.length === 0 : readFileHead(draft) === '';
    if (isInterrupted && isEmpty) return [];

    try {
      if (draft === undefined) replaceFile(path, content);
      else withWriteErrors(path, () => commitTempFile(draft, path));
      return [];
    } catch (failure) {
      return [failure as QuorateError];
    }
  });
}

/** Closes all outputs, and drops those that were not committed. */
export function discardOutputs(): void {
  for (const { descriptor, draft } of outputs) {
    if (descriptor !== undefined) closeSync(descriptor);
    if (draft !== undefined) rmSync(draft, { force: true });
  }
  outputs = [];
  forgetInputs();
}

function isSameFile(output: Output, path: string): boolean {
  return !output.isStream && followLinks(output.path) === followLinks(path);
}

function writeStream(output: Output, content: string | Uint8Array): void {
  if (output.error !== undefined) return;
  try {
    // Write through `process.stdout` and `process.stderr`, which may be sockets that cannot be opened by path.
    if (resolve(output.path) === '/dev/stdout') process.stdout.write(content);
    else if (resolve(output.path) === '/dev/stderr') process.stderr.write(content);
    else {
      output.descriptor ??= openSync(output.path, 'a');
      writeFileSync(output.descriptor, content);
    }
  } catch (error) {
    output.error = error;
  }
}
