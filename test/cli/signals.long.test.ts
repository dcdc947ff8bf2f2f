import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { start } from '../support/cli.ts';
import { missingTerminal, RealTerminal } from '../support/real-terminal.ts';
import { tempProject } from '../support/temp-project.ts';

const TICKS = ['run', 'test/fixtures/scenarios/ticks.yaml'];
const PASSES = 'test/fixtures/scenarios/passes.yaml';

test.each([
  ['SIGINT', 130, 'threads'],
  ['SIGTERM', 143, 'inline'],
  ['SIGHUP', 129, 'inline'],
] as const)('%s ends the run with %i and a partial report, %s', async (signal, code, executor) => {
  const run = start([...TICKS, PASSES, '--executor', executor, '-j', '1']);
  await run.heard('ticking');
  run.child.kill(signal);
  const ended = await run.ended;
  expect(ended.code).toBe(code);
  expect(ended.stdout).toContain('root@m1:~# echo before');
  expect(ended.stdout).toContain(' STOP ');
  expect(ended.stdout).toContain('1 interrupted, 1 not run');
  expect(ended.stdout).toContain(`by ${signal}`);
});

test('an interrupted run still writes a complete JSON report', async () => {
  const run = start([...TICKS, '--executor', 'inline', '--reporter', 'json']);
  await run.heard('ticking');
  run.child.kill('SIGINT');
  const { code, stdout } = await run.ended;
  expect(code).toBe(130);
  expect(JSON.parse(stdout)).toMatchObject({
    passed: false,
    exitCode: 130,
    interrupted: 'SIGINT',
    scenarios: [
      { interrupted: true, passed: false, traceHash: expect.stringMatching(/^[0-9a-f]{64}$/) },
    ],
  });
});

test.skipIf(missingTerminal())(
  'a run whose terminal is closed still writes its report',
  async () => {
    const { root, read } = tempProject({});
    const reporters = ['--reporter', 'pretty', '--reporter', `json=${root}/report.json`];
    const terminal = new RealTerminal([...TICKS, '--executor', 'inline', ...reporters]);
    await terminal.shows('ticking').finally(() => terminal.close());

    const report = await vi.waitFor(() => JSON.parse(read('report.json')), { timeout: 60_000 });
    expect(report).toMatchObject({ exitCode: 129, interrupted: 'SIGHUP' });
  },
);

test('one SIGTERM stops a program that loops, and the report is written', async () => {
  const run = start(
    ['run', 'test/fixtures/scenarios/loops.yaml', '--executor', 'inline', '--reporter', 'json'],
    {
      QUORATE_WATCHDOG_SECONDS: '600',
    },
  );
  await run.heard('spinning');
  run.child.kill('SIGTERM');
  const { code, stdout } = await run.ended;
  expect(code).toBe(143);
  expect(JSON.parse(stdout).scenarios).toMatchObject([{ interrupted: true, passed: false }]);
});

/** Runs a scenario with a reporter whose `onRunEnd` has this body. */
function startWithEnding(body: string) {
  const { root } = tempProject({
    'reporter.mjs': `export default () => ({ onRunEnd() { ${body} } });`,
  });
  const reporters = ['--reporter', `${root}/reporter.mjs=${root}/unused`, '--reporter', 'json'];
  return start([...TICKS, '--executor', 'inline', ...reporters]);
}

test('a repeated signal is the same request, even if the process is too busy to notice it within a second', async () => {
  const run = startWithEnding(`
    process.kill(process.pid, 'SIGTERM');
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_100);
    return new Promise((resolve) => process.once('SIGTERM', resolve));`);
  await run.heard('ticking');
  run.child.kill('SIGINT');
  const { code, stdout } = await run.ended;
  expect(code).toBe(130);
  expect(JSON.parse(stdout)).toMatchObject({ interrupted: 'SIGINT' });
});

test('a later signal ends a process that does not stop', async () => {
  const run = startWithEnding('return new Promise(() => setInterval(() => {}, 1_000));');
  await run.heard('ticking');
  const again = setInterval(() => run.child.kill('SIGINT'), 50);
  const { code } = await run.ended;
  clearInterval(again);
  expect(code).toBe(130);
});

test('after a signal during loading, no scenario starts, and reports list those not run', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-signal-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const loads = join(folder, 'loads.yaml');
  const cluster = resolve('test/fixtures/scenarios/cluster.yaml');
  writeFileSync(
    loads,
    `name: a plugin ends it all
cluster: { extends: ${cluster}, plugins: [./signals.js] }
timeline:
  - { host: m1, run: echo never }
`,
  );
  writeFileSync(
    join(folder, 'signals.js'),
    `process.kill(process.pid, 'SIGTERM');
export default { name: 'signals', summary: 'Sends a signal to whoever loads it' };
`,
  );
  const files = [loads, PASSES, 'test/fixtures/scenarios/fails.yaml'];
  const flags = ['--param', 'cut=5s', '--reporter', 'json'];
  const { code, stdout } = await start(['run', ...files, ...flags]).ended;
  expect(code).toBe(143);
  expect(JSON.parse(stdout)).toMatchObject({
    ...{ exitCode: 143, interrupted: 'SIGTERM', scenarios: [], problems: [], errors: [] },
    notRun: files.map((file) => ({ file })),
  });
});
