/** `org.apache.hadoop.fs.FileSystem`: the operations of the shell on HDFS and local disks. */

import type { Remote } from '../../../hadoop-common/api.ts';
import type {
  ClientProtocol,
  ContentSummary,
  FileStatus,
} from '../../protocols/client-protocol.ts';

/** The calls for access checks, ACLs, extended attributes and snapshots, which only HDFS has. */
export type NameNodeCalls = Pick<
  Remote<ClientProtocol>,
  | 'checkAccess'
  | 'getAclStatus'
  | 'modifyAclEntries'
  | 'removeAclEntries'
  | 'setAcl'
  | 'removeDefaultAcl'
  | 'removeAcl'
  | 'getXAttrs'
  | 'setXAttr'
  | 'removeXAttr'
  | 'createSnapshot'
  | 'deleteSnapshot'
  | 'renameSnapshot'
>;

export interface FileChecksum {
  readonly algorithm: string;
  /** In hexadecimal. */
  readonly bytes: string;
}

export interface FileWriter {
  write(bytes: Uint8Array): Promise<void>;
  close(): Promise<void>;
}

export interface FileReader {
  /** Reads at most `bytes` bytes at an offset; empty at the end of the file. */
  read(from: number, bytes: number): Promise<Uint8Array>;
  /** The start offset of each block. Absent for a local file. */
  readonly blockOffsets?: readonly number[];
  /** Called when a copy of the data has been closed. */
  onWritten?(): void;
}

/** By default the file must not exist, and missing parents are created. */
export interface CreateOptions {
  readonly overwrite?: boolean;
  readonly createParent?: boolean;
}

export interface FsUsage {
  readonly capacity: number | bigint;
  readonly used: number;
  readonly remaining: number | bigint;
}

/** Paths are absolute, without scheme and authority. Errors are thrown as `JavaException`. */
export interface FileSystem {
  /** `hdfs://hdfs-cluster`, `file:///` */
  readonly uri: string;
  /** The URI with its default port, if several URIs can name this file system. */
  readonly canonicalUri?: string;
  readonly workingDirectory: string;
  /** Absent for a local disk. */
  readonly namenode?: NameNodeCalls;
  /** `Path.makeQualified`: `hdfs://hdfs-cluster/x`. */
  qualify(path: string): string;
  status(path: string): Promise<FileStatus | undefined>;
  /** Children sorted by name. @throws FileNotFoundException */
  list(path: string): Promise<readonly FileStatus[]>;
  contentSummary(path: string, excludesSnapshots?: boolean): Promise<ContentSummary>;
  usage(): Promise<FsUsage>;
  /** The `fs.trash.interval` of its server, if it has one. */
  trashMinutes?(): Promise<number>;
  open(path: string): Promise<FileReader>;
  checksum(path: string, status: FileStatus): Promise<FileChecksum>;
  create(path: string, options?: CreateOptions): Promise<FileWriter>;
  /** @param newBlock whether to start a new block instead of filling the last one */
  append(path: string, newBlock?: boolean): Promise<FileWriter>;
  /** Creates a directory and its parents. The default permission comes from the umask. */
  mkdirs(path: string, permission?: number): Promise<boolean>;
  rename(from: string, to: string): Promise<boolean>;
  delete(path: string, recursive: boolean): Promise<boolean>;
  truncate(path: string, length: number): Promise<boolean>;
  setReplication(path: string, replication: number): Promise<boolean>;
  setPermission(path: string, permission: number): Promise<void>;
  setOwner(path: string, owner: string | null, group: string | null): Promise<void>;
  /** Sets the modification and access times. A value of -1 leaves that time unchanged. */
  setTimes(path: string, modifiedMs: number, accessMs: number): Promise<void>;
  blockReplicas(path: string): Promise<readonly number[]>;
}

/** The read buffer size. It is large because each read from HDFS opens a new connection. */
const BUFFER_BYTES = 4 * 1024 * 1024;

export async function streamFile(
  reader: FileReader,
  take: (bytes: Uint8Array) => void | Promise<void>,
  from = 0,
): Promise<number> {
  for (let at = from; ;) {
    // Reads stop at block ends, so that all blocks before a missing one are delivered.
    const blockEnd = reader.blockOffsets?.find((offset) => offset > at) ?? Infinity;
    const bytes = await reader.read(at, Math.min(BUFFER_BYTES, blockEnd - at));
    if (bytes.length === 0) return at - from;
    await take(bytes);
    at += bytes.length;
  }
}
