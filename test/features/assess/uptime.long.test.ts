/** The runs of a row differ in uptime, unless the cluster or an old report fixes it. */

import { expect, test } from 'vitest';
import { project } from './project.ts';

const ONE_ROW = ['--only', 'killed', '--no-advice', '--seed', '2'];

async function assessUptimes(here: ReturnType<typeof project>, out: string, ...flags: string[]) {
  const report = await here.assess('cluster.yaml', ...ONE_ROW, '--out', out, ...flags);
  const scenario = here.read(`${out}/${report.rows[0]!.cells[0]!.scenario}`);
  return { report, uptime: /^uptime: (.*)/m.exec(scenario)?.[1] };
}

test('the saved scenario of a row has the uptime of its worst run', async () => {
  const here = project({ 'cluster.yaml': 'extends: quorate/zookeeper' });
  const { uptime, report } = await assessUptimes(here, 'out');
  expect(['3m5s410ms', '1m10s820ms']).toContain(uptime);
  expect(report.uptime).toEqual({ minMs: 0, maxMs: 300_000 });
});

test("the cluster's uptime replaces the default", async () => {
  const here = project({ 'cluster.yaml': 'extends: quorate/zookeeper\nuptime: 7s' });
  expect((await assessUptimes(here, 'out')).uptime).toBe('7s');
});

test('a report without an uptime is compared with runs that have none', async () => {
  const here = project({ 'cluster.yaml': 'extends: quorate/zookeeper\nuptime: 0s' });
  const { report: old } = await assessUptimes(here, 'old');
  here.write('old.json', JSON.stringify({ ...old, uptime: undefined, code: undefined }));
  here.write('cluster.yaml', 'extends: quorate/zookeeper');
  const { report, uptime } = await assessUptimes(here, 'new', '--against', 'old.json');
  expect(uptime).toBeUndefined();
  expect(report.rows[0]!.cells[0]!.outageMs).toBe(old.rows[0]!.cells[0]!.outageMs);
});
