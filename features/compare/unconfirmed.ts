/** Checks that a saved outcome cannot vouch for. */

import { uniqueBy } from '../../core/base/util/lists.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import { allSteps, type ScenarioModel, type Step } from '../../core/scenario/model.ts';
import type { Titled } from '../../core/scenario/step-parts.ts';
import { writtenText } from '../apache/support/left-out.ts';

/** A check that the real run may not have made. */
export interface UnconfirmedCheck {
  /** The check as the file has it. */
  readonly check: string;
  readonly line: number;
}

/** Lists each check once, even if a loop repeats it. */
export function listUnconfirmed(parts: readonly (Titled & { at: Span })[]): UnconfirmedCheck[] {
  return uniqueBy(parts, ({ at }) => `${at.file}:${at.line}:${at.column}`)
    .map((part) => ({ check: writtenText(part), line: part.at.line }))
    .sort((a, b) => a.line - b.line);
}

/** The steps of the timeline and of `eventually`, at any depth. */
export function unskippedSteps({ timeline, eventually }: ScenarioModel): Step[] {
  const steps = allSteps([...timeline, ...eventually.flatMap((goal) => goal.steps)]);
  const skipped = new Set(allSteps(steps.filter(({ skip }) => skip !== undefined)));
  return steps.filter((step) => !skipped.has(step));
}
