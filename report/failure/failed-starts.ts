/** Detects scenarios whose cluster failed to start for the same reason, so that the failure is printed only once. */

import type { Failure } from '../../core/result/failure.ts';
import { errorInOutput } from '../diagnosis/errors/error-text.ts';
import type { ScenarioReport } from '../reporter.ts';

export class FailedStarts {
  private readonly firstByReason = new Map<string, ScenarioReport>();

  /** Returns the earlier scenario whose cluster failed to start for the same reason, if there is one. */
  earlierLike(scenario: ScenarioReport): ScenarioReport | undefined {
    const { failure, steps, file, name } = scenario;
    if (!failure || !steps.some(({ setup, passed }) => setup && !passed)) return undefined;

    const earliest = this.firstByReason.getOrInsertComputed(reasonKey(failure), () => scenario);
    return earliest.file === file && earliest.name === name ? undefined : earliest;
  }
}

function reasonKey({ message, actual = '', daemons, causes }: Failure): string {
  const error = errorInOutput(actual, 0)?.message ?? actual;
  return JSON.stringify([message, error, daemons?.broken, causes.at(-1)?.place]);
}
