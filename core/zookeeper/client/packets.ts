/** A client's outgoing packets: requests, and the auth and setWatches packets that are resent after a reconnect. */
import type { CallAttempt, RemoteCall, Timer } from '../../simulator/host/system.ts';
import { Code } from '../protocol/codes.ts';
import { JuteReader, type JuteWriter } from '../protocol/jute.ts';
import { Op, Xid } from '../protocol/opcodes.ts';
import { AuthPacket, SetWatches, SetWatches2 } from '../protocol/requests.ts';
import type { ClientState } from './events.ts';
import { withChroot } from './paths.ts';
import {
  type Unwatch,
  WATCH_TABLES,
  type Watch,
  type Watches,
  type WatchTableName,
} from './watches.ts';

/** A setWatches packet is full once its paths have this many characters. */
const SET_WATCHES_MAX_LENGTH = 128 * 1024;

export interface ServerReply {
  /** One of `Code`. */
  readonly err: number;
  readonly zxid: bigint;
  /** Data after the reply header. Empty unless `err` is 0. */
  readonly body: JuteReader;
}

export interface ClientRequest {
  /** One of `Op`. */
  readonly type: number;
  /** The path as the caller gave it. */
  readonly path?: string | undefined;
  write?(output: JuteWriter): void;
  /** @throws JuteError if the reply cannot be parsed, which closes the connection */
  done(reply: ServerReply): void;
  /** A watch to register when the reply confirms it. */
  readonly watch?: Watch;
  /** The watches to remove once the reply arrives or is lost. */
  readonly unwatch?: Unwatch;
  readonly createsEphemeral?: boolean;
}

/** A queued request. The xid is assigned when it is sent. */
export interface ClientPacket extends ClientRequest {
  xid: number;
  /** Undefined for the packets that the client sends on its own. */
  readonly call?: RemoteCall | undefined;
  /** Its entry in the call log, if it has a `call`. */
  readonly attempt?: CallAttempt | undefined;
  /** The timer for `zookeeper.request.timeout`, if that is set. */
  limit?: Timer;
  /** True if the request timed out. */
  late?: boolean;
}

/** The error reply for a request that will get no reply from the server. */
export function replyForLostRequest({ late }: ClientPacket, state: ClientState): ServerReply {
  const lost = state === 'CLOSED' ? Code.sessionExpired : Code.connectionLoss;
  const unknown = late ? Code.requestTimeout : lost;
  const err = state === 'AUTH_FAILED' ? Code.authFailed : unknown;
  return { err, zxid: 0n, body: new JuteReader(new Uint8Array(0)) };
}

export interface Identity {
  readonly scheme: string;
  readonly auth: Uint8Array;
}

export function authPacket({ scheme, auth }: Identity): ClientPacket {
  return {
    type: Op.auth,
    xid: Xid.auth,
    write: (output) => AuthPacket.write(output, { type: 0, scheme, auth }),
    done: () => {},
  };
}

/**
 * Packs all of a client's watches into packets of at most about 128 KiB. Persistent watches need a newer packet
 * type, which servers before 3.6 reject. As in the Java client, the packets get ordinary xids, not -8.
 */
export function setWatchesPackets(
  watches: Watches,
  chroot: string,
  relativeZxid: bigint,
): ClientPacket[] {
  const watchedPaths = WATCH_TABLES.flatMap((table) =>
    watches.paths(table).map((path) => ({ table, path: withChroot(chroot, path) })),
  );

  const packets: ClientPacket[] = [];
  for (let at = 0; at < watchedPaths.length;) {
    const lists: Record<WatchTableName, string[]> = {
      data: [],
      exists: [],
      children: [],
      persistent: [],
      recursive: [],
    };

    for (let length = 0; length < SET_WATCHES_MAX_LENGTH && at < watchedPaths.length; at++) {
      const { table, path } = watchedPaths[at] as (typeof watchedPaths)[number];
      lists[table].push(path);
      length += path.length;
    }
    packets.push(setWatchesPacket(relativeZxid, lists));
  }

  return packets;
}

function setWatchesPacket(
  relativeZxid: bigint,
  lists: Record<WatchTableName, string[]>,
): ClientPacket {
  const record: SetWatches2 = {
    relativeZxid,
    dataWatches: lists.data,
    existWatches: lists.exists,
    childWatches: lists.children,
    persistentWatches: lists.persistent,
    persistentRecursiveWatches: lists.recursive,
  };
  const isNewer = lists.persistent.length + lists.recursive.length > 0;
  const write = (output: JuteWriter) => (isNewer ? SetWatches2 : SetWatches).write(output, record);
  return { type: isNewer ? Op.setWatches2 : Op.setWatches, xid: 0, write, done: () => {} };
}
