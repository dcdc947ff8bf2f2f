/** `--last-failed` in a temporary project: what is stored, selected and printed. */

import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { quorate } from '../../../support/cli.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-failed-'));
afterAll(() => rmSync(folder, { recursive: true }));

beforeEach(() => {
  rmSync(folder, { recursive: true });
  mkdirSync(folder);
  writeFileSync(join(folder, 'package.json'), '{}');
  cpSync('test/fixtures/tagged', join(folder, 'tagged'), { recursive: true });
  cpSync('test/fixtures/scenarios/dice.yaml', join(folder, 'dice.yaml'));
});

/** Lets a scenario expect what is not so, or what is. */
function expectHost(file: string, host: string): void {
  const path = join(folder, file);
  writeFileSync(path, readFileSync(path, 'utf8').replace(/expect: \w+/, `expect: ${host}`));
}

async function played(...parameters: string[]) {
  const words = ['run', ...parameters, '--reporter', 'json'];
  const { stdout } = await quorate(words, {}, folder);
  const { scenarios } = JSON.parse(stdout);
  return scenarios.map(({ name, seed }: { name: string; seed: number }) => `${name} ${seed}`);
}

test('runs the failed scenarios until they are fixed, and remembers the others', async () => {
  expectHost('tagged/slow.yaml', 'm2');
  expectHost('tagged/nets.yaml', 'm2');
  expect(await played('tagged')).toHaveLength(3);
  expect(await played('tagged', '--last-failed')).toEqual(['nets 1', 'slow disks 1']);
  expectHost('tagged/slow.yaml', 'm1');
  await played('tagged/slow.yaml');
  expect(await played('--last-failed')).toEqual(['nets 1']);
  expectHost('tagged/nets.yaml', 'm1');
  await played('--last-failed');
  expect(await played('tagged', '--last-failed')).toHaveLength(3);
});

test('repeats a missed limit over all its seeds, and one seed does not clear it', async () => {
  const write = (limit: string) =>
    writeFileSync(
      join(folder, 'limit.yaml'),
      `cluster: { plugins: [zookeeper], hosts: [m1] }\ntimeline: [{ wait: 1s }]\nover-seeds: { measure: zookeeper.without-leader, most: ${limit} }\n`,
    );
  const codeOf = async (...flags: string[]) =>
    (await quorate(['run', 'limit.yaml', '--jobs', '1', ...flags], {}, folder)).code;
  write('at least 1s');
  expect(await codeOf('--seeds', '1..2')).toBe(1);
  // A strict run with one seed is unknown, since it cannot check the limit.
  expect([await codeOf('--no-strict'), await codeOf()]).toEqual([0, 1]);
  expect(await codeOf('--last-failed')).toBe(1);
  write('at most 1s');
  expect(await played('limit.yaml', '--last-failed')).toEqual(['limit 1', 'limit 2']);
  expect(await played('limit.yaml', '--last-failed')).toEqual(['limit 1']);
});

test('prints which scenarios it runs, and why', async () => {
  expectHost('tagged/slow.yaml', 'm2');
  const repeat = () => quorate(['run', 'tagged', '--last-failed'], {}, folder);
  expect((await repeat()).stdout).toContain(
    ' note  none of these scenarios failed last time, so running all of them\n',
  );
  expect((await repeat()).stdout).toContain(
    ' note  1 of 3 scenarios failed last time; running only those\n',
  );
});

test('runs the seeds that failed, unless a seed is given', async () => {
  await played('dice.yaml', '--seeds', '1..8');
  const die = 'a die that must not show three';
  expect(await played('dice.yaml', '--last-failed')).toEqual([`${die} 2`]);
  expect(await played('dice.yaml', '--last-failed', '--seed', '5')).toEqual([`${die} 5`]);
});

test('a partial run that passes does not clear the failure', async () => {
  await played('dice.yaml', '--seed', '2');
  await played('dice.yaml:7', '--seed', '2');
  expect(await played('dice.yaml', '--last-failed')).toHaveLength(1);
  expect(await played('--last-failed')).toEqual(['a die that must not show three 2']);
});

test('stores its state in node_modules, or else in a folder that git ignores', async () => {
  await played('dice.yaml', '--seed', '2');
  expect(readFileSync(join(folder, '.quorate/.gitignore'), 'utf8')).toBe('*\n');
  mkdirSync(join(folder, 'node_modules'));
  await played('dice.yaml', '--seed', '2');
  expect(existsSync(join(folder, 'node_modules/.cache/quorate/last-failed.json'))).toBe(true);
});

/** Writes a scenario on a bare host, which fails if its command does. */
function writeScenario(name: string, params: object, run: string): void {
  const scenario = {
    params,
    cluster: { hosts: ['m1'] },
    start: 'bare',
    timeline: [{ host: 'm1', run }],
  };
  writeFileSync(join(folder, name), JSON.stringify(scenario));
}

const run = (...words: string[]) => quorate(['run', '--jobs', '1', ...words], {}, folder);
const stored = () => readFileSync(join(folder, '.quorate/last-failed.json'), 'utf8');

test('repeats each run with its own options, which a run without them does not clear', async () => {
  writeScenario('size.yaml', { size: 1 }, 'test ${{ params.size }} = 1');
  const young = {
    cluster: { hosts: ['m1'] },
    timeline: [{ host: 'm1', run: 'test $SECONDS -lt 20' }],
  };
  writeFileSync(join(folder, 'young.yaml'), JSON.stringify(young));
  await run('size.yaml', '--param', 'size=2');
  await run('young.yaml', '--uptime', '30s');
  const both = ['size.yaml', 'young.yaml'];
  expect((await run(...both)).code).toBe(0);
  const { scenarios } = JSON.parse(
    (await run(...both, '--last-failed', '--reporter', 'json')).stdout,
  );
  expect(scenarios).toMatchObject([
    { passed: false, params: { size: '2' } },
    { passed: false, uptimeMs: 30_000 },
  ]);
  expect(scenarios[0].uptimeMs).toBeUndefined();
  expect((await run('size.yaml', '--last-failed', '--param', 'size=1')).code).toBe(0);
  expect(stored()).toContain('size.yaml');
  writeScenario('size.yaml', {}, 'test -d /etc');
  expect((await run('size.yaml', '--last-failed')).code).toBe(0);
  expect(stored()).not.toContain('size.yaml');
});

test('a run that is not strict does not clear a strict failure', async () => {
  const timeline = [
    { fault: 'pause', process: 'leader QuorumPeerMain' },
    { expect: { count: 'follower QuorumPeerMain', is: 2 } },
  ];
  writeFileSync(
    join(folder, 'lax.yaml'),
    JSON.stringify({ cluster: 'quorate/zookeeper', timeline }),
  );
  const codes = [];
  for (const flags of [[], ['--no-strict'], ['--last-failed']])
    codes.push((await run('lax.yaml', ...flags)).code);
  expect(codes).toEqual([1, 0, 1]);
});

test('stores no secret parameter, and asks for it again', async () => {
  writeScenario('login.yaml', { password: 'right' }, 'test ${{ params.password }} = right');
  const password = ['--param', 'password=Tr0ub4dor-3'];
  await run('login.yaml', ...password);
  expect(stored()).not.toContain('Tr0ub4dor');
  const { code, stdout, stderr } = await run('login.yaml', '--last-failed');
  expect([code, stdout + stderr]).toEqual([2, expect.stringContaining('--param password=')]);
  expect((await run('login.yaml', '--last-failed', ...password)).code).toBe(1);
});

test('reads the entries of 0.1.5, which have no options', async () => {
  const failed = [{ file: 'dice.yaml', name: 'a die that must not show three', seed: 2 }];
  mkdirSync(join(folder, '.quorate'));
  writeFileSync(join(folder, '.quorate/last-failed.json'), JSON.stringify({ version: 1, failed }));
  expect(await played('dice.yaml', '--last-failed')).toEqual([`${failed[0]!.name} 2`]);
  expect(JSON.parse(stored()).failed).toHaveLength(1);
});
