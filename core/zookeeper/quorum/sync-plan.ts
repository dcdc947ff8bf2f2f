/**
 * How a learner gets the leader's history. The leader looks for the last point that both share:
 *
 * - It is the learner's own last zxid: DIFF, with what came after.
 * - It is earlier, because the learner logged what was never committed: TRUNC, then the same.
 * - It is unknown: SNAP. That is so if the leader no longer has that part of its history, or if the
 *   learner's surplus is of another epoch than what it lacks.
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
  if (peer === lastProcessed) return { method: 'DIFF', zxid: peer, entries: [], upTo: peer };
  const upTo = committed.at(-1)?.zxid ?? lastProcessed;
  const known = reachingBack(history, peer);
  const entries = known?.filter(({ zxid }) => zxid > peer) ?? [];
  const shared = known && sharedPoint(known, peer, upTo);
  if (shared === undefined)
    return { method: 'SNAP', zxid: lastProcessed, entries: [], upTo: lastProcessed };
  return shared === peer
    ? { method: 'DIFF', zxid: upTo, entries, upTo }
    : { method: 'TRUNC', zxid: shared, entries, upTo };
}

/** The history in memory, with the log before it if `zxid` needs that. Undefined if there is a gap. */
function reachingBack(history: LeaderHistory, zxid: bigint): readonly LogEntry[] | undefined {
  const { committed, lastProcessed } = history;
  const joint = committed[0]?.zxid ?? lastProcessed;
  if (zxid >= joint) return committed;
  const logged = history.fromLog(zxid);
  const length = logged.findIndex((entry) => entry.zxid === joint) + 1;
  return length === 0 ? undefined : [...logged.slice(0, length), ...committed.slice(1)];
}

function sharedPoint(known: readonly LogEntry[], peer: bigint, end: bigint): bigint | undefined {
  // No transaction has the first zxid of an epoch, so there is nothing to cut off.
  if (isEpochStart(peer)) return peer <= end ? peer : undefined;
  if (peer > end) return end;
  const before = known.findLast(({ zxid }) => zxid <= peer)?.zxid;
  const lacking = known.find(({ zxid }) => zxid > peer)?.zxid ?? peer;
  return before === peer || lacking >> 32n === peer >> 32n ? before : undefined;
}
