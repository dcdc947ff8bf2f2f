/** Mounts one isolated disk for a test, which reaches it by a path like any other directory. */

import { spawnSync } from 'node:child_process';
import { onTestFinished } from 'vitest';
import type { ClusterModel } from '../../../../core/scenario/model.ts';
import {
  IsolatedDisks,
  type RootSpawner,
} from '../../../../features/machine/disk/isolated-disks.ts';
import type { DiskAction } from '../../../../features/machine/disk/protocol.ts';
import { findDiskObstacle } from '../../../../features/machine/disk/requirements.ts';
import { spawnDetached } from '../../../../features/machine/namespaces/isolated-network.ts';

export const lacksDisks =
  findDiskObstacle() !== undefined ||
  spawnSync('unshare', ['--user', '--map-root-user', 'true']).status !== 0;

export const spawnAsRoot: RootSpawner = (command, stdio) =>
  spawnDetached('unshare', ['--user', '--map-root-user', ...command], stdio);

export async function mountDisk(options: Partial<ClusterModel['disk']> = {}) {
  const cluster = {
    disk: { fsync: 0, capacityBytes: 1e11, writeBack: 'never', ...options },
    hosts: [{ name: 'h' }],
  } as unknown as ClusterModel;
  const disks = await IsolatedDisks.open(cluster, 1, spawnAsRoot);
  onTestFinished(() => disks.close());

  const perform = (action: DiskAction) => disks.perform('h', action);
  const cut = async ({ tears = false, isSynced = false } = {}) => {
    await perform({ verb: 'halt' });
    return (await perform({ verb: 'cut', tears, isSynced }))!;
  };
  return { disks, root: disks.seenFromOutside(disks.mountPointOf('h')), perform, cut };
}
