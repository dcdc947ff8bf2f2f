/** Recordings from released versions of Quorate still load, and their steps have the same effect. */

import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { serve } from '../../../../features/test-api/index.ts';
import { quorate } from '../../../support/cli.ts';

test.each([
  ['zookeeper-0.1.jsonl', 19],
  ['hdfs-0.1.jsonl', 4],
  ['hbase-0.1.jsonl', 3],
  // The model of deletions was corrected after this one was made.
  ['removed-files-0.1.1.jsonl', 8],
  // Stopped during a final `wait`, with an `always` and a `never`.
  ['final-wait-0.1.5.jsonl', 0],
  ['final-wait-0.1.6.jsonl', 0],
  // Its timeline expects `is: stopped` of a paused process.
  ['stopped-0.1.10.jsonl', 0],
])('%s is replayed', async (name, steps) => {
  const file = `test/fixtures/recordings/${name}`;
  const { code, stdout, stderr } = await quorate(['run', '--replay', file, '--reporter', 'json']);
  expect(stderr).toMatch(/^replayed: /m);
  expect(code).toBe(0);
  const [{ steps: played }] = JSON.parse(stdout).scenarios;
  const typed = played.filter(({ byHand }: { byHand: boolean }) => byHand);
  expect(typed).toHaveLength(steps);
  expect(typed.every(({ passed }: { passed: boolean }) => passed)).toBe(true);
});

const folder = mkdtempSync(join(tmpdir(), 'quorate-moved-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('a setup that takes longer than in the build that recorded it leaves no `always` undecided', async () => {
  const [header] = readFileSync('test/fixtures/recordings/final-wait-0.1.5.jsonl', 'utf8').split(
    '\n',
  );
  const file = join(folder, 'early.jsonl');
  writeFileSync(file, `${header}\n${JSON.stringify({ time: 1, lane: 0, input: ['stop'] })}\n`);
  expect(await quorate(['run', '--replay', file])).toMatchObject({ code: 0 });
});

test('a step that takes longer than in the build that recorded it is not cut off', async () => {
  const lines = readFileSync('test/fixtures/recordings/zookeeper-0.1.jsonl', 'utf8').split('\n');
  const at = lines.findIndex((line) => line.includes('"verb":"run"') && line.includes('["step"'));
  const time = JSON.parse(lines[at]!).time + 1;
  const end = [
    { time, lane: 0, input: ['stop'] },
    { ended: time + 1, traceHash: 'a' },
  ];
  const file = join(folder, 'hasty.jsonl');
  writeFileSync(
    file,
    [...lines.slice(0, at + 1), ...end.map((it) => JSON.stringify(it)), ''].join('\n'),
  );
  const { stdout } = await quorate(['run', '--replay', file, '--reporter', 'json']);
  const [{ steps }] = JSON.parse(stdout).scenarios;
  expect(steps.at(-1)).toMatchObject({ verb: 'run', byHand: true, passed: true });
  expect(steps.at(-1).endMs * 1_000).toBeGreaterThan(time + 1_000);
});

test.each([
  ['sleep 10', 'sleep 99', '8 of 8 recorded steps completed, and 1 failed.'],
  ['sleep 10', 'sleep 999', '4 of 8 recorded steps completed, and 0 failed.'],
])('another trace tells what became of the steps, with `%s` as `%s`', async (old, now, said) => {
  const text = readFileSync('test/fixtures/recordings/removed-files-0.1.1.jsonl', 'utf8');
  const file = join(folder, 'changed.jsonl');
  writeFileSync(file, text.replaceAll(old, now).replaceAll('dfs -mkdir /web', 'dfs -ls /web'));
  const { stderr } = await quorate(['run', '--replay', file, '--executor', 'inline']);
  expect(stderr).toContain(said);
});

test('a recording with the absolute path of a plugin finds it in the current project', async () => {
  const file = join(folder, 'old.jsonl');
  cpSync('test/fixtures/recordings/own-plugin.jsonl', file);
  const found = await quorate(['run', '--replay', file], {}, 'test/fixtures');
  expect([found.code, found.stderr]).toEqual([0, expect.stringMatching(/^replayed: /)]);
  const lost = await quorate(['run', '--replay', file], {}, folder);
  expect([lost.code, lost.stderr]).toEqual([2, expect.stringContaining('needs the plugin')]);
});

test('a recording moves with the folder that has its plugin', async () => {
  const [before, after] = [join(folder, 'before'), join(folder, 'after')];
  mkdirSync(before);
  cpSync('test/fixtures/plugins/ticks.js', join(before, 'ticks.js'));
  writeFileSync(
    join(before, 'cluster.yaml'),
    'plugins: [zookeeper, ./ticks.js]\nhosts: { m1: { roles: zookeeper } }',
  );
  const cluster = await serve('cluster.yaml', { folder: before, record: join(before, 'a.rec') });
  await cluster.close();
  expect(readFileSync(join(before, 'a.rec'), 'utf8')).not.toContain(before);
  renameSync(before, after);
  const { code, stderr } = await quorate(['run', '--replay', join(after, 'a.rec')]);
  expect([code, stderr]).toEqual([0, expect.stringContaining('the trace matches the recording')]);
});
