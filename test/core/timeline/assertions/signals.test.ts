/** What checks conclude from a lamp that is on, off, hidden or doubtful over time, and what their failures say. */

import { describe, expect, test } from 'vitest';
import { failureOf, LIT, resultOf, turning, verdictOf } from '../lamp.ts';

const OTHER = '{ lamp/lit: m2 }';
const NOTED = 'passed check/some-hosts';
const WAIT = '{ wait: 2500ms }';

describe('`expect`', () => {
  test.each([
    ['one', LIT, 'passed'],
    ['zero', `{ not: ${LIT} }`, 'passed'],
    ['hidden', `{ not: ${LIT} }`, 'the check failed'],
    ['on', `{ all: [${LIT}, ${OTHER}] }`, 'the check failed'],
    ['dim', LIT, NOTED],
    ['dim', `{ any: [${OTHER}, { all: [${LIT}] }] }`, NOTED],
    ['dim', `{ any: [${LIT}, { not: ${OTHER} }] }`, 'passed'],
    ['dark', `{ not: ${LIT} }`, NOTED],
  ])('`expect` evaluates a lamp that is %s with %s', async (state, check, verdict) => {
    expect(await verdictOf([`{ host: m1, run: turn ${state} }`, `{ expect: ${check} }`])).toBe(
      verdict,
    );
  });

  test.each([
    ['off off on', 'within: 1s', 'the check failed to become true within 1 s'],
    ['off on', 'within: 2s..3s', 'the check passed too early: after 1 s, but the minimum is 2 s'],
    ['on on off', 'for: 3s', 'the check failed after holding for only 2 s'],
    ['off on off on', 'within: 4s, for: 2s', 'passed'],
    ['hidden hidden on', 'within: 1s..3s', 'passed check/unknown'],
    ['on dim on', 'for: 2s', NOTED],
    ['dark on', 'within: 2s', 'passed'],
  ])('`expect` evaluates a lamp that is %s over the window %s', async (states, limits, verdict) => {
    const steps = [turning(states), '{ wait: 10ms }', `{ expect: ${LIT}, ${limits} }`];
    expect(await verdictOf(steps)).toBe(verdict);
  });

  test.each([
    ['off off on', '1s', 'the check passed too late: after 2 s, but the limit is 1 s'],
    ['off on off', '2s', 'passed'],
    ['off on dim', '2s', 'passed'],
    ['off dim on', '2s', NOTED],
  ])(
    '`expect` with `since` evaluates a lamp that was %s earlier, within %s',
    async (states, limit, verdict) => {
      const late = `{ expect: ${LIT}, within: ${limit}, since: start }`;
      expect(await verdictOf([turning(states), WAIT, late])).toBe(verdict);
    },
  );

  test.each([
    ['on off off on', 'passed'],
    ['on off on', 'the check passed too early: after 2 s'],
    ['on on on off on', 'the check passed too early: after 0 s'],
    ['on hidden hidden on', 'the check passed too early: after 0 s'],
    ['on off', 'the check failed to become true within 5 s'],
  ])('`expect` with a range evaluates a lamp that was already on: %s', async (states, verdict) => {
    const late = `{ expect: ${LIT}, within: 2500ms..5s, since: start }`;
    const steps = ['{ host: m1, run: turn on }', turning(states), '{ wait: 1500ms }', late];
    expect(await verdictOf(steps)).toMatch(verdict);
  });

  test('an `expect` that held only before its step began waits until it holds again', async () => {
    const { steps } = await resultOf([
      turning('off on off on'),
      WAIT,
      `{ expect: ${LIT}, within: 9s, since: start }`,
    ]);
    expect(steps.at(-1)!.heldAfterMs).toBeCloseTo(1_000, -2);
    expect(steps.at(-1)!.endMs - steps[0]!.endMs).toBeCloseTo(3_000, -2);
  });

  test('a failed `expect` reports the observed value, the number of evaluations, the failed check and the reason', async () => {
    const step = `expect:\n      - { not: ${OTHER} }\n      - ${LIT}\n    within: 2s`;
    const failure = await failureOf([turning('hidden off'), step]);
    expect(failure).toMatchObject({
      at: { line: 5 },
      expected: 'not: lamp/lit: m2\nlamp/lit: m1',
      actual: 'off',
      looks: { how: 'looked', same: false },
      violations: [{ role: 'Lamp' }],
      hint: undefined,
    });
    expect(JSON.stringify(failure?.causes[0])).toContain('turns the lamp off');
  });

  test('a failed `any` shows every observed value, and no evaluation count without `within`', async () => {
    const steps = ['{ host: m1, run: turn hidden }', `{ expect: { any: [${LIT}, ${OTHER}] } }`];
    expect(await failureOf(steps)).toMatchObject({ actual: 'hidden; off', looks: undefined });
  });

  test.each([
    ['on', true],
    ['off on', false],
  ])(
    'an `expect` that holds too early, for a lamp that is %s, suggests `for`: %s',
    async (states, isAdvised) => {
      const failure = await failureOf([
        turning(states),
        '{ wait: 10ms }',
        `{ expect: ${LIT}, within: 2s..3s }`,
      ]);
      expect(failure!.hint?.includes('add `for`') ?? false).toBe(isAdvised);
    },
  );

  test('`expect` reports a check that throws, even before its step has begun', async () => {
    for (const wait of ['{ wait: 1ms }', WAIT]) {
      const steps = [turning('off broken'), wait, `{ expect: ${LIT}, within: 5s, since: start }`];
      expect(await verdictOf(steps)).toContain('the check is broken');
    }
  });

  test('`expect` binds its captures', async () => {
    const capture = '{ expect: { event: lamp/turned, to: <... as state> } }';
    const echo = `{ host: m1, run: "echo \${{ state }}", expect: dim }`;
    expect(await verdictOf(['{ host: m1, run: turn dim }', capture, echo])).toBe('passed');
  });
});

describe('checks with `since`', () => {
  const late = (check: string) => `{ expect: ${check}, within: 2s, since: start }`;

  test.each([
    ['in a later group', [WAIT, `{ steps: [${late(LIT)}] }`]],
    ['in a branch', [WAIT, `{ parallel: [${late(LIT)}] }`]],
    ['with a name that is bound in time', ['{ let: { a: m1 } }', WAIT, late('{ lamp/lit: a }')]],
    ['with a name that a group binds', ['{ steps: [{ let: { b: m2 } }] }', WAIT, late(LIT)]],
  ])('a check with `since` is recorded %s', async (_, steps) => {
    expect(await verdictOf([turning('off on off'), ...steps])).toBe('passed');
  });

  test.each(['{ lamp/lit: a }', `{ file: "/\${{ a.host }}", host: m1, exists: false }`])(
    'a check with `since` is not observed before the name in %s is bound',
    async (check) => {
      const failure = await failureOf([turning('on'), WAIT, '{ let: { a: m1 } }', late(check)]);
      expect(failure?.message).toMatch(/^the check was not observed for the first 2\.5/);
      expect(failure?.hint).toContain('Bind them earlier');
    },
  );
});

describe('`always`, `never` and `sometimes`', () => {
  const during = (states: string, rule: string) => [
    turning(states),
    '{ wait: 10ms }',
    `{ steps: [${WAIT}], ${rule}: ${LIT} }`,
  ];

  test.each([
    ['always', 'on hidden on', 'passed check/unknown'],
    ['always', 'on dim on', NOTED],
    [
      'always',
      'on hidden',
      'from 1 s until the end, this check could not be evaluated: lamp/lit: m1',
    ],
    ['never', 'off dark', NOTED],
    ['never', 'hidden', 'from 0 s until the end, this check could not be evaluated: lamp/lit: m1'],
  ])('`%s` evaluates a lamp that is %s', async (rule, states, verdict) => {
    expect(await verdictOf(during(states, rule))).toBe(verdict);
  });

  test.each([
    ['always', 'on off on', 'an `always` check became false: lamp/lit: m1', 'off'],
    ['never', 'off on off', 'a `never` check became true: lamp/lit: m1', 'on'],
  ])('`%s` ends the run at the event that violates it', async (kind, states, message, actual) => {
    const failure = await failureOf(during(states, kind));
    expect(failure).toMatchObject({
      kind,
      message,
      actual,
      expected: `${kind} lamp/lit: m1`,
      at: { line: 4 },
    });
    expect(failure!.atMs).toBeLessThan(2_000);
    expect(JSON.stringify(failure!.causes[0])).toContain(`turns the lamp ${actual}`);
  });

  test('a note reports which check was unknown, and for how long', async () => {
    const { vacuous } = await resultOf(during('off hidden off', 'never'));
    const why = 'the check could not be evaluated for 1 s';
    expect(vacuous).toMatchObject([{ check: 'never: lamp/lit: m1', at: { line: 4 }, why }]);
  });

  test("a group's checks stop being watched when the group ends", async () => {
    expect(await verdictOf([...during('on on on off', 'always'), WAIT])).toBe('passed');
  });

  test('a check that throws ends the run with its error', async () => {
    expect(await verdictOf(during('on broken', 'always'))).toBe(
      'the timeline threw Error: the check is broken',
    );
  });

  test.each([
    ['off dim on', NOTED],
    ['off on dim', 'passed'],
  ])(
    '`sometimes` uses the first time that it holds, for a lamp that is %s',
    async (states, verdict) => {
      expect(await verdictOf([turning(states), WAIT], `sometimes: ${LIT}`)).toBe(verdict);
    },
  );

  test('`sometimes` reports when each check held, or its last observed value', async () => {
    const more = `sometimes: [${LIT}, ${OTHER}]\nnever: ${OTHER}`;
    const { sightings, failure, steps } = await resultOf([turning('off on off'), WAIT], more);
    expect(sightings).toMatchObject([{ saw: 'on' }, { saw: 'off', seenMs: undefined }]);
    expect(sightings[0]!.seenMs! - steps[0]!.endMs).toBeCloseTo(1_000, -2);
    expect(failure).toMatchObject({
      kind: 'sometimes',
      expected: 'once: lamp/lit: m2',
      actual: 'off',
      exit: 1,
    });
  });
});

describe('`whenever`', () => {
  const rule = (when: string, then: string) =>
    `whenever: { when: ${when}, then: ${then}, within: 1500ms }`;
  const turned = (to: string) => `{ event: lamp/turned, to: ${to} }`;

  test.each([
    ['on off on off', LIT, turned('off'), 'passed'],
    ['hidden on off', LIT, turned('off'), 'passed check/unknown'],
    ['dim off', LIT, turned('off'), NOTED],
    ['off dim', turned('off'), LIT, NOTED],
    [
      'on on off',
      LIT,
      turned('off'),
      '`lamp/lit: m1` became true at 0 s, and then: the check failed to become true within 1.5 s',
    ],
    [
      'off on off off',
      turned('off'),
      LIT,
      '`event: lamp/turned, to: off` became true at 2 s, and then: the check failed to become true within 1.5 s',
    ],
  ])(
    '`whenever` evaluates a lamp that is %s, with `when` %s and `then` %s',
    async (states, when, then, verdict) => {
      expect(await verdictOf([turning(states), '{ wait: 3500ms }'], rule(when, then))).toBe(
        verdict,
      );
    },
  );

  test('a failed `whenever` reports which `then` is missing, and why', async () => {
    const more = `whenever:\n  when: ${turned('hidden')}\n  then:\n    - { not: ${OTHER} }\n    - ${LIT}\n  within: 2s`;
    const failure = await failureOf([turning('hidden off'), '{ wait: 10ms }'], more);
    expect(failure).toMatchObject({
      kind: 'whenever',
      at: { line: 8 },
      expected: 'not: lamp/lit: m2\nlamp/lit: m1',
      actual: 'off',
      violations: [{ role: 'Lamp' }],
    });
  });

  test.each([
    [LIT, OTHER],
    [turned('off'), LIT],
  ])('`whenever` fails if a check throws, with `when` %s and `then` %s', async (when, then) => {
    expect(await failureOf([turning('off broken'), WAIT], rule(when, then))).toMatchObject({
      kind: 'machine/program-threw',
      message: 'the timeline threw Error: the check is broken',
      exit: 3,
      atMs: expect.toSatisfy((ms: number) => ms < 2_000),
    });
  });
});

test('a violated invariant reports its condition and what happened, unless it is disabled', async () => {
  const steps = ['{ host: m1, run: turn burning }'];
  expect(await failureOf(steps)).toMatchObject({
    kind: 'invariant',
    by: 'lamp/safe',
    message: 'lamp/safe: that of m1 does',
    expected: 'no lamp burns',
    actual: 'that of m1 does',
  });
  expect(await verdictOf(steps, 'without: { invariant: lamp/safe, because: a test }')).toBe(
    'passed',
  );
});

test('`eventually` is checked after the timeline, in its own terminal', async () => {
  const goals = `eventually: [{ host: m1, run: pwd, expect: /root }, ${LIT}]`;
  const { failure, steps } = await resultOf(['{ host: m1, run: cd /tmp }'], goals);
  expect(failure).toMatchObject({ step: 'end', expected: 'lamp/lit: m1' });
  expect(steps.slice(1)).toMatchObject([
    { path: 'end', passed: true, setup: false, byHand: false },
    { path: 'end', passed: false },
  ]);
});
