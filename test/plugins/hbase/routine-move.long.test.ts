/** The watch overlooks the moment for which a move closes a region. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const shell = (line: string) => `echo "${line}" | hbase shell -n`;

const cluster = {
  hosts: {
    m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster'] },
    w1: { roles: 'HRegionServer' },
    w2: { roles: 'HRegionServer' },
    c1: {},
  },
  conf: { 'hdfs-site.xml': { 'dfs.replication': 1 } },
};

/** Sets `R` to the table's region, and `OTHER` to the server that does not have it. */
const LOCATE = [
  `${shell("locate_region 't', 'r'")} > /tmp/place`,
  "R=$(grep -o 'ENCODED => [0-9a-f]*' /tmp/place | cut -d' ' -f3 | head -n1)",
  "HOME_HOST=$(grep -o 'w[12]' /tmp/place | head -n1)",
  `OTHER=$(${shell("status 'detailed'")} | grep -o 'w[12]:[0-9]* [0-9]*' | grep -v $HOME_HOST | tr ': ' ,,)`,
].join('; ');

/** Runs `line` in the background, 20 s after the checks. */
async function watchDuring(line: string) {
  const timeline = [
    { host: 'c1', run: shell("create 't', 'f'; put 't', 'r', 'f:c', 'v'") },
    { host: 'c1', run: `${LOCATE}; (sleep 20; ${line}) >/dev/null 2>&1 &` },
    { fault: 'delay', between: ['c1', 'm1'], by: '1ms' },
    {
      expect: [
        { regions: 't', open: 1 },
        { row: 'r', table: 't' },
        { cluster: 'redundant', except: ['/'] },
      ],
    },
  ];
  return play({ cluster, uptime: '0s', timeline }, { strict: true });
}

test('moves with and without a target fail no check, and leave no note open', async () => {
  const run = await watchDuring(shell("move '$R', '$OTHER'; move '$R'"));
  run.expectPassed();
  expect(run.result.vacuous.filter(({ effect, code }) => code && effect !== 'informs')).toEqual([]);
});

test('a region that stays closed does', async () => {
  expect((await watchDuring(shell("unassign '$R'; disable 't'"))).failure?.kind).toBe('strict');
});
