/**
 * Selects how to synchronize a learner: DIFF, TRUNC or SNAP (`LearnerHandler.syncFollower` and
 * `queueCommittedProposals`).
 */

import { hexId } from '../../java/index.ts';
import type { ServerParts } from '../server/server-parts.ts';
import type { LogEntry } from '../storage/txn-log.ts';

export interface SyncPlan {
  readonly method: 'DIFF' | 'TRUNC' | 'SNAP';
  /** The zxid of the DIFF, TRUNC or SNAP packet. */
  readonly zxid: bigint;
  readonly entries: readonly LogEntry[];
  /** The learner's last zxid afterwards. Later proposals are forwarded. */
  readonly upTo: bigint;
}

export interface LeaderHistory {
  readonly lastProcessed: bigint;
  /** The last committed transactions, at most `commitLogCount`. */
  readonly committed: readonly LogEntry[];
  /** Older transactions from disk, from `zxid` or earlier. Empty if there are none or too many. */
  fromLog(zxid: bigint): readonly LogEntry[];
}

/** The first zxid of an epoch: a leader was established but wrote nothing. */
function isEpochStart(zxid: bigint): boolean {
  return (zxid & 0xffffffffn) === 0n;
}

/** Plans from this server's history for a peer at `zxid`, and logs the plan. */
export function planFor({ db, logger }: ServerParts, sid: number, zxid: bigint): SyncPlan {
  const history = {
    lastProcessed: db.lastZxid,
    committed: db.committed.list(),
    fromLog: (from: bigint) => db.proposalsFromLog(from),
  };
  const plan = planSync(history, zxid);
  const to = `peer sid: ${sid} peerLastZxid=${hexId(zxid)}`;
  const text = `Sending ${plan.method} zxid=0x${plan.zxid.toString(16)} to ${to}`;
  logger.info('LearnerHandler', text);
  return plan;
}

export function planSync(history: LeaderHistory, peer: bigint): SyncPlan {
  const { lastProcessed, committed } = history;
  const min = committed[0]?.zxid ?? lastProcessed;
  const max = committed.at(-1)?.zxid ?? lastProcessed;
  const snap: SyncPlan = { method: 'SNAP', zxid: lastProcessed, entries: [], upTo: lastProcessed };
  if (lastProcessed === peer) return { method: 'DIFF', zxid: peer, entries: [], upTo: peer };
  if (peer > max && !isEpochStart(peer)) {
    return { method: 'TRUNC', zxid: max, entries: [], upTo: max };
  }
  if (peer <= max && peer >= min) return follow(committed, peer, max) ?? snap;
  if (peer < min) {
    const older = history.fromLog(peer).filter((entry) => entry.zxid <= min);
    // There is a gap between the transactions on disk and those in memory.
    if (older.at(-1)?.zxid !== min) return snap;
    const all = [...older, ...committed.filter((entry) => entry.zxid > min)];
    return follow(all, peer, max) ?? snap;
  }
  return snap;
}

/** Selects what to send to a peer within the range of `entries`; undefined if impossible. */
function follow(entries: readonly LogEntry[], peer: bigint, max: bigint): SyncPlan | undefined {
  const first = entries.findIndex((entry) => entry.zxid >= peer);
  if (first < 0) {
    return isEpochStart(peer) ? { method: 'DIFF', zxid: max, entries: [], upTo: peer } : undefined;
  }
  const next = entries[first] as LogEntry;
  if (next.zxid === peer) return diff(entries.slice(first + 1), peer, max);
  if (isEpochStart(peer)) return diff(entries.slice(first), peer, max);
  // The peer has an uncommitted transaction: truncate it, but never across epochs.
  const before = entries[first - 1];
  if (before === undefined || next.zxid >> 32n !== peer >> 32n) return undefined;
  const rest = entries.slice(first);
  return { method: 'TRUNC', zxid: before.zxid, entries: rest, upTo: lastOf(rest, peer) };
}

function diff(entries: readonly LogEntry[], peer: bigint, max: bigint): SyncPlan {
  return { method: 'DIFF', zxid: max, entries, upTo: lastOf(entries, peer) };
}

function lastOf(entries: readonly LogEntry[], otherwise: bigint): bigint {
  return entries.at(-1)?.zxid ?? otherwise;
}
