/** Describes a request for faults at a call. Methods have the names of the client's API, not those of the opcodes. */

import type { CallOrigin, RemoteCall } from '../../simulator/host/system.ts';
import { encodeFrame } from '../protocol/frame.ts';
import { JuteReader, JuteWriter } from '../protocol/jute.ts';
import { MultiRequest } from '../protocol/multi.ts';
import { Op } from '../protocol/opcodes.ts';
import { PathRecord } from '../protocol/requests.ts';
import type { ClientRequest } from './packets.ts';
import { withChroot } from './paths.ts';

const FRAME_LENGTH_BYTES = 4;

const METHODS: ReadonlyMap<number, string> = new Map([
  [Op.create, 'create'],
  [Op.create2, 'create'],
  [Op.createContainer, 'create'],
  [Op.createTTL, 'create'],
  [Op.delete, 'delete'],
  [Op.exists, 'exists'],
  [Op.getData, 'getData'],
  [Op.setData, 'setData'],
  [Op.getACL, 'getACL'],
  [Op.setACL, 'setACL'],
  [Op.getChildren, 'getChildren'],
  [Op.getChildren2, 'getChildren'],
  [Op.sync, 'sync'],
  [Op.multi, 'multi'],
  [Op.multiRead, 'multiRead'],
  [Op.reconfig, 'reconfig'],
  [Op.addWatch, 'addWatch'],
  [Op.checkWatches, 'removeWatches'],
  [Op.removeWatches, 'removeAllWatches'],
  [Op.getEphemerals, 'getEphemerals'],
  [Op.getAllChildrenNumber, 'getAllChildrenNumber'],
  [Op.whoAmI, 'whoAmI'],
  [Op.closeSession, 'close'],
]);

/** All other requests begin with their path. */
const WITHOUT_PATH: readonly number[] = [Op.reconfig, Op.whoAmI, Op.closeSession];

const WRITES: readonly string[] = ['create', 'delete', 'setData', 'setACL', 'multi', 'reconfig'];

export const ZOOKEEPER_METHODS: readonly string[] = [...new Set(METHODS.values())];

export function describeCall(
  request: ClientRequest,
  chroot: string,
  origin: CallOrigin | undefined,
): RemoteCall | undefined {
  const method = METHODS.get(request.type);
  if (method === undefined) return undefined;

  return {
    protocol: 'zookeeper',
    method,
    paths: () => pathsOf(request, chroot),
    origin,
    result: zxidOfWrite,
  };
}

/** The reply to a read has a zxid too, but it is that of the server's latest transaction. */
function zxidOfWrite(this: RemoteCall, zxid: bigint): { zxid: string } | undefined {
  return WRITES.includes(this.method) ? { zxid: `0x${zxid.toString(16)}` } : undefined;
}

/** Describes a real client's request, whose header has been read. @throws JuteError */
export function describeReceivedCall(type: number, body: JuteReader): RemoteCall | undefined {
  const method = METHODS.get(type);
  if (method === undefined) return undefined;
  const paths = readPaths(type, body);
  return { protocol: 'zookeeper', method, paths: () => paths };
}

function readPaths(type: number, body: JuteReader): string[] {
  if (type === Op.multi || type === Op.multiRead)
    return MultiRequest.read(body).map(({ request }) => request.path);
  return WITHOUT_PATH.includes(type) ? [] : [PathRecord.read(body).path];
}

/** The paths as the server sees them. */
function pathsOf({ type, path, write }: ClientRequest, chroot: string): string[] {
  if ((type !== Op.multi && type !== Op.multiRead) || !write)
    return path === undefined ? [] : [withChroot(chroot, path)];
  const input = new JuteReader(encodeFrame(new JuteWriter(), write), FRAME_LENGTH_BYTES);
  return readPaths(type, input);
}
