/** A suite runs in parallel by default, and reports as if it had not. */

import { availableParallelism } from 'node:os';
import { expect, test } from 'vitest';
import { steady } from '../support/cli.ts';
import { tempProject } from '../support/temp-project.ts';

const PLUGIN = `import { threadId } from 'node:worker_threads';
import { definePlugin } from 'quorate/plugin';
const thread = { summary: 'Prints its thread', usage: 'thread', main: (sys) => sys.print('thread=' + threadId) };
export default definePlugin({ name: 'probe', summary: 'Probes', commands: { thread } });
`;
const scenario = (steps: string) =>
  `cluster: { plugins: [./probe.ts], hosts: [m1] }\ntimeline: [${steps}]\n`;

test.each([
  ['run -v', Math.min(2, availableParallelism())],
  ['run -v -j 1', 1],
  ['run -v --trace trace.jsonl', 1],
])('`%s` gives two scenarios %i threads', async (line, threads) => {
  const text = scenario('{ host: m1, run: thread }');
  const { stdout } = await tempProject({ 'probe.ts': PLUGIN, 'a.yaml': text, 'b.yaml': text }).run(
    line,
  );
  expect(new Set(stdout.match(/thread=\d+/g)).size, stdout).toBe(threads);
});

test('`--bail` reports the first failure in order, even if a later one ends sooner', async () => {
  const fails = '{ host: m1, run: "false" }';
  const { run } = tempProject({
    'probe.ts': PLUGIN,
    'a.yaml': scenario(`{ repeat: 200, steps: [{ host: m1, run: "true" }] }, ${fails}`),
    'b.yaml': scenario(fails),
    'c.yaml': scenario(fails),
  });
  const [parallel, serial] = [await run('run --bail'), await run('run --bail -j 1')];
  expect(parallel.stdout).toContain('1 failed, 2 not run');
  expect(steady(parallel.stdout)).toBe(steady(serial.stdout));
});
