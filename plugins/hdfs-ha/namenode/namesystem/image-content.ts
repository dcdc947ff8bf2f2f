/** A compact stand-in for `FSImageFormat`. Equal namespaces encode to equal bytes. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import type { INode } from '../blocks/block-info.ts';
import { DataInput, type DataOutput } from '../ops/data-stream.ts';
import { blockField, permissionStatus, tokenFields, xattrList } from '../ops/edit-op.ts';
import {
  type Field,
  flag,
  int,
  list,
  long,
  nullable,
  type StructOf,
  short,
  struct,
  text,
  type ValueOf,
} from '../ops/field.ts';
import { pathOf, permissionsOf } from './inode.ts';

/** Starts with the same letters as `FSImageUtil.MAGIC_HEADER`. */
export const MAGIC = 'HDFSIMG1';

const header = {
  magic: text,
  stamp: long,
  lastBlockId: long,
  lastInodeId: long,
  rootMtime: long,
  rootPermissions: permissionStatus,
  inodes: int,
};

const file = {
  atime: long,
  replication: short,
  blockSize: long,
  blocks: list(blockField),
  writer: nullable(struct({ clientName: text, clientMachine: text })),
};

const inode = { id: long, path: text, mtime: long, permissions: permissionStatus, isFile: flag };

export const headerField = struct(header);
export const fileField = struct(file);
export const inodeField = struct(inode);

export function inodeRecord(node: INode): StructOf<typeof inode> {
  const { id, mtime, kind } = node;
  return {
    id,
    path: pathOf(node),
    mtime,
    permissions: permissionsOf(node),
    isFile: kind === 'file',
  };
}

const quota = struct({ path: text, names: long, space: long });
/** An inode in a snapshot, with the path that clients use. Parents come first. */
const snapshotEntry = struct({ inode: inodeField, file: nullable(fileField) });
const snapshot = struct({ name: text, entries: list(snapshotEntry) });
const snapshottable = struct({ path: text, snapshots: list(snapshot) });
/** The attributes of a current inode, or of an inode in a snapshot. */
const attributes = struct({ path: text, storagePolicy: short, xattrs: xattrList });

/** The sections after the inodes. Trailing empty sections are omitted, so that older images stay valid. */
const TAIL = {
  quotas: list(quota),
  snapshots: list(snapshottable),
  attributes: list(attributes),
  /** Erasure coding state: one entry, or no entry if erasure coding was never used or configured. */
  erasure: list(struct({ lastGroupId: long, enabled: list(short) })),
  tokens: list(struct({ ...tokenFields, expiryMs: long })),
  /** One entry while a rolling upgrade runs. */
  upgrades: list(struct({ startMs: long })),
};

export type ImageTail = StructOf<typeof TAIL>;
export type SnapshotEntry = ValueOf<typeof snapshotEntry>;

export function writeTail(out: DataOutput, tail: ImageTail): void {
  const names = Object.keys(TAIL) as (keyof ImageTail)[];
  const last = names.findLastIndex((name) => tail[name].length > 0);
  for (const name of names.slice(0, last + 1)) {
    (TAIL[name] as Field<readonly unknown[]>).write(out, tail[name]);
  }
}

function readTail(input: DataInput): ImageTail {
  const lists = Object.entries(TAIL).map(([name, field]) => [
    name,
    input.ended ? [] : field.read(input),
  ]);
  return Object.fromEntries(lists) as ImageTail;
}

export type ImageFile = StructOf<typeof file>;

export interface ImageInode extends StructOf<typeof inode> {
  /** Undefined for a directory. */
  readonly file: ImageFile | undefined;
}

export interface ImageContent {
  readonly header: StructOf<typeof header>;
  /** All inodes except the root; parents come before their children. */
  readonly inodes: Iterable<ImageInode>;
  /** Reads the sections after the inodes. Call it only after iterating over all `inodes`. */
  tail(): ImageTail;
}

/** @throws IOException if the bytes are not a valid image */
export function decodeImage(bytes: Uint8Array): ImageContent {
  const input = new DataInput(bytes);
  let tail: ImageTail | undefined;
  const start = headerField.read(input);
  if (start.magic !== MAGIC) throw ioError('Unrecognized file format');
  return {
    header: start,
    inodes: inodesOf(input, start.inodes),
    tail() {
      tail ??= readTail(input);
      return tail;
    },
  };
}

function* inodesOf(input: DataInput, count: number): Generator<ImageInode> {
  for (let left = count; left > 0; left -= 1) {
    const inode = inodeField.read(input);
    yield { ...inode, file: inode.isFile ? fileField.read(input) : undefined };
  }
}
