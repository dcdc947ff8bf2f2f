/** Environment files may name paths that only the user's own hosts have. */

import { describe, expect, test } from 'vitest';
import { NO_SANDBOX, runLaunchers } from '../../support/launchers.ts';
import { play } from '../../support/play.ts';
import { SANDBOX, START_DAEMONS } from './script-host.ts';

const roles = ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster', 'HRegionServer'];
const STOP = 'hbase-daemons.sh stop regionserver';

async function notesOf(run: string): Promise<string[]> {
  const scenario = { cluster: { hosts: { m1: { roles } } }, timeline: [{ host: 'm1', run }] };
  const { caveats = [] } = (await play(scenario, { executor: 'inline' })).expectPassed().result;
  return caveats.map(({ name }) => name);
}

describe.each([
  ['HBASE_REGIONSERVERS=/etc/theirs/list', `${STOP} | grep stopping`, true],
  [
    'HBASE_BACKUP_MASTERS=/etc/theirs/list',
    'echo m1 >$HBASE_HOME/conf/backup-masters; hbase-daemons.sh stop master-backup | grep stopping',
    true,
  ],
  ['JAVA_HOME=/opt/corretto-11', 'hbase version', true],
  ['HBASE_REGIONSERVERS=/tmp/typo', `${STOP} 2>&1 | grep 'No such'`, false],
  ['OTHER=1', `HBASE_REGIONSERVERS=/etc/typo/list ${STOP} 2>&1 | grep 'No such'`, false],
])('original path %s: %s', (setting, command, isNoted) => {
  const run = `echo export ${setting} >>$HBASE_HOME/conf/hbase-env.sh; ${command}`;
  test('simulated', async () => {
    expect(await notesOf(run)).toEqual(isNoted ? [setting] : []);
  });
  test.skipIf(NO_SANDBOX)('launcher', () => {
    expect(runLaunchers(SANDBOX, START_DAEMONS + run).exit).toBe(0);
  });
});

test('an original path in HADOOP_WORKERS stands for the default list', async () => {
  const setting = 'HADOOP_WORKERS=/etc/theirs/list';
  const run = `echo export ${setting} >>$HADOOP_HOME/etc/hadoop/hadoop-env.sh; workers.sh hostname | grep 'm1: m1'`;
  expect(await notesOf(run)).toEqual([setting]);
});
