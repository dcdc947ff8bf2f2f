/** Bugs of the real ZooKeeper that are not simulated. A run that would hit one reports a caveat. */

import { msg, type Text } from '../base/errors/message.ts';
import type { KnownBug } from '../simulator/host/records/caveat.ts';
import { isVersionInRange, type VersionRange } from '../simulator/host/release.ts';
import type { System } from '../simulator/host/system.ts';
import { Op } from './protocol/opcodes.ts';
import type { Txn } from './protocol/txn.ts';
import { parseQuota, parseQuotaPath } from './tree/quota.ts';
import { VERSION } from './version.ts';

export interface ZooKeeperBug extends Omit<KnownBug, 'release'> {
  /** The releases that have the bug. An open end means that none of those that were read is free of it. */
  readonly affects: VersionRange;
  /** The class that shows where the range begins or ends. */
  readonly source?: string;
}

const bug = (name: string, what: Text, more: Partial<ZooKeeperBug> = {}): ZooKeeperBug => ({
  bug: name,
  what,
  affects: {},
  ...more,
});
const POSSIBLE = { isPossible: true };

/** The releases before a fix that 3.8 got as a backport. */
const beforeFixes = (of3_8: string, of3_9: string): VersionRange => ({
  before: of3_9,
  except: [{ since: of3_8, before: '3.9' }],
});

const QUOTA_UNCHECKED = {
  affects: { before: '3.9.7' },
  source: '`PrepRequestProcessor` of 3.8.7, 3.9.6 and 3.9.7',
};

export const KNOWN_BUGS = {
  emptyLog: bug(
    'ZOOKEEPER-2332',
    msg`[cannot-load-database] it cannot load its database, because a log file ends inside its header`,
    { affects: { before: '3.9.3' }, source: '`FileTxnLog` of 3.8.7, 3.9.2 and 3.9.3' },
  ),
  tornLogHeader: bug(
    'torn-log-header',
    msg`[header-not-repaired] it cannot load its database, because it repairs a headerless log only if that log is the last one and is empty`,
    { affects: { since: '3.9.3' }, source: '`FileTxnLog` of 3.9.3 and 3.10.0' },
  ),
  wildcardCallBack: bug(
    'ZOOKEEPER-2164',
    msg`[wildcard-call-back] a server that lists itself as 0.0.0.0 cannot join a running ensemble, because peers with higher ids call it back at that address`,
    {
      affects: { since: '3.5.0', before: '3.6.1', except: [{ since: '3.5.8', before: '3.6' }] },
      source: '`QuorumCnxManager` of 3.4.14, 3.5.6 to 3.5.8, 3.6.0 and 3.6.1',
    },
  ),
  epochBeforeLog: bug(
    'ZOOKEEPER-4643',
    msg`[server-ends-while] a server that crashes while syncing a leader's history can keep the new epoch without that history, win an election and lose committed writes`,
    {
      ...POSSIBLE,
      affects: beforeFixes('3.8.5', '3.9.2'),
      source: '`Learner` of 3.8.4, 3.8.5 and 3.9.2',
    },
  ),
  holeAfterSync: bug(
    'ZOOKEEPER-4925',
    msg`[follower-catches-up] a follower that is catching up can miss transactions, and propagate the gap when it becomes leader`,
    {
      ...POSSIBLE,
      affects: { since: '3.9.3', before: '3.9.4' },
      source: '`Learner` of 3.9.2, 3.9.3 and 3.9.4',
    },
  ),
  failedFsync: bug(
    'failed-fsync',
    msg`[after-failed-fsync] after a failed fsync it continues with data that may never reach the disk`,
    POSSIBLE,
  ),
  tornRecord: bug(
    'torn-record',
    msg`[after-failed-write] if a write fails, it keeps appending after the torn record, and the later records are lost at the next start`,
    POSSIBLE,
  ),
  unansweredReconfig: bug(
    'unanswered-reconfig',
    msg`[reconfig-unanswered] a server that changes its role or leader can close its connections before it has answered the committed \`reconfig\``,
    { ...POSSIBLE, affects: { since: '3.5' } },
  ),
  loneCheck: bug(
    'check-outside-multi',
    msg`[logs-request-servers] it logs the request, and servers cannot read that record again`,
    {
      affects: beforeFixes('3.8.5', '3.9.3'),
      source: '`Request` of 3.8.4, 3.8.5, 3.9.2 and 3.9.3',
    },
  ),
  wrongPassword: bug(
    'wrong-session-password',
    msg`[client-wrong-password] a client with a wrong password closes the session owner's connection`,
  ),
  rootlessSnapshot: bug(
    'snapshot-without-root',
    msg`[ends-nullpointerexception-tries] it exits with a NullPointerException without trying an older snapshot`,
  ),
  negativeTtl: bug(
    'negative-ttl',
    msg`[accepts-request-ends] it accepts the request, and crashes when applying it`,
  ),
  quotaOfRoot: bug(
    'quota-of-root',
    msg`[limits-directly-below] a zookeeper_limits znode directly under /zookeeper/quota crashes the server`,
    QUOTA_UNCHECKED,
  ),
  quotaCounts: bug(
    'quota-counts',
    msg`[counts-quota-no] non-numeric quota counts crash the server at the next write under that path`,
    QUOTA_UNCHECKED,
  ),
} as const;

export function hasBug(sys: System, { affects }: ZooKeeperBug): boolean {
  return isVersionInRange(versionOf(sys), affects);
}

/** Reports a caveat, if the server's release has the bug. */
export function noteBug(sys: System, known: ZooKeeperBug): void {
  if (hasBug(sys, known)) sys.caveat({ ...known, release: `ZooKeeper ${versionOf(sys)}` });
}

function versionOf({ release }: System): string {
  return release.versions.zookeeper ?? VERSION;
}

/** Reports a caveat for writes below /zookeeper/quota that would crash the real server. */
export function reportQuotaBugs(sys: System, txn: Txn): void {
  for (const operation of txn.type === Op.multi ? txn.txns : [txn]) {
    if (!('data' in operation)) continue;
    const quota = parseQuotaPath(operation.path);
    if (quota?.kind === 'limits' && quota.of === '') noteBug(sys, KNOWN_BUGS.quotaOfRoot);
    const isCounts = quota?.kind === 'stats' && operation.type === Op.setData;
    if (isCounts && !parseQuota(operation.data)) noteBug(sys, KNOWN_BUGS.quotaCounts);
  }
}
