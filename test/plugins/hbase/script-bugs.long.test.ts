/** A run names the bugs in HBase's scripts, on the releases that have them. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

async function resultOf(hbase: string, run: string) {
  const scenario = `
cluster:
  software: { ${hbase && `hbase: ${hbase}`} }
  hosts: { m1: { roles: [QuorumPeerMain, NameNode, DataNode, HMaster, HRegionServer] } }
timeline: [{ host: m1, run: ${run} }]`;
  return (await play(scenario, { executor: 'inline' })).expectPassed().result;
}

test.each([
  ['', true],
  ['2.5.11', false],
  ['2.5.12', true],
  ['2.6.2', false],
  ['2.6.3', true],
])('stop-hbase.sh of release %j gets a note: %s', async (hbase, isNoted) => {
  const { caveats = [] } = await resultOf(hbase, 'stop-hbase.sh');
  expect(caveats.some(({ text }) => text.includes('HBASE-29400'))).toBe(isNoted);
});

test.each([
  ['', '', false],
  ['2.6.4', '', false],
  ['', '--movetimeout 60', true],
  ['3.0.0', '', true],
])('--graceful of release %j with %j restarts: %s', async (hbase, option, restarts) => {
  const { caveats = [], steps } = await resultOf(hbase, `rolling-restart.sh --graceful ${option}`);
  expect(JSON.stringify(steps.at(-1)).includes('Reloaded m1')).toBe(restarts);
  expect(caveats.some(({ name, isCertain }) => name === 'HBASE-18392' && isCertain)).toBe(
    !restarts,
  );
});
