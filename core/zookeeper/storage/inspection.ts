/** Tells `cluster: redundant` whether a server could load its history again. A running server never reads its files. */

import type { DamagedFile } from '../../simulator/host/published.ts';
import { type Disk, type System, SystemError } from '../../simulator/host/system.ts';
import { JuteError } from '../protocol/jute.ts';
import type { Database } from './database.ts';
import { Epochs } from './epochs.ts';
import { StorageError, type ZxidFile } from './files.ts';
import { decodeSnapshotFile } from './snapshot.ts';
import { TxnLog } from './txn-log.ts';

const COUNTER_MASK = 0xffffffffn;

export function inspectDatabase(sys: System, db: Database, maxFieldBytes?: number): void {
  sys.inspectFiles?.({
    directories: () => [...new Set([db.snapshotDirectory, db.logDirectory])],
    findDamage: () => [
      ...historyDamage(sys.disk, db, maxFieldBytes),
      ...epochDamage(sys.disk, db, maxFieldBytes),
    ],
  });
}

/** Older snapshots and logs do not matter, so an operator may purge them. */
function historyDamage(disk: Disk, db: Database, maxFieldBytes?: number): DamagedFile[] {
  const decode = ({ path, zxid }: ZxidFile) =>
    decodeSnapshotFile(disk.read(path), zxid, maxFieldBytes);
  const snapshots = db.snapshots();
  const snapshot = snapshots.findLast((file) => ifReadable(() => decode(file)));
  if (!snapshot && !db.lacksSnapshot) {
    const path = `${db.snapshotDirectory}/snapshot.*`;
    return [{ path, flaw: snapshots.length > 0 ? 'unreadable' : 'missing' }];
  }

  const path = `${db.logDirectory}/log.*`;
  const baseZxid = snapshot?.zxid ?? 0n;
  const log = new TxnLog(disk, db.logDirectory, { maxFieldBytes });
  const logged = ifReadable(() => Array.from(log.from(baseZxid + 1n), ({ zxid }) => zxid));
  if (!logged) return [{ path, flaw: 'unreadable' }];

  // A follower with a slow disk applies transactions that it has yet to log.
  const { lastAppendedZxid = db.lastZxid } = db.log;
  const found = new Set(logged);
  const lacksBound = db.appliedRanges
    .flatMap(({ first, last }) => [
      first,
      lastAppendedZxid > first && lastAppendedZxid < last ? lastAppendedZxid : last,
    ])
    .some((zxid) => zxid > baseZxid && zxid <= lastAppendedZxid && !found.has(zxid));
  const hasGap = logged.some((zxid, at) => !canFollow(logged[at - 1] ?? baseZxid, zxid, db));
  return lacksBound || hasGap ? [{ path, flaw: 'missing' }] : [];
}

/** An epoch's counter usually begins at 1, but `testingonly.initialZxid` can set another start. */
function canFollow(previous: bigint, zxid: bigint, { appliedRanges }: Database): boolean {
  if (zxid === previous + 1n || (zxid & COUNTER_MASK) === 1n) return true;
  return appliedRanges.some(({ first, skipsZxids }) => first === zxid && skipsZxids);
}

/** A missing epoch is that of the last zxid. Otherwise the zxid is left out, since it leads the epoch during a sync. */
function epochDamage(disk: Disk, db: Database, maxFieldBytes?: number): DamagedFile[] {
  const directory = db.snapshotDirectory;
  const canLoad = ifReadable(() => {
    const epochs = new Epochs(disk, directory);
    epochs.load(epochs.areStored ? 0n : lastStoredZxid(disk, db, maxFieldBytes));
    return true;
  });
  return canLoad ? [] : [{ path: `${directory}/*Epoch`, flaw: 'unreadable' }];
}

function lastStoredZxid(disk: Disk, db: Database, maxFieldBytes?: number): bigint {
  const baseZxid = db.snapshots().at(-1)?.zxid ?? 0n;
  const log = new TxnLog(disk, db.logDirectory, { maxFieldBytes });
  return [...log.from(baseZxid + 1n)].at(-1)?.zxid ?? baseZxid;
}

function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    const isDamage = [JuteError, StorageError, SystemError].some((kind) => error instanceof kind);
    if (isDamage) return undefined;
    throw error;
  }
}
