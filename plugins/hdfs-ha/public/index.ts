/** `quorate/plugin/hdfs`: the client of HDFS, with the retries, failover and leases of Hadoop's. */

import type { SiteKeys, System } from '../../../core/plugin/index.ts';
import { HadoopProcess } from '../../hadoop-common/api.ts';
import { DistributedFileSystem } from '../client/distributed-file-system.ts';
import type { FileOutput } from '../client/streams/stream-client.ts';
import { nameOf } from '../commands/fs/path.ts';
import { HDFS_SITE } from '../keys/index.ts';
import type { FileStatus } from '../protocols/client-protocol.ts';

/** An HDFS client. Relative paths resolve against `/user/NAME`. Failed calls throw `JavaException`. */
export interface Hdfs {
  /** Reads a file, or `length` bytes of it from `offset`. */
  read(path: string, offset?: number, length?: number): Promise<Uint8Array>;
  /** Reads a file as UTF-8. */
  readText(path: string): Promise<string>;
  /** Creates a file, writes it and closes it. A failure may leave a partial file. */
  write(
    path: string,
    content: Uint8Array | string,
    options?: { overwrite?: boolean },
  ): Promise<void>;
  /** Creates a file and its directories. This client holds its lease until the writer is closed. */
  create(path: string, options?: { overwrite?: boolean }): Promise<HdfsWriter>;
  /** Opens an existing file for appending. New blocks are placed on `favoredNodes` if possible. */
  append(
    path: string,
    options?: { favoredNodes?: readonly string[] | undefined },
  ): Promise<HdfsWriter>;
  /** Returns the path's status, or undefined if it does not exist. */
  status(path: string): Promise<HdfsStatus | undefined>;
  /** The entries of a directory, sorted by name. */
  list(path: string): Promise<HdfsStatus[]>;
  /** Creates a directory and any missing parents. */
  mkdirs(path: string): Promise<void>;
  /** Renames a path atomically. Returns false if `from` is missing or the file `to` exists. */
  rename(from: string, to: string): Promise<boolean>;
  /** Deletes a path. Returns false if it does not exist. */
  delete(path: string, options?: { recursive?: boolean }): Promise<boolean>;
  /** Returns false if `path` is not a file. */
  setReplication(path: string, replicas: number): Promise<boolean>;
  /** Starts lease recovery, which fences the file's writer. Returns true once the file is closed; poll until then. */
  recoverLease(path: string): Promise<boolean>;
  /** Ensures that later reads from an observer see every change that any client has made so far. */
  msync(): Promise<void>;
  /**
   * Closes this client; close or abort its writers first. Closing a process's last client also closes the NameNode
   * connections.
   */
  close(): void;
}

export interface HdfsWriter {
  /** Buffers the content. A string is encoded as UTF-8. */
  write(content: Uint8Array | string): Promise<void>;
  /** Waits until all written data is visible to new readers. */
  hflush(): Promise<void>;
  /** Waits until all written data is synced to the DataNodes' disks. */
  hsync(): Promise<void>;
  /** Waits until the NameNode has completed the file. */
  close(): Promise<void>;
  /** Abandons the file without closing it. The file stays open until its lease is recovered. */
  abort(): void;
}

export interface HdfsStatus {
  /** The last path component. */
  readonly name: string;
  /** False for a file. */
  readonly isDirectory: boolean;
  /** In bytes. For a file that is open for writing, may exclude the unfinished last block. */
  readonly length: number;
  /** The number of replicas that a file should have. */
  readonly replication: number;
  /** Milliseconds since 1970. */
  readonly modificationTime: number;
  /** The owner's user name. */
  readonly owner: string;
  /** The group name. */
  readonly group: string;
  /** Mode bits, such as `0o644`. */
  readonly permission: number;
}

/**
 * Returns a client for `fs.defaultFS`, configured by this host's site files. It connects on its first call.
 * @throws JavaException if the files do not configure HDFS
 */
export function connectHdfs(sys: System, keys: SiteKeys = {}): Hdfs {
  const { conf } = new HadoopProcess(sys, HDFS_SITE).with(keys);
  const named = 'fs.defaultFS' in keys ? conf.get('fs.defaultFS')?.trim() : undefined;
  const fs = DistributedFileSystem.of(sys, conf, named);
  const { client } = fs;
  const at = (text: string) => fs.pathOf(text);
  const hdfs: Hdfs = {
    read: async (path, offset, length) => (await fs.open(at(path))).read(offset, length),
    readText: async (path) => new TextDecoder().decode(await hdfs.read(path)),
    async write(path, content, options) {
      const writer = await hdfs.create(path, options);
      await writer.write(content);
      await writer.close();
    },
    create: async (path, { overwrite = false } = {}) =>
      writerOf(await fs.create(at(path), { overwrite })),
    async append(path, { favoredNodes } = {}) {
      const addresses = favoredNodes?.map((host) => sys.net.resolve(host));
      return writerOf(await fs.append(at(path), false, addresses));
    },
    async status(path) {
      const status = await fs.status(at(path));
      return status && statusOf(status, at(path));
    },
    list: async (path) => (await fs.list(at(path))).map((status) => statusOf(status, at(path))),
    mkdirs: async (path) => void (await fs.mkdirs(at(path))),
    rename: async (from, to) => fs.rename(at(from), at(to)),
    delete: async (path, { recursive = false } = {}) => fs.delete(at(path), recursive),
    setReplication: async (path, replicas) => fs.setReplication(at(path), replicas),
    recoverLease: async (path) =>
      client.namenode.recoverLease({ src: at(path), clientName: client.clientName }),
    msync: async () => void (await client.namenode.msync({})),
    close: () => client.close(),
  };
  return hdfs;
}

function writerOf(output: FileOutput): HdfsWriter {
  return {
    write: (content) =>
      output.write(typeof content === 'string' ? new TextEncoder().encode(content) : content),
    hflush: () => output.hflush(),
    hsync: () => output.hsync(),
    close: () => output.close(),
    abort: () => output.abort(),
  };
}

function statusOf(status: FileStatus, path: string): HdfsStatus {
  const { isDirectory, length, replication, modificationTime, owner, group, permission } = status;
  const name = status.name || nameOf(path);
  return { name, isDirectory, length, replication, modificationTime, owner, group, permission };
}
