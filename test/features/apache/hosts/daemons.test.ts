/** The states that real runs read from the logs of daemons. */

import { expect, test } from 'vitest';
import type { RealRole } from '../../../../core/plugin/real.ts';
import { DaemonStates } from '../../../../features/apache/hosts/daemons.ts';
import hbase from '../../../../plugins/hbase/real/index.ts';
import hdfs from '../../../../plugins/hdfs-ha/real/index.ts';
import yarn from '../../../../plugins/yarn-ha/real/index.ts';
import zookeeper from '../../../../plugins/zookeeper/real/index.ts';
import { startedEvent } from './started-event.ts';

const registered = (host: string) =>
  `Block pool BP-1 (Datanode Uuid 7) service to ${host}:9000 successfully registered with NN`;
const ACTIVE = 'Acknowledging ACTIVE Namenode Block pool BP-1 (Datanode Uuid 7) service to m1:9000';

const HANDSHAKE = 'Acknowledging ACTIVE Namenode during handshakeBlock pool <registering>';
const REPORTED = 'Successfully sent block report 0x5c with lease ID 0x3e to namenode: m1:9000';

/** The state that each line leads to, or `-` if it changes nothing. */
function statesOf(role: RealRole, lines: readonly string[]): string {
  const daemons = new DaemonStates(new Map([['role', { ...role, events: [] }]]), () => 0);
  daemons.handleEvent(startedEvent(1, 'role'));
  return lines.map((line) => daemons.handleLogLine(1, line)[0]?.data.state ?? '-').join(' ');
}

test.each([
  ['before', [registered('m1'), registered('m2'), REPORTED, ACTIVE], 'registered - - serving'],
  ['after', [registered('m1'), ACTIVE, REPORTED, registered('m2')], 'registered - serving -'],
])(
  'a DataNode serves if it registers with the standby %s it has found the active',
  (_, lines, states) => expect(statesOf(hdfs.roles.DataNode, lines)).toBe(states),
);

test.each([
  [0, '- registered - serving'],
  [120_000, '- registered serving -'],
])('a DataNode with a report delay of %d ms does not serve during its handshake', (ms, states) => {
  const offers = `For namenode m1:9000 using BLOCKREPORT_INTERVAL of 21600000msecs Initial delay: ${ms}msecs`;
  expect(statesOf(hdfs.roles.DataNode, [HANDSHAKE, registered('m1'), offers, REPORTED])).toBe(
    states,
  );
});

const CONNECTED = 'ha.ActiveStandbyElector: Session connected.';
const STANDBY = 'Transitioned to standby state';
const LISTENS = 'IPC Server listener on 8033: starting';

test.each([
  [
    'loses its election',
    [CONNECTED, STANDBY, LISTENS, 'Already in standby state'],
    '- - - standby',
  ],
  [
    'wins its election and steps down',
    [CONNECTED, STANDBY, LISTENS, 'Transitioned to active state', STANDBY],
    '- - - active standby',
  ],
  ['has no elector', [STANDBY, LISTENS], '- standby'],
])('a ResourceManager that %s is a standby only once it can take over', (_, lines, states) => {
  expect(statesOf(yarn.roles.ResourceManager, lines)).toBe(states);
});

test('a controller is back in the election although its call to the restarted NameNode has failed', () => {
  const program = 'DFSZKFailoverController';
  const daemons = new DaemonStates(
    new Map([[program, { ...hdfs.roles[program], events: [] }]]),
    () => 0,
  );
  daemons.handleEvent(startedEvent(1, program));
  const statesAfter = (line: string) =>
    daemons.handleLogLine(1, `ha.ZKFailoverController: ${line}`).map(({ data }) => data.state);
  expect(statesAfter('Quitting master election for NameNode at m1')).toEqual(['withdrawn']);
  expect(statesAfter("Couldn't make NameNode at m1 active")).toEqual([]);
  expect(statesAfter("Couldn't transition NameNode at m1 to standby state")).toEqual(['standby']);
});

test('a session has the id that a simulated server would tell, also with a server id above 127', () => {
  const program = 'QuorumPeerMain';
  const daemons = new DaemonStates(
    new Map([[program, zookeeper.roles[program] as RealRole]]),
    () => 0,
  );
  daemons.handleEvent(startedEvent(1, program));
  const line = 'INFO  [CommitProcessor:1:Sessions] - Opened session 0xff00000000000001 of 4000 ms';
  expect(daemons.handleLogLine(1, line)).toMatchObject([
    { kind: 'zookeeper/session-opened', data: { session: 1n - 2n ** 56n, timeoutMs: 4000 } },
  ]);
});

test.each([
  ['RS_CLOSE_REGION-regionserver/m2:16020-0', 1],
  ['RpcServer.default.FPBQ.Fifo.handler=25,queue=1,port=16020', 0],
])('the thread %s closes %d regions that were open', (thread, count) => {
  const program = 'HRegionServer';
  const daemons = new DaemonStates(new Map([[program, hbase.roles[program] as RealRole]]), () => 0);
  daemons.handleEvent(startedEvent(1, program));
  const line = `INFO  [${thread}] regionserver.HRegion: Closed t,h,1798500624913.191d441a.`;
  expect(daemons.handleLogLine(1, line)).toHaveLength(count);
});

test('a NameNode that is low on space has a defect until it leaves safe mode', () => {
  const program = 'NameNode';
  const daemons = new DaemonStates(new Map([[program, hdfs.roles[program] as RealRole]]), () => 0);
  daemons.handleEvent(startedEvent(1, program));
  const defects = [
    'STATE* Safe mode is ON.',
    'NameNode low on available disk space. Entering safe mode.',
    'Starting CacheReplicationMonitor',
    'STATE* Leaving safe mode after 40 secs',
  ].map((line) => daemons.handleLogLine(1, line) && (daemons.publishedBy(1)?.defect ?? undefined));
  const low = 'in safe mode after running low on disk space';
  expect(defects).toEqual([undefined, low, low, undefined]);
});

test('the client of a workload is no daemon, or it would never get the command to stop', () => {
  const daemons = new DaemonStates(new Map([['DataNode', hdfs.roles.DataNode]]), () => 0);
  daemons.handleEvent(startedEvent(1, 'DataNode'));
  daemons.handleEvent(startedEvent(2, 'hdfs-ha/append'));
  expect([1, 2].map((pid) => daemons.isDaemon(pid))).toEqual([true, false]);
});

test('a RegionServer is online only after the master has accepted a report', () => {
  const report = (status: string) =>
    `ipc.AbstractRpcClient: CallId: 1, call: RegionServerReport, startTime: 9ms, callTime: 4ms, status: ${status}`;
  const lines = [
    'Serving as w1,16020,7, RpcServer on w1/192.168.0.4:16020, sessionid=0x1',
    report('failed'),
    report('successful'),
    'regionserver.HRegionServer: STOPPED: Shutdown hook',
    report('successful'),
  ];
  expect(statesOf(hbase.roles.HRegionServer, lines)).toBe('- - online stopping -');
});

test('commands do not wait for a RegionServer that has started and finds no master', () => {
  const program = 'HRegionServer';
  const daemons = new DaemonStates(new Map([[program, hbase.roles[program] as RealRole]]), () => 0);
  daemons.handleEvent(startedEvent(1, program));
  daemons.handleLogLine(1, 'INFO  [main] ipc.NettyRpcServer: Bind to /192.168.0.4:16020');
  expect(daemons.isStarting(Infinity)).toBe(true);
  daemons.handleLogLine(1, 'INFO  [main] server.Server: Started @9310ms');
  expect(daemons.isStarting(Infinity)).toBe(false);
});

test('a role that ZooKeeper takes without looking for a leader is no election', () => {
  const daemons = new DaemonStates(new Map([['role', zookeeper.roles.QuorumPeerMain]]), () => 0);
  daemons.handleEvent(startedEvent(1, 'role'));
  const isElection = (state: string) =>
    daemons
      .handleLogLine(1, `QuorumPeer] - ${state}`)
      .some(({ kind }) => kind === 'zookeeper/elected');

  const states = ['LOOKING', 'FOLLOWING', 'LEADING', 'LOOKING', 'LEADING'];
  expect(states.map(isElection)).toEqual([false, true, false, false, true]);
});
