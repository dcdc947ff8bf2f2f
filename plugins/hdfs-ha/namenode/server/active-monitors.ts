/** `NameNodeResourceMonitor` (safe mode on a nearly full disk), `NameNodeEditLogRoller` and the trash. */

import { DaemonLoop, ioException } from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { LEAVES_LOW_DISK_SAFE_MODE } from '../../releases.ts';
import type { NameNodeCore } from './core.ts';
import { hasAvailableDiskSpace } from './resource-checker.ts';
import { startTrashEmptier } from './trash-emptier.ts';

const LOGGER = 'namenode.FSNamesystem';

export class ActiveMonitors {
  private readonly loop: DaemonLoop;

  constructor(private readonly core: NameNodeCore) {
    this.loop = new DaemonLoop(core.sys);
  }

  async watchResources(): Promise<void> {
    const { log, namesystem, node, sys } = this.core;
    const leavesByItself = sys.release.behaviours.includes(LEAVES_LOW_DISK_SAFE_MODE);
    while (this.loop.running) {
      if (!hasAvailableDiskSpace(this.core)) {
        const text = namesystem.inSafeMode ? 'Already in safe mode.' : 'Entering safe mode.';
        log.warn(LOGGER, `NameNode low on available disk space. ${text}`);
        namesystem.safeMode.enter(true);
      } else if (leavesByItself && namesystem.safeMode.isOnlyForResources) {
        log.info(LOGGER, 'Namenode has sufficient available resources, exiting safe mode.');
        namesystem.safeMode.leave();
      }
      await this.loop.sleep(node.conf.read(hdfsKeys['dfs.namenode.resource.check.interval']));
    }
  }

  async rollLongLogs(roll: () => Promise<number>): Promise<void> {
    const { log, image, node } = this.core;
    const threshold = Math.trunc(
      node.conf.read(hdfsKeys['dfs.namenode.edit.log.autoroll.multiplier.threshold']) *
        node.conf.read(hdfsKeys['dfs.namenode.checkpoint.txns']),
    );

    while (this.loop.running) {
      const { lastWrittenTxId, segment } = image.editLog;
      if (lastWrittenTxId - segment.first > threshold) {
        log.info(
          LOGGER,
          `NameNode rolling its own edit log because number of edits in open segment exceeds threshold of ${threshold}`,
        );
        try {
          await roll();
        } catch (error) {
          log.error(LOGGER, 'Swallowing exception in NameNodeEditLogRoller:', ioException(error));
        }
      }

      await this.loop.sleep(
        node.conf.read(hdfsKeys['dfs.namenode.edit.log.autoroll.check.interval.ms']),
      );
    }
  }

  /** @throws JavaException for a negative interval */
  emptyTrash(): void {
    startTrashEmptier(this.core, this.loop);
  }

  stop(): void {
    this.loop.stop();
    this.core.log.info(LOGGER, 'NameNodeEditLogRoller was interrupted, exiting');
  }
}
