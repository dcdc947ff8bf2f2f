/** The active NameNode empties the trash of all users. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { play } from '../../support/play.ts';

const trash = (keys: object) => ({ 'core-site.xml': keys });
const shows = (matcher: object) => ({ host: 'c1', run: 'hdfs dfs -ls -R /user', expect: matcher });
const REMOVE = {
  host: 'c1',
  run: 'hdfs dfs -mkdir -p /user/ann/.Trash/Current/notes /report && hdfs dfs -rm -r /report',
};
const hosts = { nn: { roles: ['NameNode', 'DataNode'] }, c1: {} };

test('a checkpoint is made at each full period, and deleted once it is older than the interval', async () => {
  const conf = trash({ 'fs.trash.interval': 2, 'fs.trash.checkpoint.interval': 1 });
  const run = await play({
    cluster: { hosts, conf },
    timeline: [
      REMOVE,
      { wait: '2m' },
      shows({ matches: String.raw`ann/.Trash/\d{10}00/notes[^]*root/.Trash/\d{10}00/report` }),
      { wait: '1m' },
      shows({ not: { matches: 'notes|report' } }),
    ],
  });
  run.expectPassed();
});

test('after a failover, only the new active NameNode empties it', async () => {
  const run = await play({
    cluster: { extends: 'quorate/hdfs-ha-tuned', conf: trash({ 'fs.trash.interval': 1 }) },
    let: { old: 'active NameNode', next: 'standby NameNode' },
    timeline: [
      { host: 'next', run: 'hdfs haadmin -failover ${{ old.id }} ${{ next.id }}' },
      REMOVE,
      { wait: '2m' },
      shows({ not: { contains: 'report' } }),
      { expect: { log: 'NameNode', host: 'old', is: { not: { contains: 'for trashRoot' } } } },
    ],
  });
  run.expectPassed();
});

test('a client without the key uses the trash of its NameNode', async () => {
  const nn = { roles: ['NameNode'], conf: trash({ 'fs.trash.interval': 60 }) };
  const run = await play({
    cluster: { hosts: { nn, c: {} } },
    timeline: [
      { host: 'c', run: 'hdfs dfs -touchz /a && hdfs dfs -rm /a' },
      { expect: { hdfs: '/user/root/.Trash/Current/a', exists: true } },
    ],
  });
  run.expectPassed();
});

test.each([
  ['c', true],
  ['nn', false],
])('a trash on %s alone is one that nothing empties: %s', async (host, isWarned) => {
  const all: Record<string, object> = { nn: { roles: ['NameNode', 'DataNode'] }, c: {} };
  all[host] = { ...all[host], conf: trash({ 'fs.trash.interval': 60 }) };
  const texts = new Map([['c.yaml', JSON.stringify({ hosts: all })]]);
  const { warnings } = await loadScenarios(['c.yaml'], { texts });
  expect(warnings.some(({ code }) => code === 'hdfs-ha/trash-of-namenode')).toBe(isWarned);
});
