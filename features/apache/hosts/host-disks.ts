/** The isolated disks of a real run. Each is the root directory of its host. */

import type { PowerCut } from '../../../core/result/result.ts';
import type { RunSpecification } from '../../../core/runner/specification.ts';
import type { HostCommand } from '../../../core/simulator/host/control/control.ts';
import { IsolatedDisks } from '../../machine/disk/isolated-disks.ts';
import type { IsolatedNetwork } from '../../machine/namespaces/isolated-network.ts';

export class HostDisks {
  readonly powerCuts: PowerCut[] = [];
  /** When each host was last told to write back. */
  private readonly writeBackUs = new Map<string, number>();

  /** @throws QuorateError real/no-isolation */
  static async open(
    { cluster, seed }: RunSpecification,
    isolation: IsolatedNetwork,
  ): Promise<HostDisks> {
    const mounts = await IsolatedDisks.open(cluster, seed, (command, stdio) =>
      isolation.enter([isolation.mountNamespace, ...command], stdio),
    );
    const roots = cluster.hosts.map(({ name }) => [name, mounts.mountPointOf(name)] as const);
    isolation.adoptRoots(mounts.pid, new Map(roots));
    return new HostDisks(mounts);
  }

  private constructor(readonly mounts: IsolatedDisks) {}

  async execute(
    host: string,
    command: Extract<HostCommand, { verb: 'disk' | 'write-back' }>,
    nowUs: number,
  ): Promise<void> {
    if (command.verb === 'write-back') this.writeBackUs.set(host, nowUs);
    await this.mounts.perform(host, command);
  }

  /** Halts the disk, so that no fsync completes while `switchOff` kills the processes, and then discards unsynced data. */
  async cutPower(
    host: string,
    { nowUs, tears }: { nowUs: number; tears: boolean },
    switchOff: () => Promise<void>,
  ): Promise<void> {
    await this.mounts.perform(host, { verb: 'halt' });
    await switchOff();

    // `synced` writes back at the instant of the failure, but a real process goes on writing until it is killed.
    const isSynced = this.writeBackUs.get(host) === nowUs;
    const outcome = await this.mounts.perform(host, { verb: 'cut', tears, isSynced });
    const { limits = [] } = outcome!;
    const losses = outcome!.losses.map((loss) => ({ ...loss, path: `/${loss.path}` }));
    this.powerCuts.push({ host, atMs: nowUs / 1_000, losses, limits });
  }
}
