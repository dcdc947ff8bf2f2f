/** Shards merge only if they ran the same code, and the `blob` format loses nothing that the merge needs. */

import { describe, expect, test } from 'vitest';
import { steady } from '../support/cli.ts';
import { tempProject } from '../support/temp-project.ts';

describe('after a change to code that a plugin imports', () => {
  const FILES = {
    'reply.ts': "export const REPLY = 'ok';\n",
    'store.ts': `import { definePlugin } from 'quorate/plugin';
import { REPLY } from './reply.ts';
const put = { summary: 'Stores', usage: 'put', main: (sys) => sys.print(REPLY) };
export default definePlugin({ name: 'store', summary: 'Stores', commands: { put } });
`,
    'put.yaml':
      'cluster: { plugins: [zookeeper, ./store.ts], hosts: { m1: { roles: QuorumPeerMain } } }\ntimeline: [{ host: m1, run: put }]\n',
  };

  test.each([
    ['shards', (n: number) => `run put.yaml --seeds 1..2 --shard ${n}/2 --pass-with-no-tests`],
    ['separate sweeps', (n: number) => `run put.yaml --seeds ${n}..${n}`],
    ['explorations', (n: number) => `explore put.yaml --no-opening --runs 2 --shard ${n}/2`],
  ])('%s no longer merge', async (_, command) => {
    const [here, there] = [tempProject(FILES), tempProject(FILES)];
    await here.run(`${command(1)} -j 1 --reporter json=reports/1.json`);
    const merge = async () => {
      await there.run(`${command(2)} -j 1 --reporter json=2.json`);
      here.write('reports/2.json', there.read('2.json'));
      return here.run('merge-reports reports');
    };
    expect((await merge()).stderr).toBe('');
    there.edit('reply.ts', 'ok', 'lost');
    expect(await merge()).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('different sweeps'),
    });
  });
});

test('a doubt fails a shard, except with `--no-strict`', async () => {
  const { run } = tempProject({
    'noted.yaml': `cluster: { hosts: [m1, m2] }
timeline: [{ fault: power-off, host: m2 }, { expect: { file: /etc/hosts, host: m1 }, within: 5s }]
`,
  });
  const command = 'run noted.yaml -j 1 --shard 1/1';
  expect(await run(command)).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/UNKNOWN.*check\/held-before-fault/s),
  });
  expect(await run(`${command} --no-strict`)).toMatchObject({ code: 0 });
});

describe('blob reports', () => {
  const FILES = {
    'limit.yaml': `cluster: { hosts: { z1: { roles: QuorumPeerMain } } }
matrix: { pause: [200ms, 300ms] }
workloads: { writer: { workload: zookeeper/counters, host: z1 } }
timeline: [{ wait: "\${{ matrix.pause }}" }, { wait: 1s, skip: not needed }]
over-seeds: { measure: writer.ops, most: at most 1 }
`,
    'flaky.yaml': `cluster: { hosts: [m1] }
timeline: [{ choose: 1, steps: [{ host: m1, run: "true" }, { host: m1, run: "false" }] }]
`,
    'known.yaml': `cluster: { hosts: [m1] }
fails: { by: expectation }
timeline: [{ host: m1, run: "false" }]
`,
  };

  test('merge to the same output as JSON reports, in under 1 kB per run', async () => {
    const { run, read } = tempProject(FILES);
    for (const n of [1, 2])
      await run(
        `run --seeds 1..10 -j 1 --shard ${n}/2 --reporter json=json/${n}.json --reporter blob=blob/${n}.json`,
      );
    const [json, blob] = [await run('merge-reports json'), await run('merge-reports blob')];
    expect(json.stdout).toMatch(
      /fails with \d of 10 seeds.*passes with 10 seeds.*exceeds a limit/s,
    );
    expect([blob.code, steady(blob.stdout)]).toEqual([1, steady(json.stdout)]);
    expect(read('blob/1.json').length / 20).toBeLessThan(1_000);
  });

  test('are rejected if they are damaged', async () => {
    const { run, read, write } = tempProject(FILES);
    await run('run known.yaml --reporter blob=1.json');
    const report = JSON.parse(read('1.json'));
    for (const chunks of [[report.blob.chunks[0].slice(0, -12)], [], null]) {
      write('1.json', JSON.stringify({ ...report, blob: { ...report.blob, chunks } }));
      const { code, stderr } = await run('merge-reports 1.json');
      expect([code, stderr]).toEqual([2, expect.stringContaining('it is damaged')]);
    }
  });
});
