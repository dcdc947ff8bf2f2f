/** Which output counts as the same. */

import { expect, test } from 'vitest';
import type { ClusterPlan } from '../../../core/plugin/cluster-plan.ts';
import { createOutputMask } from '../../../features/compare/mask.ts';
import hadoop from '../../../plugins/hadoop-common/real/index.ts';
import hbase from '../../../plugins/hbase/real/index.ts';
import linux from '../../../plugins/linux/real/index.ts';
import yarn from '../../../plugins/yarn-ha/real/index.ts';
import zookeeper from '../../../plugins/zookeeper/real/index.ts';

const cluster = { hosts: [{ name: 'm1', address: '10.0.0.1' }] } as unknown as ClusterPlan;
const mask = createOutputMask(cluster, [zookeeper, hadoop, hbase, yarn]);

test.each(['Namespace ID: ', 'namespaceID=', 'lv=-66;nsid=', 'cZxid = 0x', 'version='])(
  'an ID of any length after `%s` is masked, but 0 is not',
  (label) => {
    const masked = ['7', '409994391', '1409994391'].map((id) => mask(label + id));
    expect(new Set(masked).size).toBe(1);
    expect(masked).not.toContain(mask(`${label}0`));
  },
);

test.each([
  ['DFS Remaining: 0 (0 B)', 'DFS Remaining: 1024 (1 KB)'],
  ['DFS Remaining%: 0.00%', 'DFS Remaining%: 28.78%'],
  ['DFS Used%: 100.00%', 'DFS Used%: 0.00%'],
  ['create /a succeeded', 'create /a failed'],
  ['hdfs://main  2 G  2 G  0  100%', 'hdfs://main  2 G  1 G  1 G  50%'],
  ['zk_synced_followers\t1', 'zk_synced_followers\t2'],
  ['zk_max_proposal_size\t48', 'zk_max_proposal_size\t4800'],
  ['zk_sum_node_deleted_watch_count\t1', 'zk_sum_node_deleted_watch_count\t2'],
  ['zk_sum_app_write_per_namespace\t10', 'zk_sum_app_write_per_namespace\t20'],
  ['zk_cnt_election_time\t1', 'zk_cnt_election_time\t2'],
  ['zk_cnt_fsynctime\t0', 'zk_cnt_fsynctime\t7'],
  ['zk_cnt_updatelatency\t0', 'zk_cnt_updatelatency\t7'],
  ['zk_avg_fsynctime\t0.5', ''],
  ['Number of Tables: 1', 'Number of Tables: 2'],
  ['Number of requests: 0', 'Number of requests: 66'],
  ['rootIndexSizeKB=0, totalCompactingKVs=0', 'rootIndexSizeKB=0, totalCompactingKVs=9'],
  ['zk_avg_latency\t0.0', ''],
  ['[zk: m1:2181(CONNECTED) 0] [a]', '[zk: m1:2181(CONNECTED) 0] [b]'],
  ['[zk: m1:2181(CONNECTED) 0]', '[zk: m1:2181(CLOSED) 0]'],
  ['Aggregate load: 0, regions: 3', 'Aggregate load: 0, regions: 2'],
  ['numberOfOnlineRegions=3, usedHeapMB=41', 'numberOfOnlineRegions=2, usedHeapMB=41'],
  ['Resource Utilization by Node : PMem:0 MB', 'Resource Utilization by Node : PMem:6094 MB'],
  ['Resource Utilization by Node :', 'Resource Utilization by Node : PMem:0 MB'],
  [
    'Aggregate Resource Allocation : 9 MB-seconds, 0 vcore-seconds',
    'Aggregate Resource Allocation : 9 MB-seconds, 4 vcore-seconds',
  ],
  [
    'Last-Health-Update : Thu 01/Jan/70 12:00:00:0UTC',
    'Last-Health-Update : Sat 02/Jan/27 09:58:18:584GMT',
  ],
  ['RPC Port : -1', 'RPC Port : 36463'],
  ['RPC Port : 10020', 'RPC Port : 36463'],
])('`%s` stays different from `%s`', (line, other) => {
  expect(mask(line)).not.toBe(mask(other));
});

test('a line counts as an echo of `zkCli.sh` only while a prompt awaits it', () => {
  const prompt = '[zk: m1:2181(CONNECTING) 0]';
  const event = ['WATCHER::', 'WatchedEvent state:SyncConnected type:None path:null'];

  expect(mask('create /a x', [prompt, ...event])).toBe('');
  expect(mask('create /a failed', event)).toBe('create /a failed');
  expect(mask('create /a failed', [prompt, ...event, 'quit'])).toBe('create /a failed');
});

test('the date of an HTTP header is masked', () => {
  expect(mask('Date: Tue, 05 Jan 2027 14:50:17 GMT')).toBe('Date: <date>');
});

test('the warning of JDK 25 about a time zone is dropped', () => {
  const warning =
    'WARNING: Use of the three-letter time zone ID "ACT" is deprecated and it will be removed in a future release';
  expect(createOutputMask(cluster, [linux])(warning)).toBe('');
});

test.each([
  'Jan 08, 2027 4:45:06 PM org.eclipse.persistence.internal.libraries.asm.EclipseLinkASMClassWriter getLatestOPCodeVersion',
  "WARNING: Java SE '25' is not fully supported yet. Report this error to the EclipseLink open source project.",
])("EclipseLink's warning about JDK 25 is dropped: %s", (line) => {
  expect(mask(line)).toBe('');
});
