/** Finds out whether a check that came right after a fault has passed wrongly, by watching it for longer in a second run. */

import { allSteps, type ScenarioModel, type Step } from '../../scenario/model.ts';
import type { ScenarioResult, VacuousCheck } from '../../scenario/result.ts';
import { noteKey } from '../../scenario/strict.ts';

/** Longer than the slowest usual reaction to a fault: a master that gives up a silent worker. */
const WATCH_US = 16 * 60 * 1_000_000;

/** Lets the note `check/too-soon` only inform if the scenario also passes with a long `for` on that check. */
export async function withEarlyCheckVerified(
  result: ScenarioResult,
  scenario: ScenarioModel,
  run: (longer: ScenarioModel) => Promise<{ readonly result: ScenarioResult }>,
): Promise<ScenarioResult> {
  if (!result.passed) return result;
  const vacuous: VacuousCheck[] = [];
  for (const note of result.vacuous) {
    const staysTrue =
      note.code === 'check/too-soon' && (await run(withLongWatch(scenario, note))).result.passed;
    vacuous.push(staysTrue ? { ...note, isMinor: true } : note);
  }
  return { ...result, vacuous };
}

/** Leaves out the steps after the noted check, since they were not meant to run so late. */
function withLongWatch(scenario: ScenarioModel, note: VacuousCheck): ScenarioModel {
  const { cluster, timeline } = scenario;
  const all = allSteps(timeline);
  const isNoted = ({ at }: Step) => noteKey({ ...note, at }) === noteKey(note);
  const later = all.slice(all.findLastIndex(isNoted) + 1);
  const watched = (steps: readonly Step[]): Step[] =>
    steps.flatMap((step): Step | Step[] => {
      if ('steps' in step) return { ...step, steps: watched(step.steps) };
      if (later.includes(step)) return [];
      return step.verb === 'expect' && isNoted(step) ? { ...step, throughout: WATCH_US } : step;
    });
  const limits = {
    ...cluster.limits,
    time: cluster.limits.time + all.filter(isNoted).length * WATCH_US,
  };
  return { ...scenario, cluster: { ...cluster, limits }, timeline: watched(timeline) };
}
