/** `NameNodeResourceMonitor` (safe mode on a nearly full disk) and `NameNodeEditLogRoller`. */

import { DaemonLoop, ioException } from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import type { NameNodeCore } from './core.ts';

const LOGGER = 'namenode.FSNamesystem';

export class ActiveMonitors {
  private readonly loop: DaemonLoop;
  private readonly hasResources: () => boolean;
  private readonly roll: () => Promise<number>;

  constructor(
    private readonly core: NameNodeCore,
    does: { readonly hasResources: () => boolean; readonly roll: () => Promise<number> },
  ) {
    this.loop = new DaemonLoop(core.sys);
    this.hasResources = does.hasResources;
    this.roll = does.roll;
  }

  async watchResources(): Promise<void> {
    const { log, namesystem, node } = this.core;
    while (this.loop.running) {
      if (!this.hasResources()) {
        const text = namesystem.inSafeMode ? 'Already in safe mode.' : 'Entering safe mode.';
        log.warn(LOGGER, `NameNode low on available disk space. ${text}`);
        namesystem.safeMode.enter(true);
      }
      await this.loop.sleep(node.conf.read(hdfsKeys['dfs.namenode.resource.check.interval']));
    }
  }

  async rollLongLogs(): Promise<void> {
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
          await this.roll();
        } catch (error) {
          const thrown = ioException(error);
          log.error(LOGGER, 'Swallowing exception in NameNodeEditLogRoller:', thrown);
        }
      }
      await this.loop.sleep(
        node.conf.read(hdfsKeys['dfs.namenode.edit.log.autoroll.check.interval.ms']),
      );
    }
  }

  stop(): void {
    this.loop.stop();
    this.core.log.info(LOGGER, 'NameNodeEditLogRoller was interrupted, exiting');
  }
}
