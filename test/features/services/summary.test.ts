/** The wording of a real run's summary. */

import { expect, test } from 'vitest';
import { formatSummary } from '../../../features/services/folder/summary.ts';
import { scenario } from '../../support/results.ts';

const MEMBER = { host: 's1', program: 'Db', isMember: true, address: '', atMs: 0, command: 'db' };
const SPANS = [
  { state: 'leader', paused: true, fromMs: 0, toMs: 10 },
  { state: 'unknown', paused: true, fromMs: 10, toMs: 20 },
];

function summary(): string {
  const workload = { adapter: 'Bridge', operations: [{ name: 'read', http: 'GET /' }] };
  const facts: unknown = {
    result: {
      ...scenario({ wallTimeMs: 30_000, realProcesses: { lagMs: 0, commands: [MEMBER] } }),
      workloads: [{ name: 'users', hosts: ['c1'] }],
    },
    chart: { endMs: 30, hosts: [{ name: 's1', bands: [{ role: 'Db', spans: SPANS }] }] },
    programs: [{ name: 'Db', workload }],
  };
  return formatSummary(facts as Parameters<typeof formatSummary>[0], () => false);
}

test('a pause is listed once, although a poll fails during it', () => {
  expect(summary().match(/(?<=Db on s1: )\w+/g)).toEqual(['frozen', 'exited']);
});

test('the end of the steps is not called the end of the run', () => {
  expect(summary()).toContain("the test's steps ended");
  expect(summary()).toContain('The whole run took 30');
});

test('an HTTP operation names its adapter', () => {
  expect(summary()).toContain('read: HTTP GET / (sent to the adapter Bridge');
});
