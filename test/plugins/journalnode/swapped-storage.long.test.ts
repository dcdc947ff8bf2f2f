/** Invariants follow an operator who swaps storage directories, and remember what each one held. */

import { expect, test } from 'vitest';
import { failureText } from '../../support/failure-text.ts';

const JOURNAL_HOSTS = ['m1', 'm2', 'm3'];
const STOP = { host: 'm1', run: 'stop-dfs.sh' };
const START = [
  { heal: 'daemons' },
  { host: 'c1', run: 'hdfs dfs -put -f /etc/hosts /a && hdfs dfsadmin -rollEdits', within: '3m' },
];
const everywhere = (run: string) => ({ host: [...JOURNAL_HOSTS, 'm4'], run });
const point = (from: string, to: string) =>
  `sed -i s#${from}#${to}# $HADOOP_HOME/etc/hadoop/hdfs-site.xml`;
const failureOf = (...timeline: object[]) =>
  failureText(JSON.stringify({ cluster: 'quorate/hdfs-ha-tuned', timeline }, null, 1));

const emptyJournalOn = (host: string[]) =>
  failureOf(
    STOP,
    {
      host,
      run: 'mkdir -p /jn/main/current; cp /root/hdfs/journalnode/main/current/VERSION /jn/main/current',
    },
    { host, run: point('/root/hdfs/journalnode', '/jn') },
    ...START,
  );

test('one JournalNode may begin again in a new directory, but not all', async () => {
  expect(await emptyJournalOn(['m3'])).toBeUndefined();
  expect(await emptyJournalOn(JOURNAL_HOSTS)).toContain('one-writer');
});

/** Runs a second namespace up to a higher epoch, and returns to the first. */
const returnAfter = (leave: string, back: string) =>
  failureOf(
    ...START,
    STOP,
    everywhere(leave),
    { host: JOURNAL_HOSTS, run: 'hdfs --daemon start journalnode' },
    { host: 'm1', run: 'hdfs namenode -format -force && hdfs --daemon start namenode' },
    { host: 'm2', run: 'hdfs namenode -bootstrapStandby -force', within: '1m' },
    ...[1, 2, 3].flatMap(() => [...START, STOP]),
    everywhere(back),
    ...START,
  );
const AWAY = point('/root/hdfs/', '/data/');
const BACK = point('/data/', '/root/hdfs/');

test.each([
  [AWAY, BACK],
  ['mv /root/hdfs /old', 'rm -r /root/hdfs; mv /old /root/hdfs'],
])('a cluster may return to its namespace after `%s`', async (leave, back) => {
  expect(await returnAfter(leave, back)).toBeUndefined();
});

test('the first namespace must still have its promises', async () => {
  const lower = 'for f in /root/hdfs/j*/main/current/last-*; do echo 0 > $f; done';
  expect(await returnAfter(AWAY, `${lower}; ${BACK}`)).toMatch(
    /promise 0, after it has promised 1/,
  );
});
