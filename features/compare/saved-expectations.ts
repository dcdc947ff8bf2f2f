/**
 * Editing a step's expected output or time limit does not make a saved outcome stale. But the real run never
 * tested the new expectation, and the comparison masks numbers and ignores how long commands take.
 *
 * So an outcome also stores its expectations, and those that have changed since are reported as unconfirmed.
 */

import { fingerprint } from '../../core/scenario/fingerprint/fingerprint.ts';
import { portable } from '../../core/scenario/fingerprint/inputs.ts';
import type { ScenarioModel, Step } from '../../core/scenario/model.ts';
import { isPluginSpan } from '../../core/scenario/plugin-span.ts';
import type { Whenever } from '../../core/scenario/step-parts.ts';
import type { ComparedOutcome } from './outcome.ts';
import { listUnconfirmed, type UnconfirmedCheck, unskippedSteps } from './unconfirmed.ts';

export interface SavedExpectation {
  /** Covers the expected exit code, output and duration, and when the time limit starts. */
  readonly hash: string;
  /** The bounds of `within`. */
  readonly minUs?: number | undefined;
  readonly maxUs?: number | undefined;
}

export function expectationsOf(scenario: ScenarioModel): SavedExpectation[] {
  return partsOf(scenario).map(expectationOf);
}

/** @param saved from a scenario with the same fingerprint, and therefore the same steps */
export function changedExpectations(
  scenario: ScenarioModel,
  saved: readonly SavedExpectation[],
  { failure }: ComparedOutcome,
): UnconfirmedCheck[] {
  const changed = partsOf(scenario).filter((part, at) => {
    const [before, now] = [saved[at], expectationOf(part)];
    if (!before || !implies(before, now)) return true;
    // A run that failed might have passed with a wider limit.
    return failure !== undefined && !implies(now, before);
  });
  return listUnconfirmed(changed);
}

/** A run that met a time limit also meets a wider one. */
function implies(saved: SavedExpectation, current: SavedExpectation): boolean {
  if (saved.hash !== current.hash) return false;
  const { minUs = 0, maxUs = 0 } = current;
  return minUs <= (saved.minUs ?? 0) && maxUs >= (saved.maxUs ?? 0);
}

/** Saved expectations are matched to these parts by position, so their order must not change. */
function partsOf(scenario: ScenarioModel): (Step | Whenever)[] {
  const ownSetup = scenario.setup.filter(({ at }) => !isPluginSpan(at));
  const steps = unskippedSteps({ ...scenario, timeline: [...ownSetup, ...scenario.timeline] });
  const parts = steps.flatMap<Step | Whenever>((step) =>
    step.verb === 'steps' ? (step.whenever ?? []) : step,
  );
  return [...parts, ...(scenario.whenever ?? [])];
}

function expectationOf(part: Step | Whenever): SavedExpectation {
  const within = 'within' in part ? part.within : undefined;
  const expected = {
    result: 'result' in part ? part.result : undefined,
    outputs: 'commands' in part ? part.commands.map(({ output }) => output) : undefined,
    within: within && { since: 'since' in within ? within.since : undefined },
  };
  return { hash: fingerprint(expected, portable), minUs: within?.min, maxUs: within?.max };
}
