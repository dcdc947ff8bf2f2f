/**
 * `NameNodeConnector`: the connection of a balancer or a mover to a nameservice. As long as it runs, it
 * keeps `/system/balancer.id` or `/system/mover.id` open, which locks out a second instance.
 */

import type { System } from '../../../../core/plugin/index.ts';
import { ioError } from '../../../../core/stdlib/java/index.ts';
import {
  type Configuration,
  exceptionOf,
  isJava,
  type Remote,
} from '../../../hadoop-common/api.ts';
import type { DFSClient } from '../../client/dfs-client.ts';
import { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import { createProxy } from '../../client/namenode-proxies.ts';
import type { FileOutput } from '../../client/streams/stream-client.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { HDFS_EXCEPTION } from '../../namenode/namesystem/exceptions.ts';
import { NAMENODE_PROTOCOL, type NamenodeProtocol } from '../../protocols/namenode-protocol.ts';

const LOGGER = 'balancer.NameNodeConnector';

export type ToolName = 'Balancer' | 'Mover';

function idPathOf(tool: ToolName): string {
  return `/system/${tool.toLowerCase()}.id`;
}

export class NameNodeConnector {
  bytesMoved = 0;
  blocksMoved = 0;
  private idleIterations = 0;

  private constructor(
    private readonly tool: ToolName,
    readonly fs: DistributedFileSystem,
    readonly namenode: Remote<NamenodeProtocol>,
    readonly poolId: string,
    private readonly idFile: FileOutput,
    private readonly maxIdleIterations: number,
  ) {}

  /** @throws JavaException if the NameNode cannot be reached, or another balancer runs */
  static async open(
    sys: System,
    conf: Configuration,
    uri: string,
    maxIdleIterations: number,
    tool: ToolName,
  ): Promise<NameNodeConnector> {
    const fs = DistributedFileSystem.of(sys, conf, uri);
    const qps = conf.read(hdfsKeys['dfs.namenode.get-blocks.max-qps']);
    const limit = `will be rate-limited to ${qps} per second`;
    if (qps > 0) fs.client.log.info(LOGGER, `getBlocks calls for ${uri} ${limit}`);

    const namenode = createProxy<NamenodeProtocol>(
      fs.client,
      fs.client.authority,
      NAMENODE_PROTOCOL,
    );
    const { blockPoolId } = await namenode.versionRequest({});
    await namenode.getBlockKeys({});

    const idFile = await markRunning(fs, tool);
    return new NameNodeConnector(tool, fs, namenode, blockPoolId, idFile, maxIdleIterations);
  }

  get client(): DFSClient {
    return this.fs.client;
  }

  toString(): string {
    return `NameNodeConnector[namenodeUri=${this.fs.uri}, bpid=${this.poolId}]`;
  }

  async isUpgrading(): Promise<boolean> {
    const isFinalized = await this.namenode.isUpgradeFinalized({});
    const rolling = await this.client.namenode.rollingUpgrade({ action: 'QUERY' });
    return !isFinalized || rolling?.finalizeMs === 0;
  }

  /** Returns false after too many consecutive iterations that moved nothing. */
  shouldContinue(bytesMoved: number): boolean {
    this.idleIterations = bytesMoved > 0 ? 0 : this.idleIterations + 1;
    if (this.idleIterations === 0 || this.maxIdleIterations < 0) return true;
    if (this.idleIterations < this.maxIdleIterations) return true;
    this.client.sys.print(
      `No block has been moved for ${this.idleIterations} iterations. Exiting...`,
    );
    return false;
  }

  async close(): Promise<void> {
    await exceptionOf(() => this.idFile.close());
    await this.deleteIdFile();
  }

  /** Deletes the lock file. The signal handlers call this, too. */
  async deleteIdFile(): Promise<void> {
    const path = idPathOf(this.tool);
    const error = await exceptionOf(() => this.fs.delete(path, true));
    if (error) this.client.log.warn(LOGGER, `Failed to delete ${path}`, error);
  }
}

/** Takes the id file as a lock. The append fails if another process has it open. */
async function markRunning(fs: DistributedFileSystem, tool: ToolName): Promise<FileOutput> {
  const path = idPathOf(tool);
  try {
    if (await fs.status(path)) {
      await (await fs.append(path)).close();
      await fs.delete(path, true);
    }
    const file = await fs.create(path);
    await file.write(new TextEncoder().encode(fs.client.sys.host.name));
    await file.hflush();
    return file;
  } catch (error) {
    if (!isJava(error, HDFS_EXCEPTION.alreadyBeingCreated)) throw error;
    throw ioError(`Another ${tool} is running.`);
  }
}
