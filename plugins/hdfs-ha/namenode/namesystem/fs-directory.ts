/** `FSDirectory`: the inode tree. HA state checks, locking and edit logging are left to callers. */

import { JAVA, JavaException } from '../../../hadoop-common/api.ts';
import { ecPolicyById, storedBytes } from '../../erasure/policies.ts';
import type { ContentSummary } from '../../protocols/client-protocol.ts';
import type { INode, INodeDirectory, INodeFile } from '../blocks/block-info.ts';
import type { PermissionStatus } from '../ops/edit-op.ts';
import { Snapshots } from '../snapshots/snapshots.ts';
import { HDFS_EXCEPTION } from './exceptions.ts';
import { childOf, decodeReplication, filesOf, lengthOf, pathOf, walk } from './inode.ts';
import { componentsOf, isValidName, nameOf, parentOf } from './path.ts';
import { NO_QUOTA, ROOT_QUOTA } from './quotas.ts';

/** `INodeId.ROOT_INODE_ID`: lower ids are reserved. */
export const ROOT_INODE_ID = 16_385;
/** The size of the cache of directories by path. */
const MAX_KNOWN = 1_000;

interface NewINode {
  readonly permissions: PermissionStatus;
  readonly mtime: number;
}

/** A negative `replication` encodes an erasure coding policy: see `encodeReplication`. */
type NewFile = NewINode & Pick<INodeFile, 'atime' | 'replication' | 'blockSize'>;

/** The bytes of a file on all disks. An unfinished block counts with its current length. */
function consumedBy(file: INodeFile): number {
  const policy = ecPolicyById(file.ecPolicy);
  if (!policy) return lengthOf(file) * file.replication;
  return file.blocks.reduce((sum, { bytes }) => sum + storedBytes(policy, bytes), 0);
}

export class FSDirectory {
  root: INodeDirectory;
  lastInodeId = ROOT_INODE_ID;
  readonly snapshots = new Snapshots();
  private readonly byId = new Map<number, INode>();
  /** Path with a trailing slash -> directory. A cache, because operations look up the same parents repeatedly. */
  private readonly known = new Map<string, INodeDirectory>();

  constructor(root: PermissionStatus) {
    this.root = {
      kind: 'directory',
      id: ROOT_INODE_ID,
      name: '',
      parent: null,
      ...root,
      mtime: 0,
      quota: ROOT_QUOTA,
      children: new Map(),
    };
    this.byId.set(ROOT_INODE_ID, this.root);
  }

  /** The number of inodes, including the root. */
  get size(): number {
    return this.byId.size;
  }

  inode(id: number): INode | undefined {
    return this.byId.get(id);
  }

  nextInodeId(): number {
    this.lastInodeId += 1;
    return this.lastInodeId;
  }

  /** @throws ParentNotDirectoryException if a parent is a file, InvalidPathException */
  lookup(path: string): INode | null {
    const last = nameOf(path);
    const above = path.slice(0, path.length - last.length);
    const directory = this.known.get(above);
    if (directory && isValidName(last)) return childOf(directory, last) ?? null;

    const components = componentsOf(path);
    let at: INode = this.root;
    for (const [index, name] of components.entries()) {
      if (at.kind === 'file') {
        throw new JavaException(
          HDFS_EXCEPTION.parentNotDirectory,
          `${pathOf(at)} (is not a directory)`,
        );
      }
      if (index === components.length - 1) this.remember(above, at);
      const child: INode | undefined = childOf(at, name);
      if (!child) return null;
      at = child;
    }

    return at;
  }

  /** Clears the cache. Call it when the path of a directory has changed. */
  forgetPaths(): void {
    this.known.clear();
  }

  private remember(path: string, directory: INodeDirectory): void {
    if (this.known.size >= MAX_KNOWN) this.known.clear();
    this.known.set(path, directory);
  }

  /** @throws FileNotFoundException with this message */
  existing(path: string, message = `File/Directory does not exist: ${path}`): INode {
    const inode = this.lookup(path);
    if (!inode) throw new JavaException(JAVA.fileNotFound, message);
    return inode;
  }

  /** @throws FileNotFoundException */
  file(path: string): INodeFile {
    const inode = this.existing(path, `File does not exist: ${path}`);
    if (inode.kind === 'directory') {
      throw new JavaException(JAVA.fileNotFound, `Path is not a file: ${path}`);
    }
    return inode;
  }

  /** @throws FileNotFoundException, PathIsNotDirectoryException */
  directory(path: string): INodeDirectory {
    const inode = this.existing(path, `Directory does not exist: ${path}`);
    if (inode.kind === 'file') {
      throw new JavaException(HDFS_EXCEPTION.notDirectory, `\`${path}': Is not a directory`);
    }
    return inode;
  }

  /** The parent directory of a path. @throws FileNotFoundException, ParentNotDirectoryException */
  parent(path: string): INodeDirectory {
    const above = parentOf(path);
    const inode = this.existing(above, `Parent directory doesn't exist: ${above}`);
    if (inode.kind === 'file') {
      throw new JavaException(
        HDFS_EXCEPTION.parentNotDirectory,
        `Parent path is not a directory: ${above}`,
      );
    }
    return inode;
  }

  addDirectory(path: string, id: number, { permissions, mtime }: NewINode): INodeDirectory {
    return this.add(path, {
      kind: 'directory',
      id,
      name: nameOf(path),
      parent: null,
      ...permissions,
      mtime,
      quota: NO_QUOTA,
      children: new Map(),
    });
  }

  addFile(path: string, id: number, file: NewFile): INodeFile {
    const { permissions, mtime, atime, blockSize } = file;
    return this.add(path, {
      kind: 'file',
      id,
      name: nameOf(path),
      parent: null,
      ...permissions,
      mtime,
      atime,
      blockSize,
      writer: null,
      ...decodeReplication(file.replication),
      blocks: [],
    });
  }

  remove(inode: INode, mtime: number): void {
    this.unlink(inode, mtime);
    for (const descendant of walk(inode)) {
      this.byId.delete(descendant.id);
      if (descendant.kind === 'directory') this.snapshots.disallow(descendant);
    }
  }

  /** Moves an inode to a new path. The new parent must exist, and the new path must not. */
  rename(inode: INode, dst: string, mtime: number): void {
    const parent = this.parent(dst);
    this.unlink(inode, mtime);
    inode.name = nameOf(dst);
    this.link(parent, inode, mtime);
  }

  /** Counts the files, directories and bytes of a subtree. */
  summary(inode: INode): ContentSummary {
    const files = [...filesOf(inode)];
    const all = [...walk(inode)];
    const quota = inode.kind === 'directory' ? inode.quota : NO_QUOTA;
    return {
      length: files.reduce((sum, file) => sum + lengthOf(file), 0),
      fileCount: files.length,
      directoryCount: all.length - files.length,
      spaceConsumed: files.reduce((sum, file) => sum + consumedBy(file), 0),
      quota: quota.names,
      spaceQuota: quota.space,
    };
  }

  private add<N extends INode>(path: string, inode: N): N {
    this.link(this.parent(path), inode, inode.mtime);
    this.byId.set(inode.id, inode);
    this.lastInodeId = Math.max(this.lastInodeId, inode.id);
    return inode;
  }

  private link(parent: INodeDirectory, inode: INode, mtime: number): void {
    inode.parent = parent;
    parent.children.set(inode.name, inode);
    parent.mtime = Math.max(parent.mtime, mtime);
  }

  private unlink(inode: INode, mtime: number): void {
    const parent = inode.parent!;
    if (inode.kind === 'directory') this.forgetPaths();
    parent.children.delete(inode.name);
    parent.mtime = Math.max(parent.mtime, mtime);
    inode.parent = null;
  }
}
