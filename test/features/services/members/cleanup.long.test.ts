/** No real process survives its run, however that ends. */

import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { start } from '../../../support/cli.ts';
import { play } from '../../../support/play.ts';
import { UNISOLATED } from '../support.ts';

/** A child without the environment, and a daemon that has also left its session and lost its parent, like Redis. */
const COMMAND = `
env -i sleep 600 & child=$!
daemon=$(env -i setsid sleep 600 >/dev/null 2>&1 & echo $!)
echo \${{ dir }} $PPID $$ $child $daemon > pids.new; mv pids.new pids
echo is up; wait`;
const PAUSE = { fault: 'pause', process: 'Member' };
const PATIENTLY = { timeout: 60_000 };

function createProject(timeline: readonly object[]) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-cleanup-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const programs = { Member: { command: COMMAND, states: { up: 'is up' } } };
  const cluster = { ...UNISOLATED, plugins: [], programs, hosts: { s1: { roles: 'Member' } } };
  const file = join(folder, 'scenario.yaml');
  writeFileSync(file, JSON.stringify({ cluster, timeline }));
  const read = () => {
    const [directory, ...pids] = readFileSync(join(folder, 'pids'), 'utf8').trim().split(' ');
    const [keeper, ...members] = pids.map(Number);
    return { directory: directory!, keeper: keeper!, members };
  };
  return { file, read };
}

type Project = ReturnType<typeof createProject>;

/** As `ps` shows it. A zombie waits only for the machine's init process. */
function stateOf(pid: number): string {
  const path = `/proc/${pid}/stat`;
  const state = existsSync(path) ? readFileSync(path, 'utf8').split(') ')[1]![0]! : 'Z';
  return state === 'Z' ? 'gone' : state;
}

function expectNothingLeft({ read }: Project): void {
  const { directory, keeper, members } = read();
  expect([keeper, ...members].map(stateOf)).toEqual(['gone', 'gone', 'gone', 'gone']);
  expect(existsSync(directory)).toBe(false);
}

async function startPaused() {
  const project = createProject([PAUSE, { wait: '10m' }]);
  const run = start(['run', project.file, '--allow-commands']);
  onTestFinished(() => void run.child.kill('SIGKILL'));
  await vi.waitFor(
    () => expect(project.read().members.map(stateOf)).toEqual(['T', 'T', 'T']),
    PATIENTLY,
  );
  return { project, run };
}

test.each([
  ['a pass', 'true', true],
  ['a failure', 'false', false],
])('after %s', async (_, run, passed) => {
  const project = createProject([PAUSE, { host: 's1', run }]);
  const { result } = await play(project.file, { allowCommands: true });
  expect(result.passed).toBe(passed);
  expectNothingLeft(project);
});

test('after Ctrl-C', async () => {
  const { project, run } = await startPaused();
  run.child.kill('SIGINT');
  expect((await run.ended).code).toBe(130);
  expectNothingLeft(project);
});

test('after `kill -9` of Quorate', async () => {
  const { project, run } = await startPaused();
  run.child.kill('SIGKILL');
  await vi.waitFor(() => expectNothingLeft(project), PATIENTLY);
});

test('after `kill -9` of the keeper, which fails the run', async () => {
  const { project, run } = await startPaused();
  process.kill(project.read().keeper, 'SIGKILL');
  expect(await run.ended).toMatchObject({ code: 3, stdout: expect.stringContaining('supervises') });
  expectNothingLeft(project);
});

test('after a timeout', async () => {
  const project = createProject([PAUSE, { wait: '10m' }]);
  // The timeout must not expire before the member is up, however slow the machine is.
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const played = play(project.file, { allowCommands: true, timeoutMs: 3_600_000 });
  await vi.waitFor(
    () => expect(project.read().members.map(stateOf)).toEqual(['T', 'T', 'T']),
    PATIENTLY,
  );
  vi.advanceTimersByTime(3_600_000);
  vi.useRealTimers();
  expect((await played).result.failure?.kind).toBe('executor/timed-out');
  expectNothingLeft(project);
});
