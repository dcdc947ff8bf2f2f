/**
 * Picks what a power failure leaves of the unsynced writes of one file, under the rules of ext4 or POSIX.
 *
 * The kernel writes pages in any order, and each holds the writes up to some moment. The size is no part of them: it
 * is in the journal, like the blocks that a write has added to the file. So with the journal committed up to
 * `committedUs`:
 * - A truncation survives exactly if it was committed.
 * - A page that was overwritten may survive, whenever that was. One that needed a new block needs the commit too.
 * - ext4 writes appended data in order, so a prefix of it survives. Under POSIX, any of its pages may.
 * - The size is one that the file has had up to the commit. If the data ends before it, the rest reads as zeros.
 *   ext4 logs the size when a write-back starts, so a commit that overtakes the write-back leaves such zeros.
 *
 *     write a record to page 5, write its header to page 0, power loss  ->  none, either or both
 */

import type { FileSystemRules } from '../../../../core/result/result.ts';
import type { FileWrite } from '../../../../core/simulator/host/disk/content.ts';
import { SECTOR_BYTES } from '../../../../core/simulator/host/disk/volatile-file.ts';
import { type Extent, PAGE_BYTES, wholePages } from './extents.ts';

/** Picks a number from 0 to its argument. */
export type Draw = (max: number) => number;

export interface UnsyncedWrite {
  readonly write: FileWrite;
  readonly atUs: number;
  /** The pages that had no data before. */
  readonly newPages: readonly Extent[];
  /** Whether it has changed the size or added a page. */
  readonly changesLayout: boolean;
  /** The pages that a write with `O_SYNC` has made durable since. That syncs no others. */
  readonly syncedPages: readonly Extent[];
  /** When `auto_da_alloc` began to write it back. */
  readonly flushedUs?: number;
}

export interface Survival {
  readonly committedUs: number;
  readonly fileSystem: FileSystemRules;
  /**
   * `least` keeps no data. `disorder` is the outcome that most often breaks a recovery: of the overwritten pages only
   * the last, and the whole size with half of the appended data.
   */
  readonly choice: 'least' | 'disorder' | Draw;
}

type Data = Extract<FileWrite, { kind: 'data' }>;
type Resize = Extract<FileWrite, { kind: 'size' }>;

/** The part of a write that lies in one page. */
interface Piece extends Data {
  readonly isSynced: boolean;
  readonly mayGrowFile: boolean;
  /** Whether ext4 has committed a size that covers it, even if its data is lost. */
  readonly isSizeCommitted: boolean;
}

/** Returns the writes that lead from the content on disk to the one after the power failure. */
export function survivingWrites(
  unsynced: readonly UnsyncedWrite[],
  sizeOnDisk: number,
  { committedUs, fileSystem, choice }: Survival,
): FileWrite[] {
  const candidates = candidatesOf(unsynced, sizeOnDisk, committedUs);
  const resizeIndex = candidates.findLastIndex(({ kind }) => kind === 'size');
  const lastResize = candidates[resizeIndex];
  const sinceResize = candidates.slice(resizeIndex + 1).filter(isPiece);
  const initialSize = lastResize?.kind === 'size' ? lastResize.size : sizeOnDisk;
  const sizes = possibleSizes(sinceResize, initialSize, fileSystem);

  const isAtRisk = (write: Resize | Piece): write is Piece => isPiece(write) && !write.isSynced;
  const appended = new Set(
    fileSystem === 'ext4' ? appendedPieces(sinceResize.filter(isAtRisk), sizes[0]!) : [],
  );
  const overwritten = candidates.filter(isAtRisk).filter((piece) => !appended.has(piece));
  const lengths = new Map(pickSurvivors(overwritten, [...appended], choice));

  const kept = candidates.flatMap<Resize | Piece>((write) => {
    if (!isAtRisk(write)) return write;
    const length = lengths.get(write);
    return length ? { ...write, bytes: write.bytes.subarray(0, length) } : [];
  });
  const dataEnd = kept.filter(isPiece).reduce((end, piece) => Math.max(end, endOf(piece)), 0);
  return [...kept, { kind: 'size', size: pickSize(sizes, dataEnd, choice) }];
}

/** What can reach the disk at all, in order: all that was committed, and then what goes to a block that is there. */
function candidatesOf(
  unsynced: readonly UnsyncedWrite[],
  sizeOnDisk: number,
  committedUs: number,
): (Resize | Piece)[] {
  const pagesWithoutBlock = new Set<number>();
  let size = sizeOnDisk;

  return unsynced.flatMap<Resize | Piece>((unsyncedWrite) => {
    const { write, atUs, newPages } = unsyncedWrite;
    const sizeBefore = size;
    size = write.kind === 'size' ? write.size : Math.max(size, endOf(write));

    const isCommitted = atUs <= committedUs;
    if (write.kind === 'size' && isCommitted) return write;
    // A truncation clears the rest of its last page, which may reach the disk without the new size.
    const data = write.kind === 'data' ? write : zerosAfter(write.size, sizeBefore);
    const pieces = piecesOf(data, unsyncedWrite, committedUs);
    if (isCommitted) return pieces;

    for (const piece of pieces) if (liesIn(piece, newPages)) pagesWithoutBlock.add(pageOf(piece));
    return pieces.filter((piece) => !pagesWithoutBlock.has(pageOf(piece)));
  });
}

function zerosAfter(offset: number, sizeBefore: number): Data {
  const end = Math.min(sizeBefore, wholePages({ start: 0, end: offset }).end);
  return { kind: 'data', offset, bytes: new Uint8Array(Math.max(0, end - offset)) };
}

/**
 * In ascending order. The first is the least that is guaranteed. If an unsynced write has already extended the file, ext4
 * does not store the size for a later synced write to an old block. POSIX promises that it does.
 */
function possibleSizes(
  pieces: readonly Piece[],
  initialSize: number,
  fileSystem: FileSystemRules,
): number[] {
  const growing = pieces.filter(({ mayGrowFile }) => mayGrowFile);
  const covered =
    fileSystem === 'ext4'
      ? growing.filter(({ isSynced, isSizeCommitted }) => isSynced || isSizeCommitted)
      : pieces.filter(({ isSynced }) => isSynced);

  const sizes = [covered.reduce((size, piece) => Math.max(size, endOf(piece)), initialSize)];
  for (const piece of growing) if (endOf(piece) > sizes.at(-1)!) sizes.push(endOf(piece));
  return sizes;
}

/** The pieces in the pages that the file has grown into. A page is written whole, so its overwrites are among them. */
function appendedPieces(pieces: readonly Piece[], leastSize: number): Piece[] {
  const grownPages = new Set(pieces.filter((piece) => endOf(piece) > leastSize).map(pageOf));
  return pieces.filter((piece) => grownPages.has(pageOf(piece)));
}

/** A piece, and how many of its bytes survive. */
type Survivor = readonly [piece: Piece, length: number];

function pickSurvivors(
  overwritten: readonly Piece[],
  appended: readonly Piece[],
  choice: Survival['choice'],
): Survivor[] {
  if (choice === 'least') return [];
  if (choice === 'disorder')
    return [...lastPageOf(overwritten), ...prefixOf(appended, bytesIn(appended) >> 1)];
  return [...drawPages(overwritten, choice), ...drawPrefix(appended, choice)];
}

function lastPageOf(pieces: readonly Piece[]): Survivor[] {
  return pieces.filter((piece) => pageOf(piece) === pageOf(pieces.at(-1)!)).map(whole);
}

function drawPages(pieces: readonly Piece[], draw: Draw): Survivor[] {
  const byPage = new Map<number, Piece[]>();
  for (const piece of pieces) byPage.getOrInsertComputed(pageOf(piece), () => []).push(piece);
  return [...byPage.values()].flatMap((piecesOfPage) => drawPrefix(piecesOfPage, draw));
}

/** One time in four, the disk was just writing the next piece. */
function drawPrefix(pieces: readonly Piece[], draw: Draw): Survivor[] {
  const count = draw(pieces.length);
  const next = pieces[count];
  const partBytes = next && draw(3) === 0 ? draw(next.bytes.length) : 0;
  return prefixOf(pieces, bytesIn(pieces.slice(0, count)) + partBytes);
}

/** At most this many bytes. A disk writes a sector whole, so a piece is only cut between two. */
function prefixOf(pieces: readonly Piece[], maxBytes: number): Survivor[] {
  const survivors: Survivor[] = [];
  let remainingBytes = maxBytes;
  for (const piece of pieces) {
    if (piece.bytes.length > remainingBytes) {
      const overhang = (piece.offset + remainingBytes) % SECTOR_BYTES;
      return [...survivors, [piece, Math.max(0, remainingBytes - overhang)]];
    }
    survivors.push(whole(piece));
    remainingBytes -= piece.bytes.length;
  }
  return survivors;
}

/** A drawn file ends with its data, at its latest size, or at any of them. */
function pickSize(sizes: readonly number[], dataEnd: number, choice: Survival['choice']): number {
  const [least, latest] = [sizes[0]!, sizes.at(-1)!];
  if (choice === 'least') return least;
  if (choice === 'disorder') return latest;

  const withData = Math.min(latest, Math.max(least, dataEnd));
  return [withData, latest, sizes[choice(sizes.length - 1)]!][choice(2)]!;
}

function piecesOf(
  { offset, bytes }: Data,
  { syncedPages, changesLayout, atUs, flushedUs }: UnsyncedWrite,
  committedUs: number,
): Piece[] {
  const mayGrowFile = changesLayout && atUs <= committedUs;
  const isSizeCommitted = flushedUs !== undefined && flushedUs <= committedUs;

  const pieces: Piece[] = [];
  for (let start = 0; start < bytes.length;) {
    const end = start + PAGE_BYTES - ((offset + start) % PAGE_BYTES);
    const data = {
      kind: 'data',
      offset: offset + start,
      bytes: bytes.subarray(start, end),
    } as const;
    const isSynced = liesIn(data, syncedPages);
    pieces.push({ ...data, isSynced, mayGrowFile, isSizeCommitted });
    start = end;
  }
  return pieces;
}

function liesIn({ offset }: Data, pages: readonly Extent[]): boolean {
  return pages.some(({ start, end }) => offset >= start && offset < end);
}

function isPiece(write: Resize | Piece): write is Piece {
  return write.kind === 'data';
}

function whole(piece: Piece): Survivor {
  return [piece, piece.bytes.length];
}

function pageOf({ offset }: Piece): number {
  return Math.floor(offset / PAGE_BYTES);
}

function endOf({ offset, bytes }: Data): number {
  return offset + bytes.length;
}

function bytesIn(pieces: readonly Piece[]): number {
  return pieces.reduce((sum, { bytes }) => sum + bytes.length, 0);
}
