/** `workload/verified` of a workload that leaves `lost` to its history. */

import { expect, test } from 'vitest';
import { definePlugin } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

const heard: string[] = [];

const makeTally = () =>
  definePlugin({
    name: 'tally',
    summary: 'Has a workload that never calls `verified`',
    workloads: {
      clients: {
        summary: 'Writes and reads',
        options: {},
        example: { workload: 'tally/clients', host: 'c1' },
        model: 'register',
        async main(_sys, _options, operations) {
          while (await operations.pause(100)) {
            operations
              .begin('write', '', { client: 1, input: { op: 'write', value: 7 } })
              .acknowledged();
            operations.begin('read', '', { client: 1, input: { op: 'read' } }).acknowledged(7);
          }
        },
      },
    },
    invariants: {
      listens: {
        summary: 'Notes who has verified',
        start: () => null,
        on: {
          'workload/verified': (_, { host, process }) => void heard.push(`${host} ${process}`),
        },
      },
    },
  });

const SCENARIO = {
  cluster: { hosts: { c1: {}, c2: {} } },
  workloads: { users: { workload: 'tally/clients', host: ['c1', 'c2'] } },
  timeline: [{ wait: '1s' }],
  eventually: { event: 'workload/verified', host: 'c2', lost: 0 },
};

const run = await play(SCENARIO, { plugins: [makeTally] });

test('each process of the workload has the event', () => {
  const sourcesOf = (kind: `workload/${string}`) =>
    run.events(kind).map(({ host, hostIndex, pid, process }) => [host, hostIndex, pid, process]);

  run.expectPassed();
  expect(sourcesOf('workload/verified').sort()).toEqual(sourcesOf('workload/started').sort());
});

test("a plugin's listener gets the host and the program", () => {
  expect(new Set(heard)).toEqual(new Set(['c1 tally/clients', 'c2 tally/clients']));
});

test('a host and a sequence number identify one event, and every cause is an earlier event', () => {
  const seen = new Set<string>();
  for (const { hostIndex, sequence, cause } of run.trace) {
    if (cause) expect(seen).toContain(`${cause.hostIndex}/${cause.sequence}`);
    seen.add(`${hostIndex}/${sequence}`);
  }

  expect(seen.size).toBe(run.trace.length);
});

test('each host numbers its events without a gap', () => {
  for (const host of ['c1', 'c2']) {
    const numbers = run.trace
      .filter((event) => event.host === host)
      .map(({ sequence }) => sequence);
    expect(numbers.at(-1)! - numbers[0]!).toBe(numbers.length - 1);
  }
});

test('the report of a failure shows the event on its host', async () => {
  const makeAuditor = () =>
    definePlugin({
      name: 'auditor',
      summary: 'Objects to the event',
      invariants: {
        silent: {
          summary: 'Nobody verifies',
          start: () => null,
          on: { 'workload/verified': (_, _event, fail) => fail('it has verified', 'Do not.') },
        },
      },
    });

  const failed = await play(SCENARIO, { plugins: [makeTally, makeAuditor] });

  expect(failed.report()).toMatch(/tally\/clients on c1: users lost nothing/);
});
