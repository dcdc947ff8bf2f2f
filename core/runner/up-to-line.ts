/**
 * `file.yaml:42`: truncates a scenario after the step at that line. A line between two steps selects
 * the earlier step, and the heading of a group selects the whole group.
 */

import { QuorateError } from '../base/errors/quorate-error.ts';
import { allSteps, type ScenarioModel, type Step } from '../scenario/model.ts';
import type { Truncation } from './planned-run.ts';

export interface TruncatedScenario {
  readonly scenario: ScenarioModel;
  /** Undefined if the line selects the last step, so nothing was removed. */
  readonly cut: Truncation | undefined;
}

/** @throws QuorateError command-line/line-outside */
export function truncateAtLine(scenario: ScenarioModel, line: number): TruncatedScenario {
  const { first, last } = scenario.timelineLines;
  const { file } = scenario;
  if (isFinalCheck(scenario, line)) return { scenario, cut: undefined };
  if (line < first || line > last) {
    throw new QuorateError('command-line/line-outside', { file, line, first, last });
  }

  const path = stepAt(scenario, line);
  const timeline = stepsUpTo(scenario.timeline, path);
  const notPlayed = countSteps(scenario.timeline) - countSteps(timeline);
  if (notPlayed === 0) return { scenario, cut: undefined };

  // Drop the end-of-run checks, since they assume that the whole timeline ran.
  const truncated = { ...scenario, timeline, eventually: [], sometimes: [], fails: undefined };
  return { scenario: truncated, cut: { line, notPlayed } };
}

/** A check of `eventually` needs the whole timeline. */
function isFinalCheck({ file, eventually }: ScenarioModel, line: number): boolean {
  return allSteps(eventually.flatMap(({ steps }) => steps)).some(
    ({ at, firstLine = at.line }) => at.file === file && firstLine <= line && line <= at.line,
  );
}

/** Returns the index path of the last step that begins at or before the line. */
function stepAt({ file, timeline }: ScenarioModel, line: number): readonly number[] {
  let path: readonly number[] = [timeline.length - 1];
  let nearestLine = 0;
  const search = (steps: readonly Step[], parentPath: readonly number[]) => {
    for (const [at, step] of steps.entries()) {
      const startLine = step.firstLine ?? step.at.line;
      // Steps included from another file have no line in this file.
      if (step.at.file === file && startLine <= line && startLine >= nearestLine) {
        nearestLine = startLine;
        path = [...parentPath, at];
      }
      if (step.verb === 'steps') search(step.steps, [...parentPath, at]);
    }
  };

  search(timeline, []);
  return path;
}

function stepsUpTo(steps: readonly Step[], [at, ...innerPath]: readonly number[]): readonly Step[] {
  if (at === undefined) return steps;
  const before = steps.slice(0, at);
  const step = steps[at];
  if (!step) return before;
  // A loop over a selector is kept whole, because only the run can tell which round is the last.
  if (step.verb !== 'steps' || step.over) return [...before, step];
  return [...before, { ...step, steps: stepsUpTo(step.steps, innerPath) }];
}

/** Counts the leaf steps, descending into groups. */
function countSteps(steps: readonly Step[]): number {
  return steps.reduce((sum, step) => sum + ('steps' in step ? countSteps(step.steps) : 1), 0);
}
