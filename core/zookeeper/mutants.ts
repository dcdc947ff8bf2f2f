/**
 * Deliberate bugs for mutation testing, each enabled by the hook `mutant:<name>`. Each breaks one
 * guarantee of ZooKeeper, which the invariants must detect.
 */

import { hasMutant } from '../simulator/host/mutant-hooks.ts';
import type { System } from '../simulator/host/system.ts';

export const MUTANTS = {
  'commit-without-quorum': 'the leader commits a proposal that only it has logged',
  'skip-fsync-before-ack': 'a server acknowledges a proposal that is only in its page cache',
  'ignore-epoch-promise': 'a learner accepts any epoch, and forgets its promise',
  'skip-truncate': 'a learner ignores the order to truncate its log',
  'commit-out-of-order': 'a follower applies the second of two waiting transactions first',
  'deliver-before-commit': 'a follower applies a proposal as soon as it has logged it',
  'reuse-zxid': 'a new leader continues the zxids of the previous epoch',
  'skip-sync-log': 'a learner does not log the transactions that it gets during synchronization',
  'truncate-too-little': 'a learner keeps one transaction too many when it truncates its log',
  'serve-before-uptodate': 'a learner serves as soon as it has acknowledged NEWLEADER',
  'sync-at-once': 'a learner answers a sync without asking the leader',
  'follower-ends-session': 'a follower ends the session of a client whose connection is lost',
  'expire-without-closing': 'a leader forgets an expired session without closing it',
  'decide-on-applied': 'a leader ignores pending writes when it validates a new one',
  'multi-skips-refused': 'a multi continues without the operation that was refused',
  'ignore-last-zxid-seen': 'a server accepts clients that have seen newer transactions than it has',
  'watch-fires-twice': 'a server sends each watch event twice',
  'watch-after-data': 'a server sends a watch event after the next answer',
  'forget-watches': 'a server ignores the watches of a client that reconnects',
  'persistent-fires-once': 'a persistent watch fires only once',
  'recursive-is-flat': 'a recursive watch covers only its own node',
  'tell-without-permission': 'a server sends watch events to clients that may not read the node',
  'read-without-permission': 'a server ignores the read permission',
  'write-without-permission': 'a leader ignores the write permission',
  'clean-up-too-soon': 'a leader deletes new containers, and nodes before their TTL has passed',
  'ignore-quota': 'a leader ignores hard quotas',
  'commit-with-old-quorum': 'a leader commits a new membership without a quorum of the new one',
  'commit-with-new-quorum': 'a leader commits a new membership without a quorum of the old one',
  'activate-before-commit': 'a leader uses a new membership before it is committed',
  'removed-leader-commits': 'a leader that was removed from the membership continues to commit',
  'count-data-twice': 'a server counts writes below a quota twice',
} as const;

export type Mutant = keyof typeof MUTANTS;

export function mutant(sys: System, name: Mutant): boolean {
  return hasMutant(sys, name);
}
