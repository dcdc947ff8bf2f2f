/** The wording of a real run's summary. */

import { expect, test } from 'vitest';
import { formatSummary } from '../../../../features/services/run-folder/summary.ts';
import { scenario } from '../../../support/results.ts';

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

test('a power cut lasts until its host was set up again, and no dead server acknowledges', () => {
  const clock = {
    startEpochMs: 0,
    utcOffsetMinutes: 0,
    lags: [{ atMs: 5_004, lagMs: 2_000 }],
    holds: [{ atMs: 5_002, untilMs: 7_000 }],
  };
  const cut = {
    kind: 'power-off',
    hosts: ['s1'],
    effect: 'cut',
    startMs: 5_000,
    endMs: 5_001,
  };
  const lost = [
    { value: 1, server: 's1', sentMs: 4_990, acknowledgedMs: 5_003, missingOn: ['s1'] },
    { value: 2, server: 's2', sentMs: 4_990, acknowledgedMs: 5_003, missingOn: ['s1'] },
    { value: 3, server: 's1', sentMs: 5_100, acknowledgedMs: 5_200, missingOn: ['s1'] },
    { value: 4, server: 's1', sentMs: 4_990, acknowledgedMs: 6_100, missingOn: ['s1'] },
  ];
  const history = { collection: { lost, acknowledgedWrites: 4 } };
  const result = {
    ...scenario({ realProcesses: { lagMs: 0, clock, faults: [cut] } }),
    workloads: [{ name: 'users', hosts: [], measures: {}, history }],
  };
  const facts: unknown = { result, programs: [] };
  const text = formatSummary(facts as Parameters<typeof formatSummary>[0], () => false);

  expect(text).toContain('00:00:05.000 to 00:00:07.000: cut');
  expect(text).toContain('00:00:07.000   5.003 s  END OF FAULT');
  expect(text.match(/(?<=\| s\d \| 00:00:)[^|]+/g)).toEqual([
    '05.000 (as the fault struck) ',
    '07.000 ',
    '07.200 ',
    '08.100 ',
  ]);
});
