/** `AssignmentManager`: keeps region states in memory and in `hbase:meta`, and picks servers for regions. */

import { valueIn } from '../../client/operations.ts';
import { type Bytes, bytesOfLong, longOfBytes } from '../../protocols/bytes.ts';
import type { Result } from '../../protocols/cells.ts';
import {
  metaLocationContent,
  readRegionInfo,
  readTableState,
  regionInfoContent,
} from '../../protocols/messages.ts';
import { META_REGION, META_TABLE, serverAddress } from '../../protocols/names.ts';
import type { RegionInfo, RegionState, ServerName } from '../../protocols/regions.ts';
import type { RegionTransition } from '../../protocols/servers.ts';
import type { HBaseServer } from '../../server/hbase-server.ts';
import { traceOf } from '../../trace.ts';
import type { MasterStore } from '../master-store.ts';
import { type Columns, RegionTable } from '../region-table.ts';
import type { ServerManager } from '../server-manager.ts';
import type { Tables } from '../tables.ts';
import { type RegionNode, RegionStates } from './region-states.ts';
import { RemoteTasks } from './remote-tasks.ts';

/** The retry interval while no RegionServer is available for a region. */
const NO_SERVER_MS = 250;
const RETRIES_PER_WARNING = 4;

export class AssignmentManager {
  readonly states = new RegionStates();
  readonly metaRegion: RegionNode;
  readonly meta: RegionTable;
  readonly tasks: RemoteTasks;
  /** The round-robin goes on after this server, also if servers have come or gone. */
  private lastChosen: ServerName = '';
  private lastMetaServer: ServerName | undefined;
  /** Caches each region's encoded `info:regioninfo`, because every state change rewrites that column. */
  private readonly contents = new WeakMap<RegionInfo, Bytes>();

  constructor(
    private readonly server: HBaseServer,
    private readonly store: MasterStore,
    private readonly servers: ServerManager,
  ) {
    this.metaRegion = this.states.add(META_REGION, 'OFFLINE', server.sys.clock.wall());
    this.meta = new RegionTable(server, this.metaRegion);
    this.tasks = new RemoteTasks(server, servers);
  }

  /** Picks a server for a region: its previous server, or else round-robin. Picks `from` only as a last resort. */
  async candidate(node: RegionNode, from?: ServerName): Promise<ServerName> {
    for (;;) {
      const servers = await this.awaitDestinations();
      const last = node.lastServer;
      if (last !== undefined && last !== from && servers.includes(last)) return last;
      const chosen = servers.find((name) => name > this.lastChosen) ?? servers[0]!;
      this.lastChosen = chosen;
      if (chosen !== from || servers.length === 1) return chosen;
    }
  }

  /** Returns `target` if it may get regions. Otherwise any server can be drawn, even the one that the region has left. */
  async targetOrRandom(target: ServerName): Promise<ServerName> {
    const servers = await this.awaitDestinations();
    return servers.includes(target) ? target : this.server.sys.random('assignment').pick(servers);
  }

  private async awaitDestinations(): Promise<readonly ServerName[]> {
    const { sys, log } = this.server;
    for (let retries = 0; ; retries++) {
      const servers = this.servers.destinations();
      if (servers.length > 0) return servers;
      const text = 'No servers available; cannot place 1 unassigned regions.';
      if (retries % RETRIES_PER_WARNING === 0) log.warn('assignment.AssignmentManager', text);
      await sys.sleep(NO_SERVER_MS);
    }
  }

  /** Sets the state and server of a region, and persists them. */
  async change(
    node: RegionNode,
    state: RegionState,
    server: ServerName | undefined = node.server,
    openSeqNum = node.openSeqNum,
  ): Promise<void> {
    const { sys } = this.server;
    this.states.place(node, server);
    node.state = state;
    node.openSeqNum = openSeqNum;
    node.sinceMs = sys.clock.wall();

    const { info } = node;
    const region = this.server.regionKey(info);
    traceOf(sys).observe('region-state', {
      region,
      table: info.tableName,
      state,
      server: server ?? '',
    });
    if (info.tableName === META_TABLE) return this.changeMeta(node);

    await this.meta.put(info.regionName, columnsOf(node, this.contentOf(info)));
  }

  private contentOf(info: RegionInfo): Bytes {
    const content = this.contents.get(info) ?? regionInfoContent(info);
    this.contents.set(info, content);
    return content;
  }

  /** Persists the location of `hbase:meta` in the master's store, and publishes it in ZooKeeper for clients. */
  private async changeMeta({ state, server, openSeqNum }: RegionNode): Promise<void> {
    await this.store.update({
      meta: { state, openSeqNum, ...(server !== undefined && { server }) },
    });
    if (state === 'CLOSED' || server === undefined) return;
    await this.publishMeta(server, state);
  }

  async publishMeta(server: ServerName, state: RegionState): Promise<void> {
    const { zk, log, sys } = this.server;
    const old = sys.hook('mutant:publish-old-meta') ? this.lastMetaServer : undefined;
    const shown = old ?? server;
    if (state === 'OPEN') this.lastMetaServer = server;
    const text = `Setting hbase:meta replicaId=0 location in ZooKeeper as ${shown}, state=${state}`;
    log.info('zookeeper.MetaTableLocator', text);
    await zk.set(zk.paths.metaServer, metaLocationContent(shown, state));
    traceOf(sys).observe('meta-published', { server: shown, state });
  }

  /** Handles a RegionServer's report that it has opened or closed a region. */
  transition(server: ServerName, transition: RegionTransition): void {
    const isAwaited = this.tasks.end(transition.procId, server, transition);
    if (isAwaited) return;
    const what = `${transition.encodedName} ${transition.code} of ${server}`;
    this.server.log.warn('assignment.AssignmentManager', `Ignored unexpected report: ${what}`);
  }

  /** Restores the states of tables and regions from `hbase:meta`. */
  async load(tables: Tables): Promise<void> {
    for await (const row of this.meta.rows()) {
      const state = valueIn(row, 'table', 'state');
      if (state !== undefined) {
        tables.states.set(row.row, readTableState(state) ?? 'ENABLED');
        continue;
      }
      const info = readRegionInfo(valueIn(row, 'info', 'regioninfo') ?? '');
      if (info) this.restore(info, row);
    }
  }

  private restore(info: RegionInfo, row: Result): void {
    const state = (valueIn(row, 'info', 'state') ?? 'OFFLINE') as RegionState;
    const node = this.states.add(info, state, this.server.sys.clock.wall());
    node.openSeqNum = Number(longOfBytes(valueIn(row, 'info', 'seqnumDuringOpen') ?? '') ?? -1);
    this.states.place(node, valueIn(row, 'info', 'sn'));
    if (state === 'CLOSED' || state === 'OFFLINE') this.states.place(node, undefined);
  }
}

function columnsOf({ state, server, openSeqNum }: RegionNode, content: Bytes): Columns {
  const columns: Record<string, Bytes> = { 'info:regioninfo': content, 'info:state': state };
  if (server === undefined || state === 'CLOSED') return columns;
  if (state !== 'OPEN') return { ...columns, 'info:sn': server };
  const { host, port, startCode } = serverAddress(server);
  columns['info:server'] = `${host}:${port}`;
  columns['info:serverstartcode'] = bytesOfLong(BigInt(startCode));
  columns['info:seqnumDuringOpen'] = bytesOfLong(BigInt(openSeqNum));
  return columns;
}
