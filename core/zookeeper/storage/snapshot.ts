/**
 * The snapshot format: sessions, ACLs, and all nodes depth first. Files add a header, a checksum and
 * the digest of the tree.
 */

import { JuteError, JuteReader, JuteWriter } from '../protocol/jute.ts';
import { type Acl, acls, OPEN_ACL, StatPersisted } from '../protocol/records.ts';
import { adler32 } from '../tree/checksum.ts';
import { DataTree } from '../tree/data-tree.ts';
import { DIGEST_VERSION } from '../tree/digest.ts';
import type { SnapshotDigest } from '../tree/digest-check.ts';
import { ZNode } from '../tree/node.ts';
import { parentOf } from '../tree/path.ts';

const MAGIC = 0x5a4b534e; // ZKSN
const VERSION = 2;
/** The reserved id of the ACL `world:anyone:cdrwa`, which is not stored. */
const OPEN_ACL_ID = -1n;

export const NO_ROOT_MESSAGE = 'Invalid Datatree, without a root';

export interface Snapshot {
  readonly tree: DataTree;
  /** Session time-outs in ms, keyed by session id. */
  readonly sessions: Map<bigint, number>;
  /** The tree digest after the last transaction (0 if none). Absent from snapshots sent over the network. */
  readonly digest?: SnapshotDigest;
}

/** Writes a snapshot without header and checksum, as it is sent after a SNAP packet. */
export function writeSnapshotBody(output: JuteWriter, snapshot: Snapshot): void {
  output.int(snapshot.sessions.size);
  for (const [id, timeoutMs] of snapshot.sessions) {
    output.long(id);
    output.int(timeoutMs);
  }

  const aclIds = writeAcls(output, snapshot.tree);
  eachNode(snapshot.tree, (path, { data, acl, stat }) => {
    output.string(path);
    output.buffer(data);
    output.long(aclIds.get(acl)!);
    StatPersisted.write(output, stat);
  });
  output.string('/');
}

/** Visits the nodes depth first. */
function eachNode(tree: DataTree, visit: (path: string, node: ZNode) => void, path = ''): void {
  const node = tree.get(path);
  if (node === undefined) return;
  visit(path, node);
  for (const name of node.children()) eachNode(tree, visit, `${path}/${name}`);
}

/** Writes the distinct ACLs of a tree, numbered from 1. @returns the number of each node's ACL */
function writeAcls(output: JuteWriter, tree: DataTree): Map<readonly Acl[], bigint> {
  const ids = new Map<readonly Acl[], bigint>();
  const idsByContent = new Map([[OPEN_ACL_KEY, OPEN_ACL_ID]]);
  const distinct: (readonly Acl[])[] = [];
  eachNode(tree, (_path, { acl }) => {
    if (ids.has(acl)) return;
    const key = JSON.stringify(acl.map((entry) => [entry.perms, entry.scheme, entry.id]));
    if (!idsByContent.has(key)) idsByContent.set(key, BigInt(distinct.push(acl)));
    ids.set(acl, idsByContent.get(key)!);
  });

  output.vector(distinct, (_, acl) => {
    output.long(ids.get(acl)!);
    acls.write(output, acl);
  });
  return ids;
}

const OPEN_ACL_KEY = JSON.stringify([[31, 'world', 'anyone']]);

/** @throws JuteError; JuteUnderflow if more data is needed */
export function readSnapshotBody(input: JuteReader): Snapshot {
  const sessions = new Map<bigint, number>();
  for (let count = input.int(); count > 0; count--) sessions.set(input.long(), input.int());
  const lists = new Map<bigint, readonly Acl[]>([[OPEN_ACL_ID, OPEN_ACL]]);
  for (let count = input.int(); count > 0; count--) lists.set(input.long(), acls.read(input) ?? []);

  const tree = new DataTree();
  for (let path = input.presentText(); path !== '/'; path = input.presentText()) {
    if (path !== '' && tree.get(parentOf(path)) === undefined) {
      throw new JuteError(
        `Invalid Datatree, unable to find parent ${parentOf(path)} of path ${path}`,
      );
    }
    const data = input.buffer();
    const acl = lists.get(input.long()) ?? OPEN_ACL;
    tree.restore(path, new ZNode(data, acl, StatPersisted.read(input)));
  }
  if (tree.get('') === undefined) throw new JuteError(NO_ROOT_MESSAGE);

  tree.quotas.setUp();
  return { tree, sessions };
}

/** Encodes a snapshot file. The result is a view of a new buffer that may be larger than the view. */
export function encodeSnapshotFile(snapshot: Snapshot): Uint8Array {
  const output = new JuteWriter(8192);
  output.int(MAGIC);
  output.int(VERSION);
  output.long(-1n);
  writeSnapshotBody(output, snapshot);
  const sealed = seal(output);
  const { digestZxid, digest } = snapshot.tree;
  output.long(digestZxid);
  output.int(DIGEST_VERSION);
  output.longNumber(digestZxid === 0n ? 0 : digest);
  seal(output, sealed);
  return output.written();
}

/** The checksum of the first `length` bytes, from which the next checksum continues. */
interface PrefixChecksum {
  readonly length: number;
  readonly checksum: number;
}

/** Writes the checksum of all data so far, and the end mark of a complete file. */
function seal(output: JuteWriter, before?: PrefixChecksum): PrefixChecksum {
  const { length } = output;
  const checksum = adler32(output.written().subarray(before?.length ?? 0), before?.checksum);
  output.longNumber(checksum);
  output.string('/');
  return { length, checksum };
}

/** Decodes a snapshot file. The caller passes `zxid`, which only the file name records. @throws JuteError */
export function decodeSnapshotFile(
  bytes: Uint8Array,
  zxid: bigint,
  maxFieldBytes?: number,
): Snapshot {
  const input = new JuteReader(bytes, 0, maxFieldBytes);
  const snapshot = readUnsealed(input);
  checkSeal(input, bytes);
  snapshot.tree.lastProcessedZxid = zxid;
  // The file has no digest if it was written before ZooKeeper 3.6 or with `digest.enabled=false`.
  if (input.remaining === 0) return snapshot;

  const digest = readDigest(input);
  checkSeal(input, bytes);
  return { ...snapshot, digest };
}

/** Reads a snapshot file without verifying its checksum. @throws JuteError */
export function readUnsealed(input: JuteReader): Snapshot {
  const magic = input.int();
  if (magic !== MAGIC) throw new JuteError(`mismatching magic headers ${magic} !=  ${MAGIC}`);
  input.int();
  input.long();
  return readSnapshotBody(input);
}

/** Reads the digest of a snapshot. Skips a version 1 digest, which is stored as text. */
function readDigest(input: JuteReader): SnapshotDigest {
  const zxid = input.long();
  const version = input.int();
  if (version >= 2) return { zxid, version, treeDigest: input.longNumber() };
  input.string();
  return { zxid, version, treeDigest: 0 };
}

/** Verifies the checksum and the end mark at the current position. @throws JuteError */
function checkSeal(input: JuteReader, bytes: Uint8Array): void {
  const end = input.position;
  const checksum = input.longNumber();
  if (adler32(bytes.subarray(0, end)) !== checksum) throw new JuteError('CRC corruption');
  if (input.string() !== '/') throw new JuteError('the snapshot is not complete');
}
