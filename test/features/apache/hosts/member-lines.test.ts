/** The log lines of real masters say which members they count as live. */

import { expect, test } from 'vitest';
import type { RealRole } from '../../../../core/plugin/real.ts';
import { EVENT_KIND } from '../../../../core/simulator/host/kinds.ts';
import { DaemonStates } from '../../../../features/apache/hosts/daemons.ts';
import hbase from '../../../../plugins/hbase/real/index.ts';
import hdfs from '../../../../plugins/hdfs-ha/real/index.ts';
import yarn from '../../../../plugins/yarn-ha/real/index.ts';
import zookeeper from '../../../../plugins/zookeeper/real/index.ts';
import { startedEvent } from './started-event.ts';

const PID = 7;

function changesIn(role: RealRole, lines: readonly string[]): string[] {
  const daemons = new DaemonStates(new Map([['Master', role]]), () => 1);
  daemons.handleEvent(startedEvent(PID, 'Master'));

  const reports = lines.flatMap((line) => daemons.memberReportsIn(PID, line));
  return reports.map(({ host, id, isLive }) => `${isLive ? '+' : '-'} ${host} ${id}`);
}

test('a NameNode adds and removes DataNodes by their address', () => {
  const lines = [
    'INFO org.apache.hadoop.net.NetworkTopology: Adding a new node: /east/r1/10.0.0.3:9866',
    'INFO quorate.Liveness: Reported as dead: 10.0.0.3:9866',
    'INFO quorate.Liveness: Reported as live: 10.0.0.3:9866',
    'INFO org.apache.hadoop.net.NetworkTopology: Removing a node: /east/r1/10.0.0.3:9866',
  ];
  expect(changesIn(hdfs.roles.NameNode, lines)).toEqual([
    '+ 10.0.0.3 10.0.0.3:9866',
    '- 10.0.0.3 10.0.0.3:9866',
    '+ 10.0.0.3 10.0.0.3:9866',
    '- 10.0.0.3 10.0.0.3:9866',
  ]);
});

test('a ResourceManager forgets all NodeManagers when it becomes a standby', () => {
  const lines = [
    'INFO rmnode.RMNodeImpl: m1:34475 Node Transitioned from NEW to RUNNING',
    'INFO rmnode.RMNodeImpl: m2:36853 Node Transitioned from NEW to RUNNING',
    'INFO rmnode.RMNodeImpl: m2:36853 Node Transitioned from RUNNING to LOST',
    'INFO resourcemanager.ResourceManager: Transitioned to standby state',
  ];
  expect(changesIn(yarn.roles.ResourceManager, lines)).toEqual([
    '+ m1 m1:34475',
    '+ m2 m2:36853',
    '- m2 m2:36853',
    '- m1 m1:34475',
  ]);
});

test('an HMaster expires the old process of a restarted RegionServer', () => {
  const lines = [
    'master.ServerManager: Registering regionserver=m2,16020,1797607972440',
    'master.ServerManager: Registering regionserver=m2,16020,1797608483783',
    'master.ServerManager: Processing expiration of m2,16020,1797607972440 on m1,16000,1797607950392',
  ];
  expect(changesIn(hbase.roles.HMaster, lines).at(-1)).toBe('- m2 m2,16020,1797607972440');
});

test('a former ZooKeeper leader does not follow with its old epoch', () => {
  const daemons = new DaemonStates(new Map([['Server', zookeeper.roles.QuorumPeerMain]]), () => 1);
  daemons.handleEvent(startedEvent(PID, 'Server'));
  const lines = [
    '[Leader] - Have quorum of supporters, sids: [[1, 2]]; starting up and setting last processed zxid: 0x200000000',
    '[QuorumPeer] - Peer state changed: leading - broadcast',
    '[QuorumPeer] - FOLLOWING',
    '[QuorumPeer] - Peer state changed: following - broadcast',
    '[QuorumPeer] - LOOKING',
    '[QuorumPeer] - FOLLOWING',
    '[Epochs] - Synchronized in epoch 3',
    '[QuorumPeer] - Peer state changed: following - broadcast',
  ];

  const events = lines.flatMap((line) => daemons.handleLogLine(PID, line));
  const states = events.filter(({ kind }) => kind === EVENT_KIND.state).map(({ data }) => data);
  expect(states).toMatchObject([
    { state: 'leader', rank: 2 },
    { state: 'follower', rank: 0 },
    { state: 'looking' },
    { state: 'follower', rank: 3 },
  ]);
});
