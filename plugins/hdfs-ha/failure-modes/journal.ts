/** Failures of the edit log: a NameNode aborts, or answers from stale edits. */

import type { FailureMode } from '../../../core/plugin/index.ts';
import { faultIs, KeyChanges, logsMatch } from '../../hadoop-common/api.ts';
import { alwaysFences } from '../advice/fencing.ts';
import { HDFS_FILES, hdfsKeys } from '../keys/index.ts';

const STALE_READS = 'hdfs-ha.stale-reads';

export const journalModes: Readonly<Record<string, FailureMode>> = {
  'journal-out-of-sync': {
    matches: (facts) =>
      facts.noRecovery === 'during-fault' &&
      logsMatch(facts, /flush failed for required journal/) &&
      logsMatch(facts, /Journal disabled until next roll/),
    needs: ({ role, isTemporary }) => role === 'JournalNode' || isTemporary,
    why: 'A JournalNode that misses an edit receives no more edits until the next segment starts. If another one fails before then, the NameNode aborts.',
    fix: 'Run `hdfs dfsadmin -rollEdits` when a JournalNode is back, or run five JournalNodes.',
  },
  'gap-after-failed-sync': {
    matches: (facts) =>
      facts.daemon?.role === 'NameNode' &&
      facts.daemon.state === 'gone' &&
      logsMatch(facts, /There appears to be a gap in the edit log/),
    needs: ({ variant }) => variant === 'failing',
    why: 'On startup, a NameNode without JournalNodes loads an edit that it had failed to sync. A later power failure loses that edit and leaves a gap in the edit log.',
    fix: 'Run `hdfs dfsadmin -saveNamespace` after a disk error, or keep the edits on JournalNodes.',
  },
  'stale-journal-cache': {
    matches: ({ invariant }) => invariant === 'hdfs-ha/same-history',
    needs: faultIs('partition'),
    why: 'A JournalNode that misses a recovery keeps an uncommitted edit in its cache. A standby that tails by RPC can mistake it for the committed edit with the same ID.',
    fix: 'Tail only finalized segments.',
    cost: 'The standby lags by minutes, which is too much for an observer.',
    // Always proposes this change, because a storm may have overridden the cluster's value of the key.
    change: () => [{ file: 'hdfs-site.xml', key: 'dfs.ha.tail-edits.in-progress', value: 'false' }],
  },
  'stale-read': {
    // Stale reads can lose data: HBase skips a WAL file if the old NameNode reports that it does not exist.
    matches: ({ harms, invariant, measures }) =>
      (measures[STALE_READS] ?? 0) > 0 &&
      (harms.length > 0 || invariant?.includes('acknowledged') === true),
    why: 'A fencing method that always succeeds does not stop the old NameNode. The JournalNodes reject its writes, but until it tries to write, it serves stale reads.',
    fix: 'Replace the method that always succeeds with one that really stops the old NameNode, for example by cutting its power.',
    cost: 'With `sshfence` alone, there is no failover while the old host cannot be reached.',
    change(cluster) {
      const changes = new KeyChanges(cluster, HDFS_FILES);
      const key = hdfsKeys['dfs.ha.fencing.methods'];
      return alwaysFences(changes.valueOf(key) ?? '') ? changes.to(key, 'sshfence') : [];
    },
  },
};
