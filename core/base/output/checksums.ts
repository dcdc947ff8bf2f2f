/**
 * Tells whether a file is still as Quorate wrote it. A format with comments carries its own checksum, which survives a
 * clone or a download. Any other has it in `.quorate/` beside the file, since a cache may be missing or start empty.
 */

import { createHash } from 'node:crypto';
import {
  closeSync,
  mkdirSync,
  openSync,
  readFileSync,
  readSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isInput } from './inputs.ts';
import { hasReportMark, readFileHead } from './marks.ts';
import { followLinks, isStream } from './write-file.ts';

export const RECORD_DIRECTORY = '.quorate';

const LABEL = 'Quorate may replace this file until you edit it. Checksum: ';
const CHECKSUM_DIGITS = 16;
const CHUNK_BYTES = 1 << 20;

const APPEND_COMMENT = {
  hash: (text: string, comment: string) => `${text}# ${comment}\n`,
  markup: (text: string, comment: string) => `${text}\n<!-- ${comment} -->\n`,
  // JSON Schema defines this key, so even a strict validator accepts it in a schema.
  json: (text: string, comment: string) =>
    text.replace(/\n\}\n$/, `,\n  "$$comment": "${comment}"\n}\n`),
};

export type CommentSyntax = keyof typeof APPEND_COMMENT;

/** Whether no work can be lost: the file is missing, empty, an unchanged output, or a report of an earlier release. */
export function isReplaceable(path: string): boolean {
  const status = statSync(path, { throwIfNoEntry: false });
  if (!status) return true;
  if (!status.isFile() || isInput(path)) return false;

  const recorded = readFileHead(recordPath(path));
  if (recorded !== '' && recorded === checksumOfFile(path)) return true;

  const text = readFileSync(path, 'utf8');
  if (text.includes(LABEL)) return matchesOwnChecksum(text);
  return text.trim() === '' || (recorded === '' && hasReportMark(readFileHead(path)));
}

export function withChecksum(text: string, syntax: CommentSyntax): string {
  const append = APPEND_COMMENT[syntax];
  return append(text, LABEL + checksumOf([append(text, LABEL)]));
}

function matchesOwnChecksum(text: string): boolean {
  // A report may quote a finding, so only the last checksum is the file's own.
  const start = text.lastIndexOf(LABEL) + LABEL.length;
  const end = start + CHECKSUM_DIGITS;
  return text.slice(start, end) === checksumOf([text.slice(0, start), text.slice(end)]);
}

/** For a file whose format has no comments. */
export function recordChecksum(path: string): void {
  changeRecord(path, (record) => {
    const isNew = mkdirSync(dirname(record), { recursive: true }) !== undefined;
    if (isNew) writeFileSync(join(dirname(record), '.gitignore'), '*\n');
    writeFileSync(record, checksumOfFile(path));
  });
}

export function forgetChecksum(path: string): void {
  changeRecord(path, rmSync);
}

function changeRecord(path: string, change: (record: string) => void): void {
  try {
    if (!isStream(path)) change(recordPath(path));
  } catch {
    // The output itself is complete. At worst, the next command refuses to replace it.
  }
}

/** Each file has its own record, because shards write to one directory at the same time. */
function recordPath(path: string): string {
  const file = followLinks(path);
  return join(dirname(file), RECORD_DIRECTORY, `${basename(file)}.checksum`);
}

/** Ignores carriage returns, which Git may add at a checkout. */
export function checksumOf(parts: Iterable<string>): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(part.replaceAll('\r', ''));
  return hash.digest('hex').slice(0, CHECKSUM_DIGITS);
}

export function checksumOfFile(path: string): string {
  return checksumOf(readInParts(path));
}

/** A trace can be larger than the longest string. */
function* readInParts(path: string): Generator<string> {
  const descriptor = openSync(path, 'r');
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  const chunk = Buffer.alloc(CHUNK_BYTES);
  try {
    for (let size = readSync(descriptor, chunk); size > 0; size = readSync(descriptor, chunk))
      yield decoder.decode(chunk.subarray(0, size), { stream: true });
  } finally {
    closeSync(descriptor);
  }
}
