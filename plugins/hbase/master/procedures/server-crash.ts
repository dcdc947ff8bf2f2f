/**
 * `ServerCrashProcedure`: fences a dead RegionServer's write-ahead logs (WALs), splits them by region, and opens its
 * regions elsewhere.
 *
 * Edits that the server acknowledged but had not flushed survive only in its WALs, which mix the edits of many regions.
 * Reassigning the regions at once would lose them. A region may reopen only when the old server can acknowledge no more
 * writes, and its unflushed edits are in the region's `recovered.edits` directory, which is replayed on opening.
 *
 * The server may not really be dead. Suppose that it is paused until its ZooKeeper session expires, and then wakes up
 * and accepts a put. If it could still log that put after the split had read its WALs, the write would be acknowledged
 * and lost. Two guards prevent this, and both are needed. `WalSplitter.splitNow` recovers each WAL's HDFS lease before
 * reading it, so the server cannot append to that file. And `splitLogs` renames the WAL directory before listing it, so
 * the server cannot roll to a new file that the split would miss.
 *
 * Live RegionServers do the splitting, through one child procedure per WAL (`splitWal`), or through ZooKeeper tasks if
 * `hbase.split.wal.zk.coordinated` is set. They can die too, so a split must be repeatable: `writeRecovered` writes a
 * temporary file and renames it, so that no partial file is replayed, and the WAL is archived only after the split.
 *
 * A region that was opening or closing on the dead server already has a procedure, so `mustAssign` skips it. That
 * procedure learns of the crash from `tasks.serverDied`, which for open and close tasks is deliberately called only in
 * the ASSIGN steps. If it were told as soon as the server died, it would reopen the region before the WALs were split.
 *
 * `hbase:meta` has separate WALs and is recovered first, because assigning any other region writes to it.
 */

import type { System } from '../../../../core/plugin/index.ts';
import { msg, noteDifference } from '../../../../core/plugin/internal.ts';
import { JAVA, JavaException } from '../../../hadoop-common/api.ts';
import { isMetaWal, SPLITTING_SUFFIX } from '../../fs/layout.ts';
import { hasHBaseBug } from '../../history/bugs.ts';
import type { ServerName } from '../../protocols/regions.ts';
import { traceOf } from '../../trace.ts';
import { SPLITS_THROUGH_ZOOKEEPER } from '../../unmodelled-differences.ts';
import type { RegionNode } from '../assignment/region-states.ts';
import type { MasterContext } from '../context.ts';
import { procedureType, type StepOutcome } from '../procedure.ts';
import { archiveWal } from '../wal-archive.ts';
import { regionTransition } from './transit-region.ts';

const LOG = 'procedure.ServerCrashProcedure';
/** The pause after a failed split. The real master has none, which would make a corrupt WAL costly to simulate. */
const RETRY_MS = 1_000;
/** What real servers took to assign and open `hbase:meta` after a clean stop, and again for the other regions. */
const REOPEN_MS = { min: 400, max: 1_000 };

interface Crash {
  readonly server: ServerName;
  readonly carriedMeta: boolean;
}

export const serverCrash = procedureType<Crash>({
  javaClass: 'procedure.ServerCrashProcedure',
  lock: ({ server }) => `SERVER ${server}`,
  needsNoMeta: ({ carriedMeta }) => carriedMeta,
  retryMessage: (state) => `Failed state=${state}, retry`,
  steps: {
    SERVER_CRASH_START(master, { server, carriedMeta }, id) {
      const text = `Start pid=${id}; ServerCrashProcedure ${server}, splitWal=true, meta=${carriedMeta}`;
      master.server.log.info(LOG, text);
      return carriedMeta ? undefined : { next: 'SERVER_CRASH_GET_REGIONS' };
    },
    SERVER_CRASH_SPLIT_META_LOGS: (master, { server }) => splitLogs(master, server, true),
    SERVER_CRASH_DELETE_SPLIT_META_WALS_DIR: () => {},
    async SERVER_CRASH_ASSIGN_META(master, { server }) {
      const { metaRegion, tasks } = master.assignment;
      // If a procedure is already moving `hbase:meta`, notify it of the crash and let it assign the region.
      if (metaRegion.procedure !== undefined) {
        tasks.serverDied(server, ['open', 'close']);
        return;
      }
      if (metaRegion.server !== server) return;
      return { children: [regionTransition(metaRegion, 'ASSIGN')] };
    },
    async SERVER_CRASH_GET_REGIONS(master, { server }) {
      await master.metaLoaded;
      const count = master.assignment.states.on(server).length;
      master.server.log.info(LOG, `${server} had ${count} regions`);
    },
    SERVER_CRASH_SPLIT_LOGS(master, { server }) {
      setServerState(master, server);
      return master.server.sys.hook('mutant:skip-split')
        ? undefined
        : splitLogs(master, server, false);
    },
    async SERVER_CRASH_DELETE_SPLIT_WALS_DIR(master, { server }) {
      setServerState(master, server);
      await removeWalFolder(master, server);
    },
    async SERVER_CRASH_ASSIGN(master, { server }) {
      // Wait for `hbase:meta`, because a new master may resume the procedure at this step before loading it.
      await master.metaLoaded;
      const { states, tasks } = master.assignment;
      master.servers.recovered(server);
      const regions = states.on(server);
      // Regions in transition already have a procedure, which this call notifies of the crash.
      tasks.serverDied(server, ['open', 'close']);
      const free = regions.filter((node) => mustAssign(master, node));
      return { children: free.map((node) => regionTransition(node, 'ASSIGN')) };
    },
    SERVER_CRASH_CLAIM_REPLICATION_QUEUES: (master, { server }) => master.peers.claimQueues(server),
    SERVER_CRASH_FINISH(master, { server }) {
      master.server.log.info(LOG, `removed crashed server ${server} after splitting done`);
      traceOf(master.server.sys).observe('server-recovered', { server });
    },
  },
});

/** Reproduces HBASE-28659: throws a NullPointerException for a server that died before this master took over. */
function setServerState({ server, servers }: MasterContext, name: ServerName): void {
  if (!hasHBaseBug(server.sys, 'HBASE-28659') || !servers.inherited.has(name)) return;
  throw new JavaException('java.lang.NullPointerException', 'null');
}

function mustAssign({ tables }: MasterContext, { procedure, info }: RegionNode): boolean {
  const state = tables.states.get(info.tableName) ?? 'ENABLED';
  return procedure === undefined && state !== 'DISABLED' && state !== 'DISABLING';
}

async function removeWalFolder({ server }: MasterContext, dead: ServerName): Promise<void> {
  const { fs } = server;
  const folder = fs.layout.splittingFolder(dead);
  const left = await fs.names(folder);
  // A server that had `hbase:meta` earlier leaves a WAL of it, which needs no split.
  for (const name of left.filter(isMetaWal)) await archiveWal(server, `${folder}/${name}`);
  // Any other WAL is left because somebody has deleted its task, and it stays.
  const isKept = server.read('hbase.split.wal.zk.coordinated') && !left.every(isMetaWal);
  if (!isKept) await fs.delete(folder);
}

/** Starts WAL splitting. First renames the WAL directory, so that the old server cannot create another WAL. */
async function splitLogs(
  master: MasterContext,
  server: ServerName,
  isMeta: boolean,
): Promise<StepOutcome<Crash> | undefined> {
  const { fs, sys, log } = master.server;
  const folder = fs.layout.walFolder(server);
  const isFencing = !sys.hook('mutant:skip-fence');
  if (isFencing && (await renameFolder(master, folder))) {
    traceOf(sys).observe('server-fenced', { server });
  }

  const splitting = isFencing ? folder + SPLITTING_SUFFIX : folder;
  const names = await fs.names(splitting);
  const wals = names.filter((name) => isMetaWal(name) === isMeta);
  log.info('master.SplitWALManager', `${server} WAL count=${wals.length}, meta=${isMeta}`);

  if (wals.length === 0) {
    // With no split to wait for, this is the time in which the loss of the master leaves regions closed.
    await sys.sleep(sys.random('reopen').int(REOPEN_MS.min, REOPEN_MS.max));
    return undefined;
  }

  const paths = wals.map((name) => `${splitting}/${name}`);
  if (!master.server.read('hbase.split.wal.zk.coordinated')) {
    noteDifference(master.server.sys, SPLITS_THROUGH_ZOOKEEPER);
    return {
      children: paths.map((path) => ({ type: 'SplitWALProcedure', data: { path, server } })),
    };
  }

  const failed = await master.splitLogManager.split(paths);
  if (failed === 0) return undefined;

  const state = isMeta ? 'SERVER_CRASH_SPLIT_META_LOGS' : 'SERVER_CRASH_SPLIT_LOGS';
  const counts = `installed = ${paths.length} done = ${paths.length - failed} error = ${failed}`;
  const text = `error or interrupted while splitting logs in [${fs.qualify(splitting)}] Task = ${counts}`;
  log.warn(LOG, `Failed state=${state}, retry`, new JavaException(JAVA.io, text));
  await pauseAfterFailure(sys);
  return { next: state };
}

/** The only step of a procedure at which a master gives up on HDFS. */
async function renameFolder(master: MasterContext, folder: string): Promise<boolean> {
  try {
    return await master.server.fs.move(folder, folder + SPLITTING_SUFFIX);
  } catch (error) {
    if (error instanceof JavaException) await master.checkFileSystem(error);
    throw error;
  }
}

function pauseAfterFailure(sys: System): Promise<unknown> {
  sys.caveat({
    notModelled: msg`[split-retry] the immediate retry of a failed log split`,
    what: msg`[split-retry-pauses] the master pauses for 1 s. A real master retries far more often, which fills the logs`,
    isMinor: true,
  });
  return sys.sleep(RETRY_MS);
}

interface SplitWal {
  readonly path: string;
  readonly server: ServerName;
  /** Stored, so that a new master waits for the same server. */
  readonly worker?: ServerName;
}

export const splitWal = procedureType<SplitWal>({
  javaClass: 'procedure.SplitWALProcedure',
  needsNoMeta: () => true,
  retryMessage: (state) => `Failed state=${state}, retry`,
  steps: {
    async ACQUIRE_SPLIT_WAL_WORKER({ splitWorkers }) {
      return { data: { worker: await splitWorkers.acquire() } };
    },
    async DISPATCH_WAL_TO_WORKER(master, { path, server, worker = '' }, id) {
      const { fs, log, sys } = master.server;
      const { states } = master.assignment;
      const isCarried = (region: string): boolean => states.find(region)?.server === server;
      const flushed = master.servers.flushedEdits(server, isCarried);
      const task = { kind: 'split', procId: id, path, flushed } as const;
      const { code } = await master.assignment.tasks.run(worker, task);
      master.splitWorkers.release(worker);
      if (code === 'DONE') return undefined;
      const text = `Failed to split wal ${fs.qualify(path)} by server ${worker}, retry...`;
      log.warn('procedure.SplitWALProcedure', text);
      if (code === 'ERROR') await pauseAfterFailure(sys);
      return { next: 'ACQUIRE_SPLIT_WAL_WORKER' };
    },
    RELEASE_SPLIT_WORKER: ({ server }, { path }) => archiveWal(server, path),
  },
});
