/**
 * Store files and recovered edits. Both are stored as JSON lines (`[row, cells]`), so that `hdfs dfs -cat`
 * can show them. The real HBase uses the HFile and WAL formats.
 */

import { JavaException } from '../../../core/java/index.ts';
import type { HBaseFileSystem } from '../fs/hbase-file-system.ts';
import { fileName } from '../fs/layout.ts';
import { followLink, linkTarget } from '../fs/store-file-link.ts';
import type { Bytes } from '../protocols/bytes.ts';
import type { StoredCell } from './row-table.ts';

const CORRUPT_HFILE = 'org.apache.hadoop.hbase.io.hfile.CorruptHFileException';

export type RowCells = readonly [row: Bytes, cells: readonly StoredCell[]];

/** One edit of a region in a write-ahead log. */
export interface WalEntry {
  readonly region: string;
  readonly table: string;
  readonly seq: number;
  readonly rows: readonly RowCells[];
  /** Families that are replicated; none for most tables. */
  readonly scopes?: readonly Bytes[];
  /** The clusters that the edit has already been replicated through. */
  readonly clusters?: readonly string[];
}

export interface StoreFile {
  readonly name: string;
  readonly bytes: number;
  readonly maxSeq: number;
}

interface Header {
  readonly maxSeq: number;
}

/** Writes to `.tmp` and then renames, so that a store file is never seen incomplete. */
export async function writeStoreFile(
  fs: HBaseFileSystem,
  folder: string,
  name: string,
  maxSeq: number,
  rows: readonly RowCells[],
): Promise<StoreFile> {
  const header: Header = { maxSeq };
  const text = [header, ...rows].map((line) => `${JSON.stringify(line)}\n`).join('');
  const slash = folder.lastIndexOf('/');
  const temporary = `${folder.slice(0, slash)}/.tmp${folder.slice(slash)}/${name}`;
  await fs.write(temporary, text);
  await fs.move(temporary, `${folder}/${name}`);
  return { name, bytes: text.length, maxSeq };
}

export async function readStoreFile(
  fs: HBaseFileSystem,
  folder: string,
  name: string,
): Promise<{ readonly file: StoreFile; readonly rows: readonly RowCells[] }> {
  const link = linkTarget(name);
  const path = link ? await followLink(fs, link, fileName(folder)) : `${folder}/${name}`;
  const [first = '{"maxSeq":0}', ...lines] = await fs.lines(path);
  const maxSeq = (parseLine(first) as Partial<Header> | undefined)?.maxSeq;
  const rows = lines.map(parseLine);
  if (maxSeq === undefined || !rows.every(Array.isArray))
    throw new JavaException(CORRUPT_HFILE, `Problem reading HFile Trailer from file ${path}`);
  const bytes = lines.reduce((sum, line) => sum + line.length + 1, first.length + 1);
  return { file: { name, bytes, maxSeq }, rows: rows as unknown as RowCells[] };
}

/** Reads WAL entries. Ignores a partial last line, which a crashed writer never acknowledged. */
export async function readEdits(fs: HBaseFileSystem, path: string): Promise<readonly WalEntry[]> {
  const entries = (await fs.lines(path)).map(parseLine) as (WalEntry | undefined)[];
  if (entries.every((entry): entry is WalEntry => Array.isArray(entry?.rows))) return entries;
  throw new JavaException('java.io.IOException', `Cannot get log reader for ${path}`);
}

/** Returns undefined if the line is corrupt. */
function parseLine(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
