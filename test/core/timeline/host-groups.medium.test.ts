/** Racks, sites and `rest` in selectors, loops over selectors, and the latency between sites. */

import { describe, expect, test } from 'vitest';
import { playSteps } from '../../support/play-text.ts';

const ZK = 'QuorumPeerMain';
const HOSTS = `"m[1:3]": { roles: ${ZK}, site: east, rack: /e/r1 }, m3: { site: west, rack: /w/r1 }, c1: { site: east }`;
const run = (...steps: string[]) => playSteps(`{ hosts: { ${HOSTS} } }`, ...steps);

describe("after one site's servers are killed", () => {
  test.each([
    [`process: ${ZK}, host: rack /e, is: gone`, true],
    [`process: ${ZK}, host: "m[2:3]", is: gone`, false],
    [`process: ${ZK}, host: rest, is: running`, true],
    [`process: ${ZK}, host: rest, is: gone`, false],
    [`process: each ${ZK} in site west, is: running`, true],
    [`process: each ${ZK} in site east, is: running`, false],
    [`process: each ${ZK} in site east, host: m3, is: running`, false],
    [`count: ${ZK} in site east, is: 0`, true],
    [`process: ${ZK}, host: [majority of ${ZK}], is: gone`, true],
    [`process: ${ZK}, host: [majority of ${ZK}], is: running`, false],
    [`process: ${ZK}, host: [m3, majority of ${ZK}], is: running`, false],
  ])('after one site is killed, the check %s is %s', async (check, holds) => {
    const { failure } = await run(
      `{ fault: kill, process: ${ZK}, host: site east }`,
      `expect: { ${check} }`,
    );
    expect(failure?.step).toBe(holds ? undefined : '2');
  });
});

test.each([
  `role: ${ZK}, host: rest, is: leader`,
  `not: { role: ${ZK}, any-host: rest, is: leader }`,
  `count: ${ZK}, host: [rest], is: 0`,
  'file: /none, host: rest, exists: true',
  'event: process/exited, host: rest, times: 0',
])('%s fails if `rest` matches no host', async (check) => {
  const { failure } = await run(
    '{ fault: partition, between: [site east, site west] }',
    `expect: { ${check} }`,
  );
  expect(failure).toMatchObject({ kind: 'selector', step: '2' });
});

describe('each', () => {
  test.each([
    [`h: each ${ZK}`, 'm1 m2 m3'],
    [`h: [each ${ZK}]`, 'm1 m2 m3'],
    [`h: ${ZK} in rack /e/r1`, 'm1 m2'],
    [`h: each follower ${ZK}`, 'm1 m3'],
    ['h: order', 'm1 m3 m2'],
    ['h: site east', 'm1 m2 c1'],
    ['h: "m[2:3]", n: [1, 2]', 'm2 m2 m3 m3'],
    ['s: [site west, site east], h: s', 'm3 m1 m2 c1'],
  ])('`each: { %s }` iterates over %s, and prints them', async (names, hosts) => {
    const { steps, failure } = await run(
      `expect: { role: ${ZK}, host: m2, is: leader }`,
      `let: { order: [each follower ${ZK}, leader ${ZK}] }`,
      `{ each: { ${names} }, steps: [{ expect: { count: h, is: 1 } }] }`,
    );
    expect(failure).toBeUndefined();
    const titles = steps.map(({ title }) => title).filter((title) => title.endsWith('is: 1'));
    expect(titles.filter((title) => !title.includes(ZK))).toEqual(
      hosts.split(' ').map((host) => `expect: count: ${host}, is: 1`),
    );
  });

  test('`each` does not skip a member that is down', async () => {
    const { steps } = await run(
      `{ fault: kill, process: ${ZK}, host: m1 }`,
      `{ each: { h: each ${ZK} }, steps: [{ fault: restart, process: ${ZK}, host: h }] }`,
    );
    const failed = steps.find(({ passed, verb }) => !passed && verb === 'fault');
    expect(failed?.title).toBe(`fault: restart, process: ${ZK}, host: m1`);
  });

  test('`each` fails if its selector matches nothing', async () => {
    const { failure } = await run(`{ each: { h: each looking ${ZK} }, steps: [{ wait: 1s }] }`);
    expect(failure?.kind).toBe('selector');
  });
});

test('only a cross-site connection takes a round trip of site-latency', async () => {
  const { steps } = await playSteps(
    `{ hosts: { ${HOSTS} }, network: { site-latency: 100ms } }`,
    '{ host: c1, run: nc -z m1 2181 }',
    '{ host: c1, run: nc -z m3 2181 }',
  );
  const tenths = steps.slice(-2).map(({ startMs, endMs }) => Math.round((endMs - startMs) / 100));
  expect(tenths).toEqual([0, 2]);
});
