/** A workload that sends its operations through an adapter. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { printed } from '../node/support.ts';
import { ADAPTER, adapterCluster, OPERATIONS, USERS } from './adapter-support.ts';

const playWith = (cluster: object, more = {}) =>
  play({ cluster, workloads: { users: USERS }, timeline: [{ wait: '5s' }], ...more });

test('an adapter learns each server, and its start-up is no outage', async () => {
  const cluster = adapterCluster({ script: `setTimeout(() => { ${ADAPTER} }, 20_000)` });
  const eventually = [
    { measure: 'users.errors', is: 0 },
    { measure: 'users.longest-gap', is: 'at most 5s' },
    { measure: 'users.longest-outage', is: 'at most 5s' },
    { cluster: 'whole' },
  ];
  const run = await playWith(cluster, { eventually });
  run.expectPassed();
  expect(new Set(printed(run, 'c1'))).toEqual(new Set(['listening', 'asks s1', 'asks s2']));
});

test('two workloads on a host share an adapter, which outlives the first', async () => {
  const workloads = { first: { ...USERS, 'catch-up': '1s' }, second: USERS };
  const run = await playWith(adapterCluster(), { workloads });
  run.expectPassed();
  expect(printed(run).filter((line) => line === 'listening')).toHaveLength(1);
});

const EXITS = `${ADAPTER}; setTimeout(() => { console.log('bye'); process.exit(0); }, 3000)`;
const KEY_VALUE = {
  model: 'key-value',
  operations: { get: { http: 'GET /${{ server }}/${{ key }}', empty: 200 } },
};

test.each([
  ['cannot start', { script: 'throw new Error("no driver")' }, /has exited.*no driver/s],
  ['is never ready', { script: ADAPTER.replace('listening', 'hello') }, /within 60 s.*hello/s],
  ['exits', { script: EXITS }, /has exited.*bye/s],
  ['exits under another model', { script: EXITS, workload: KEY_VALUE }, /has exited.*bye/s],
])('an adapter that %s fails the run with its output', async (_, changes, message) => {
  const run = await playWith(adapterCluster(changes));
  expect(run.result.failure?.message).toMatch(message);
});

test.each([
  [{ workload: { adapter: 'Adaptor' } }, /not another program.*`Adapter`/s],
  [{ workload: { adapter: 'Store' } }, /not another program/],
  [
    { workload: { operations: { ...OPERATIONS, read: { http: 'GET /${{ key }}' } } } },
    /does not send `\$\{\{ server/,
  ],
  [{ adapter: { http: undefined } }, /the adapter `Adapter`.*`http`/],
  [{ adapter: { states: undefined } }, /the adapter `Adapter`.*`states`/],
  [{ adapter: { states: {} } }, /the adapter `Adapter`.*`states`/],
  [{ adapter: { standing: { ready: 'leads' } } }, /`adapter` and `standing`/],
  [{ hosts: { 'a[1:2]': { roles: 'adapter' } } }, /cannot be the role of a host/],
])('%j is rejected', async (changes, message) => {
  await expect(playWith(adapterCluster(changes))).rejects.toThrow(message);
});
