/** Runs the case of every option against one kind of program. */

import { describe, expect, test } from 'vitest';
import { builtInRegistry } from '../../../support/built-in.ts';
import { play } from '../../../support/play.ts';
import type { Case, Plain } from './case.ts';
import { testCommonKeys } from './common-keys.ts';
import { grammarOptions } from './grammar.ts';
import { type SubjectName, setUp } from './subjects.ts';

interface Outcome {
  readonly verdict: 'passed' | 'failed' | 'rejected';
  /** Whether the scenario is invalid, or has failed at the step with the option. */
  readonly isStepRefused: boolean;
  readonly strictNotes: readonly unknown[];
  readonly report: string;
}

export async function testOptionsOn(subject: SubjectName): Promise<void> {
  const options = grammarOptions(await builtInRegistry());
  describe(`against a ${subject}`, () => {
    for (const { owner, option, found } of options) {
      if (!found) continue;
      test(`\`${option}\` of \`${owner}\` has an effect, or is rejected`, () =>
        tryCase(subject, option, found.for?.[subject] ?? found));
    }
    testCommonKeys(subject);
  });
}

async function tryCase(subject: SubjectName, option: string, tried: Case): Promise<void> {
  const path = option.split('.');
  expect(tried.step).toHaveProperty(path);
  const written = await outcomeOf(subject, tried, [tried.step]);
  if (tried.rejectedFor?.includes(subject))
    return expect(written.isStepRefused, written.report).toBe(true);
  if (tried.isNotedAs) return expect(written.strictNotes).toContain(tried.isNotedAs);
  const otherSteps = tried.withoutStep ? [] : [withValue(tried.step, path, tried.otherwise)];
  const other = await outcomeOf(subject, tried, otherSteps);
  const [lenient, strict] = tried.isStricter ? [other, written] : [written, other];
  expect(lenient.verdict, lenient.report).toBe('passed');
  expect(strict.verdict, strict.report).toBe('failed');
}

function withValue(step: Plain, [key, ...rest]: readonly string[], value: unknown): Plain {
  return { ...step, [key!]: rest.length > 0 ? withValue(step[key!] as Plain, rest, value) : value };
}

async function outcomeOf(
  subject: SubjectName,
  { before = [], after = [], needs = {}, failsByNote }: Case,
  steps: readonly Plain[],
): Promise<Outcome> {
  const { cluster, options } = setUp(subject, needs);
  try {
    const run = await play({ cluster, timeline: [...before, ...steps, ...after] }, options);
    const { passed, vacuous, failure } = run.result;
    const strictNotes = vacuous.flatMap(({ code, effect }) =>
      code && effect !== 'informs' ? code : [],
    );
    const verdict = passed && !strictNotes.includes(failsByNote as never) ? 'passed' : 'failed';
    const isStepRefused = failure?.step === `${before.length + 1}`;
    return { verdict, isStepRefused, strictNotes, report: run.report() };
  } catch (error) {
    if ((error as Error).name !== 'WrongScenario') throw error;
    return {
      verdict: 'rejected',
      isStepRefused: true,
      strictNotes: [],
      report: (error as Error).message,
    };
  }
}
