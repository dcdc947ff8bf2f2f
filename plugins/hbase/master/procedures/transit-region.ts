/**
 * `TransitRegionStateProcedure`: opens, closes, moves or reopens one region. It includes the work of
 * HBase's OpenRegionProcedure and CloseRegionProcedure.
 */

import { hasHBaseBug } from '../../history/bugs.ts';
import { META_REGION } from '../../protocols/names.ts';
import type { ServerName, TableName } from '../../protocols/regions.ts';
import type { RegionNode } from '../assignment/region-states.ts';
import type { MasterContext } from '../context.ts';
import { procedureType } from '../procedure.ts';
import type { NewProcedure } from '../procedure-record.ts';

/** Pause after a failed attempt to open a region. */
const RETRY_MS = 1_000;

interface Transit {
  readonly table: TableName;
  readonly region: string;
  readonly kind: 'ASSIGN' | 'UNASSIGN' | 'MOVE' | 'REOPEN';
  readonly target?: ServerName;
  /** For a `MOVE`: the server that the region leaves. */
  readonly from?: ServerName;
  /** For an `UNASSIGN`: set if the server died during the close. The region must then be reopened and closed again. */
  readonly mustReopen?: boolean;
}

export function regionTransition(
  node: RegionNode,
  kind: Transit['kind'],
  target?: ServerName,
): NewProcedure {
  const data: Transit = {
    table: node.info.tableName,
    region: node.info.encodedName,
    kind,
    ...(target !== undefined && { target }),
    ...(kind === 'MOVE' && node.server !== undefined && { from: node.server }),
  };
  const isOpening = kind === 'ASSIGN';

  return {
    type: 'TransitRegionStateProcedure',
    data: { ...data },
    ...(isOpening && { state: 'REGION_STATE_TRANSITION_GET_ASSIGN_CANDIDATE' }),
  };
}

export const transitRegion = procedureType<Transit>({
  javaClass: 'assignment.TransitRegionStateProcedure',
  lock: ({ region }) => `REGION ${region}`,
  share: ({ table }) => `TABLE ${table}`,
  retryMessage: (_state, pauseMs) => `Failed transition, suspend ${pauseMs / 1_000}secs`,
  needsNoMeta: ({ region }) => region === META_REGION.encodedName,
  steps: {
    async REGION_STATE_TRANSITION_CLOSE(master, data, id) {
      const node = findRegion(master, data);
      if (!node) return { isOver: true };

      node.procedure = id;
      const { server, state } = node;
      if (server === undefined || (state !== 'OPEN' && state !== 'CLOSING')) return;

      await master.assignment.change(node, 'CLOSING');
      const { regionName } = node.info;
      const anywhere = data.kind === 'MOVE' ? ({ isMove: true } as const) : {};
      const destination = data.target === undefined ? anywhere : { destination: data.target };
      const task = { kind: 'close', procId: id, regionName, ...destination } as const;
      const { code } = await master.assignment.tasks.run(server, task);
      if (code !== 'CRASHED') return;

      await master.assignment.change(node, 'ABNORMALLY_CLOSED', undefined);
      if (data.kind !== 'UNASSIGN') return;

      const next = 'REGION_STATE_TRANSITION_GET_ASSIGN_CANDIDATE';
      return { next, data: { mustReopen: true } };
    },
    async REGION_STATE_TRANSITION_CONFIRM_CLOSED(master, { region, kind }) {
      const node = master.assignment.states.find(region);
      if (!node) return { isOver: true };
      if (node.state === 'CLOSING') {
        master.assignment.states.place(node, undefined);
        await master.assignment.change(node, 'CLOSED');
      }
      if (kind !== 'UNASSIGN') return;
      node.procedure = undefined;
      return { isOver: true };
    },
    REGION_STATE_TRANSITION_GET_ASSIGN_CANDIDATE(master, data, id) {
      const node = findRegion(master, data);
      if (!node) return { isOver: true };
      // Finish early if the region is already open, which can happen after a master failover.
      const { state, server = '' } = node;
      if (data.kind === 'ASSIGN' && state === 'OPEN' && master.servers.isOnline(server))
        return { isOver: true };
      node.procedure = id;
      return undefined;
    },
    async REGION_STATE_TRANSITION_OPEN(master, data, id) {
      const node = master.assignment.states.find(data.region);
      if (!node) return { isOver: true };

      const server = await chooseServer(master, node, data);
      await master.assignment.change(node, 'OPENING', server);

      const descriptor = master.tables.descriptor(node.info.tableName);
      const task = { kind: 'open', procId: id, region: node.info, descriptor } as const;
      const how = await master.assignment.tasks.run(server, task);
      node.hasFailedToOpen = how.code === 'FAILED_OPEN';

      if (how.code === 'OPENED') {
        await master.assignment.change(node, 'OPEN', server, how.openSeqNum);
        return;
      }

      master.assignment.states.place(node, undefined);
      node.lastServer = undefined;
      node.state = 'OFFLINE';
      if (how.code !== 'CRASHED') await master.server.sys.sleep(RETRY_MS);
      return { next: 'REGION_STATE_TRANSITION_GET_ASSIGN_CANDIDATE' };
    },
    REGION_STATE_TRANSITION_CONFIRM_OPENED(master, { region, mustReopen }) {
      const node = master.assignment.states.find(region);
      if (mustReopen) return { next: 'REGION_STATE_TRANSITION_CLOSE', data: { mustReopen: false } };
      if (node) node.procedure = undefined;
      return undefined;
    },
  },
});

/** Returns the procedure's region, or undefined if it was split or deleted, or its table disabled, meanwhile. */
function findRegion(
  { assignment, tables, server }: MasterContext,
  { region, table, kind, mustReopen }: Transit,
): RegionNode | undefined {
  const node = assignment.states.find(region);
  const isOff = tables.states.get(table) === 'DISABLED' && kind !== 'UNASSIGN' && !mustReopen;
  const isReplaced = node?.info.split && !hasHBaseBug(server.sys, 'HBASE-23187');
  return isOff || isReplaced ? undefined : node;
}

/** Picks the target server. Keeps the same server if an earlier master had already started to open the region. */
function chooseServer(
  { assignment, servers }: MasterContext,
  node: RegionNode,
  { target, from }: Transit,
): Promise<ServerName> | ServerName {
  const { state, server } = node;
  if (state === 'OPENING' && server !== undefined && servers.isOnline(server)) return server;
  if (target !== undefined && servers.isOnline(target)) return assignment.targetOrRandom(target);
  return assignment.candidate(node, from);
}
