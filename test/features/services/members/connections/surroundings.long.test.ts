/** Real processes start wherever Quorate is run, or the error says why not. */

import { spawnSync } from 'node:child_process';
import { chmodSync, chownSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const IS_ROOT = process.getuid?.() === 0;
const AS_NOBODY = ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'];
const MAIN = resolve('dist/cli/main.js');
const PASSED = { status: 0, output: expect.stringContaining('PASS') };

/** A project whose only step runs `command` on each host. */
function project(command: string, { parent = tmpdir(), hosts = ['a'], isolated = true } = {}) {
  const directory = mkdtempSync(join(parent, 'quorate-project-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  chmodSync(directory, 0o755);
  const cluster = {
    network: { isolated },
    programs: { Real: { command } },
    hosts: Object.fromEntries(hosts.map((host) => [host, {}])),
  };
  const timeline = hosts.map((host) => ({ host, run: 'Real' }));
  writeFileSync(join(directory, 's.yaml'), JSON.stringify({ cluster, timeline }));
  return directory;
}

/** @param prefix variables and wrapper commands, as `env` takes them */
function run(cwd: string, ...prefix: string[]) {
  const args = [...prefix, process.execPath, MAIN, 'run', 's.yaml', '--allow-commands'];
  const { status, stdout, stderr } = spawnSync('env', args, {
    cwd,
    env: { PATH: process.env.PATH },
    encoding: 'utf8',
  });
  return { status, output: stdout + stderr };
}

test('every valid host name starts and resolves, without root if the clone is open to others', () => {
  const command = 'test $(uname -n) = $(printf %.64s ${{ host }}) && getent hosts $(uname -n)';
  const directory = project(command, { hosts: ['db_1', 'n'.repeat(70)] });
  const canSwitch = spawnSync('env', [...AS_NOBODY, 'ls', process.execPath, MAIN]).status === 0;
  expect(run(directory, ...(canSwitch ? AS_NOBODY : []))).toEqual(PASSED);
});

test('the project and TMPDIR may be in /dev/shm', () => {
  const directory = project('cp s.yaml ${{ data }}', { parent: '/dev/shm' });
  expect(run(directory, 'TMPDIR=/dev/shm')).toEqual(PASSED);
});

test("a host can read a small file in the machine's /dev/shm", () => {
  const file = `/dev/shm/quorate-key-${process.pid}`;
  writeFileSync(file, 'key');
  onTestFinished(() => rmSync(file));
  expect(run(project(`grep -q key ${file}`))).toEqual(PASSED);
});

test('part of /sys may be masked, as in a container', () => {
  const masking = ['unshare', '-rm', 'sh', '-ec', 'mount -t tmpfs none /sys/kernel; "$@"', 'sh'];
  expect(run(project('test -d /sys/class/net/lo'), ...masking)).toEqual(PASSED);
});

test.each([true, false])('the keeper gets the library path (isolated: %s)', (isolated) => {
  const directory = project('grep -q LD_LIBRARY_PATH=/none /proc/$PPID/environ', { isolated });
  expect(run(directory, 'LD_LIBRARY_PATH=/none')).toEqual(PASSED);
});

test.runIf(IS_ROOT)("root is told about another user's private directory", () => {
  const directory = project('true');
  chownSync(directory, 1234, 1234);
  chmodSync(directory, 0o750);
  expect(run(directory)).toEqual({
    status: 2,
    output: expect.stringContaining("directory's owner"),
  });
});
