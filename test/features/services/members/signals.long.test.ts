/**
 * A generated trial: real runs get one or two signals at a random moment, and must leave their report and logs, and
 * nothing else. `SIGNAL_RUNS=100` plays the full trial, and `PROPERTY_SEED` another one.
 */

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import * as fc from 'fast-check';
import { globSync } from 'tinyglobby';
import { expect, onTestFinished, test, vi } from 'vitest';
import { start } from '../../../support/cli.ts';
import '../../../support/seed.ts';
import { lacksDisks } from '../../machine/disk/support.ts';
import { dockerFiles, type Entry, tarOf } from './containers/archives.ts';
import { imageProject } from './containers/support.ts';

const MAIN = resolve('dist/cli/main.js');

/** The first signal comes up to this long after the start of its phase. */
const PHASE_LENGTHS_MS = { loading: 700, unpacking: 600, booting: 900, running: 400, ending: 400 };
type Phase = keyof typeof PHASE_LENGTHS_MS;
const PHASES = Object.keys(PHASE_LENGTHS_MS) as Phase[];

const anySignal = fc.record({
  name: fc.constantFrom('SIGINT', 'SIGTERM', 'SIGHUP'),
  target: fc.constantFrom('process', 'group'),
});
const anyTrial = fc.record({
  percentOfPhase: fc.nat(100),
  signals: fc.array(anySignal, { minLength: 1, maxLength: 2 }),
  gapMs: fc.constantFrom(0, 2, 20, 200),
  hasDisks: fc.boolean(),
});
const numRuns = Number(process.env.SIGNAL_RUNS ?? PHASES.length);
const trials = (await fc.sample(fc.noBias(anyTrial), { numRuns })).map((trial, at) => ({
  phase: PHASES[at % PHASES.length]!,
  ...trial,
}));

/** A shell and `sleep` from this machine, and enough other files to make the unpacking last. */
async function imageFiles(): Promise<Entry[]> {
  const programs = ['/bin/sh', '/bin/sleep'];
  const libraries = execFileSync('ldd', programs, { encoding: 'utf8' }).match(/\/\S+(?= \()/g)!;
  const base = [...new Set([...programs, ...libraries])].map((path) => ({
    name: path.slice(1),
    text: readFileSync(path),
    mode: 0o755,
  }));
  const filler = Array.from({ length: 500 }, (_, at) => ({ name: `share/${at}`, text: 'x' }));
  return dockerFiles([await tarOf(base), await tarOf(filler)]);
}

/** Every process has `root` in its command line. The run leaves a file for each phase that it reaches. */
function scenarioIn(root: string, hasDisks: boolean): object {
  const member = { states: { up: 'evidence' } };
  const script = 'echo evidence; while sleep 1; do :; done';
  const programs = {
    Boxed: { ...member, image: 'app.tar', command: `sh -c '${script}' ${root}` },
    Plain: { ...member, command: `sh -c '${script}' ${root}` },
    // A signal to the group also ends the `version` command, which must not fail the run.
    Reach: { command: 'touch', version: { command: 'touch booting; sleep 0.3; echo 1.0' } },
  };
  const hosts = { a1: { roles: 'Boxed' }, b1: { roles: 'Plain' } };
  const timeline = [
    { host: 'b1', run: `Reach ${root}/running` },
    { fault: 'pause', process: 'Boxed' },
    { wait: '300ms' },
    { host: 'b1', run: `Reach ${root}/ending` },
  ];
  return { cluster: { disk: { isolated: hasDisks }, programs, hosts }, timeline };
}

/** The files in /proc that mention `root`, such as `12/cmdline`. */
function mentionsOf(root: string): string[] {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return pids
    .flatMap((pid) => [`${pid}/cmdline`, `${pid}/mountinfo`])
    .filter((file) => unlessGone(() => readFileSync(`/proc/${file}`, 'utf8').includes(root)));
}

function unlessGone<T>(useProcess: () => T): T | undefined {
  try {
    return useProcess();
  } catch {
    return undefined;
  }
}

test.skipIf(lacksDisks).each(trials)('%j', async (trial) => {
  const { phase, percentOfPhase, signals, gapMs, hasDisks } = trial;
  const { root, write, read, save } = imageProject();
  const has = (name: string) => existsSync(join(root, name));
  write('test.yaml', JSON.stringify(scenarioIn(root, hasDisks)));
  await save('app.tar', await imageFiles());
  mkdirSync(join(root, 'tmp'));

  const flags = ['--allow-commands', '--no-strict', '--keep-logs', 'logs'];
  const reporters = ['--reporter', 'pretty', '--reporter', 'json=report.json'];
  const child = spawn(process.execPath, [MAIN, 'run', 'test.yaml', ...flags, ...reporters], {
    cwd: root,
    env: { ...process.env, TMPDIR: join(root, 'tmp') },
    detached: true,
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const closed = once(child, 'close');
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));

  const hasBegun = {
    loading: () => true,
    unpacking: () => output.includes('reading app.tar'),
    booting: () => has('booting'),
    running: () => has('running'),
    ending: () => has('ending'),
  }[phase];
  await vi.waitUntil(() => hasBegun() || child.exitCode !== null, { timeout: 60_000, interval: 5 });
  await setTimeout((PHASE_LENGTHS_MS[phase] * percentOfPhase) / 100);
  for (const { name, target } of signals) {
    unlessGone(() => process.kill(target === 'group' ? -child.pid! : child.pid!, name));
    await setTimeout(gapMs);
  }
  const [code, fatalSignal] = await closed;

  expect(mentionsOf(root)).toEqual([]);
  expect(readdirSync(join(root, 'tmp'))).toEqual([]);
  expect(globSync('.cache/quorate/real/*.draft-*', { cwd: root, onlyFiles: false })).toEqual([]);
  // While Node loads the program, a signal still has its default effect. Nothing has happened yet that could be lost.
  if (phase === 'loading' && fatalSignal && output === '') return;

  expect(has('report.json'), output).toBe(true);
  const report = JSON.parse(read('report.json'));
  const statuses = signals.map(({ name }) => 128 + constants.signals[name]);
  expect(report, output).toMatchObject({ problems: [], errors: [] });
  expect(report.scenarios[0]?.failure ?? undefined, output).toBeUndefined();
  expect(report.interrupted ? statuses : [0], output).toContain(report.exitCode);
  if (!fatalSignal) expect(code, output).toBe(report.exitCode);

  for (const log of has('running') ? ['a1/Boxed.log', 'b1/Plain.log'] : [])
    expect(read(`logs/test/${log}`)).toContain('evidence');
});

test.skipIf(lacksDisks).each(['run', 'explore'])(
  'the first signal to `%s` stops the endless export of an image',
  async (command) => {
    const { root, write, standIn } = imageProject();
    standIn('docker', 'if [ "$1" = save ]; then exec sleep 600; fi; echo id');
    const cluster = { programs: { App: { image: 'app:1' } }, hosts: { a1: { roles: 'App' } } };
    write('test.yaml', JSON.stringify({ cluster, timeline: [{ wait: '1s' }] }));

    const run = start([command, 'test.yaml', '--allow-commands'], {}, root);
    await run.heard('exporting');
    run.child.kill('SIGTERM');
    expect((await run.ended).code).toBe(143);
    expect(readdirSync(join(root, '.cache/quorate/real'))).toEqual([]);
  },
);
