/** No process, mount or file of an isolated disk survives its run, even if a member hangs in an fsync. */

import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { readProc } from '../../../../features/machine/keeper/process-tree.ts';
import { start } from '../../../support/cli.ts';
import { lacksDisks } from '../../machine/disk/support.ts';
import { IDLE, ONE } from '../support.ts';

const PATIENTLY = { timeout: 60_000 };

/** The processes whose command line names the folder, which include all that have a mount in it. */
function processesIn(folder: string): { pid: number; command: string }[] {
  return readdirSync('/proc')
    .map(Number)
    .filter(Number.isInteger)
    .map((pid) => ({ pid, command: readProc(pid, 'cmdline') }))
    .filter(
      ({ pid, command }) => command.includes(folder) || readProc(pid, 'mounts').includes(folder),
    );
}

async function startHung(isolated: boolean, wait: string) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-disk-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [scratch, mark, file] = ['tmp', 'mark', 'hung.yaml'].map((name) => join(folder, name));
  mkdirSync(scratch!);

  const programs = { Member: IDLE, Hang: { command: `touch ${mark}; sync \${{ data }}` } };
  const cluster = {
    plugins: [],
    programs,
    hosts: ONE,
    network: { isolated },
    disk: { isolated: true },
  };
  const timeline = [
    { fault: 'disk', host: 's1', is: 'hung' },
    { host: 's1', run: 'Hang &' },
    { wait },
  ];
  writeFileSync(file!, JSON.stringify({ cluster, timeline }));

  const run = start(['run', file!, '--allow-commands', '--no-strict'], { TMPDIR: scratch! });
  onTestFinished(() => void run.child.kill('SIGKILL'));
  await vi.waitFor(() => expect(existsSync(mark!)).toBe(true), PATIENTLY);

  const expectNothingLeft = () => {
    expect(processesIn(scratch!)).toEqual([]);
    expect(readdirSync(scratch!).filter((name) => name.startsWith('quorate-'))).toEqual([]);
    expect(readFileSync('/proc/mounts', 'utf8')).not.toContain(scratch);
  };
  return { run, scratch: scratch!, expectNothingLeft };
}

describe.skipIf(lacksDisks).each([false, true])('with `network.isolated: %s`', (isolated) => {
  test('after a normal end', async () => {
    const { run, expectNothingLeft } = await startHung(isolated, '2s');
    expect((await run.ended).code).toBe(0);
    expectNothingLeft();
  });

  test.each(['SIGINT', 'SIGKILL'] as const)('after %s', async (signal) => {
    const { run, expectNothingLeft } = await startHung(isolated, '10m');
    run.child.kill(signal);
    await run.ended;
    await vi.waitFor(expectNothingLeft, PATIENTLY);
  });

  test('after a crash of the file server, which is no verdict', async () => {
    const { run, scratch, expectNothingLeft } = await startHung(isolated, '10m');
    const isServer = ({ command }: { command: string }) =>
      command.split('\0')[1]?.endsWith('server.cjs');

    process.kill(processesIn(scratch).find(isServer)!.pid, 'SIGKILL');

    const { code, stdout, stderr } = await run.ended;
    expect(stdout + stderr).toContain('serves the isolated disks has ended');
    expect(code).toBe(3);
    expectNothingLeft();
  });
});
