/** Bugs of the real ZooKeeper that are not simulated. A run that would hit one reports a caveat. */

import { msg, type Text } from '../base/errors/message.ts';
import type { KnownBug } from '../simulator/host/caveat.ts';
import type { System } from '../simulator/host/system.ts';
import { Op } from './protocol/opcodes.ts';
import type { Txn } from './protocol/txn.ts';
import { parseQuota, parseQuotaPath } from './tree/quota.ts';

const bug = (name: string, what: Text, more: Partial<KnownBug> = {}): KnownBug => ({
  bug: name,
  release: 'ZooKeeper 3.8',
  what,
  ...more,
});
const POSSIBLE = { isPossible: true };

export const KNOWN_BUGS = {
  emptyLog: bug(
    'ZOOKEEPER-2332',
    msg`[cannot-load-database] it cannot load its database, because a log file ends inside its header`,
  ),
  epochBeforeLog: bug(
    'ZOOKEEPER-4643',
    msg`[server-ends-while] a server that ends while it takes over a leader's history can keep the new epoch without that history, win an election and lose committed writes`,
    POSSIBLE,
  ),
  holeAfterSync: bug(
    'ZOOKEEPER-4925',
    msg`[follower-catches-up] a follower that catches up can miss transactions, and pass the gap on when it leads`,
    { release: 'ZooKeeper 3.9.3', ...POSSIBLE },
  ),
  failedFsync: bug(
    'failed-fsync',
    msg`[after-failed-fsync] after a failed fsync it goes on with data that may never reach the disk`,
    POSSIBLE,
  ),
  tornRecord: bug(
    'torn-record',
    msg`[after-failed-write] after a failed write it appends behind the torn record, and what follows is lost at the next start`,
    POSSIBLE,
  ),
  loneCheck: bug(
    'check-outside-multi',
    msg`[logs-request-servers] it logs the request, and servers cannot read that record again`,
    { release: 'ZooKeeper 3.8.0' },
  ),
  wrongPassword: bug(
    'wrong-session-password',
    msg`[client-wrong-password] a client with a wrong password ends the connection of the session's owner`,
  ),
  rootlessSnapshot: bug(
    'snapshot-without-root',
    msg`[ends-nullpointerexception-tries] it ends with a NullPointerException and tries no older snapshot`,
  ),
  negativeTtl: bug(
    'negative-ttl',
    msg`[accepts-request-ends] it accepts the request, and ends when it applies it`,
  ),
  quotaOfRoot: bug(
    'quota-of-root',
    msg`[limits-directly-below] limits directly below /zookeeper/quota end the server`,
  ),
  quotaCounts: bug(
    'quota-counts',
    msg`[counts-quota-no] counts of a quota that are no numbers end the server at the next write below it`,
  ),
} as const;

/** Reports a caveat for writes below /zookeeper/quota that would crash the real server. */
export function reportQuotaBugs(sys: System, txn: Txn): void {
  for (const operation of txn.type === Op.multi ? txn.txns : [txn]) {
    if (!('data' in operation)) continue;
    const quota = parseQuotaPath(operation.path);
    if (quota?.kind === 'limits' && quota.of === '') sys.caveat(KNOWN_BUGS.quotaOfRoot);
    const isCounts = quota?.kind === 'stats' && operation.type === Op.setData;
    if (isCounts && !parseQuota(operation.data)) sys.caveat(KNOWN_BUGS.quotaCounts);
  }
}
