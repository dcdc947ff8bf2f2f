/** `MasterInitializationMonitor`: logs an error, or exits, if the initialization takes too long. */

import type { Timer } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import type { HBaseServer } from '../server/hbase-server.ts';

const LOGGER = 'master.MasterInitializationMonitor';
const TIMEOUT_KEY = 'hbase.master.initializationmonitor.timeout';
const HALT_EXIT_CODE = 255;

/** Starts the initialization time-out. @returns a function that cancels it */
export function watchStart(server: HBaseServer): () => void {
  const { log, sys } = server;
  const timeoutMs = server.read(TIMEOUT_KEY);
  const origin = {
    label: 'the start of the master',
    description: msg`[awaits-master-start] the master to start`,
    key: TIMEOUT_KEY,
    limitMs: timeoutMs,
  };

  let timer: Timer;
  const expire = (): void => {
    log.error(
      LOGGER,
      `Master failed to complete initialization after ${timeoutMs}ms. Please consider submitting a bug report including a thread dump of this process.`,
    );

    if (server.read('hbase.master.initializationmonitor.haltontimeout')) {
      log.error(LOGGER, 'Zombie Master exiting. Thread dump to stdout');
      sys.exit(HALT_EXIT_CODE);
    }
    timer = sys.timer(timeoutMs, expire, origin);
  };

  timer = sys.timer(timeoutMs, expire, origin);
  return () => timer.cancel();
}
