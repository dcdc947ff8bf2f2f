/** When the master moves regions, and to which servers. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const cluster = {
  hosts: {
    m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster'] },
    'rs[1:2]': { roles: ['HRegionServer'] },
  },
  conf: {
    'hdfs-site.xml': { 'dfs.replication': 1 },
    'hbase-site.xml': { 'hbase.master.warmup.before.move': false },
  },
};
const shell = (commands: string) => `echo "${commands}" | hbase shell -n`;
const countsAre = (counts: string) => [
  { wait: '4s' },
  {
    host: 'm1',
    run: `${shell("status 'simple'")} | grep -o 'OnlineRegions=[0-9]*' | cut -d= -f2 | sort | xargs`,
    expect: counts,
  },
];
const mover = (operation: string) =>
  `hbase org.apache.hadoop.hbase.util.RegionMover -r rs2 -o ${operation} 2>&1`;

test('a server gets regions only after its first report, and the balancer moves one at a time', async () => {
  const timeline = [
    { host: 'm1', run: shell("create 't', 'f', SPLITS => ['b','c','d','e','f']") },
    { host: 'm1', run: shell("move '1588230740'") },
    ...countsAre('3 5'),
    { host: 'm1', run: shell('balancer') },
    ...countsAre('4 4'),
    {
      host: 'rs2',
      run: `${mover('unload')}; hbase-daemon.sh restart regionserver; ${mover('load')}`,
      exit: 1,
      expect: { contains: 'stuck on rs1' },
    },
    { host: 'rs2', run: mover('load') },
    ...countsAre('4 4'),
    { host: 'rs2', run: mover('unload') },
    { host: 'm1', run: shell('balancer') },
    ...countsAre('4 4'),
    { fault: 'pause', process: 'HRegionServer', host: 'rs2' },
    {
      host: 'rs2',
      run: 'HBASE_STOP_TIMEOUT=3 hbase-daemon.sh stop regionserver',
      expect: { contains: 'force stopping regionserver with kill -9' },
    },
  ];
  const run = (await play({ cluster, timeline }, { executor: 'inline' })).expectPassed();
  const states = run.events('hbase/region-state').map(({ data }) => data.state);
  const lastMoves = states.slice(states.lastIndexOf('CLOSING') - 4).slice(0, 8);
  const move = ['CLOSING', 'CLOSED', 'OPENING', 'OPEN'];
  expect(lastMoves).toEqual([...move, ...move]);
});
