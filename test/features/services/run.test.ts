/** What a run with real processes settles before it starts any. */

import { Server } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { ProgramPlan } from '../../../core/plugin/declarations/programs.ts';
import { choosePorts } from '../../../features/services/members/member.ts';
import { runWithCommands } from '../../../features/services/run.ts';
import { stub } from '../../support/stub.ts';

const PROGRAM = stub<ProgramPlan>({ command: { line: `app \${{ port }}`, files: {} } });

test('a port that another member has is not chosen again', async () => {
  const taken = new Set<number>();
  const isTaken = vi.spyOn(taken, 'has').mockReturnValueOnce(true);
  const ports = await choosePorts(PROGRAM, { host: 'm1' }, taken);
  expect(isTaken.mock.calls.length).toBeGreaterThan(1);
  expect(isTaken).toHaveBeenLastCalledWith(ports.get(''));
});

test('a port that is in use is skipped', async () => {
  const listen = vi.spyOn(Server.prototype, 'listen');
  onTestFinished(() => listen.mockRestore());
  listen.mockImplementationOnce(function (this: Server) {
    process.nextTick(() => this.emit('error', Object.assign(new Error(), { code: 'EADDRINUSE' })));
    return this;
  });
  await choosePorts(PROGRAM, { host: 'm1' }, new Set());
  expect(listen.mock.calls.length).toBeGreaterThan(1);
});

test('real processes are rejected on Windows', async () => {
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  const run = runWithCommands(stub({}), stub({}));
  platform.mockRestore();
  await expect(run).rejects.toMatchObject({ code: 'services/windows' });
});
