/** The HTML report: its content, and what it omits to stay within its size limit. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { EmbeddedRun } from '../../../report/web/embedded.ts';
import { EmbeddedRuns } from '../../../report/web/kept-runs.ts';
import { openEngine } from '../../../ui/engine/engine.ts';
import { project } from '../../features/assess/project.ts';
import { quorate } from '../../support/cli.ts';
import { failure, scenario, step } from '../../support/results.ts';
import { embeddedIn } from '../../support/web-page.ts';

/** The second of two scenarios in one file fails, and says what looks like markup. */
const SCENARIO = `
name: '</pre></script><!-- \${{ matrix.word }}'
params: { before: { type: text, default: '' } }
matrix: { word: [one, '<script>two</script>'] }
cluster: { hosts: { m1: {} } }
start: bare
timeline:
  - { host: m1, run: "echo '\${{ params.before }}\${{ matrix.word }}'", expect: on one }
`;

test('the HTML report lists failures first, with charts, escaped markup and the replay files', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-html-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'a.yaml'), SCENARIO);
  const { stdout, stderr, code } = await quorate(
    ['run', '--reporter', 'html', '--param', 'before=on '],
    {},
    folder,
  );
  expect({ stderr, code }).toEqual({ stderr: '', code: 1 });
  const { title, files, runs, open, params } = embeddedIn(stdout);
  expect({ title, files, open }).toEqual({
    title: '1 of 2 runs failed',
    files: { 'a.yaml': SCENARIO },
    open: undefined,
  });
  expect(runs.map(({ index, result }) => [index, result.passed])).toEqual([
    [1, false],
    [0, true],
  ]);
  expect(runs[0]!.chart!.hosts.map(({ name }) => name)).toEqual(['m1']);
  const engine = openEngine();
  const { scenarios } = await engine.open(files, { params });
  const replayed = await engine.run({ scenario: scenarios[runs[0]!.index]!.index });
  expect(replayed.result.traceHash).toBe(runs[0]!.result.traceHash);
  expect(stdout).toContain('&lt;script&gt;two&lt;/script&gt;');
  // One picture, of the failure, and only the page's own scripts.
  expect(stdout.match(/<svg/g)).toHaveLength(1);
  expect(stdout.match(/<script/g)).toHaveLength(6);
  expect(stdout.match(/<!--/g)).toBeNull();
});

const README_SCENARIO = `
name: HDFS fails over when the active NameNode loses power
cluster:
  extends: quorate/hdfs-ha-tuned
  conf: { hdfs-site.xml: { dfs.ha.fencing.methods: sshfence } }
timeline:
  - { fault: power-off, host: active NameNode }
  - { expect: { count: active NameNode, is: 1 }, within: 5m }
`;

test("the HTML report of the README's scenario is smaller than 2.2 MiB", async () => {
  const words = ['run', '--executor', 'inline', '--reporter', 'html'];
  const { stdout } = await project({ 'hdfs.yaml': README_SCENARIO }).run(...words);
  expect(embeddedIn(stdout).runs).toHaveLength(1);
  expect(Buffer.byteLength(stdout)).toBeLessThan(2.2 * 1_024 * 1_024);
});

function run(seed: number, passed: boolean): EmbeddedRun {
  const steps = [step({ path: '1', title: 'run: x'.repeat(20) })];
  const result = scenario({ seed, steps, ...(!passed && { failure: failure({}) }) });
  const chart = { endMs: 9, hosts: [], faults: [], screens: [] };
  return { file: 'a.yaml', index: 0, seed, result, chart };
}

test('the HTML report keeps failures complete when space is short, and counts the omitted runs', () => {
  const { length } = JSON.stringify(run(1, false));
  const kept = new EmbeddedRuns({ chars: length * 2.5, runs: 4 });
  for (const seed of [1, 2, 3, 4, 5, 6]) kept.add(run(seed, seed !== 3 && seed !== 6));
  const told = kept.runs.map(({ seed, chart, result }) => [
    seed,
    Boolean(chart),
    result.steps.length,
  ]);
  expect(told).toEqual([
    [3, true, 1],
    [6, true, 1],
    [1, false, 0],
    [2, false, 0],
  ]);
  expect(kept.omitted).toBe(2);
});
