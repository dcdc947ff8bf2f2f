/** The entry point of the engine: starts a standalone server or an ensemble member. */

import { type System, SystemError } from '../simulator/host/system.ts';
import { monitorPauses } from '../stdlib/java/index.ts';
import { startWebServers } from './admin/start.ts';
import { Exit } from './exit-codes.ts';
import { serverMetrics } from './metrics/server-metrics.ts';
import { QuorumPeer } from './quorum/quorum-peer.ts';
import { LoginError } from './sasl/login.ts';
import { ClientPort } from './server/client-port.ts';
import { ConnectedClients } from './server/connected-clients.ts';
import { factoryProblem } from './server/connection-factory.ts';
import { bindError, Logger } from './server/logger.ts';
import { StandaloneServer } from './server/standalone-server.ts';
import { exposeViews } from './server/views.ts';
import { argumentError, servingError, startupError } from './start-checks.ts';
import { Database } from './storage/database.ts';
import { StorageError } from './storage/files.ts';
import { inspectDatabase } from './storage/inspection.ts';
import { schedulePurges } from './storage/purge-task.ts';
import { traceOf } from './trace.ts';
import type { QuorumConfig } from './zoo-cfg/quorum-config.ts';

/** Starts the configured server. @returns a promise that never settles, which a daemon's `main` can return */
export function startQuorumPeer(sys: System, config: QuorumConfig): Promise<never> {
  const logger = new Logger(sys, config.myid);
  const invalid = argumentError(config);
  if (invalid !== undefined) {
    logger.error('QuorumPeerMain', 'Invalid arguments, exiting abnormally', invalid);
    sys.exit(Exit.invalidInvocation);
  }

  const problem = factoryProblem(config) ?? startupError(sys, config);
  if (problem !== undefined) exitOnError(sys, logger, problem);
  logPauses(sys, config, logger);

  try {
    if (config.standalone || config.myid === undefined) startStandalone(sys, config);
    else new QuorumPeer(sys, config, config.myid).start();
  } catch (error) {
    if (!(error instanceof LoginError)) throw error;
    exitOnError(sys, logger, error);
  }
  return sys.forever();
}

function logPauses(sys: System, { pauseLimits }: QuorumConfig, logger: Logger): void {
  if (pauseLimits === undefined) return;
  const counts = { info: 0, warn: 0 };
  monitorPauses(
    sys,
    () => pauseLimits,
    (level, text) => {
      counts[level]++;
      const total = `total pause: info level: ${counts.info}, warn level: ${counts.warn} `;
      logger[level]('JvmPauseMonitor', `${text} ms, ${total}\nNo GCs detected`);
    },
  );
}

function startStandalone(sys: System, config: QuorumConfig): void {
  const logger = new Logger(sys);
  const problem = servingError(config, true, logger);
  if (problem !== undefined) {
    logger.error('ZooKeeperServerMain', 'Invalid arguments, exiting abnormally', problem);
    sys.exit(Exit.invalidInvocation);
  }
  exitOnDiskError(sys, logger, () => serveStandalone(sys, config, logger));
}

function exitOnDiskError(sys: System, logger: Logger, work: () => void): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof StorageError || error instanceof SystemError)) throw error;
    exitOnError(sys, logger, error);
  }
}

function serveStandalone(sys: System, config: QuorumConfig, logger: Logger): void {
  const metrics = serverMetrics();
  const db = new Database(sys, config, metrics, logger);
  const clients = new ConnectedClients(sys, config, logger, metrics);
  schedulePurges(sys, db, config, logger);

  const replayed = db.load();
  const history = { zxid: db.lastZxid, tree: db.tree.digest };
  traceOf(sys).observe('zookeeper/recovered', { server: 0, ...history, epoch: 0, replayed });
  exposeViews(sys, db, clients);
  inspectDatabase(sys, db, config.maxFieldBytes);

  const serve = (error?: SystemError): void => {
    if (error !== undefined) return exitOnError(sys, logger, error);

    const server = new StandaloneServer({ sys, config, db, clients, logger, metrics });
    clients.server = server;
    startAdmin(clients);

    try {
      new ClientPort(clients).start();
    } catch (failure) {
      if (!(failure instanceof SystemError)) throw failure;
      exitOnError(sys, logger, bindError(failure));
    }

    sys.onCommand('expire-session', (argument) => {
      if (typeof argument === 'bigint') server.expireNow(argument);
    });
    sys.publish({ members: [] });
    sys.state('standalone');
    traceOf(sys).observe('zookeeper/serving', { mode: 'standalone', epoch: 0, ...history });
  };

  try {
    db.takeSnapshot(serve);
  } catch (error) {
    const isFull = error instanceof SystemError && error.code === 'ENOSPC';
    if (!isFull || config.autopurgePurgeInterval <= 0) throw error;
    // The real purge starts before the database is loaded, so the snapshot finds the room that it has made.
    sys.soon(() => exitOnDiskError(sys, logger, () => db.takeSnapshot(serve)));
  }
}

/** Starts the admin server, if enabled. The standalone server exits if that fails. */
function startAdmin(clients: ConnectedClients): void {
  const { sys, logger } = clients;
  const problem = startWebServers(clients);
  if (problem === undefined) return;
  const text = 'Unable to start AdminServer, exiting abnormally';
  logger.error('ZooKeeperServerMain', text);
  sys.stdout.write(`${problem}\n`);
  sys.stderr.write(`${text}\n`);
  sys.exit(Exit.adminServerFailed);
}

function exitOnError(sys: System, logger: Logger, error: Error | string): never {
  const cause = typeof error === 'string' ? error : `java.io.IOException: ${error.message}`;
  logger.error('ZooKeeperServerMain', 'Unexpected exception, exiting abnormally', cause);
  return sys.exit(Exit.unexpectedError);
}
