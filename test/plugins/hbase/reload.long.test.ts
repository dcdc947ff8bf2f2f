/** `graceful_stop.sh --reload`: the first move back races against the restarted server's first report to the master. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const SEEDS = [1, 2, 3, 4];
const shell = (commands: string) => `echo "${commands}" | hbase shell -n`;
const CREATE = "create 't', 'f', SPLITS => ['b','c','d']";
const PUTS = ['a', 'b', 'c', 'd'].map((row) => `put 't', '${row}', 'f:q', '1'`).join('; ');

/** With two servers, a lost race always leaves the region where it was. */
async function isStuck(seed: number, commands: string, properties = {}): Promise<boolean> {
  const cluster = {
    hosts: {
      m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster'] },
      'rs[1:2]': { roles: ['HRegionServer'] },
    },
    conf: { 'hdfs-site.xml': { 'dfs.replication': 1 }, 'hbase-site.xml': properties },
  };
  const timeline = [
    // Keeps the system tables off the server.
    { host: 'm1', run: 'hbase org.apache.hadoop.hbase.util.RegionMover -r rs2 -o unload' },
    { host: 'm1', run: shell(commands) },
    { host: 'm1', run: 'graceful_stop.sh --restart --reload rs2' },
  ];
  const run = (await play({ cluster, timeline }, { seed, executor: 'inline' })).expectPassed();
  const { commands: typed } = run.steps.findLast(({ title }) => title.includes('graceful_stop'))!;
  const output = typed.flatMap((command) => command.output.map(({ text }) => text)).join('');
  expect(output).toContain('Moving 2 regions to rs2');
  expect(run.result.caveats?.map(({ name }) => name) ?? []).toContain('HBASE-25032');
  return output.includes('stuck on rs1');
}

test.each(SEEDS)('regions with data return to the server, with seed %d', async (seed) => {
  expect(await isStuck(seed, `${CREATE}; ${PUTS}`)).toBe(false);
});

test.each([
  ['the first report is late', { 'hbase.regionserver.msginterval': 10_000 }],
  ['the master skips the warm-up', { 'hbase.master.warmup.before.move': false }],
])('the race is lost if %s', async (_cause, properties) => {
  expect(await isStuck(1, `${CREATE}; ${PUTS}`, properties)).toBe(true);
});

test('the race is lost if the region has no files to warm up', async () => {
  expect(await isStuck(1, CREATE)).toBe(true);
});
