/**
 * Chooses how to synchronize a learner, from the last zxid that it shares with the leader:
 *
 * - DIFF, if the learner has nothing after the shared zxid: the leader sends the later transactions.
 * - TRUNC, if the learner has logged uncommitted transactions after the shared zxid: the learner drops them first.
 * - SNAP, if the leader no longer has that part of its history, or if the learner's extra
 *   transactions and its missing ones are from different epochs.
 */

import { assert } from '../../simulator/kernel/assert.ts';
import { hexId } from '../../stdlib/java/index.ts';
import type { ServerContext } from '../server/server-context.ts';
import type { TxnLogEntry } from '../storage/txn-log.ts';

export interface SyncPlan {
  readonly method: 'DIFF' | 'TRUNC' | 'SNAP';
  /** The zxid of the DIFF, TRUNC or SNAP packet. */
  readonly zxid: bigint;
  readonly entries: readonly TxnLogEntry[];
  /** The learner's last zxid once the plan is applied. Later proposals are forwarded to the learner. */
  readonly upTo: bigint;
}

export interface LeaderHistory {
  readonly lastProcessed: bigint;
  /** The last committed transactions, at most `commitLogCount`. */
  readonly committed: readonly TxnLogEntry[];
  /** Reads older transactions from disk, starting at or before `zxid`. Empty if there are none or too many. */
  fromLog(zxid: bigint): readonly TxnLogEntry[];
}

/** Whether `zxid` is the first of its epoch (counter 0), meaning that the leader has not written anything yet. */
function isEpochStart(zxid: bigint): boolean {
  return (zxid & 0xffffffffn) === 0n;
}

/** Plans the synchronization of the learner `sid`, whose last zxid is `zxid`, and logs the plan. */
export function planLearnerSync(
  { db, logger }: ServerContext,
  sid: number,
  zxid: bigint,
): SyncPlan {
  const history = {
    lastProcessed: db.lastZxid,
    committed: db.committedLog(),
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
  const retained = historySince(history, peer);
  const entries = retained?.filter(({ zxid }) => zxid > peer) ?? [];
  const shared = retained && lastSharedZxid(retained, peer, upTo);
  if (shared === undefined)
    return { method: 'SNAP', zxid: lastProcessed, entries: [], upTo: lastProcessed };
  assert(shared <= peer, 'a learner has the zxid from which it is synchronized');
  return shared === peer
    ? { method: 'DIFF', zxid: upTo, entries, upTo }
    : { method: 'TRUNC', zxid: shared, entries, upTo };
}

/** The committed log, extended from disk back to `zxid` if needed. Undefined if there is a gap. */
function historySince(history: LeaderHistory, zxid: bigint): readonly TxnLogEntry[] | undefined {
  const { committed, lastProcessed } = history;
  const firstInMemory = committed[0]?.zxid ?? lastProcessed;
  if (zxid >= firstInMemory) return committed;
  const logged = history.fromLog(zxid);
  const length = logged.findIndex((entry) => entry.zxid === firstInMemory) + 1;
  return length === 0 ? undefined : [...logged.slice(0, length), ...committed.slice(1)];
}

/** The last zxid that the learner, which is at `peer`, has in common with the leader, which is at `end`. */
function lastSharedZxid(
  known: readonly TxnLogEntry[],
  peer: bigint,
  end: bigint,
): bigint | undefined {
  // Don't truncate a learner at the start of an epoch: no transaction has that zxid.
  if (isEpochStart(peer)) return peer <= end ? peer : undefined;
  if (peer > end) return end;
  const before = known.findLast(({ zxid }) => zxid <= peer)?.zxid;
  const firstMissing = known.find(({ zxid }) => zxid > peer)?.zxid ?? peer;
  return before === peer || firstMissing >> 32n === peer >> 32n ? before : undefined;
}
