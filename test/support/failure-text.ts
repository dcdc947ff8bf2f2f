/** For tests that only ask whether and why a scenario fails. */

import { play } from './play.ts';

/** The message, the finding and the hint of the scenario's failure. Undefined if it passes. */
export async function failureText(scenario: string): Promise<string | undefined> {
  const { failure } = (await play(scenario, { executor: 'inline' })).result;
  return failure && [failure.message, failure.actual, failure.hint].join('\n');
}
