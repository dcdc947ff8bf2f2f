/** Collectors add only what was requested, and never change a run. */

import { expect, test } from 'vitest';
import type { CollectorRequests } from '../../../../core/runner/collectors/collectors.ts';
import type { RunReport } from '../../../../features/run/run.ts';
import { load, run } from '../run-text.ts';

const scenario = await load(`cluster: quorate/zookeeper
workloads: { writer: { workload: zookeeper/counters, host: c1, every: 1s } }
timeline:
  - wait: 1s
  - { fault: pause, process: leader QuorumPeerMain }
  - { expect: { cluster: led }, within: 1m }
  - wait: 20s
  - { host: c1, run: "false" }`);
const plain = await run(scenario);

/** Where each collector puts its data. */
const PLACES: Record<keyof CollectorRequests, (report: RunReport) => unknown> = {
  trace: ({ trace }) => trace[0],
  calls: ({ calls }) => calls,
  chart: ({ chart }) => chart,
  coverage: ({ coverage }) => coverage,
  errors: ({ errors }) => errors,
  progress: ({ progress }) => progress,
  processes: ({ processes }) => processes,
  warnings: ({ result }) => result.warnings,
  aborts: ({ result }) => result.aborts,
  waits: ({ result }) => result.outages,
  outages: ({ result }) => result.workloads[0]!.outages,
  states: ({ result }) => result.steps[0]!.states,
  timeouts: ({ result }) => result.steps.find(({ timeOuts }) => timeOuts),
};
const NAMES = Object.keys(PLACES) as (keyof CollectorRequests)[];

const filledIn = (report: RunReport) => NAMES.filter((name) => PLACES[name](report) !== undefined);

test('a run collects nothing by default', () => {
  expect(filledIn(plain)).toEqual([]);
});

test.each(NAMES)(
  'the `%s` collector adds only its own data, and changes neither the trace nor the failure',
  async (name) => {
    const report = await run(scenario, { collect: { [name]: true } });
    expect(filledIn(report)).toEqual([name]);
    expect(report.result.traceHash).toBe(plain.result.traceHash);
    expect(report.result.failure).toEqual(plain.result.failure);
  },
);

test("collectors that add to the same steps preserve each other's data", async () => {
  const collect = Object.fromEntries(NAMES.map((name) => [name, true]));
  expect(filledIn(await run(scenario, { collect }))).toEqual(NAMES);
});
