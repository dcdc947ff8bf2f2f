/** Invariants follow an operator who wipes a JournalNode or moves the state store. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

async function expectPass(cluster: string, timeline: object[]): Promise<void> {
  (await play({ cluster, timeline }, { executor: 'inline' })).expectPassed();
}

const changeJournal = (command: string) =>
  expectPass('quorate/hdfs-ha-tuned', [
    {
      host: 'm3',
      run: `hdfs --daemon stop journalnode\ncd /root/hdfs/journalnode/main\n${command}`,
    },
    { host: 'm3', run: 'mkdir -p current/paxos && scp m1:$PWD/current/VERSION current/' },
    { heal: 'daemons', as: 'back' },
    { wait: '5s' },
    { host: 'c1', run: 'hdfs dfsadmin -rollEdits' },
    { expect: { event: 'journalnode/segment-started', host: 'm3', since: 'back' }, within: '1m' },
  ]);

test.each([
  'rm -r /root/hdfs/journalnode/main/*',
  'rm current/last-* current/edits*',
  'mv current old',
])('a JournalNode begins again after `%s`', changeJournal);

test('deleting another file does not excuse a lower promise', async () => {
  const command = 'rm current/VERSION; echo 0 > current/last-promised-epoch';
  await expect(changeJournal(command)).rejects.toThrow('epochs-grow');
});

test('deleting a backup does not excuse a lower promise', async () => {
  const backup = 'mkdir /bak; cp -r $PWD /bak/; rm -r /bak/main/current';
  const lower = 'for f in current/last-*; do echo 0 > $f; done';
  await expect(changeJournal(`${backup}; ${lower}`)).rejects.toThrow('epochs-grow');
});

const PARENT =
  '<property><name>yarn.resourcemanager.zk-state-store.parent-path</name><value>/new</value></property>';

test('epochs begin again below another parent znode', async () => {
  const host = ['m1', 'm2'];
  const led = { expect: { count: 'active ResourceManager', is: 1 }, within: '1m' };
  const stop = { host, run: 'yarn --daemon stop resourcemanager' };
  await expectPass('quorate/yarn-ha-tuned', [
    stop,
    { heal: 'daemons' },
    led,
    stop,
    { host, run: `sed -i 's#</configuration>#${PARENT}&#' $HADOOP_HOME/etc/hadoop/yarn-site.xml` },
    { heal: 'daemons' },
    led,
    { host: 'c1', run: 'yarn jar $HADOOP_HOME/share/hadoop/mapreduce/*examples*.jar pi 1 1' },
  ]);
});

test('ResourceManagers that run together must share their state store', async () => {
  const led = { expect: { count: 'active ResourceManager', is: 1 }, within: '1m' };
  const played = expectPass('quorate/yarn-ha-tuned', [
    { host: ['m1', 'm2'], run: 'yarn --daemon stop resourcemanager' },
    { host: 'm1', run: 'yarn --daemon start resourcemanager' },
    led,
    {
      host: 'm2',
      run: `sed -i 's#</configuration>#${PARENT}&#' $HADOOP_HOME/etc/hadoop/yarn-site.xml`,
    },
    { host: 'm2', run: 'yarn --daemon start resourcemanager' },
    { host: 'm1', run: 'yarn --daemon stop resourcemanager' },
    led,
    { host: 'c1', run: 'yarn jar $HADOOP_HOME/share/hadoop/mapreduce/*examples*.jar pi 1 1' },
  ]);
  await expect(played).rejects.toThrow('one-writer');
});
