/** Writes a namespace as an image, and reads it back. */

import { DEFAULT_EC_POLICY } from '../../erasure/policies.ts';
import { FIRST_GROUP_ID } from '../../protocols/block-names.ts';
import type { INodeDirectory, INodeFile } from '../blocks/block-info.ts';
import { type BlockInfo, plainBlock } from '../blocks/block-info.ts';
import { DataOutput } from '../ops/data-stream.ts';
import { readSnapshots, snapshotRecords } from '../snapshots/snapshot-image.ts';
import { setStoragePolicy } from '../storage-policies/storage-policy-protocol.ts';
import { addBlockTo, openFile } from './file-changes.ts';
import {
  decodeImage,
  fileField,
  headerField,
  type ImageFile,
  inodeField,
  inodeRecord,
  MAGIC,
  writeTail,
} from './image-content.ts';
import { encodeReplication, pathOf, permissionsOf, walk } from './inode.ts';
import type { Namesystem } from './namesystem.ts';
import { hasOwnQuota } from './quotas.ts';

/** @param options `durable` omits the length of an open block, which only the active NameNode knows */
export function writeImage(
  ns: Namesystem,
  options: { readonly durable?: boolean } = {},
): Uint8Array {
  const out = new DataOutput();
  const { root } = ns.dir;
  headerField.write(out, {
    magic: MAGIC,
    stamp: ns.generationStamp,
    lastBlockId: ns.lastBlockId,
    lastInodeId: ns.dir.lastInodeId,
    rootMtime: root.mtime,
    rootPermissions: permissionsOf(root),
    inodes: ns.dir.size - 1,
  });

  for (const inode of walk(root)) {
    if (inode === root) continue;
    inodeField.write(out, inodeRecord(inode));
    if (inode.kind === 'file') fileField.write(out, fileData(inode, options.durable ?? false));
  }

  writeTail(out, {
    quotas: quotasBelow(root),
    snapshots: snapshotRecords(ns),
    attributes: attributesIn(ns),
    erasure: erasureIn(ns),
    tokens: ns.tokens.all,
    upgrades: ns.upgrade.isRunning ? [{ startMs: ns.upgrade.startMs }] : [],
  });
  return out.take();
}

/** @throws IOException for invalid data */
export function readImage(ns: Namesystem, image: Uint8Array): void {
  const { header: start, inodes, tail } = decodeImage(image);
  const { root } = ns.dir;
  Object.assign(root, start.rootPermissions);

  const directories: (readonly [INodeDirectory, number])[] = [[root, start.rootMtime]];
  for (const { id, path, file, ...inode } of inodes) {
    if (file) restoreBlocks(ns, ns.dir.addFile(path, id, { ...inode, ...file }), file);
    else directories.push([ns.dir.addDirectory(path, id, inode), inode.mtime]);
  }

  const { quotas, snapshots, attributes, erasure, tokens, upgrades } = tail();
  for (const { path, names, space } of quotas) ns.dir.directory(path).quota = { names, space };
  readSnapshots(ns, snapshots);

  for (const { path, storagePolicy, xattrs } of attributes) {
    const inode = ns.dir.lookup(path)!;
    setStoragePolicy(inode, storagePolicy);
    if (xattrs.length > 0) inode.xattrs = xattrs;
  }

  for (const { lastGroupId, enabled } of erasure) {
    ns.lastGroupId = lastGroupId;
    ns.ecPolicies.clear();
    for (const id of enabled) ns.ecPolicies.add(id);
  }

  for (const token of tokens) ns.tokens.add(token);
  // Without the image for a rollback, a NameNode forgets that an upgrade is running.
  if (upgrades[0] && ns.context.rollbackImage.exists()) ns.upgrade.start(upgrades[0].startMs);
  ns.generationStamp = start.stamp;
  ns.knownStamp = start.stamp;
  ns.lastBlockId = start.lastBlockId;
  ns.dir.lastInodeId = start.lastInodeId;
  // Restores the directories' modification times, which adding their children has overwritten.
  for (const [directory, mtime] of directories) directory.mtime = mtime;
}

function restoreBlocks(ns: Namesystem, file: INodeFile, { blocks, writer }: ImageFile): void {
  for (const block of blocks) addBlockTo(ns, file, block);
  if (writer) openFile(ns, file, writer);
  const done = writer ? file.blocks.slice(0, -1) : file.blocks;
  for (const block of done) ns.blocks.complete(block);
}

function fileData(file: INodeFile, durable: boolean): ImageFile {
  const { atime, blockSize, writer } = file;
  const replication = encodeReplication(file);
  const last = file.blocks.at(-1);
  const known = (block: BlockInfo) =>
    durable && writer && block === last ? { ...plainBlock(block), bytes: 0 } : plainBlock(block);
  return { atime, replication, blockSize, blocks: file.blocks.map(known), writer };
}

function quotasBelow(root: INodeDirectory) {
  return [...walk(root)].flatMap((inode) => {
    const isLimited = inode.kind === 'directory' && hasOwnQuota(inode);
    return isLimited ? [{ path: pathOf(inode), ...inode.quota }] : [];
  });
}

function attributesIn({ dir }: Namesystem) {
  const frozen = [...dir.snapshots.directories].flatMap(({ snapshots }) => [...walk(snapshots!)]);
  return [...walk(dir.root), ...frozen].flatMap((inode) => {
    const { storagePolicy = 0, xattrs = [] } = inode;
    if (storagePolicy === 0 && xattrs.length === 0) return [];
    return [{ path: pathOf(inode), storagePolicy, xattrs }];
  });
}

function erasureIn({ lastGroupId, ecPolicies }: Namesystem) {
  const enabled = [...ecPolicies].sort((a, b) => a - b);
  const isUsual = lastGroupId === FIRST_GROUP_ID && enabled.join() === `${DEFAULT_EC_POLICY}`;
  return isUsual ? [] : [{ lastGroupId, enabled }];
}
