/** Purges old snapshots and logs at start-up and every `autopurge.purgeInterval` hours (`DatadirCleanupManager`). */

import { type System, SystemError } from '../../simulator/host/system.ts';
import { mediumDate } from '../../stdlib/java/index.ts';
import type { Logger } from '../server/logger.ts';
import type { QuorumConfig } from '../zoo-cfg/quorum-config.ts';
import { Database } from './database.ts';

const HOUR_MS = 3_600_000;

/**
 * Deletes files older than the `retained` newest snapshots. Before each deletion, calls `removing`
 * with the message that ZooKeeper would log.
 * @param directories absolute paths
 * @param nameOf how the message spells the path of a file
 * @throws SystemError
 */
export function purgeTxnLog(
  sys: System,
  directories: { readonly dataDir: string; readonly dataLogDir: string },
  retained: number,
  removing: (text: string) => void,
  nameOf: (path: string) => string = (path) => path,
): void {
  const db = new Database(sys, { ...directories, commitLogCount: 0, autoCreateDb: true });
  db.purge(retained, (path) => removing(removalMessage(sys, path, nameOf(path))));
}

function removalMessage(sys: System, path: string, name: string = path): string {
  return `Removing file: ${mediumDate(sys.disk.stat(path).modifiedMs)}\t${name}`;
}

/** Purges old files now, and then at every purge interval. */
export function schedulePurges(
  sys: System,
  db: Database,
  config: QuorumConfig,
  logger: Logger,
): void {
  const { autopurgePurgeInterval: hours, autopurgeSnapRetainCount: retained } = config;
  if (hours <= 0) return;

  const logInfo = (text: string) => logger.info('DatadirCleanupManager', text);
  logInfo(`autopurge.snapRetainCount set to ${retained}`);
  logInfo(`autopurge.purgeInterval set to ${hours}`);

  const purge = (): void => {
    logInfo('Purge task started.');
    try {
      db.purge(retained, (path) => {
        const text = removalMessage(sys, path);
        logger.info('PurgeTxnLog', text);
        sys.stdout.write(`${text}\n`);
      });
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      logger.error('DatadirCleanupManager', `Error occurred while purging. ${error.message}`);
    }

    logInfo('Purge task completed.');
    sys.timer(Math.round(hours * HOUR_MS), purge);
  };

  sys.soon(purge);
}
