/**
 * Which master is active:
 *
 * - Every master waits in `backup-masters`. The one that creates `/hbase/master` leaves that list.
 * - A loser tries again whenever `/hbase/master` is free.
 * - An owner with the loser's own host and port is a process that has died, so its znode is deleted.
 * - One that was started with `--backup` does not try before it has seen an owner.
 * - A loser gives up when `/hbase/running` is deleted, or when it is stopped.
 */

import { isOld } from '../history/bugs.ts';
import { masterContent, readMaster } from '../protocols/messages.ts';
import { isSameAddress } from '../protocols/names.ts';
import type { HBaseServer } from '../server/hbase-server.ts';

const LOG = 'master.ActiveMasterManager';

export interface Term {
  /** Settles if somebody deletes the znode of this master. */
  readonly deposed: Promise<unknown>;
}

/** @returns undefined if this master has given up */
export async function winElection(server: HBaseServer): Promise<Term | undefined> {
  const { zk, log, serverName, sys } = server;
  const { master: seat, running } = zk.paths;
  const candidacy = zk.paths.backupMaster(serverName);
  const content = masterContent(serverName, server.read('hbase.master.info.port'));

  const listeners = new Map<string, (path: string) => void>();
  const whenMissing = (path: string) => sys.promise<string>((tell) => listeners.set(path, tell));
  const look = async (path: string): Promise<void> => {
    if (![seat, running].includes(path) || (await zk.exists(path))) return;
    if (path === seat) sys.show({ gives: seat });
    const seemsShutDown = path === seat && isOld(sys, 'HBASE-8519') && !(await zk.exists(running));
    const missing = seemsShutDown ? running : path;
    listeners.get(missing)?.(missing);
  };
  // A znode that was deleted and created while the connection was lost has "changed", which uses up the watch.
  const heard = { nodeCreated: look, nodeDeleted: look, nodeDataChanged: look };
  zk.register({ name: 'ActiveMasterManager', ...heard });

  log.info('master.HMaster', `Adding backup master ZNode ${candidacy}`);
  await zk.create(candidacy, content, true);
  const end = Promise.race([whenMissing(running), server.stopped]);
  await zk.exists(running);
  while (sys.argv.includes('--backup') && !(await zk.exists(seat))) {
    await sys.sleep(server.read('zookeeper.session.timeout'), server.stopped);
    if (server.isStopping) return undefined;
  }
  while (!(await zk.create(seat, content, true))) {
    const freed = whenMissing(seat);
    const missing = (await isTaken(server)) ? await Promise.race([end, freed]) : seat;
    if (missing === running) log.info(LOG, 'Cluster went down before this master became active');
    if (missing !== seat) return undefined;
  }
  sys.show({ takes: seat, session: zk.sessionId });
  log.info(LOG, `Deleting ZNode for ${candidacy} from backup master directory`);
  await zk.delete(candidacy);
  server.rememberZnode(serverName);
  const deposed = whenMissing(seat);
  await zk.exists(seat);
  log.info(LOG, `Registered as active master=${serverName}`);
  return { deposed };
}

/** Watches `/hbase/master`. If it is taken, its deletion will be announced. */
async function isTaken({ zk, log, serverName }: HBaseServer): Promise<boolean> {
  const content = await zk.read(zk.paths.master, true);
  if (content === undefined) return false;
  const owner = readMaster(content) ?? '';
  if (isSameAddress(owner, serverName)) {
    log.info(
      LOG,
      `Current master has this master's address, ${owner}; master was restarted? Deleting node.`,
    );
    await zk.delete(zk.paths.master);
  } else {
    log.info(
      LOG,
      `Another master is the active master, ${owner}; waiting to become the next active master`,
    );
  }
  return true;
}
