/** Why the real HDFS fails in some storms. clusters/explored has a scenario for each cause. */

import type { ClusterPlan, KnownCause } from '../../core/plugin/index.ts';
import { Changes, commonKeys, OUTAGE } from '../hadoop-common/door.ts';
import { hdfsKeys } from './keys/index.ts';

export function causes(cluster: ClusterPlan): readonly KnownCause[] {
  const changes = new Changes(cluster);
  const fencing = changes.valueOf(hdfsKeys['dfs.ha.fencing.methods']) ?? '';
  const alwaysFences = /shell\(\S*true\)/.test(fencing);
  const unsynced = {
    name: 'unsynced-replicas',
    fault: /power-off/,
    why: 'A DataNode acknowledges the end of a block before it is on disk, so a loss of power can cut its replica short. The block is lost if no good replica is left.',
    cure: 'Sync blocks when they are closed. Closing a file then waits for the disks.',
    set: changes.to(hdfsKeys['dfs.datanode.synconclose'], 'true'),
  };
  return [
    {
      name: 'safe-mode-after-full-disk',
      when: OUTAGE,
      logged: /Resources are low on NN/,
      fault: /is: full/,
      why: 'A NameNode enters safe mode when its disk is nearly full, and stays there when space is free again.',
      cure: 'Free the space, then run `hdfs dfsadmin -safemode leave`. Give the NameNode a disk of its own.',
    },
    {
      name: 'fencing-needs-the-host',
      when: OUTAGE,
      logged: /Unable to fence/,
      fault: /power-off|partition/,
      why: 'The standby takes over only after it has fenced the old NameNode, and `sshfence` cannot log in to a host that is off or cut off.',
      cure: 'Add a fencing method that works without the host, such as a switch for its power. With `shell(/bin/true)`, the old NameNode may answer reads with old data.',
      set: alwaysFences
        ? []
        : changes.to(hdfsKeys['dfs.ha.fencing.methods'], `${fencing}\nshell(/bin/true)`),
    },
    {
      name: 'calls-without-limit',
      when: /^.*while a fault lasts[\s\S]*ipc\.client\.rpc-timeout\.ms/,
      fault: /pause|partition|power-off/,
      why: 'A call has no time limit by default. A client whose server hangs waits for its answer, although another server has taken over.',
      cure: 'Limit the time of a call. A slower one is given up and sent again.',
      set: changes.atMost(commonKeys['ipc.client.rpc-timeout.ms'], 20_000),
    },
    { ...unsynced, when: /^.*(\.lost|cannot check its data|all files are healthy)/ },
    {
      ...unsynced,
      when: OUTAGE,
      logged: /Corrupted replica|Inconsistent size|Could not obtain block|Cannot obtain block/,
    },
    {
      name: 'no-spare-datanode',
      when: /^.*while a fault lasts/,
      logged: /Failed to replace a bad datanode/,
      fault: /kill|pause|partition|power-off/,
      why: 'A client that appends replaces a lost DataNode of its pipeline, and fails if no other one is left.',
      cure: 'Run more DataNodes than replicas, or let writers go on with fewer replicas.',
      set: changes.to(
        hdfsKeys['dfs.client.block.write.replace-datanode-on-failure.best-effort'],
        'true',
      ),
    },
    {
      name: 'silent-datanode',
      when: /^.*while a fault lasts/,
      logged: /Excluding datanode/,
      fault: /pause|partition|power-off/,
      why: 'The NameNode offers a silent DataNode for new blocks for 10.5 minutes. Each new file waits more than a minute for it, and a job writes many.',
      cure: 'Declare a silent DataNode dead after a minute. Its blocks are then also copied after a short outage.',
      set: changes.atMost(hdfsKeys['dfs.namenode.heartbeat.recheck-interval'], 15_000),
    },
    {
      name: 'slow-lease-recovery',
      when: /^.*while a fault lasts/,
      logged: /Lease recovery is in progress/,
      fault: /partition|power-off/,
      why: 'To close the file of a dead writer, a DataNode asks all that have its last block. With only two replicas it also asks a silent one, for 15 minutes. HBase cannot split a log until then.',
      cure: 'Try less often to connect to a silent host. Other clients then give up sooner too.',
      set: changes.atMost(commonKeys['ipc.client.connect.max.retries.on.timeouts'], 3),
    },
    {
      name: 'journal-out-of-sync',
      when: /^.*while a fault lasts[\s\S]*flush failed for required journal/,
      logged: /Journal disabled until next roll/,
      fault: /JournalNode|\bfor: /,
      why: 'A JournalNode that has missed an edit gets no more until the next segment begins. If another one fails before that, the NameNode ends.',
      cure: 'Run `hdfs dfsadmin -rollEdits` when a JournalNode is back, or run five JournalNodes.',
    },
    {
      name: 'gap-after-failed-sync',
      when: /^NameNode stays gone/,
      logged: /There appears to be a gap in the edit log/,
      fault: /is: failing/,
      why: 'A NameNode without JournalNodes starts with an edit that it could not sync. A later loss of power takes that edit, and leaves a gap in its log.',
      cure: 'Run `hdfs dfsadmin -saveNamespace` after a disk error, or keep the edits on JournalNodes.',
    },
    {
      name: 'stale-journal-cache',
      when: /hdfs-ha\/same-history/,
      fault: /partition/,
      why: 'A JournalNode that misses a recovery keeps an uncommitted edit in its cache. A standby that tails by RPC can take it for the committed edit with the same id.',
      cure: 'Tail only finalized segments. The standby then lags by minutes, which is too much for an observer.',
      // Storms may have varied the key, so the value in the cluster says nothing.
      set: [{ file: 'hdfs-site.xml', key: 'dfs.ha.tail-edits.in-progress', value: 'false' }],
    },
    {
      name: 'stale-read',
      // HBase skips a log of which the old NameNode says that it does not exist.
      when: /^.*hdfs-ha\.stale-reads|^.*(acknowledged|\.lost|wrong-reads)[\s\S]*\nhdfs-ha\.stale-reads is [1-9]/,
      fault: /./,
      why: 'Fencing that always succeeds stops nothing. The JournalNodes reject the writes of the old NameNode, but until it writes, it answers reads with old data.',
      cure: 'Use a fencing method that really ends the old NameNode, such as a switch for its power. With `sshfence` alone, there is no failover while its host cannot be reached.',
      set: alwaysFences ? changes.to(hdfsKeys['dfs.ha.fencing.methods'], 'sshfence') : [],
    },
  ];
}
