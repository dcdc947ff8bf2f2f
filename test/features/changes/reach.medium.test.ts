/** Which doubts a change can touch, and which failures of a rollout are not its fault. */

import { expect, test } from 'vitest';
import type { Assumption } from '../../../core/plugin/declarations/assumption.ts';
import {
  isClearOfAssumptions,
  listUntouched,
  needsRollout,
} from '../../../features/changes/gate.ts';
import { listUpgrades } from '../../../features/changes/software.ts';
import { findRegression } from '../../../features/rehearse/runs/regressions.ts';
import { PLAIN_HDFS } from '../assess/project.ts';
import { planned } from '../rehearse/planned.ts';

const withKey = (key: string, value: string) =>
  planned(PLAIN_HDFS, { 'etc/hdfs-site.xml': { 'dfs.replication': '3', [key]: value } });
const lossOf = (role: string): Assumption => ({
  why: '',
  affects: { verdicts: 'losses', roles: [role] },
});

test('a harmless change is clear of the assumptions about other daemons only', async () => {
  const changes = (await withKey('dfs.datanode.handler.count', '20')).changes();
  const isClearOf = (assumption: Assumption) => isClearOfAssumptions(changes, [assumption], []);
  expect(isClearOf(lossOf('NameNode'))).toBe(true);
  expect(isClearOf(lossOf('DataNode'))).toBe(false);
  expect(isClearOf({ why: '', affects: { verdicts: 'defaults' } })).toBe(false);
  expect(isClearOf({ why: 'A script may change any file.' })).toBe(false);
  expect(needsRollout(changes, {})).toBe(false);
});

test('a change that only runs can judge is clear of nothing, and needs its rollout', async () => {
  const changes = (await withKey('dfs.heartbeat.interval', '4')).changes();
  expect(isClearOfAssumptions(changes, [], [])).toBe(false);
  expect(needsRollout(changes, {})).toBe(true);
  expect(needsRollout(changes, { 'dfs.heartbeat.interval': 'tried' })).toBe(false);
});

test('a restart excuses only an outage of the same service that is as long', () => {
  const run = (service: string, seconds: number, kind: 'outage' | 'command' = 'outage') => ({
    problems: [{ kind, step: 1, reason: '', log: [] }],
    outages: [{ service, ms: seconds * 1_000, isOpen: false }],
    stoppedAt: undefined,
    isUnfinished: false,
  });
  const restart = run('HDFS', 200);
  expect(findRegression(run('HDFS', 210), restart, 90_000)).toBeUndefined();
  expect(findRegression(run('HDFS', 900), restart, 90_000)).toBeDefined();
  expect(findRegression(run('YARN', 200), restart, 90_000)).toBeDefined();
  const stopped = run('HDFS', 1, 'command');
  expect(findRegression(stopped, stopped, 90_000)).toBeDefined();
});

test.each([
  ['etc/hdfs-site.xml', 'dfs.datanode.handler.count', '20', true, true],
  ['etc/hdfs-site.xml', 'dfs.heartbeat.interval', '4', false, false],
  ['etc/yarn-site.xml', 'yarn.nm.liveness-monitor.expiry-interval-ms', '300000', false, true],
])('what %s leaves untouched with %s', async (file, key, value, failures, hasHdfs) => {
  const old = {
    ...PLAIN_HDFS,
    'etc/hdfs-site.xml': {},
    'etc/yarn-site.xml': { 'yarn.resourcemanager.hostname': 'ash' },
  };
  const { changes, context } = await planned(old, {
    [file]: { ...old[file as 'etc/yarn-site.xml'], [key]: value },
  });
  const untouched = listUntouched(changes(), context.roles.registry);
  expect([untouched.failures, untouched.services.includes('HDFS')]).toEqual([failures, hasHdfs]);
});

test('to name the release of Java for the first time is no upgrade, but to name another is', () => {
  expect(listUpgrades({}, { java: '11' })).toEqual([]);
  expect(listUpgrades({ java: '11' }, { java: '17' })).toMatchObject([{ name: 'java' }]);
  expect(listUpgrades({}, { zookeeper: '3.9.3' })).toMatchObject([{ name: 'zookeeper' }]);
});
