/**
 * The disks of a real host that can fill up. Each is a tmpfs in the private namespace of the run: a user without
 * root may mount one, and shrink it while daemons have its files open.
 */

import { statfsSync } from 'node:fs';
import { posix } from 'node:path';
import type { HostCommand } from '../../../core/simulator/host/control/control.ts';
import type { IsolatedNetwork } from '../../machine/namespaces/isolated-network.ts';
import { makeRoot } from '../../machine/namespaces/sandbox.ts';

/** A folder outside the disks, for the logs from which the states of daemons are read. `spare` in `lib.sh` uses it. */
const SPARED_LOGS = '/var/spared-logs';
/** A tmpfs takes the size 0 for no limit. */
const MIN_SIZE_BYTES = 4_096;
/** A tmpfs refuses a size below its use, which may have grown since it was read. */
const RESIZE_ATTEMPTS = 20;

const MOUNT_DISK =
  'mkdir -p "$1" "$2" && mount -t tmpfs -o "size=$3,mode=755" disk "$1" && mount --bind "$1" "$2"';
const MOUNT_DIRECTORY = 'mkdir -p "$1" "$2" && mount --bind "$1" "$2"';

interface FullDisk {
  readonly id: string | undefined;
  readonly directory: string;
  readonly freeBytes: number;
}

export class Disks {
  /** Oldest first. */
  private faults: readonly FullDisk[] = [];

  /** @param devices a directory of the host -> the mount point of its disk, which the host cannot reach or move */
  private constructor(
    private readonly isolation: IsolatedNetwork,
    private readonly devices: ReadonlyMap<string, string>,
    private readonly capacityBytes: number,
  ) {}

  /** Call before the host has run anything, so that no path leads through a link of a scenario. */
  static async mount(
    isolation: IsolatedNetwork,
    host: string,
    directories: readonly string[],
    capacityBytes: number,
  ): Promise<Disks> {
    const root = isolation.rootOf(host);
    // Sorted, so that a parent is mounted before the directories in it.
    const mountPoints = ['/', ...directories.toSorted()];
    const devices = new Map(mountPoints.map((directory, at) => [directory, `${root}-disk-${at}`]));
    for (const [directory, device] of devices) {
      await isolation.mount(MOUNT_DISK, [device, root + directory, `${capacityBytes}`]);
      if (directory === '/') makeRoot(isolation.seenFromOutside(root));
    }

    await isolation.mount(MOUNT_DIRECTORY, [`${root}-logs`, root + SPARED_LOGS]);
    return new Disks(isolation, devices, capacityBytes);
  }

  /**
   * Starts or ends a full-disk fault. The command first ends the directory's fault with the same id, or all its faults
   * if it has no id.
   * @throws QuorateError real/no-isolation
   */
  async apply(command: Extract<HostCommand, { verb: 'disk' }>): Promise<void> {
    const { fault, id } = command;
    const directory = posix.resolve('/', command.directory ?? '/');
    const freeBytesBefore = this.freeBytesByDevice();
    const isEnded = (other: FullDisk) =>
      other.directory === directory && (id === undefined || other.id === id);
    const newFaults = fault?.kind === 'full' ? [{ id, directory, freeBytes: fault.freeBytes }] : [];
    this.faults = [...this.faults.filter((other) => !isEnded(other)), ...newFaults];
    for (const [device, freeBytes] of this.freeBytesByDevice())
      if (freeBytes !== freeBytesBefore.get(device)) await this.resize(device, freeBytes);
  }

  /** The free bytes of each device. A fault of the whole host fills the disks of its directories too. */
  private freeBytesByDevice(): Map<string, number> {
    const freeIn = (path: string) =>
      this.faults.findLast(({ directory }) => directory === path)?.freeBytes ?? Infinity;
    return new Map(
      [...this.devices].map(([path, device]) => [device, Math.min(freeIn(path), freeIn('/'))]),
    );
  }

  /** Sizes the tmpfs so that `freeBytes` are left. `Infinity` restores its normal capacity. */
  private async resize(device: string, freeBytes: number): Promise<void> {
    const { isolation, capacityBytes } = this;
    for (let attempt = 1; ; attempt++) {
      const { blocks, bfree, bsize } = statfsSync(isolation.seenFromOutside(device));
      const usedBytes = (blocks - bfree) * bsize;
      const wantedBytes = Number.isFinite(freeBytes)
        ? usedBytes + freeBytes
        : Math.max(usedBytes, capacityBytes);
      const size = Math.max(MIN_SIZE_BYTES, wantedBytes);

      try {
        return await isolation.mount('mount --options-mode ignore -o "remount,size=$2" "$1"', [
          device,
          `${size}`,
        ]);
      } catch (error) {
        if (attempt === RESIZE_ATTEMPTS) throw error;
      }
    }
  }
}
