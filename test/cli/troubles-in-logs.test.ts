/** `quorate troubles` with whole logs. */

import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { scanLogs } from '../../core/cli/commands/troubles/scan.ts';
import { troubles } from '../../core/cli/exercise/find-exercises.ts';
import { quorate } from '../support/cli.ts';

const KNOWN = troubles();
const namesIn = async (...lines: string[]) =>
  (await scanLogs([{ name: 'log', lines }], KNOWN)).found.map(({ name }) =>
    name.replace('troubles/', ''),
  );

const ZKFC = `2024-03-09 10:00:07,120 INFO ha.NodeFencer: Trying method 1/1
2024-03-09 10:00:07,300 WARN ha.SshFenceByTcpPort: Unable to create SSH session
com.jcraft.jsch.JSchException: invalid privatekey: [B@77a1
2024-03-09 10:00:07,301 ERROR ha.NodeFencer: Unable to fence service by any configured method.
2024-03-09 10:00:09,000 ERROR ha.NodeFencer: Unable to fence service by any configured method.`;
const NAMENODE =
  '2024-03-09 09:59:01,000 WARN util.JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 61000ms\r\n';

const folder = mkdtempSync(join(tmpdir(), 'quorate-logs-'));
writeFileSync(join(folder, 'zkfc.log.gz'), gzipSync(ZKFC));
writeFileSync(join(folder, 'nn'), Buffer.from(`\ufeff${NAMENODE}`, 'utf16le'));

test('finds the message of every trouble as that trouble', async () => {
  for (const { name, message } of KNOWN) {
    const line = `2024-03-09 10:00:00,000 ERROR x.Y: ${message.split('\n')[0]}`;
    expect([line, await namesIn(line)]).toEqual([line, [name.replace('troubles/', '')]]);
  }
});

test('finds messages with other names and numbers, and not those that are merely alike', async () => {
  const found = await namesIn(
    'java.io.IOException: Incompatible clusterIDs in /data/1/dn: namenode clusterID = CID-1',
    'Invalid arguments, exiting abnormally',
    'INFO ipc.Client: Retrying connect to server: db/10.0.0.1:5432. Already tried 0 time(s)',
    'java.io.IOException: Leaders epoch, 12 is less than accepted epoch, 340',
    'Application application_1 submitted by user ann to unknown queue: etl',
  );
  expect(found).toEqual(['hdfs-incompatible-cluster-ids', 'zk-epoch-ahead', 'yarn-unknown-queue']);
});

test('merges files by time, whatever their compression and encoding', async () => {
  const { code, stdout } = await quorate(['troubles', '--json', 'zkfc.log.gz', 'nn'], {}, folder);
  expect(code).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject([
    { name: 'troubles/hdfs-jvm-pause', first: { log: 'nn', line: 1 }, count: 1 },
    { name: 'troubles/hdfs-fence-key-format', first: { line: 3, time: '2024-03-09 10:00:07.300' } },
    { name: 'troubles/hdfs-fencing-failed', first: { line: 4 }, count: 2 },
  ]);
});

test('says so if a log has no trouble, or is missing', async () => {
  const clean = await quorate(['troubles', '-'], {}, '.', 'all is well\n');
  expect([clean.code, clean.stdout]).toEqual([
    1,
    expect.stringContaining('No known message is in 1 line.'),
  ]);
  const missing = await quorate(['troubles', 'absent.log'], {}, folder);
  expect([missing.code, missing.stdout + missing.stderr]).toEqual([
    2,
    expect.stringContaining('there is no such file'),
  ]);
});

test.skipIf(process.platform === 'win32')('reads a pipe without being told to', () => {
  const command = `gzip -dc zkfc.log.gz | "${process.execPath}" "${resolve('dist/core/cli/main.js')}" troubles --no-color`;
  expect(execFileSync('sh', ['-c', command], { cwd: folder, encoding: 'utf8' })).toMatch(
    /^line 3 +2024-03-09 10:00:07.300 +1 time\ncom.jcraft.*\n +why /,
  );
});
