/**
 * Common parts of the invariants: how to name and compare histories.
 * A history is named by its last zxid. Counters have no gaps within an epoch, and the leader's
 * `established` event names the start of the epoch, so a name determines the whole history. A zxid
 * with counter 0 names the history that the leader of that epoch began with. For epochs before the
 * trace (disk images, a standalone server), only the order of zxids is known.
 * Zxids are plain numbers here: exact up to epoch 2^21, and fast as keys.
 */

import type { TraceEvent } from '../../../core/plugin/index.ts';
import type { Text } from '../../../core/plugin/internal.ts';
import type { EventOf, EventWith, Handlers } from '../trace.ts';

export type Fail = (why: Text) => void;

const EPOCH = 2 ** 32;
/** Server ids are lower than this. */
const MAX_SERVER_IDS = 256;
/** Host indexes are lower than this. */
const MAX_HOSTS = 2 ** 15;

/** Every invariant asks for the zxid of the same event, and converting a `bigint` is slow. */
let converted = { zxid: 0n, number: 0 };

export function zxidOf(event: EventWith<'zxid'>): number {
  const { zxid } = event.data;
  if (zxid !== converted.zxid) converted = { zxid, number: Number(zxid) };
  return converted.number;
}

export const epochOf = (zxid: number): number => Math.floor(zxid / EPOCH);
export const counterOf = (zxid: number): number => zxid % EPOCH;
export const hex = (zxid: number): string => `0x${zxid.toString(16)}`;

/** Identifies a server process by a small integer, which is fast as a key. After a restart, its first event is `recovered`. */
export const processKey = (event: TraceEvent): number => event.pid * MAX_HOSTS + event.hostIndex;

/** Identifies servers across restarts. A host may have several. */
export class ServerIds {
  /** By process: the server id in the ensemble, 0 for a standalone server. */
  private readonly ids = new Map<number, number>();

  /** Stores the server id of a process, from `recovered` or `membership`. */
  recordId(event: EventWith<'server'>): void {
    this.ids.set(processKey(event), event.data.server);
  }

  idOf(event: TraceEvent): number {
    return this.ids.get(processKey(event)) ?? 0;
  }

  /** A unique key of the server, the same after each restart. */
  keyOf(event: TraceEvent): number {
    return event.hostIndex * MAX_SERVER_IDS + this.idOf(event);
  }
}

/** The initial history of each epoch's leader. */
export class EpochHistories {
  private readonly begun = new Map<number, number>();

  establish(event: EventOf<'established'>): void {
    this.begun.set(event.data.epoch, zxidOf(event));
  }

  /** The zxid of a history's last transaction. A zxid with counter 0 resolves to its epoch's initial history. */
  last(name: number): number {
    let zxid = name;
    while (counterOf(zxid) === 0) {
      const start = this.begun.get(epochOf(zxid));
      if (start === undefined || start >= zxid) return zxid;
      zxid = start;
    }
    return zxid;
  }

  /** Whether the last transaction of a history is known. */
  isKnown(name: number): boolean {
    const last = this.last(name);
    return last === 0 || counterOf(last) > 0;
  }

  /** Whether the history `name` contains the transaction or history `other`. */
  contains(name: number, other: number): boolean {
    const zxid = this.last(other);
    let end = this.last(name);
    while (epochOf(end) > epochOf(zxid)) {
      const start = this.begun.get(epochOf(end));
      if (start === undefined || start >= end) return true;
      end = this.last(start);
    }
    return zxid <= end;
  }

  /** Each epoch with an established leader, paired with its initial history. */
  entries(): Iterable<[epoch: number, begun: number]> {
    return this.begun;
  }

  isEstablished(epoch: number): boolean {
    return this.begun.has(epoch);
  }
}

/** Tracks the end of each server's history. A standalone server's history is not compared with others. */
export class ServerHistories {
  readonly histories = new EpochHistories();
  private readonly ends = new Map<number, number>();
  private readonly alone = new Set<number>();

  isAlone(event: TraceEvent): boolean {
    return this.alone.has(processKey(event));
  }

  /** Moves the end of the server's history to the event's zxid. @returns the previous end, if known */
  moveEnd(event: EventWith<'zxid'>): number | undefined {
    const end = this.ends.get(processKey(event));
    this.ends.set(processKey(event), zxidOf(event));
    return end === undefined ? undefined : this.histories.last(end);
  }

  recordMode(event: EventOf<'serving'>): void {
    if (event.data.mode === 'standalone') this.alone.add(processKey(event));
  }
}

type WithHistories = { readonly servers: ServerHistories };

const moveEnd = ({ servers }: WithHistories, event: EventWith<'zxid'>) => servers.moveEnd(event);

/**
 * Event handlers that update {@link ServerHistories}, except `delivered`. `recovered` may name an
 * uncommitted tail, which is part of the history until it is truncated.
 */
export const TRACK_SERVERS = {
  recovered: moveEnd,
  truncated: moveEnd,
  'snapshot-installed': moveEnd,
  established: ({ servers }, event) => {
    servers.histories.establish(event);
    servers.moveEnd(event);
  },
  serving: ({ servers }, event) => servers.recordMode(event),
} satisfies Handlers<WithHistories>;
