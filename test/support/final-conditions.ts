/** Makes a run fail after its last step, in order to read the conditions of that moment. */

import { expect } from 'vitest';
import { play } from './play.ts';

const LAST_STEP = { name: 'the last step', host: 'm1', run: 'false' };

/** One line for each condition whose code matches, and for each reader that has thrown. */
export async function finalConditions(
  codes: RegExp,
  cluster: object,
  steps: readonly object[],
  more: object = {},
): Promise<string[]> {
  const timeline = [...steps, LAST_STEP];
  const { result } = await play({ cluster, ...more, timeline }, { executor: 'inline' });
  expect(JSON.stringify(result.steps.at(-1))).toContain(LAST_STEP.name);
  return (result.failure?.conditions ?? [])
    .filter(({ code }) => codes.test(code) || code === 'process/unreadable-condition')
    .map(
      ({ code, role, host, subject = `${role} on ${host}`, message }) =>
        `${code}: ${subject} ${message}`,
    );
}
