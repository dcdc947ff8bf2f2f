/** `NamenodeFsck`, served at `/fsck`: finds missing, corrupt and wrongly replicated blocks. */

import type { System } from '../../../../core/plugin/index.ts';
import { noteDifference } from '../../../../core/plugin/internal.ts';
import { javaDate } from '../../../../core/stdlib/java/index.ts';
import {
  type HttpRequest,
  type HttpResponse,
  isHadoop2,
  JavaException,
  type RpcCall,
  type RpcImplementation,
} from '../../../hadoop-common/api.ts';
import type { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import { childOf } from '../../commands/fs/path.ts';
import { ecPolicyById } from '../../erasure/policies.ts';
import { blockIdText } from '../../protocols/block-names.ts';
import type { LocatedBlock } from '../../protocols/blocks.ts';
import type { ClientProtocol, FileStatus, LocatedBlocks } from '../../protocols/client-protocol.ts';
import { HOT, policyById } from '../../protocols/storage-policy.ts';
import type { BlockManager } from '../blocks/block-manager.ts';
import { BlockChecks } from './block-checks.ts';
import { ERASURE_CODED, FsckResult, REPLICATED } from './fsck-result.ts';
import { copyToLostAndFound } from './lost-and-found.ts';
import { OLD_FSCK_DETAILS } from './old-details.ts';
import { blockLine, describeBlock } from './replicas.ts';
import { StoragePolicySummary } from './storage-policy-summary.ts';

const DOTS_PER_LINE = 100;

export interface FsckContext {
  readonly clientProtocol: RpcImplementation<ClientProtocol>;
  /** `dfs.namenode.replication.min` */
  readonly minReplication: number;
  readonly blocks: BlockManager;
  readonly blocksOf: (call: RpcCall, path: string) => Promise<LocatedBlocks>;
  /** A client of this file system. */
  readonly fileSystem: () => DistributedFileSystem;
}

export async function serveFsck(
  sys: System,
  namesystem: FsckContext,
  request: HttpRequest,
): Promise<HttpResponse> {
  return { status: 200, body: await new NamenodeFsck(sys, namesystem, request).run() };
}

class NamenodeFsck {
  private readonly call: RpcCall;
  private readonly options: HttpRequest['query'];
  private readonly protocol: RpcImplementation<ClientProtocol>;
  private dirs = 0;
  private readonly replicated: FsckResult;
  private readonly striped: FsckResult;
  private readonly policies = new StoragePolicySummary();
  private readonly corrupt: string[] = [];
  /** The snapshottable directories. Filled only with `-includeSnapshots`. */
  private readonly snapshottable = new Set<string>();
  private out = '';

  constructor(
    private readonly sys: System,
    private readonly namesystem: FsckContext,
    request: HttpRequest,
  ) {
    this.replicated = new FsckResult(sys, REPLICATED, namesystem.minReplication);
    this.striped = new FsckResult(sys, ERASURE_CODED, namesystem.minReplication);
    this.protocol = namesystem.clientProtocol;
    this.options = request.query;
    const user = request.query.get('ugi') ?? 'root';
    this.call = { user, address: request.address, clientId: '', callId: -1, retryCount: 0 };
  }

  async run(): Promise<string> {
    const path = this.options.get('path') ?? '/';
    const began = this.sys.clock.monotonic();
    const date = () => javaDate(this.sys.clock.wall());
    const ids = this.options.get('blockId');
    if (ids !== undefined) return this.blocksById(ids, date());

    if (!this.options.has('listcorruptfileblocks')) {
      this.out += `FSCK started by ${this.call.user} (auth:SIMPLE) from /${this.call.address} for path ${path} at ${date()}\n`;
      if (!isHadoop2(this.sys)) this.out += '\n';
    }

    try {
      const status = await this.protocol.getFileInfo({ src: path }, this.call);
      if (!status) return `${this.out}\n\nFsck on path '${path}' does not exist`;
      if (this.options.has('includeSnapshots')) await this.findSnapshots();
      await this.check(path, status);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      return `${this.out}${error.message}\n\n\nFsck on path '${path}' FAILED`;
    }
    if (this.options.has('listcorruptfileblocks')) return this.corruptList(path);

    const took = Math.floor(this.sys.clock.monotonic() - began);
    this.out += await this.summary();
    if (this.options.has('storagepolicies')) this.out += this.policies;
    this.out += `FSCK ended at ${date()} in ${took} milliseconds\n`;
    return `${this.out}\n\nThe filesystem under path '${path}' is ${this.health}\n`;
  }

  private blocksById(ids: string, date: string): string {
    const { user, address } = this.call;
    const answer = (id: string) =>
      id.includes('blk_')
        ? `\n${describeBlock(this.namesystem.blocks, id, this.options)}`
        : `Incorrect blockId format: ${id}\n`;
    const answers = ids.trim().split(' ').map(answer);
    return `FSCK started by ${user} (auth:SIMPLE) from /${address} at ${date}\n${answers.join('')}`;
  }

  private async findSnapshots(): Promise<void> {
    const found = await this.protocol.getSnapshottableDirListing({}, this.call);
    for (const { path } of found) this.snapshottable.add(path);
  }

  private corruptList(path: string): string {
    // The list comes from the replication queues, which are empty during the safe mode of a start.
    const corrupt = this.namesystem.blocks.redundancy.populating ? this.corrupt : [];
    const lines = corrupt.map((line) => `${line}\n`).join('');
    const what = `The filesystem under path '${path}' has ${corrupt.length} CORRUPT files`;
    return `${lines}${what}\n`;
  }

  private get health(): string {
    return this.replicated.isHealthy && this.striped.isHealthy ? 'HEALTHY' : 'CORRUPT';
  }

  private async summary(): Promise<string> {
    const nodes = await this.protocol.getDatanodeReport({ type: 'LIVE' }, this.call);
    const { replication } = await this.protocol.getServerDefaults({}, this.call);
    const { racks } = this.namesystem.blocks.datanodes;

    if (isHadoop2(this.sys)) {
      return [
        `Status: ${this.health}`,
        ...this.replicated.hadoop2Lines(this.dirs, replication),
        ` Number of data-nodes:\t\t${nodes.length}`,
        ` Number of racks:\t\t${racks}\n`,
      ].join('\n');
    }

    const lines = [
      '',
      `Status: ${this.health}`,
      ` Number of data-nodes:\t${nodes.length}`,
      ` Number of racks:\t\t${racks}`,
      ` Total dirs:\t\t\t${this.dirs}`,
      ' Total symlinks:\t\t0',
    ];
    return `${lines.join('\n')}\n\n${this.replicated.report(replication)}\n${this.striped.report()}`;
  }

  private async check(path: string, status: FileStatus): Promise<void> {
    if (!status.isDirectory) return this.checkFile(path, status);
    if (this.snapshottable.has(path)) await this.check(childOf(path, '.snapshot'), status);
    if (this.options.has('files')) this.out += `${path} <dir>\n`;
    this.dirs++;
    for (let startAfter = ''; ;) {
      const page = await this.protocol.getListing({ src: path, startAfter }, this.call);
      for (const child of page?.entries ?? []) await this.check(childOf(path, child.name), child);
      if (!page || page.remaining === 0) return;
      startAfter = page.entries.at(-1)?.name ?? '';
    }
  }

  private async checkFile(path: string, status: FileStatus): Promise<void> {
    const result = this.resultOf(status);
    const located = await this.namesystem.blocksOf(this.call, path);
    const { blocks } = located;

    if (located.underConstruction && !this.options.has('openforwrite')) {
      result.openFiles++;
      result.openSize += located.fileLength;
      result.openBlocks += blocks.length;
      return;
    }

    result.files++;
    result.size += located.fileLength;
    result.blocks += blocks.length;

    for (const { locations } of blocks) {
      const types = locations.map(({ storageType = 'DISK' }) => storageType);
      this.policies.add(types, policyById(status.storagePolicy ?? 0) ?? HOT);
    }

    if (this.options.has('files') || located.underConstruction) {
      const policy = ecPolicyById(status.ecPolicy);
      const redundancy = policy
        ? `erasure-coded: policy=${policy.name}`
        : `replicated: replication=${status.replication}`;
      const open = located.underConstruction ? ', OPENFORWRITE' : '';
      this.out += `${path} ${located.fileLength} bytes, ${redundancy}, ${blocks.length} block(s)${open}: `;
      this.noteDetails();
    } else if (isHadoop2(this.sys)) {
      this.out += result.files % DOTS_PER_LINE === 0 ? '.\n' : '.';
    }
    await this.checkBlocks(path, status, located);
  }

  private noteDetails(): void {
    if (!this.options.has('listcorruptfileblocks')) noteDifference(this.sys, OLD_FSCK_DETAILS);
  }

  private async checkBlocks(
    path: string,
    status: FileStatus,
    { blocks: all, underConstruction, lastBlockComplete }: LocatedBlocks,
  ): Promise<void> {
    const result = this.resultOf(status);
    const unfinished = underConstruction && !lastBlockComplete ? all.at(-1) : undefined;
    if (unfinished) result.unfinishedBlocks++;

    const blocks = all.filter((block) => block !== unfinished);
    const checks = new BlockChecks(this.namesystem, this.options, path, status, result);
    const missing = blocks.filter((block) => checks.isMissing(block));
    const corrupt = blocks.filter((block) => block.corrupt);
    const isUnder = blocks.map((block) => checks.check(block)).some(Boolean);
    this.out += checks.text;
    if (checks.text !== '' || missing.length > 0) this.noteDetails();

    const state = [damage('MISSING', missing), damage('CORRUPT', corrupt)].filter(Boolean);
    if (state.length > 0) {
      result.corruptFiles++;
      for (const { block } of [...missing, ...corrupt]) {
        this.corrupt.push(`blk_${blockIdText(block.id)}\t${path}`);
      }
      if (!this.options.has('files') && !this.options.has('listcorruptfileblocks')) {
        this.out += state.map((text) => `\n${path}: ${text}.`).join('');
      }
      if (!underConstruction) await this.repair(path, status.permission, blocks);
    }
    if (!this.options.has('files')) return;

    if (state.length > 0) this.out += state.map((text) => ` ${text}\n`).join('');
    else if (!isUnder) this.out += ' OK\n';
    if (!this.options.has('blocks')) return;

    const { namesystem, options } = this;
    const describe = (block: LocatedBlock) =>
      blockLine(namesystem.blocks, options, block, all.indexOf(block), block === unfinished);
    this.out += `${blocks.map(describe).join('')}\n`;
    if (unfinished) this.out += `Under Construction Block:\n${describe(unfinished)}\n`;
  }

  private resultOf({ ecPolicy }: FileStatus): FsckResult {
    return ecPolicy ? this.striped : this.replicated;
  }

  private async repair(
    path: string,
    permission: number,
    blocks: readonly LocatedBlock[],
  ): Promise<void> {
    const { namesystem, options, protocol } = this;
    if (options.has('move'))
      await copyToLostAndFound(namesystem.fileSystem(), path, permission, blocks);
    if (options.has('delete')) await protocol.delete({ src: path, recursive: false }, this.call);
  }
}

function damage(what: string, blocks: readonly LocatedBlock[]): string {
  if (blocks.length === 0) return '';
  const bytes = blocks.reduce((sum, { block }) => sum + block.bytes, 0);
  return `${what} ${blocks.length} blocks of total size ${bytes} B`;
}
