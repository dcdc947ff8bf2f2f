/** Outages are measured per subject, and one that has not ended satisfies no upper bound. */

import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { runNotes } from '../../../report/outcome.ts';
import { describeRow as describeAt } from '../../../ui/page/chart/picking.ts';
import { layOutRows } from '../../../ui/page/chart/rows.ts';
import { project } from '../../features/assess/project.ts';
import { quorate } from '../../support/cli.ts';
import { scenarioOf } from '../../support/scenario-text.ts';
import { INLINE, play } from '../../support/ways.ts';

/** Two subjects. The operations of the second fail at once, from 2 s until `heals`. */
async function resultOf(heals: string, checks: string) {
  const workloads = `workloads: { w: { workload: rules/pair, host: m1, heals: ${heals} } }\n`;
  return (await play(await scenarioOf(`  - { wait: 20s, as: waited }\n${checks}\n${workloads}`), 1))
    .result;
}

test("one subject's successes do not hide another's outage", async () => {
  const result = await resultOf('12s', 'eventually: { measure: w.longest-gap, is: at most 1s }');
  expect(result.passed).toBe(true);
  expect(result.workloads[0]?.measures['longest-outage']?.value).toBeCloseTo(10e6, -6);
  expect(runNotes(result, false).map(({ text }) => text)).toEqual([
    expect.stringMatching(
      /^w.longest-gap does not show that the second waited (9|10)\b.*; check w.longest-outage$/,
    ),
  ]);
});

test("the chart of a passing run shows the outage in the client's row", async () => {
  const workloads = 'workloads: { w: { workload: rules/pair, host: m1, heals: 12s } }\n';
  const scenario = await scenarioOf(`  - { wait: 20s }\n${workloads}`);
  const chart = (await play(scenario, 1, { ...INLINE, collect: { chart: true } })).chart!;
  const rows = layOutRows(chart, []).filter(({ outage }) => outage);
  expect(rows.map((row) => describeAt({ chart, events: [] }, row, 5_000))).toEqual([
    expect.stringMatching(/^m1 w: the second waited (9|10)\.\d s, since 2\./),
  ]);
});

test('an unfinished outage is followed until it exceeds its limit', async () => {
  const { failure } = await resultOf(
    '1h',
    'eventually: { measure: w.longest-outage, is: at most 90s }',
  );
  expect(failure?.actual).toMatch(/is at least 91.* s and ongoing/);
  expect(failure?.outages).toMatchObject([
    { subject: 'the second', isOpen: true, said: 'not now' },
  ]);
});

test('`always` fails when an open outage exceeds its limit, even after the last step', async () => {
  const limit = 'always: { measure: w.longest-outage, is: at most 90s }';
  expect((await resultOf('12s', limit)).passed).toBe(true);
  expect((await resultOf('1h', limit)).failure?.actual).toMatch(/is 90.* s/);
  const { failure } = await resultOf('1h', 'always: { measure: w.longest-outage, is: at most 5s }');
  expect(failure?.atMs).toBeCloseTo(7_000, -3);
});

test('`unserved` counts the subjects without a success since a step', async () => {
  const recover = '  - { expect: { measure: w.unserved, since: waited, is: 0 }, within: 9s..11s }';
  expect((await resultOf('30s', recover)).failure).toBeUndefined();
});

test('an unfinished job, or no job at all, fails any limit on job duration', async () => {
  const sleep =
    'yarn jar $HADOOP_HOME/share/hadoop/mapreduce/*jobclient*tests.jar sleep -m 1 -r 0 -mt 9000000 >/dev/null 2>&1 &';
  const here = project({
    'jobs.yaml': `cluster: ${resolve('clusters/yarn-ha/cluster.yaml')}
matrix: { command: ['true', '${sleep}'] }
timeline: [{ host: m1, run: '\${{ matrix.command }}' }, { wait: 15s }]
eventually: { measure: yarn-ha.job-duration, is: at most 30s }
`,
  });
  const { scenarios } = JSON.parse(
    (await quorate(['run', 'jobs.yaml', '--reporter', 'json'], {}, here.folder)).stdout,
  );
  expect(scenarios).toMatchObject([
    { failure: { actual: 'no yarn-ha.job-duration: nothing was measured' } },
    { failure: { actual: expect.stringContaining('and ongoing') } },
  ]);
});

test('`slow-when-quiet` slows a workload from that time after a step until the next step', async () => {
  const text = `  - { wait: 60s }
  - { wait: 10s }
workloads:
  fine: { workload: rules/pair, host: m1, heals: 1s, slow-when-quiet: 10s }
`;
  const { workloads } = (await play(await scenarioOf(text), 1)).result;
  // Ten rounds a second for twice 10 s, and one in 5 s between them.
  expect(workloads[0]!.measures.ops!.value / 2 / (200 + 10)).toBeCloseTo(1, 1);
});

test('`slow-after` slows a workload only while another has been stalled that long', async () => {
  const text = `  - { wait: 60s }
workloads:
  stuck: { workload: rules/pair, host: m1, heals: 42s, slow-after: 10s }
  fine: { workload: rules/pair, host: m1, heals: 1s, slow-after: 10s }
`;
  const { workloads } = (await play(await scenarioOf(text), 1)).result;
  const [stuck, fine] = workloads.map(({ measures }) => measures.ops!.value / 2);
  // Ten rounds a second, but a quarter of them from 12 s to 42 s.
  expect(stuck! / 600).toBeCloseTo(1, 1);
  expect(fine! / (300 + 75)).toBeCloseTo(1, 1);
});
