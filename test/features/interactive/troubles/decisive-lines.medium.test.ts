/** The log line that proves a cause is recognised without the error that usually follows it. */

import { expect, test } from 'vitest';
import { allTroubles } from '../../../../cli/commands/troubles/log-lines.ts';
import { scanLogs } from '../../../../cli/commands/troubles/scan.ts';
import { searchTroubles } from '../../../../cli/commands/troubles/search.ts';

const KNOWN = allTroubles();
const logged = (text: string) => `2025-03-01 10:00:00,000 WARN a.Logger: ${text}`;
const scan = (...texts: string[]) =>
  scanLogs([{ name: 'log', lines: texts.flatMap((text) => logged(text).split('\n')) }], KNOWN);

/** A cause, its line, and the message that explains the line, if one does. */
const LINES: readonly (readonly [string, string, string?])[] = [
  ['zk-no-quorum', 'Close of session 0x0\njava.io.IOException: ZooKeeperServer not running'],
  [
    'zk-connection-limit',
    'Too many connections from /10.0.0.1 - max is 60',
    'zk-too-many-connections',
  ],
  ['zk-request-too-large', 'Close of session 0x1\njava.io.IOException: Len error 2097152'],
  ['zk-slow-disk', 'fsync-ing the write ahead log in SyncThread:1 took 9000ms', 'zk-slow-fsync'],
  ['zk-bad-config', 'Invalid config, exiting abnormally', 'zk-invalid-config'],
  ['zk-bad-data', 'Unable to load database on disk', 'zk-database'],
  ['runs-twice', 'namenode is running as process 12.  Stop it first.'],
  ['disk-full', 'java.io.IOException: No space left on device'],
  ['disk-failed', 'java.io.IOException: Read-only file system', 'disk-error'],
  ['wrong-owner', 'java.io.FileNotFoundException: /data/a (Permission denied)', 'file-permission'],
  ['address-not-local', 'java.net.BindException: Cannot assign requested address'],
  ['paused', 'Detected pause in JVM or host machine (eg GC)', 'hdfs-jvm-pause'],
  ['fencing-stuck', 'Unable to fence service by any configured method.', 'hdfs-fencing-failed'],
  ['namenode-unhealthy', 'The NameNode has no resources available', 'health-bad'],
  ['manual-failover', 'Requested by ann (auth:SIMPLE) at /10.0.0.1 to cede active role.'],
  ['datanodes-full', 'Not enough replicas was chosen. Reason: {NOT_ENOUGH_STORAGE_SPACE=3}'],
  ['hdfs-in-safe-mode', 'Waiting for dfs to exit safe mode...'],
  ['journalnodes-slow', 'Sync of transaction range 5-9 took 8000ms'],
  ['journal-taken-over', "IPC's epoch 1 is less than the last promised epoch 2", 'hdfs-old-epoch'],
  [
    'journal-empty',
    'Journal Storage Directory /j not formatted ; journal id: a',
    'hdfs-journal-not-formatted',
  ],
  [
    'fence-host-down',
    'Unable to connect to m1 as user root\ncom.jcraft.jsch.JSchException: java.net.NoRouteToHostException: No route to host',
  ],
  [
    'fence-old-library',
    'com.jcraft.jsch.JSchException: invalid privatekey: [B@1',
    'hdfs-fence-key-format',
  ],
  ['fence-no-fuser', 'fuser -v -k -n tcp 8020 via ssh: bash: fuser: command not found'],
  ['regionservers-stopped', 'Waiting on regionserver count=0; waited=120000ms, expecting min=1'],
  ['meta-on-unknown-server', 'hbase:meta,,1.1588230740 is NOT online; state={}'],
  [
    'server-taken-for-dead',
    'RegionServer ephemeral node deleted, processing expiration [w1,16020,1]',
  ],
  [
    'rm-hosts-file',
    'Failed to init hostsReader, disabling\njava.nio.file.NoSuchFileException: /etc/hadoop/yarn.exclude',
  ],
  ['rm-queues', 'java.io.IOException: Failed to re-init queues : null'],
  [
    'nodemanagers-unregistered',
    'Retrying connect to server: m1/10.0.0.1:8031. Already tried 9 time(s)',
  ],
  ['nodemanager-disks', '1/1 local-dirs are bad: /data', 'yarn-local-dirs-full'],
  [
    'nodemanager-script',
    'Node w1:1 reported UNHEALTHY with details: ERROR no disk',
    'node-unhealthy',
  ],
  ['ssh-modes', 'Authentication refused: bad ownership or modes for directory /root'],
];
const idsOf = (found: readonly { name: string }[]) => found.map(({ name }) => name.split('/')[1]);

test.each(LINES.map(([cause, line, answer = cause]) => [cause, line, answer]))(
  'the line of %s is recognised in a log and in pasted text',
  async (_, line, answer) => {
    const { found, unknown } = await scan(line);
    expect([idsOf(found), unknown]).toEqual([[answer], []]);
    expect(idsOf(searchTroubles(logged(line), KNOWN))).toEqual([answer]);
  },
);

test('every cause with a decisive line is tested', () => {
  const causes = KNOWN.flatMap(({ causes = [] }) => causes.filter((cause) => cause.logged));
  expect(new Set(causes.map(({ id }) => id))).toEqual(new Set(LINES.map(([id]) => id)));
});

test('the pattern of a cause finds its line, and so does its check if that is a `grep`', () => {
  const causes = KNOWN.flatMap(({ causes = [] }) => causes);
  for (const [id, line] of LINES) {
    const { logged = '', check } = causes.find((cause) => cause.id === id)!;
    expect(line).toMatch(new RegExp(logged));
    if (check.startsWith('grep')) expect(line).toMatch(new RegExp(check.split("'")[1]!));
  }
});

test('a cause that a message lists comes first there, and is not repeated', async () => {
  const { found } = await scan(
    'bash: fuser: command not found',
    'Unable to fence NameNode at m1/10.0.0.1:8020',
  );
  expect(found.map(({ causes }) => causes?.[0]?.id)).toEqual(['fence-no-fuser']);
});

test.each([
  'Waiting on regionserver count=0; waited=1500ms, expecting min=1',
  'Retrying connect to server: m1/10.0.0.1:8031. Already tried 0 time(s)',
  'Invalid configuration of some other program',
])('`%s` proves nothing', async (line) => {
  expect((await scan(line)).found).toEqual([]);
});

test.each([
  ['ServiceFailedException: RM could not transition to Active', 'rm-fatal'],
  ['NameNode low on available disk space. Entering safe mode.', 'hdfs-resources-low'],
  [
    'Name node is in safe mode.\nResources are low on NN. Please add or free up more resources',
    'hdfs-resources-low',
  ],
])('%j is only %s', async (line, answer) => {
  expect(idsOf((await scan(line)).found)).toEqual([answer]);
});
