/** Starts a ZooKeeper process's HTTP servers: the admin server and the Prometheus metrics endpoint. */

import { SystemError } from '../../simulator/host/system.ts';
import { Exit } from '../exit-codes.ts';
import { serveMetrics } from '../metrics/prometheus.ts';
import type { ConnectedClients } from '../server/connected-clients.ts';
import { PROMETHEUS } from '../zoo-cfg/quorum-config.ts';
import { serveAdmin } from './admin-server.ts';

const EXCEPTION = 'org.apache.zookeeper.server.admin.AdminServer$AdminServerException';

/** @returns the real server's exception text if the admin port cannot be opened */
export function startWebServers(clients: ConnectedClients): string | undefined {
  startMetrics(clients);
  const { admin } = clients.config;
  if (admin === undefined) return undefined;
  const where = `address ${admin.address}, port ${admin.port} and command URL ${admin.commandUrl}`;
  try {
    serveAdmin(clients, admin);
    clients.logger.info('JettyAdminServer', `Started AdminServer on ${where}`);
    return undefined;
  } catch (error) {
    if (!(error instanceof SystemError)) throw error;
    return `${EXCEPTION}: Problem starting AdminServer on ${where}`;
  }
}

/** Like `startWebServers`, but only logs a failure: an ensemble member can run without its admin server. */
export function startMemberWebServers(clients: ConnectedClients): void {
  const problem = startWebServers(clients);
  if (problem === undefined) return;
  clients.logger.warn('QuorumPeer', 'Problem starting AdminServer');
  clients.sys.stdout.write(`${problem}\n`);
}

/** Exits the process if the metrics port cannot be opened. */
function startMetrics(clients: ConnectedClients): void {
  const { sys, config, logger } = clients;
  const { metrics, standalone } = config;
  if (metrics === undefined) return;
  try {
    serveMetrics(clients, metrics);
  } catch (error) {
    if (!(error instanceof SystemError)) throw error;
    const place = standalone ? 'ZooKeeperServerMain' : 'QuorumPeerMain';
    const cause = `java.io.IOException: Cannot boot MetricsProvider ${PROMETHEUS}\nCaused by: java.io.IOException: Failed to bind to ${metrics.address}:${metrics.port}`;
    logger.error(place, 'Unexpected exception, exiting abnormally', cause);
    sys.exit(Exit.unexpectedError);
  }
}
