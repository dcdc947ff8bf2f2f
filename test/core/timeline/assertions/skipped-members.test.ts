/** `each Role` with a dead member, and the two selectors that say whether it is included. */

import { expect, test } from 'vitest';
import { strictResult, strictVerdict } from '../../../support/strict.ts';

const KILL = '{ fault: kill, process: Agent, host: m1 }';
const after = (first: string, steps: string) =>
  `timeline: [${first}, ${steps}, { host: c1, run: uname }]`;

test.each([
  '{ host: EACH, run: uname }',
  '{ host: [c1, EACH], run: uname }',
  '{ host: EACH, write: /root/f, content: x }',
  '{ let: { agents: EACH } }, { host: agents, run: uname }',
  '{ fault: power-off, host: EACH }',
])('%s is in doubt only if it skips a member implicitly', async (steps) => {
  const verdicts = (first: string, selector: string) =>
    strictVerdict(after(first, steps.replace('EACH', selector)));
  expect(await verdicts(KILL, 'each Agent')).toBe('check/skipped-member');
  expect(await verdicts('{ wait: 1s }', 'each Agent')).toBe('passed');
  expect(await verdicts(KILL, 'each running Agent')).toBe('passed');
});

test.each([
  '{ fault: kill, process: each Agent }',
  '{ fault: kill, process: Agent, host: each Agent }',
  '{ host: each up Agent, run: uname }',
  '{ host: [m1, each Agent], run: uname }',
])('%s gets no skipped-member note', async (step) => {
  expect(await strictVerdict(after(KILL, step))).toBe('passed');
});

test.each([
  ['{ host: each member of Agent, run: uname }', ['m1', 'm2']],
  ['{ host: each running Agent, run: uname }', ['m2']],
  ['{ each: { h: each member of Agent }, steps: [{ host: h, run: uname }] }', ['m1', 'm2']],
  ['{ each: { h: each running Agent }, steps: [{ host: h, run: uname }] }', ['m2']],
])('with one member dead, %s runs on %j', async (step, hosts) => {
  const { steps, failure } = await strictResult(`timeline: [${KILL}, ${step}]`);
  expect(failure).toBeUndefined();
  const typed = steps.flatMap(({ commands }) => commands).filter(({ text }) => text === 'uname');
  expect(typed.map(({ host }) => host)).toEqual(hosts);
});

test.each(['process: EACH', 'process: Agent, host: EACH', 'process: EACH, host: [m1, m2]'])(
  'both selectors keep their meaning in the check { %s }',
  async (check) => {
    const resultWith = (selector: string) =>
      strictResult(after(KILL, `{ expect: { ${check.replace('EACH', selector)} } }`));
    expect((await resultWith('each running Agent')).passed).toBe(true);
    expect((await resultWith('each member of Agent')).failure?.by).toBe('expectation');
  },
);

test('the skipped-member note names the host and both selectors', async () => {
  const { vacuous } = await strictResult(after(KILL, '{ host: each Agent, run: uname }'));
  const note = vacuous.find(({ code }) => code === 'check/skipped-member');
  expect(note?.why).toContain('skipped m1');
  expect(note?.hint).toMatch(/`each member of Agent`.*`each running Agent`/);
});
