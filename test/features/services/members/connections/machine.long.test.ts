/** An isolated network leaves nothing on this machine, and says what it needs from it. */

import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { QuorateError } from '../../../../../core/base/errors/quorate-error.ts';
import { readProc } from '../../../../../features/machine/keeper/process-tree.ts';
import { delayError, withRemedy } from '../../../../../features/machine/namespaces/requirements.ts';
import { start } from '../../../../support/cli.ts';

const PATIENTLY = { timeout: 60_000 };

/** @param failingTool a program that is replaced by one that fails */
function run(timeline: readonly object[], failingTool?: string) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-machine-'));
  const [scratch, title] = [join(folder, 'scratch'), randomUUID()];
  mkdirSync(scratch);
  if (failingTool)
    writeFileSync(join(folder, failingTool), '#!/bin/sh\necho not permitted >&2; exit 1', {
      mode: 0o755,
    });
  const daemon = `setsid -f env -i sh -c 'touch started; echo is up; sleep 600; exit' ${title}`;
  const programs = { Member: { command: `${daemon}; sleep 600`, states: { up: 'is up' } } };
  const cluster = {
    programs,
    hosts: { s1: { roles: 'Member' }, c1: {} },
  };
  writeFileSync(join(folder, 's.yaml'), JSON.stringify({ cluster, timeline }));
  const environment = { TMPDIR: scratch, PATH: `${folder}:${process.env.PATH}` };
  const started = start(['run', 's.yaml', '--allow-commands', '--no-strict'], environment, folder);
  onTestFinished(() => {
    started.child.kill('SIGKILL');
    rmSync(folder, { recursive: true });
  });
  return {
    ...started,
    hasStarted: () => existsSync(join(folder, 'started')),
    leftovers: () => [
      ...readdirSync('/proc').filter((pid) => readProc(Number(pid), 'cmdline').includes(title)),
      ...readdirSync(scratch).filter((name) => name.startsWith('quorate-')),
    ],
  };
}

test('no daemon or file outlives a run', async () => {
  const { ended, leftovers } = run([
    { fault: 'power-off', host: 'c1', synced: true },
    { fault: 'pause', process: 'Member' },
  ]);
  expect((await ended).code).toBe(0);
  expect(leftovers()).toEqual([]);
});

test.each(['SIGINT', 'SIGKILL'] as const)('no daemon or file outlives %s', async (signal) => {
  const { child, hasStarted, leftovers } = run([{ wait: '10m' }]);
  await vi.waitUntil(hasStarted, PATIENTLY);
  expect(leftovers()).not.toEqual([]);
  child.kill(signal);
  await vi.waitFor(() => expect(leftovers()).toEqual([]), PATIENTLY);
});

test.each(['unshare', 'sed', 'nft'])('nothing starts if `%s` fails', async (tool) => {
  const { ended, hasStarted, leftovers } = run([{ wait: '1s' }], tool);
  const { code, stdout, stderr } = await ended;
  expect(stdout + stderr).toContain('cannot give each host its own network: not permitted');
  expect(stdout + stderr).toMatch(/no\s+remedy.*isolated:\s+false/s);
  expect([code, hasStarted(), leftovers()]).toEqual([2, false, []]);
});

test('`delay` is rejected by name if its tunnel cannot be built', async () => {
  const { ended } = run(
    [{ fault: 'delay', between: ['s1', 'c1'], by: '1s' }, { wait: '1s' }],
    'bridge',
  );
  expect(await ended).toMatchObject({ code: 2, stdout: expect.stringContaining('cannot `delay`') });
});

test.each([
  ['unshare: unshare failed: Operation not permitted', '--privileged'],
  ['Error: Unknown device type.', 'modprobe'],
  ["unshare: unrecognized option '--map-user=0'", 'util-linux 2.36'],
  ['unshare: failed to execute node: Permission denied', 'no remedy'],
  ['Error: conflicting protocols specified: udp vs. tcp', 'no remedy'],
])('the remedy fits `%s`', (why, remedy) => {
  const error = withRemedy(new QuorateError('real/no-isolation', { why }), () => undefined);
  expect((error as QuorateError).hint).toContain(remedy);
});

test('`modprobe` is advised for `delay` only where it can help', () => {
  const why = 'Error: Could not process rule: No such file or directory';
  expect(delayError(why, '6.1.0').hint).toContain('modprobe');
  expect(delayError(why, '6.6.0-microsoft-standard-WSL2').hint).not.toContain('modprobe');
  expect(delayError('bind EADDRINUSE', '6.1.0').hint).not.toContain('modprobe');
});
