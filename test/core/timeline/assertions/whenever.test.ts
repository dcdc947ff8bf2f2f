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
  ['host: m1, contains: LOOKING', 'whenever'],
  ['any-host: all, is: { matches: LOOK.NG }', 'whenever'],
  ['host: m1, is: { matches: FOLLOWING }', undefined],
  ['host: m1, is: { not: { contains: FATAL } }', undefined],
])('only a new matching log line opens a window: %s', async (options, kind) => {
  const text = `timeline: [{ wait: 1s }, { fault: kill, process: QuorumPeerMain, host: [m2, m3] }, { wait: 20s }]
whenever: { when: { log: QuorumPeerMain, ${options} }, then: { cluster: led }, within: 5s }`;
  const { failure, vacuous } = await resultOf(text, ENSEMBLE);
  expect(failure?.kind).toBe(kind);
  expect(vacuous.map(({ code }) => code)).not.toContain('check/never-triggered');
});

test.each([
  ['contains: LOOKING', true],
  ['contains: "- LEADING"', false],
  ['is: { not: { contains: FATAL } }', false],
])('a `then` that is satisfied by an old log line gets a note: %s', async (options, isOld) => {
  const text = `timeline: [{ wait: 1s }, { fault: kill, process: leader QuorumPeerMain }, { wait: 5s }]
whenever: { when: { not: { cluster: led } }, then: { log: QuorumPeerMain, any-host: [m1, m3], ${options} }, within: 5s }`;
  const { failure, vacuous } = await resultOf(text, ENSEMBLE);
  expect(failure).toBeUndefined();
  expect(vacuous.some(({ code }) => code === 'check/old-line')).toBe(isOld);
});
