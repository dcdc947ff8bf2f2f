/** Finds out whether a check that came right after a fault has passed wrongly, by watching it for longer in a replay. */

import type { ScenarioResult, VacuousCheck } from '../../scenario/result.ts';
import type { Replayer } from '../replay/replay.ts';

/** Longer than the slowest usual reaction to a fault: a master that gives up a silent worker. */
const WATCH_US = 16 * 60 * 1_000_000;

/** Lets the note `check/too-soon` only inform if the scenario also passes with a long `for` on that check. */
export async function withEarlyCheckVerified(
  result: ScenarioResult,
  replay: Replayer,
): Promise<ScenarioResult> {
  if (!result.passed) return result;
  const staysTrue = async ({ code, at }: VacuousCheck) =>
    code === 'check/too-soon' &&
    at !== undefined &&
    (await replay({ until: at, next: 'watch', forUs: WATCH_US })).passed;
  const vacuous: VacuousCheck[] = [];
  for (const note of result.vacuous)
    vacuous.push((await staysTrue(note)) ? { ...note, isMinor: true } : note);
  return { ...result, vacuous };
}
