/** Known failure modes of HBase. clusters/explored has a scenario for each mode that `explore` has found. */

import type { FailureFacts, FailureMode } from '../../core/plugin/index.ts';
import {
  delayedBy,
  faultIs,
  hostsOf,
  KeyChanges,
  logsMatch,
  lowerLimits,
} from '../hadoop-common/api.ts';
import { hbaseKeys } from './conf/keys.ts';
import { HBASE_FILES } from './conf/places.ts';

const ROWS = 'hbase/rows';
const MAX_EXCLUDED = hbaseKeys['hbase.regionserver.async.wal.max.exclude.datanode.count'];
/** Matches the log line of a pipeline that goes from two DataNodes to one. */
const LAST_REPLICA =
  /Error Recovery for \S+ in pipeline \[(DatanodeInfoWithStorage\[[^\]]*\](, )?){2}\]/;

export const failureModes: Readonly<Record<string, FailureMode>> = {
  'clock-steps-back': {
    matches: (facts) => losesRows(facts) || (facts.workload === ROWS && Boolean(facts.noRecovery)),
    needs: faultIs('clock'),
    why: "A read returns the cell with the highest timestamp. If a RegionServer's clock steps back, old values hide new ones. If the master's clock does, `hbase:meta` keeps pointing to a region's old server.",
    fix: 'Configure the time service to slew the clock and never step it back, or have clients set monotonically increasing timestamps.',
  },
  'datanodes-excluded': {
    matches: (facts) => logsMatch(facts, /ABORTING .*IOE in log roller/),
    // The loss of a NameNode alone ends a server with the same line.
    needs: ({ role }) => role !== 'NameNode',
    why: "A server's write-ahead logs avoid up to three failed DataNodes for six hours (HBASE-26347). When no other DataNode is left, the server aborts.",
    fix: 'With three or fewer DataNodes, disable DataNode exclusion for the write-ahead logs.',
    cost: 'The log retries a slow or dead DataNode at every roll.',
    change: (cluster) =>
      hostsOf(cluster, 'DataNode').length > 3
        ? []
        : new KeyChanges(cluster, HBASE_FILES).to(MAX_EXCLUDED, '0'),
  },
  'log-with-one-replica': {
    matches: (facts) =>
      facts.workload === ROWS &&
      facts.noRecovery === 'during-fault' &&
      logsMatch(facts, LAST_REPLICA),
    needs: ({ role, isTemporary }) => role === 'DataNode' || isTemporary,
    why: 'While the other DataNodes are down, a RegionServer writes its log to a single host, and HDFS does not re-replicate the blocks of an open file. If that host is lost, the regions stay offline until it returns.',
    fix: 'When the DataNodes are back, run `wal_roll` for each RegionServer.',
  },
  'unsynced-log': {
    matches: (facts) => facts.invariant === 'hbase/acknowledged-survive' || losesRows(facts),
    needs: faultIs('power-off'),
    why: 'HBase acknowledges an edit once the DataNodes have it in memory. The edit is lost if they all lose power before writing it to disk.',
    fix: 'Sync the write-ahead log.',
    cost: 'Each write waits for the disks.',
    change: (cluster) =>
      new KeyChanges(cluster, HBASE_FILES).to(hbaseKeys['hbase.wal.hsync'], 'true'),
  },
  'long-session': {
    matches: delayedBy('zookeeper.session.timeout'),
    why: 'An unresponsive RegionServer or master is replaced only after its ZooKeeper session expires.',
    fix: 'Shorten the session timeout.',
    cost: 'A RegionServer or master aborts if it pauses for that long, for example during garbage collection.',
    change: lowerLimits(HBASE_FILES, hbaseKeys['zookeeper.session.timeout']),
  },
  'slow-connect': {
    matches: delayedBy('hbase.ipc.client.socket.timeout.connect'),
    why: 'Each attempt to connect to an unresponsive server waits for the full timeout.',
    fix: 'Shorten the connection timeout.',
    cost: 'Clients give up sooner on a RegionServer that is slow to accept connections.',
    change: lowerLimits(HBASE_FILES, hbaseKeys['hbase.ipc.client.socket.timeout.connect']),
  },
  'slow-calls': {
    matches: delayedBy('hbase.rpc.timeout'),
    why: 'A call to an unresponsive server waits for the full timeout, even after the region has moved.',
    fix: 'Shorten the call timeout.',
    cost: 'A call that takes longer, such as a large scan, fails and is retried.',
    change: lowerLimits(HBASE_FILES, hbaseKeys['hbase.rpc.timeout']),
  },
};

function losesRows({ workload, harms }: FailureFacts): boolean {
  return workload === ROWS && harms.length > 0;
}
