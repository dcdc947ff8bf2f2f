/**
 * Passes the faults and the power of each simulated disk on to the host's `${{ data }}`. That is an isolated disk, which
 * features/machine/disk implements.
 *
 * A power failure takes three tasks of the pacer, which runs them in order. The first halts the disk. Otherwise a
 * service that syncs shortly after it has acknowledged would complete that sync while its host is being switched off.
 * The second is not this file's: it unplugs the host and kills its processes. The third discards the data, and is
 * queued by the first, so that it comes after the second.
 */

import { EventEmitter } from 'node:events';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { PowerCut } from '../../../core/result/result.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { DEFAULT_FSYNC_US } from '../../../core/scenario/validate/sections.ts';
import type { DiskCommand } from '../../../core/simulator/host/outside/real-disk.ts';
import type { FileTear } from '../../../core/simulator/host/records/torn-writes.ts';
import { IsolatedDisks, type RootSpawner } from '../../machine/disk/isolated-disks.ts';
import { type IsolatedNetwork, spawnDetached } from '../../machine/namespaces/isolated-network.ts';
import { remedyFor } from '../../machine/namespaces/requirements.ts';
import type { ProcessPacer } from './pace.ts';
import type { UsedPathLog } from './used-paths.ts';

export interface MemberPowerCut extends PowerCut {
  readonly isSynced: boolean;
  /** Whether the host had written to its disk since the timeline began. */
  readonly hasWritten: boolean;
  readonly tearingFault: string | undefined;
  readonly tears: readonly FileTear[];
}

interface PendingCommand {
  readonly host: string;
  readonly command: DiskCommand;
  readonly atUs: number;
}

interface DiskContext {
  readonly cluster: ClusterModel;
  readonly pace: ProcessPacer;
  readonly usedPaths: UsedPathLog;
}

/**
 * @param isolation the namespaces of the hosts, if they have their own network
 * @throws QuorateError real/no-disk
 */
export async function mountDisks(
  cluster: ClusterModel,
  seed: number,
  isolation: IsolatedNetwork | undefined,
): Promise<IsolatedDisks> {
  const disk = { fileSystem: 'ext4', ...cluster.disk } as const;
  // All that the setup writes is written back before the timeline, so the time of its fsyncs tests nothing.
  // But a scenario may set that time to test a slow start.
  const hasQuickSetup = disk.writeBack !== 'never' && disk.fsync === DEFAULT_FSYNC_US;
  const spawnAsRoot: RootSpawner = (command, stdio) =>
    isolation?.enter(command, stdio) ??
    spawnDetached('unshare', ['--user', '--map-root-user', ...command], stdio);

  const options = { hasQuickSetup, hasSeveralUsers: (isolation?.idCount ?? 1) > 1 };

  try {
    return await IsolatedDisks.open({ ...cluster, disk }, seed, spawnAsRoot, options);
  } catch (error) {
    if (!(error instanceof QuorateError) || error.code !== 'real/no-isolation') throw error;
    const why = String(error.parameters.why);
    throw new QuorateError('real/no-disk', { why, remedy: remedyFor(why) });
  }
}

/** Emits `dataLoss` when a host has lost its unsynced data, and has no processes. */
export class MemberDisks extends EventEmitter<{ dataLoss: [host: string] }> {
  readonly powerCuts: MemberPowerCut[] = [];
  private readonly pending: PendingCommand[] = [];

  constructor(
    readonly mounts: IsolatedDisks,
    private readonly context: DiskContext,
  ) {
    super();
    void mounts.lost.then((error) => context.pace.holdFor(() => Promise.reject(error)));
  }

  onCommand(host: string, command: DiskCommand, atUs: number): void {
    const isFirst = this.pending.push({ host, command, atUs }) === 1;
    if (isFirst) this.context.pace.holdFor(() => this.beginPending());
  }

  /** A cluster in service has long written back what it wrote when it was formed, and a run cannot skip that time. */
  beginTimeline(): void {
    if (this.context.cluster.disk.writeBack !== 'never')
      this.context.pace.holdFor(() => this.mounts.settleAll());
  }

  private async beginPending(): Promise<void> {
    const commands = this.pending.splice(0);
    const beginning = commands.map(({ host, command }) =>
      this.mounts.perform(host, command.verb === 'power-failure' ? { verb: 'halt' } : command),
    );
    const halted = commands.filter(({ command }) => command.verb === 'power-failure');
    await Promise.all([
      ...beginning,
      ...halted.map(({ host }) => this.context.usedPaths.inspect(host)),
    ]);

    this.context.pace.holdFor(async () => {
      const cuts = await Promise.all(commands.map((pending) => this.complete(pending, commands)));
      this.powerCuts.push(...cuts.filter((cut) => cut !== undefined));
    });
  }

  private async complete(
    { host, command, atUs }: PendingCommand,
    batch: readonly PendingCommand[],
  ): Promise<MemberPowerCut | undefined> {
    if (command.verb !== 'power-failure') return undefined;

    // `synced` writes back at the instant of the failure, but a real process goes on writing until it is killed.
    const isSynced = batch.some(
      (other) => other.host === host && other.atUs === atUs && other.command.verb === 'write-back',
    );
    const { tearingFault } = command;
    const action = { verb: 'cut', tears: tearingFault !== undefined, isSynced } as const;
    const outcome = await this.mounts.perform(host, action);

    if (!isSynced) this.emit('dataLoss', host);

    const hasWritten = this.mounts.writtenHosts.has(host);
    return { host, atMs: atUs / 1_000, ...outcome!, isSynced, hasWritten, tearingFault };
  }
}
