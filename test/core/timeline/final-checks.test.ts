/** `eventually` takes names and shared files, and a known failure in it hides no other failure. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { truncateAtLine } from '../../../core/runner/up-to-line.ts';
import { scenarioFingerprint } from '../../../features/compare/saved-fingerprint.ts';
import { play, playAsFile } from '../../support/play.ts';
import { scenarioOf } from '../../support/scenario-text.ts';
import { LIT, verdictOf } from './lamp.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-final-'));
afterAll(() => rmSync(folder, { recursive: true }));
writeFileSync(
  join(folder, 'limits.yaml'),
  `params: { first: /a, second: /a }
steps:
  - let: { here: m1 }
  - { name: first, expect: { file: "\${{ params.first }}", host: here } }
  - { name: second, host: here, run: "cat \${{ params.second }}" }
`,
);

const file = (path: string) => ({ file: path, host: 'm1' });
const limits = (values: object) => ({ use: './limits.yaml', with: values, name: 'limits' });
const playEnd = (eventually: unknown, more: object = {}) => {
  const timeline = [{ host: 'm1', run: 'touch /a', as: 'made' }];
  return play({ cluster: { hosts: ['m1', 'm2'] }, timeline, eventually, ...more }, { folder });
};

test('a shared file in `eventually` runs at the end, and all its failures are reported', async () => {
  (await playEnd(limits({}))).expectPassed();
  const { failure } = await playEnd(limits({ first: '/b', second: '/c' }));
  expect(failure).toMatchObject({ step: 'end', otherFailures: [{ at: { line: 5 } }] });
});

test('a loop over a selector in `eventually` checks each matching host', async () => {
  const loop = { each: { h: 'some' }, steps: [{ expect: { file: '/a', host: 'h' } }] };
  (await playEnd(loop, { let: { some: ['m1'] } })).expectPassed();
  (await playEnd(loop, { let: { some: ['m1', 'm2'] } })).expectFailed('expectation');
});

test.each([
  [{ ...file('/b'), name: 'known' }, { by: 'known' }],
  [{ name: 'known', not: file('/a') }, { by: 'known' }],
  [
    { expect: file('/b'), within: '1s', as: 'known' },
    { by: 'expectation', at: 'known' },
  ],
  [{ goal: 'known', holds: file('/b') }, { by: 'known' }],
  [limits({ first: '/b' }), { by: 'first' }],
  [limits({ first: '/b', second: '/c' }), { by: 'limits' }],
])('the expected failure %j does not hide other checks', async (known, fails) => {
  const alone = await playEnd([known, file('/a')], { fails });
  expect(alone.result).toMatchObject({ passed: true, expectedFailure: { step: 'end' } });
  expect((await playEnd([known, file('/lost')], { fails })).failure?.actual).toContain('/lost');
  expect((await playEnd([file('/lost'), known], { fails })).failure?.actual).toContain('/lost');
});

test('an expected failure must occur, and hides neither the rest of its file nor `sometimes`', async () => {
  const fails = { by: 'first' };
  expect((await playEnd(limits({}), { fails })).failure?.message).toContain('nothing failed');
  const both = await playEnd(limits({ first: '/b', second: '/c' }), { fails });
  expect(both.failure?.at.line).toBe(5);
  const unseen = await playEnd(limits({ first: '/b' }), { fails, sometimes: file('/never') });
  expect(unseen.failure?.message).toContain('the check never passed');
});

test('an expected failure does not hide a later invariant violation', async () => {
  const end = `eventually: [{ name: known, expect: ${LIT} }, { host: m1, run: turn burning }]`;
  const verdict = await verdictOf(['{ host: m1, run: turn off }'], `${end}\nfails: { by: known }`);
  expect(verdict).toContain('lamp/safe');
});

test('`by: expectation` gets a note for each additional failed check', async () => {
  const notesOf = async (path: string) =>
    (await playEnd([file('/b'), file(path)], { fails: { by: 'expectation' } })).result.vacuous;
  expect(await notesOf('/a')).toEqual([]);
  expect(await notesOf('/lost')).toMatchObject([{ code: 'check/hidden-failure' }]);
});

test.each([
  { fault: 'power-off', host: 'm1' },
  { steps: [{ wait: '1s' }], always: file('/a') },
  { expect: file('/a'), within: '1s', since: 'made' },
  { each: { h: 'each sshd' }, batch: 2, steps: [{ expect: file('/a') }] },
])('%j is rejected in `eventually`', async (step) => {
  await expect(playEnd({ steps: [step] })).rejects.toThrow('cannot be used with `eventually`');
});

test("running up to a final check's line selects the whole scenario", async () => {
  const scenario = await scenarioOf('  - wait: 1s\neventually: { file: /a, host: m1 }\nseed: 2');
  expect(truncateAtLine(scenario, 6)).toEqual({ scenario, cut: undefined });
  expect(() => truncateAtLine(scenario, 7)).toThrow();
});

test('a saved real outcome is out of date when a step inside `eventually` changes', async () => {
  const fingerprintOf = async (path: string) =>
    scenarioFingerprint(
      await scenarioOf(
        `  - wait: 1s\neventually: { steps: [{ expect: { file: ${path}, host: m1 } }] }`,
      ),
    );
  expect(await fingerprintOf('/a')).not.toBe(await fingerprintOf('/b'));
});

test("the report's heading names the final check that failed unexpectedly", async () => {
  const named = ['/a', '/known', '/lost'].map((name) => ({ name, ...file(name) }));
  const run = await playEnd(named, { fails: { by: '/known' } });
  expect(() => run.expectPassed()).toThrow('inline > /lost');
});

test('an `eventually` that only waits does not count as a check', async () => {
  const timeline = [{ fault: 'power-off', host: 'm2' }];
  const playStrict = (...steps: object[]) =>
    playAsFile({ cluster: { hosts: ['m1', 'm2'] }, timeline, eventually: { steps } });
  (await playStrict({ wait: '1s' })).expectFailed('check/no-checks');
  (await playStrict({ wait: '1s' }, { expect: file('/etc/hosts') })).expectPassed();
});
