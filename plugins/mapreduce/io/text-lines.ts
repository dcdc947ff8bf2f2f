/** `TextInputFormat` and `TextOutputFormat`: the lines of a split, and a line for each output pair. */

import { joinBytes } from '../../hadoop-common/api.ts';
import type { InputRead, TaskContext } from '../jobs/job-type.ts';
import type { Pair } from './i-file.ts';
import { type FileRange, hdfsUriPath } from './split.ts';

/** An open file, such as `DFSInputStream`. */
interface TextFile {
  readonly length: number;
  read(offset: number, length: number): Promise<Uint8Array>;
}

const FURTHER_BYTES = 65_536;
const NEWLINE = 10;
const RETURN = 13;

/** Reads a split's lines as its input records. */
export async function readTextSplit(
  { fs }: TaskContext,
  range: FileRange | undefined,
): Promise<InputRead<string>> {
  if (!range) return { records: [], bytes: 0 };
  const { lines, bytes } = await readLines(await fs.open(hdfsUriPath(range.path)), range);
  return { records: lines, bytes };
}

/**
 * Reads the lines that begin in the range or directly after it. Unless the range starts the file, its
 * first line belongs to the previous split. Lines end with `\n`, `\r` or both.
 */
export async function readLines(file: TextFile, range: FileRange) {
  const { start, length } = range;
  let bytes = await file.read(start, length);
  let end = endOfLine(bytes, length);
  while (end === undefined && start + bytes.length < file.length) {
    bytes = joinBytes([bytes, await file.read(start + bytes.length, FURTHER_BYTES)]);
    end = endOfLine(bytes, length);
  }

  // Like Hadoop, replaces invalid UTF-8 and strips a byte order mark only at the start of the file.
  const decoder = new TextDecoder('utf-8', { ignoreBOM: start > 0 });
  const text = decoder.decode(bytes.subarray(0, end ?? bytes.length));
  const lines = text.split(/\r\n|\n|\r/);
  if (lines.at(-1) === '') lines.pop();
  return { lines: start > 0 ? lines.slice(1) : lines, bytes: end ?? bytes.length };
}

/** The offset after the first line end at or after `from`; undefined if more bytes are needed. */
function endOfLine(bytes: Uint8Array, from: number): number | undefined {
  for (let at = from; at < bytes.length; at++) {
    if (bytes[at] === NEWLINE) return at + 1;
    if (bytes[at] !== RETURN) continue;
    if (at + 1 === bytes.length) return undefined;
    return bytes[at + 1] === NEWLINE ? at + 2 : at + 1;
  }
  return undefined;
}

/** A line for each key and value, with a tab between them. */
export function textOutput(pairs: readonly Pair<unknown, unknown>[]): Uint8Array {
  return new TextEncoder().encode(pairs.map(([key, value]) => `${key}\t${value}\n`).join(''));
}
