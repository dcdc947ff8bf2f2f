/** Each call has its own identity: in the options of a fault, in the report, and as a point of a search. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { FINDING_HEADING } from '../../../../core/scenario/saved-finding.ts';
import type { LoadedScenario } from '../../../../core/scenario/scenario-loader.ts';
import { hitRemark } from '../../../../report/transcript.ts';
import { INLINE, play } from '../../../support/ways.ts';

const OLD_HEADING = '# Found by `quorate explore`, in storm 3.';

async function run(steps: string, heading = '', options: object = {}) {
  const text = `${heading}
cluster:
  plugins: [./test/fixtures/claim/claim.ts]
  hosts: { z1: { roles: [QuorumPeerMain] }, w1: { roles: [Owner] } }
timeline: [${steps}, { wait: 5s }]`;
  const { loaded } = await loadScenarios(['a.yaml'], { texts: new Map([['a.yaml', text]]) });
  return play((loaded[0] as LoadedScenario).model, 1, { ...INLINE, ...options });
}

async function hitBy(...all: Parameters<typeof run>): Promise<string> {
  const { result } = await run(...all);
  expect(result.caveats).toBeUndefined();
  return hitRemark(result.steps.find(({ verb }) => verb === 'fault')!);
}

const lose = (options: string) => `{ fault: lose-answer, host: w1, ${options} }`;

test.each([
  [lose('method: multi'), 'zookeeper/multi /owner at claim.ts:7'],
  [lose('method: multiRead, path: /owner'), 'zookeeper/multiRead /owner at claim.ts:15'],
  [lose('method: multi, in: claim'), 'zookeeper/multi /owner at claim.ts:11'],
  [lose('method: multi, in: round, nth: 2'), 'zookeeper/multi /owner at claim.ts:11'],
  [lose('method: create, in: round'), 'zookeeper/create /owner/child at claim.ts:18'],
  ['{ fault: power-off, host: w1, before: { call: write } }', 'write at claim.ts:35'],
  ['{ fault: power-off, host: w1, after: { call: fsync } }', 'fsync at claim.ts:36'],
])('the fault %s hits the call %s', async (step, call) => {
  expect(await hitBy(step)).toBe(` (hit ${call})`);
});

test('a fault in a function that makes no matching call fails the run', async () => {
  const { result } = await run(lose('method: multiRead, in: claim'));
  expect(result.failure?.message).toContain('`multiRead in claim`) never occurred');
});

test('`multi` still matches a `multiRead` in a finding from an earlier release', async () => {
  expect(await hitBy(lose('method: zookeeper/multi'), OLD_HEADING)).toContain('multiRead');
  expect(await hitBy(lose('method: zookeeper/multi'), FINDING_HEADING)).toContain('claim.ts:7');
});

test.each(['inline', 'threads'])(
  'each source line is a separate fault point with the %s executor',
  async (executor) => {
    const request = { roles: ['Owner'], windows: [{ step: '1', until: '3' }] };
    const { coverage } = await run('{ wait: 1s }', '', {
      executor,
      collect: { coverage: { points: request } },
    });
    const points = coverage!.points!.filter(
      ({ kind, name }) => kind === 'answer' || name === 'fsync',
    );
    expect(
      points.map(({ name, place, caller, nthOnHost }) => [name, place, caller, nthOnHost]),
    ).toEqual([
      ['zookeeper/multiRead', 'claim.ts:15', '', 1],
      ['zookeeper/multi', 'claim.ts:7', 'renew', 1],
      ['zookeeper/multi', 'claim.ts:11', 'claim', 1],
      ['zookeeper/create', 'claim.ts:18', '', 1],
      ['fsync', 'claim.ts:36', '', 1],
    ]);
  },
);

const KILL = '{ fault: kill, process: Owner, if possible: true }';
const MISSED_WAIT = '{ wait: { event: fault/fired }, within: 1s, if possible: true }';

test.each([
  [`${KILL}, ${KILL}`, true],
  [`${MISSED_WAIT}, ${KILL}`, true],
  [`${KILL}, ${MISSED_WAIT}`, false],
])('a saved finding with %s passes with a divergence note: %s', async (steps, isNoted) => {
  const { passed, vacuous } = (await run(steps, FINDING_HEADING)).result;
  expect([passed, vacuous.some(({ code }) => code === 'check/finding-diverged')]).toEqual([
    true,
    isNoted,
  ]);
});

test('a finding from an earlier release gets no divergence note', async () => {
  const { vacuous } = (await run(`${KILL}, ${KILL}`, OLD_HEADING)).result;
  expect(vacuous.map(({ code }) => code)).not.toContain('check/finding-diverged');
});
