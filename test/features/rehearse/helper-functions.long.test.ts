/** The functions of runbooks give the same exit codes in the real bash and in the simulated shell. */

import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { builtInHelpers, withHelpers } from '../../../features/rehearse/runbook/helpers.ts';
import { scenarioOf } from '../../support/scenario-text.ts';
import { scratchDirectory } from '../../support/scratch.ts';
import { play } from '../../support/ways.ts';

const REPORT = `echo 'Hostname: w10
Decommission Status : Decommissioned

Hostname: w1.example.org
Decommission Status : Normal
Last contact: noon'`;
const STATUS = `hbase() { echo '1 backup masters
    m2:16000 7
2 live servers
    w1:16020 7
        usedHeapMB=47, maxHeapMB=400
    w3:16020 8
        usedHeapMB=0, maxHeapMB=0
1 dead servers
    w2:16020 7'; }`;
const NODES = `yarn() { case $2 in
  -list) echo '  w1.example.org:45 RUNNING'; echo '  w10:45 RUNNING' ;;
  *) echo "Last-Health-Update : noon on $3" ;;
esac; }`;
const BALANCER = `hbase() { read -r _ to; echo "Previous balancer state : $(cat is)"; echo "$to" > is; }`;
const PAUSED_TWICE = 'pause_balancer; pause_balancer; resume_balancer; grep -q true is';
const JOURNAL = `mkdir -p j/current; touch j/current/edits_inprogress_1 j/in_use.lock
later() { until test "$1" -nt j/in_use.lock; do touch "$1"; done; }`;
const CLIENT = `zkCli.sh() { grep -q 'addauth digest a:b' && echo Committed new configuration; }`;

describe.each([
  [`${REPORT} | is_decommissioned w10`, 0],
  [`${REPORT} | is_decommissioned w1`, 1],
  [`${REPORT} | last_of_datanode contact w1`, 0],
  [`${REPORT} | last_of_datanode contact w10`, 1],
  [`${JOURNAL}; later j/current/edits_inprogress_7; has_new_segment j`, 0],
  [`${JOURNAL}; later j/current/edits_inprogress_7.stale; has_new_segment j`, 1],
  [`${JOURNAL}; rm j/current/*; has_new_segment j`, 1],
  [`${JOURNAL}; has_new_segment j`, 1],
  [`yarn() { echo 'w1:45 RUNNING'; }; test "$(count_nodemanagers)" = 1`, 0],
  [`yarn() { echo 'Total Nodes:0'; }; count_nodemanagers`, 1],
  [`${NODES}; last_of_nodemanager w1 | differs_from ''`, 0],
  [`${NODES}; last_of_nodemanager w1 | differs_from "$(last_of_nodemanager w1)"`, 1],
  [`${NODES}; last_of_nodemanager w | differs_from ''`, 1],
  [`${STATUS}; is_live_regionserver w1`, 0],
  [`${STATUS}; is_live_regionserver w3`, 1],
  [`${STATUS}; is_live_regionserver w2 || is_live_regionserver m2 || is_live_regionserver w`, 1],
  [`hbase() { echo 0 regionsInTransition; }; no_region_in_transition`, 0],
  [`hbase() { echo 10 regionsInTransition; }; no_region_in_transition`, 1],
  [`${BALANCER}; echo true > is; ${PAUSED_TWICE}`, 0],
  [`${BALANCER}; echo false > is; ${PAUSED_TWICE}`, 1],
  ['hbase() { return 1; }; pause_balancer', 1],
  [`echo '  "tick_time" : 200,' | zk_has_keys tick_time=200`, 0],
  ['echo tickTime=200 | zk_has_keys tickTime=20', 1],
  ['echo tickTime=200 | zk_has_keys initLimit=5 tickTime=200', 1],
  [`${CLIENT}; zk_reconfig 2181 '-remove 3' a:b`, 0],
  [`${CLIENT}; zk_reconfig 2181 '-remove 3'`, 1],
])('%j exits with %i', (command, exit) => {
  const run = `(\n${withHelpers(command, builtInHelpers())}\n)`;

  test.skipIf(process.platform !== 'linux')('in the real bash', () => {
    const cwd = scratchDirectory();
    const env = { PATH: process.env.PATH, HOME: cwd };
    expect(spawnSync('bash', ['--norc', '-c', run], { cwd, env }).status).toBe(exit);
  });

  test('in the simulated shell', async () => {
    const text = `  - ${JSON.stringify({ host: 'm1', run, exit })}`;
    const { result } = await play(await scenarioOf(text), 1);
    expect(result.failure).toBeUndefined();
  });
});
