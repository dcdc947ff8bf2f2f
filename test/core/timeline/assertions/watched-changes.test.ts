/** A watch sees every change of its check, whether an event of any kind or the passing of time causes it. */

import { expect, test } from 'vitest';
import { definePlugin, t } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

/** From 20 s to 40 s the broker is overloaded and has no quorum. Its state never changes. */
const broker = definePlugin({
  name: 'broker',
  summary: 'A broker with a backlog',
  events: { counted: t.event({ jobs: t.int() }, ({ jobs }) => `has ${jobs} jobs`) },
  roles: {
    Broker: {
      summary: 'Leads unless it is overloaded',
      states: ['active'],
      standing: { active: 'leads' },
      quorum: {
        kinds: ['broker/counted'],
        isInReach: (_, world) => !world.eventsOfRun('broker/counted').at(-1)?.data.jobs,
      },
      async main(sys) {
        sys.state('active');
        for (const jobs of [100, 0]) {
          await sys.sleep(20_000);
          sys.observe('counted', { jobs });
        }
        return sys.forever();
      },
    },
  },
  measures: {
    backlog: {
      about: 'the queued jobs',
      unit: 'count',
      start: () => ({ jobs: 0 }),
      on: { counted: (state, { data }) => void Object.assign(state, data) },
      value: ({ jobs }) => jobs,
    },
    silence: {
      about: 'the time since the last count',
      unit: 'duration',
      start: () => ({ time: 0 }),
      on: { counted: (state, { time }) => void Object.assign(state, { time }) },
      value: ({ time }, _, now) => now - time,
    },
  },
});

type Check = Readonly<Record<string, unknown>>;

const WATCHES: Readonly<Record<string, (check: Check, wait: string) => Check>> = {
  always: (check, wait) => ({ always: check, timeline: [{ wait }] }),
  never: (check, wait) => ({ never: { not: check }, timeline: [{ wait }] }),
  for: (check, wait) => ({ timeline: [{ expect: check, for: wait }] }),
  whenever: (check, wait) => ({
    // biome-ignore lint/suspicious/noThenProperty: a word of the language
    whenever: { when: { not: check }, then: check, within: '1s' },
    timeline: [{ wait }],
  }),
};

const CHECKS = {
  'a gauge': { measure: 'broker.backlog', is: 'at most 10' },
  'a measure that grows between events': { measure: 'broker.silence', is: 'at most 15s' },
  'a custom quorum': { cluster: 'led' },
};

for (const [word, watch] of Object.entries(WATCHES)) {
  test.each(Object.entries(CHECKS))(`\`${word}\` detects a change in %s`, async (_, check) => {
    const cluster = { hosts: { m1: { roles: ['Broker'] } } };
    const runFor = (wait: string) =>
      play({ cluster, ...watch(check, wait) }, { plugins: [broker] });
    (await runFor('10s')).expectPassed();
    expect((await runFor('45s')).failure?.exit).toBe(1);
  });
}

test.each([
  { measure: 'zookeeper.without-leader', is: 'at least 10s' },
  { measure: 'app.longest-outage', is: 'at least 10s' },
  { measure: 'app.longest-gap', is: 'at least 10s' },
])('$measure is detected exceeding its limit while no events occur', async (check) => {
  const run = await play({
    cluster: 'quorate/zookeeper',
    workloads: { app: { workload: 'zookeeper/counters', host: 'c1', clients: 1, every: '100ms' } },
    never: check,
    timeline: [
      { wait: '2s' },
      { fault: 'power-off', host: ['m1', 'm2', 'm3'] },
      { wait: '200ms' },
      { fault: 'pause', process: 'app' },
      { wait: '1m' },
    ],
  });
  const faultMs = run.steps.find(({ verb }) => verb === 'fault')!.startMs;
  expect((run.failure!.atMs - faultMs) / 1_000).toBeCloseTo(10, 0);
});
