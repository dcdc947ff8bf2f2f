/** How the balancer and the mover connect to NameNodes, pause between iterations, and exit. */

import type { System } from '../../../../core/plugin/index.ts';
import {
  type Configuration,
  type HadoopProcess,
  SHUTDOWN_TIMEOUT_MS,
  SIGNALS,
} from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { NameNodeConnector, type ToolName } from './name-node-connector.ts';

/** JVM warm-up time for the first RPCs. Even a real balancer that moves nothing runs for two seconds. */
const FIRST_CALLS_MS = 1_500;

/** Like Hadoop's shutdown hook: after a signal, the process has some time to delete its id files. */
export function cleanUpOnSignals(sys: System, connectors: Iterable<NameNodeConnector>): void {
  for (const signal of ['TERM', 'HUP', 'INT'] as const) {
    sys.onSignal(signal, () => {
      const deleted = Promise.all([...connectors].map((connector) => connector.deleteIdFile()));
      void sys.sleep(SHUTDOWN_TIMEOUT_MS, deleted).then(() => sys.exit(128 + SIGNALS[signal]));
    });
  }
}

/** Runs `body` with a connector for each URI, and closes them afterwards. */
export async function withConnectors(
  { sys, conf }: Pick<HadoopProcess, 'sys' | 'conf'>,
  tool: ToolName,
  uris: Iterable<string>,
  maxIdleIterations: number,
  body: (connectors: Set<NameNodeConnector>) => Promise<number>,
): Promise<number> {
  const connectors = new Set<NameNodeConnector>();
  cleanUpOnSignals(sys, connectors);

  try {
    for (const uri of uris) {
      connectors.add(await NameNodeConnector.open(sys, conf, uri, maxIdleIterations, tool));
      await sys.sleep(FIRST_CALLS_MS);
    }
    return await body(connectors);
  } finally {
    for (const connector of connectors) await connector.close();
    connectors.clear();
  }
}

/** The pause between iterations: two heartbeats and one deletion round, so that reports reflect the moves. */
export function iterationPauseMs(conf: Configuration): number {
  const heartbeatMs = conf.read(hdfsKeys['dfs.heartbeat.interval']);
  return 2 * heartbeatMs + conf.read(hdfsKeys['dfs.namenode.redundancy.interval.seconds']);
}
