/** When the servers and clients of HBase give up, in the cases that clusters/hbase/unhealed does not have. */

import { test } from 'vitest';
import { check, on, type Step } from './situations.ts';

const HOSTS = {
  m1: { roles: ['QuorumPeerMain', 'NameNode', 'HMaster'] },
  'd[1:2]': { roles: ['DataNode'] },
  r1: { roles: ['HRegionServer'] },
  c1: {},
};

const typed = (line: string, more: Step = {}, options = ''): Step =>
  on('c1', `hbase shell -n ${options}`, { stdin: `${line}\n`, ...more });

/** The shell's seven retries back off for 8.1 s in total. */
const RETRIES = '8s..11s';
/** Each of eight attempts to locate the region has its own retries. */
const NESTED_RETRIES = '64s..68s';

/** The command fails after `took`, which includes the start of the shell. */
const givesUp = (took: string, contains: string): Step => ({
  exit: 1,
  expect: { took, output: { contains } },
});

const kill = (process: string, host: string): Step => ({ fault: 'kill', process, host });

const aborts = (host: string, why: string, within: string): Step => ({
  wait: { event: 'hbase/aborted', host, why },
  within,
});

function withTable(timeline: readonly Step[], keys: Step = {}): Promise<void> {
  const conf = { 'hdfs-site.xml': { 'dfs.replication': 2 }, 'hbase-site.xml': keys };
  return check([typed("create 't', 'f'"), ...timeline], { cluster: { hosts: HOSTS, conf } });
}

test('a RegionServer aborts when the master and ZooKeeper both refuse it', () =>
  withTable([
    kill('HMaster', 'm1'),
    { wait: '1m' },
    kill('QuorumPeerMain', 'm1'),
    aborts('r1', 'Unexpected exception handling getData', '15s..30s'),
  ]));

test('idle servers find within 30 s that their logs have no DataNode', () =>
  withTable([
    kill('DataNode', 'd1'),
    kill('DataNode', 'd2'),
    { parallel: ['m1', 'r1'].map((host) => aborts(host, 'IOE in log roller', '31s')) },
  ]));

test('a log that has lost a DataNode needs the NameNode for the next write', () =>
  withTable([
    kill('DataNode', 'd1'),
    { wait: '200ms' },
    kill('NameNode', 'm1'),
    typed("put 't', 'a', 'f:q', '1'", givesUp(NESTED_RETRIES, 'refused')),
    { expect: { log: 'HRegionServer', host: 'r1', contains: 'IOE in log roller' } },
  ]));

test('an idle master aborts at its next periodic roll without the NameNode', () =>
  withTable([kill('NameNode', 'm1'), aborts('m1', 'IOE in log roller', '14m..15m')]));

test('a RegionServer rolls an empty log too, and aborts without the NameNode', () =>
  withTable(
    [
      { wait: '80s' },
      typed("flush 't'; flush 'hbase:namespace'"),
      { wait: '130s' },
      kill('NameNode', 'm1'),
      aborts('r1', 'IOE in log roller', '70s'),
    ],
    { 'hbase.regionserver.logroll.period': 60_000 },
  ));

test('a RegionServer survives a rejected write while the NameNode is gone', () =>
  withTable([
    kill('NameNode', 'm1'),
    typed("put 't', 'a', 'f:q', '1'"),
    typed("put 't', 'a', 'unknown:q', '1'", givesUp('0s..3s', 'NoSuchColumnFamilyException')),
    typed("put 't', 'b', 'f:q', '1'"),
  ]));

test.each([
  ['fails if it is the first', [], givesUp(RETRIES, 'm1:8020')],
  ['works after an earlier one', [typed("get 't', 'a'")], {}],
])('without the NameNode, a read of a store file %s', (_, earlier, outcome) =>
  withTable([
    typed("put 't', 'a', 'f:q', '1'; flush 't'"),
    ...earlier,
    kill('NameNode', 'm1'),
    typed("get 't', 'a'", outcome),
  ]),
);

test('a client gives up on a silent ZooKeeper after its own time limit', () =>
  withTable([
    { fault: 'pause', process: 'QuorumPeerMain', host: 'm1' },
    typed(
      'list',
      givesUp('8s..9s', 'GET could not be completed in 3000 ms'),
      '-Dzookeeper.registry.async.get.timeout=3000',
    ),
  ]));

test('a scan ends at the time limit of a scanner, where a get goes on', () => {
  const limit = '-Dhbase.client.scanner.timeout.period=5000 -Dhbase.client.retries.number=7';
  return withTable([
    kill('HMaster', 'm1'),
    kill('HRegionServer', 'r1'),
    typed("count 't'", givesUp('41s..44s', 'callTimeout=5000'), limit),
    typed("get 't', 'a'", givesUp('105s..110s', 'refused'), limit),
  ]);
});

test('a client waits for its procedure while there is no master', () =>
  withTable([
    { fault: 'pause', process: 'HRegionServer', host: 'r1', for: '8s' },
    {
      parallel: [
        typed("create 'u', 'f'", { expect: { output: { contains: 'Created table u' } } }),
        {
          steps: [
            { wait: '5s' },
            kill('HMaster', 'm1'),
            { wait: '1m' },
            on('m1', 'hbase-daemon.sh start master'),
          ],
        },
      ],
    },
  ]));

test.each([
  ['2s', 'stay closed', givesUp(RETRIES, 'NoServerForRegionException')],
  ['5s', 'are open', {}],
])('if the master dies %s after a RegionServer is stopped, its regions %s', (wait, _, outcome) =>
  check(
    [
      typed("create 't', 'f', SPLITS => ['m']"),
      on('r1', 'kill $(cat /tmp/*-regionserver.pid)'),
      { wait },
      kill('HMaster', 'm1'),
      { wait: '5s' },
      typed("count 't'", outcome),
    ],
    { cluster: { hosts: { ...HOSTS, r2: { roles: ['HRegionServer'] } } } },
  ),
);
