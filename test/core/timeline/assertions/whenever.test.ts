/** `whenever` opens a window each time its condition becomes true. */

import { expect, test } from 'vitest';
import { ENSEMBLE, resultOf, verdictOf } from '../../../support/verdicts.ts';

const KILL = '{ fault: kill, process: leader QuorumPeerMain }';
const EXIT = '{ event: process/exited, program: QuorumPeerMain }';

test.each([
  [EXIT, '{ event: zookeeper/established }'],
  [EXIT, '{ cluster: led }'],
  ['{ not: { cluster: led } }', '{ cluster: led }'],
])(
  '`whenever` needs a new response for each trigger, with `when` %s and `then` %s',
  async (when, then) => {
    const text = (steps: string) =>
      `timeline: [${steps}]\nwhenever: { when: ${when}, then: ${then}, within: 5s }`;
    expect(await verdictOf(text(`${KILL}, { wait: 10s }`), ENSEMBLE)).toBe('passed');
    const { failure } = await resultOf(
      text(`${KILL}, { wait: 10s }, ${KILL}, { wait: 10s }`),
      ENSEMBLE,
    );
    expect(failure).toMatchObject({ kind: 'whenever', at: { line: 2 } });
    expect(failure?.message).toMatch(
      / at 13\.\d+ s, and then: the check failed to become true within 5 s$/,
    );
  },
);

test('a group waits for a pending `then`', async () => {
  const text = (limit: string) => `timeline:
  - steps: [{ fault: power-off, host: leader QuorumPeerMain }]
    whenever: { when: ${EXIT}, then: { cluster: led }, within: ${limit} }
  - { expect: { cluster: led } }`;
  expect(await verdictOf(text('15s'), ENSEMBLE)).toBe('passed');
  expect(await verdictOf(text('5s'), ENSEMBLE)).toMatch(
    /the check failed to become true within 5 s$/,
  );
});

test('`fails` can expect a `whenever` failure', async () => {
  const text = `timeline: [{ fault: kill, process: each QuorumPeerMain }]
whenever: { when: ${EXIT}, then: { cluster: led }, within: 5s }
fails: { by: whenever }`;
  expect(await verdictOf(text, ENSEMBLE)).toBe('passed');
});

test('all mistakes in a `whenever` rule are reported at once', async () => {
  const text = 'timeline: []\nwhenever: { when: { cluster: led }, than: { cluster: led } }';
  await expect(verdictOf(text, ENSEMBLE)).rejects.toThrow(/`then`[\s\S]*`within`[\s\S]*than/);
});

test.each([
  ['host: m1, contains: LOOKING', 'whenever', true],
  ['any-host: all, is: { matches: LOOK.NG }', 'whenever', true],
  ['host: m1, is: { matches: FOLLOWING }', undefined, false],
  ['host: m1, is: { not: { contains: FATAL } }', undefined, true],
])('only a new matching log line opens a window: %s', async (options, kind, isTriggered) => {
  const text = `timeline: [{ wait: 1s }, { fault: kill, process: QuorumPeerMain, host: [m2, m3] }, { wait: 20s }]
whenever: { when: { log: QuorumPeerMain, ${options} }, then: { cluster: led }, within: 5s }`;
  const { failure, vacuous } = await resultOf(text, ENSEMBLE);
  expect(failure?.kind).toBe(kind);
  expect(vacuous.some(({ code }) => code === 'check/never-triggered')).toBe(!isTriggered);
});

test.each([
  ['m2', 'contains: "- LEADING"', undefined],
  ['[m2, m3]', 'contains: "- LEADING"', 'whenever'],
  ['[m2, m3]', 'is: { not: { contains: FATAL } }', undefined],
])('only a new log line satisfies `then`: kill %s, %s', async (hosts, options, kind) => {
  const text = `timeline: [{ wait: 1s }, { fault: kill, process: QuorumPeerMain, host: ${hosts} }, { wait: 5s }]
whenever: { when: { not: { cluster: led } }, then: { log: QuorumPeerMain, any-host: all, ${options} }, within: 5s }`;
  const { failure } = await resultOf(text, ENSEMBLE);
  expect(failure?.kind).toBe(kind);
});
