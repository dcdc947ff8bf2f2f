/** `--uptime` on the command line: what a sweep finds with it, and what reports say about it. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openEngine } from '../../ui/engine/engine.ts';
import { quorate } from '../support/cli.ts';
import { embeddedIn } from '../support/web-page.ts';

/** Writes these files to a new directory, and returns a function that runs a command line there. */
function project(files: Readonly<Record<string, object>>) {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-uptime-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, content] of Object.entries(files))
    writeFileSync(join(directory, name), JSON.stringify(content));
  return (line: string) => quorate(line.split(' '), { QUORATE_JOBS: '1' }, directory);
}

/** Passes only in the first two minutes of a run. */
const EARLY = {
  cluster: { hosts: ['m1'] },
  timeline: [{ host: 'm1', run: 'date +%M', expect: '<00|01>' }],
};
const ELECTION = {
  cluster: 'quorate/zookeeper',
  timeline: [{ fault: 'kill', process: 'leader QuorumPeerMain' }, { wait: '5s' }],
};

test('a failover that works only while DNS caches are fresh is unknown, and fails with an uptime', async () => {
  const timeline = [
    { fault: 'unresolvable', host: 'm3' },
    { wait: '5s' },
    { fault: 'kill', process: 'active NameNode' },
    { expect: { cluster: 'led' }, within: '1m' },
  ];
  const run = project({ 's.yaml': { cluster: 'quorate/hdfs-ha-defaults', timeline } });
  const fresh = await run('run s.yaml --seeds 1');
  expect(fresh).toMatchObject({ code: 1, stdout: expect.stringContaining(' UNKNOWN ') });
  expect(fresh.stdout).toContain("it resolved m3 only from its JVM's DNS cache");
  const aged = await run('run s.yaml --seeds 1 --uptime 1m');
  expect(aged).toMatchObject({ code: 1, stdout: expect.not.stringContaining('UNKNOWN') });
});

test('each failure shows its uptime, and its replay command reproduces it', async () => {
  const run = project({ 's.yaml': EARLY });
  const { stdout } = await run('run s.yaml --seeds 1..3 --uptime 1m..10m');
  expect(stdout).toContain('seed 2, uptime 6 min 34 s');
  expect(stdout).toContain('seed 3, uptime 3 min 7 s');
  expect(stdout).toContain('fails with 2 of 3 seeds');
  const replay = await run(/npx quorate (run \S+ --seed 3.*)/.exec(stdout)![1]!);
  expect(replay.code).toBe(1);
  expect(replay.stdout).toContain('seed 3, uptime 3 min 7 s');
});

test('a scenario overrides the configuration file, and the flag overrides both', async () => {
  const run = project({
    'quorate.config.json': { uptime: '5m' },
    'plain.yaml': EARLY,
    'own.yaml': { ...EARLY, uptime: '10s' },
  });
  expect((await run('run plain.yaml')).code).toBe(1);
  expect((await run('run own.yaml')).code).toBe(0);
  expect((await run('run own.yaml --uptime 5m')).code).toBe(1);
  expect((await run('run own.yaml --uptime 5m..1m')).code).toBe(2);
});

test('merged shards show the uptime of extreme values and of a missed limit', async () => {
  const limit = { measure: 'zookeeper.without-leader', most: 'at most 1ms' };
  const run = project({ 's.yaml': { ...ELECTION, 'over-seeds': limit } });
  for (const n of [1, 2])
    await run(`run s.yaml --seeds 1..2 --uptime 10s..20s --shard ${n}/2 --reporter json=${n}.json`);
  const { stdout } = await run('merge-reports 1.json 2.json');
  expect(stdout).toMatch(/ms, with seed (1, uptime 10.0|2, uptime 16.2) s/);
  expect(stdout).toMatch(/--seed \d --uptime 10s\.\.20s/);
  expect(stdout).toMatch(/at uptime +(10.0 s +16.2 s|16.2 s +10.0 s)\n/);
});

test('the page of a report replays a run with the uptime of the flag', async () => {
  const { stdout } = await project({ 's.yaml': EARLY })('run s.yaml --uptime 20s --reporter html');
  const { files, runs, ...options } = embeddedIn(stdout);
  const engine = openEngine();
  await engine.open(files, options);
  const { result } = await engine.run({ scenario: 0 });
  expect(result).toMatchObject({ uptimeMs: 20_000, traceHash: runs[0]!.result.traceHash });
});
