/**
 * The output files of a command. Each is checked before the work starts, and replaces the existing file when the
 * command ends. A failed write does not stop the run, and is reported at the end.
 */

import { closeSync, openSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { QuorateError } from '../errors/quorate-error.ts';
import { type CommentSyntax, isReplaceable, recordChecksum, withChecksum } from './checksums.ts';
import { forgetInputs, isInput } from './inputs.ts';
import { readFileHead } from './marks.ts';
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

interface Output {
  readonly path: string;
  readonly syntax: CommentSyntax | undefined;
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
  syntax?: CommentSyntax,
): (content: string | Uint8Array) => void {
  checkOutput(path);
  const output: Output = { path, syntax, isStream: isStream(path), chunks: [] };
  if (!output.isStream && outputs.some((other) => isSameFile(other, path)))
    throw new QuorateError('command-line/output-twice', { path });
  outputs.push(output);
  return (content) => {
    if (output.isStream) writeStream(output, content);
    else output.chunks.push(Buffer.from(content));
  };
}

/**
 * Writes a whole file, with the checksum that lets a later command replace it.
 * @param syntax of the format's comments, if it has any
 * @throws QuorateError as {@link checkOutput}
 */
export function writeOutput(path: string, content: string | Buffer, syntax?: CommentSyntax): void {
  checkOutput(path);
  replaceFile(path, syntax && content.length > 0 ? withChecksum(String(content), syntax) : content);
  if (!syntax) recordChecksum(path);
}

/** Removes a file, unless the user has edited it. */
export function removeOutput(path: string): void {
  withWriteErrors(path, () => isReplaceable(path) && rmSync(path, { force: true }));
}

/**
 * Creates the parent folder, and checks that the file is writable and is not one of the user's files.
 * @throws QuorateError command-line/unwritable, …/output-is-input, …/not-our-file
 */
export function checkOutput(path: string): void {
  if (withWriteErrors(path, () => isStream(path))) return;
  requireReplaceable(path);
  createParentDirectory(path);
  withWriteErrors(path, () => rmSync(createTempFile(path)));
}

function requireReplaceable(path: string): void {
  if (isInput(path)) throw new QuorateError('command-line/output-is-input', { path });
  // A directory gets a clearer error from `createTempFile`.
  const isFile = statSync(path, { throwIfNoEntry: false })?.isFile();
  if (isFile && !withWriteErrors(path, () => isReplaceable(path)))
    throw new QuorateError('command-line/not-our-file', { path });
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
  return outputs.flatMap(({ path, syntax, isStream, chunks, draft, error }) => {
    // Ignore a closed pipe, as in `… | head`.
    if ((error as NodeJS.ErrnoException | undefined)?.code === 'EPIPE') return [];
    if (error !== undefined) return [unwritableError(path, error)];
    if (isStream) return [];

    const content = Buffer.concat(chunks);
    const isEmpty = draft === undefined ? content.length === 0 : readFileHead(draft) === '';
    if (isInterrupted && isEmpty) return [];

    try {
      if (draft === undefined) writeOutput(path, content, syntax);
      else withWriteErrors(path, () => commitDraft(draft, path));
      return [];
    } catch (failure) {
      return [failure as QuorateError];
    }
  });
}

function commitDraft(draft: string, path: string): void {
  // The user may have saved the file during the run.
  requireReplaceable(path);
  commitTempFile(draft, path);
  recordChecksum(path);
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
