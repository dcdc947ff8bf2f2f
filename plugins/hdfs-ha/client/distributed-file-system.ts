/** `DistributedFileSystem`: HDFS as a file system on top of {@link DFSClient}. */

import type { System } from '../../../core/plugin/index.ts';
import { reportSimplification } from '../../../core/plugin/internal.ts';
import { illegalArgument } from '../../../core/stdlib/java/index.ts';
import {
  type Configuration,
  commonKeys,
  JAVA,
  JavaException,
  RpcClient,
  userOf,
} from '../../hadoop-common/api.ts';
import type {
  CreateOptions,
  FileChecksum,
  FileSystem,
  FsUsage,
  NameNodeCalls,
} from '../commands/fs/file-system.ts';
import { childOf, nameOf, parsePath } from '../commands/fs/path.ts';
import { hdfsKeys } from '../keys/index.ts';
import type { ContentSummary, FileStatus } from '../protocols/client-protocol.ts';
import { createModes } from '../protocols/create-modes.ts';
import { DFSClient } from './dfs-client.ts';
import { fileChecksum } from './file-checksum.ts';
import { refuseWebHdfs } from './hdfs-uri.ts';
import { DFSInputStream } from './streams/dfs-input-stream.ts';
import { DFSOutputStream } from './streams/dfs-output-stream.ts';
import type { FileOutput } from './streams/stream-client.ts';
import { refuseViewFs } from './view-fs.ts';

export class DistributedFileSystem implements FileSystem {
  readonly uri: string;
  readonly workingDirectory: string;
  private readonly umask: number;
  private serverTrashMinutes: number | undefined;

  constructor(readonly client: DFSClient) {
    this.uri = `hdfs://${client.authority}`;
    this.workingDirectory = `/user/${userOf(client.sys)}`;
    this.umask = Number.parseInt(client.conf.read(commonKeys['fs.permissions.umask-mode']), 8);
  }

  /**
   * `FileSystem.get`, by default of `fs.defaultFS` and for the user of the process.
   * @throws JavaException if it is not HDFS
   */
  static of(
    sys: System,
    conf: Configuration,
    named?: string,
    user?: string,
  ): DistributedFileSystem {
    const uri = named ?? conf.read(commonKeys['fs.defaultFS']);
    const { scheme, authority } = parsePath(uri);
    refuseViewFs(sys, scheme);

    if (named !== undefined) refuseWebHdfs(sys, scheme);
    // No refusal, since some real tools fail here too, and a step may expect that.
    else if (scheme === 'webhdfs') reportSimplification(sys, 'webhdfs: outside hdfs dfs');
    if (scheme === 'hdfs' && authority !== undefined) {
      const rpc = new RpcClient(sys, conf, user);
      return new DistributedFileSystem(
        new DFSClient(sys, conf, authority, rpc, named === undefined),
      );
    }

    throw illegalArgument(
      `FileSystem ${uri} is not an HDFS file system. The fs class is: org.apache.hadoop.fs.LocalFileSystem`,
    );
  }

  get namenode(): NameNodeCalls {
    return this.client.namenode;
  }

  qualify(path: string): string {
    return this.uri + path;
  }

  /** The absolute path for a URI or a relative path. @throws JavaException for another file system */
  pathOf(text: string): string {
    const { scheme = 'hdfs', authority = this.client.authority, path } = parsePath(text);
    refuseViewFs(this.client.sys, scheme);
    if (scheme !== 'hdfs' || authority !== this.client.authority) {
      throw illegalArgument(`Wrong FS: ${text}, expected: ${this.uri}`);
    }
    return path.startsWith('/') ? path : parsePath(childOf(this.workingDirectory, path)).path;
  }

  async status(path: string): Promise<FileStatus | undefined> {
    const status = await this.client.namenode.getFileInfo({ src: path });
    return status === null ? undefined : { ...status, name: nameOf(path) };
  }

  async list(path: string): Promise<readonly FileStatus[]> {
    const entries: FileStatus[] = [];
    for (let startAfter = ''; ;) {
      const page = await this.client.namenode.getListing({ src: path, startAfter });
      if (!page) throw new JavaException(JAVA.fileNotFound, `File ${path} does not exist.`);
      entries.push(...page.entries);
      if (page.remaining === 0) return entries;
      startAfter = page.entries.at(-1)?.name ?? '';
    }
  }

  contentSummary(path: string, excludesSnapshots = false): Promise<ContentSummary> {
    return this.client.namenode.getContentSummary({
      src: path,
      ...(excludesSnapshots && { excludesSnapshots }),
    });
  }

  async trashMinutes(): Promise<number> {
    this.serverTrashMinutes ??= (await this.client.namenode.getServerDefaults({})).trashInterval;
    return this.serverTrashMinutes;
  }

  usage(): Promise<FsUsage> {
    return this.client.namenode.getStats({});
  }

  open(path: string): Promise<DFSInputStream> {
    return DFSInputStream.open(this.client, path);
  }

  async checksum(path: string, status: FileStatus): Promise<FileChecksum> {
    return fileChecksum(await this.open(path), status);
  }

  create(path: string, options: CreateOptions = {}): Promise<FileOutput> {
    const { conf } = this.client;
    return DFSOutputStream.create(this.client, path, {
      ...createModes('file', this.umask),
      overwrite: false,
      createParent: true,
      ...options,
      replication: conf.read(hdfsKeys['dfs.replication']),
      blockSize: conf.read(hdfsKeys['dfs.blocksize']),
    });
  }

  append(path: string, newBlock = false, favoredNodes?: readonly string[]): Promise<FileOutput> {
    return DFSOutputStream.append(this.client, path, newBlock, favoredNodes);
  }

  mkdirs(path: string, mode?: number): Promise<boolean> {
    const modes = createModes('directory', mode === undefined ? this.umask : 0, mode);
    return this.client.namenode.mkdirs({ src: path, ...modes, createParent: true });
  }

  rename(from: string, to: string): Promise<boolean> {
    return this.client.namenode.rename({ src: from, dst: to });
  }

  delete(path: string, recursive: boolean): Promise<boolean> {
    return this.client.namenode.delete({ src: path, recursive });
  }

  truncate(path: string, newLength: number): Promise<boolean> {
    const { clientName } = this.client;
    return this.client.namenode.truncate({ src: path, clientName, newLength });
  }

  setReplication(path: string, replication: number): Promise<boolean> {
    return this.client.namenode.setReplication({ src: path, replication });
  }

  async setPermission(path: string, permission: number): Promise<void> {
    await this.client.namenode.setPermission({ src: path, permission });
  }

  async setOwner(path: string, owner: string | null, group: string | null): Promise<void> {
    await this.client.namenode.setOwner({ src: path, owner, group });
  }

  async setTimes(path: string, modificationTime: number, accessTime: number): Promise<void> {
    await this.client.namenode.setTimes({ src: path, modificationTime, accessTime });
  }

  async blockReplicas(path: string): Promise<readonly number[]> {
    const located = await this.client.locateBlocks(path);
    return (located?.blocks ?? []).map(({ locations }) => locations.length);
  }
}
