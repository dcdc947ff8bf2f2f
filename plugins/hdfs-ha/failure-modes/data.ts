/** Failure modes in which writers and readers wait for DataNodes or lose data. */

import type { FailureMode } from '../../../core/plugin/index.ts';
import {
  commonKeys,
  delayedBy,
  failsUnderFault,
  faultIs,
  hostsOf,
  KeyChanges,
  logsMatch,
  lowerLimits,
  staysDown,
} from '../../hadoop-common/api.ts';
import { FILES_ARE_HEALTHY } from '../identifiers.ts';
import { HDFS_FILES, hdfsKeys } from '../keys/index.ts';

const BAD_REPLICA =
  /Corrupted replica|Inconsistent size|Could not obtain block|Cannot obtain block/;
const MAX_ADDED_DATANODES = 10;

export const dataModes: Readonly<Record<string, FailureMode>> = {
  'unsynced-replicas': {
    matches: (facts) =>
      facts.harms.includes('lost') ||
      facts.isUnverified ||
      facts.step === FILES_ARE_HEALTHY ||
      (staysDown(facts) && logsMatch(facts, BAD_REPLICA)),
    needs: faultIs('power-off'),
    why: 'A DataNode acknowledges a completed block before it is on disk, so a power failure in the next 30 seconds can truncate the replica. The block is lost if no good replica remains.',
    fix: 'Sync blocks when they are closed.',
    cost: 'Closing a file waits for the disks.',
    change: (cluster) =>
      new KeyChanges(cluster, HDFS_FILES).to(hdfsKeys['dfs.datanode.synconclose'], 'true'),
  },
  'no-spare-datanode': {
    matches: (facts) =>
      failsUnderFault(facts) && logsMatch(facts, /Failed to replace a bad datanode/),
    why: 'An appending client replaces a lost DataNode in its pipeline, and fails if no spare one is available.',
    fix: 'Run more DataNodes than replicas, or let writers continue with fewer replicas.',
    saferFix: 'Run more DataNodes than replicas.',
    tooFew: 'DataNode',
    structuralFix(cluster) {
      const changes = new KeyChanges(cluster, HDFS_FILES);
      const replicas = changes.valueOf(hdfsKeys['dfs.replication']) ?? 0;
      const count = replicas + 1 - hostsOf(cluster, 'DataNode').length;
      if (count < 1 || count > MAX_ADDED_DATANODES) return undefined;

      const testedAs = `${count} more DataNode${count > 1 ? 's' : ''}`;
      const addedHosts = { role: 'DataNode', count };
      const includeFile = hdfsKeys['dfs.hosts'];
      if (!changes.valueOf(includeFile)) return { testedAs, addedHosts };

      return {
        testedAs: `${testedAs}, and all hosts admitted by \`dfs.hosts\``,
        addedHosts,
        set: changes.to(includeFile, ''),
      };
    },
    cost: 'A writer continues with fewer replicas if no other DataNode is available.',
    change: (cluster) =>
      new KeyChanges(cluster, HDFS_FILES).to(
        hdfsKeys['dfs.client.block.write.replace-datanode-on-failure.best-effort'],
        'true',
      ),
  },
  'busy-spare-datanode': {
    matches: (facts) => facts.isOverLimit && logsMatch(facts, /Failed to replace a bad datanode/),
    why: 'The NameNode does not choose DataNodes with more than twice the average load. In a small cluster, one hung writer can rule out all spare DataNodes, so another write fails and its retry also times out.',
    fix: 'Configure the NameNode to ignore load, or run twice as many DataNodes as replicas.',
    cost: 'New blocks also go to DataNodes that are much busier than the others.',
    change(cluster) {
      const changes = new KeyChanges(cluster, HDFS_FILES);
      const hasSpare =
        hostsOf(cluster, 'DataNode').length > (changes.valueOf(hdfsKeys['dfs.replication']) ?? 1);
      const key = hdfsKeys['dfs.namenode.redundancy.considerLoad'];
      return hasSpare ? changes.to(key, 'false') : [];
    },
  },
  'silent-datanode': {
    matches: (facts) =>
      facts.noRecovery === 'during-fault' && logsMatch(facts, /Excluding datanode/),
    needs: faultIs('pause', 'partition', 'power-off'),
    why: 'The NameNode keeps assigning new blocks to an unresponsive DataNode for 10.5 minutes. Each new file waits more than a minute for it, and a job writes many files.',
    fix: 'Declare an unresponsive DataNode dead sooner.',
    cost: 'Its blocks are then re-replicated even after a short outage.',
    change: lowerLimits(HDFS_FILES, hdfsKeys['dfs.namenode.heartbeat.recheck-interval']),
  },
  'slow-lease-recovery': {
    matches: (facts) =>
      facts.noRecovery === 'during-fault' && logsMatch(facts, /Lease recovery is in progress/),
    needs: faultIs('partition', 'power-off'),
    why: "To close a dead writer's file, a DataNode contacts all DataNodes that hold its last block. With only two replicas, it keeps trying an unresponsive one for 15 minutes. HBase cannot split a log until then.",
    fix: 'Reduce the number of connection retries to an unresponsive host.',
    cost: 'Other clients give up sooner too.',
    change: lowerLimits(HDFS_FILES, commonKeys['ipc.client.connect.max.retries.on.timeouts']),
  },
  'slow-pipeline': {
    matches: delayedBy('dfs.client.socket-timeout'),
    why: 'A reader or writer waits for an unresponsive DataNode until it times out, and the NameNode keeps offering that node.',
    fix: 'Give up on an unresponsive DataNode sooner, and avoid stale ones.',
    cost: 'Readers and writers also give up on a DataNode that is merely busy.',
    change(cluster) {
      const changes = new KeyChanges(cluster, HDFS_FILES);
      return [
        ...changes.lower(hdfsKeys['dfs.client.socket-timeout']),
        ...changes.to(hdfsKeys['dfs.namenode.avoid.read.stale.datanode'], 'true'),
        ...changes.to(hdfsKeys['dfs.namenode.avoid.write.stale.datanode'], 'true'),
      ];
    },
  },
  'one-replica': {
    matches: (facts) => facts.service === 'HDFS' && (staysDown(facts) || facts.harms.length > 0),
    needs: ({ role = 'DataNode' }) => role === 'DataNode',
    why: 'Each block is stored on only one DataNode, so losing that host loses the file.',
    fix: 'Increase the replication factor.',
    cost: 'New files use proportionally more space. Existing files need `hdfs dfs -setrep`.',
    change(cluster) {
      const changes = new KeyChanges(cluster, HDFS_FILES);
      const replicas = Math.min(3, hostsOf(cluster, 'DataNode').length);
      const key = hdfsKeys['dfs.replication'];
      return changes.valueOf(key) === 1 ? changes.to(key, String(Math.max(1, replicas))) : [];
    },
    foresee(cluster) {
      const nodes = hostsOf(cluster, 'DataNode').length;
      const replicas = new KeyChanges(cluster, HDFS_FILES).valueOf(hdfsKeys['dfs.replication']);
      if (nodes === 0 || replicas !== 1) return undefined;

      const fix = 'Add DataNodes, and then set `dfs.replication` to their number, up to 3.';
      return { harm: 'data-loss', role: 'DataNode', ...(nodes === 1 && { fix }) };
    },
  },
};
