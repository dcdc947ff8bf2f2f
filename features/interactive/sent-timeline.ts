/** Turns the steps that were sent to a served cluster into a timeline with the same timing. */

import { maxBy } from '../../core/base/util/lists.ts';
import { formatDuration } from '../../core/plugin/values/duration.ts';
import type { PassedStep } from '../live/control/step-queue.ts';
import { type TypedStepData, toPlain } from './shell/plain-step.ts';

/** A shorter gap is only the time that the next request took. */
const RESOLUTION_MS = 100;

/** A gap between steps becomes a `wait`, and steps that overlapped become the branches of `parallel`. */
export function timelineOf(passed: readonly PassedStep[]): TypedStepData[] {
  const groups = groupOverlapping(passed);
  return groups.flatMap((group, at) => {
    const gapMs = at === 0 ? 0 : group[0]!.startMs - endMsOf(groups[at - 1]!);
    return [...waitFor(gapMs), group.length === 1 ? plainStepOf(group[0]!) : parallelOf(group)];
  });
}

function groupOverlapping(passed: readonly PassedStep[]): PassedStep[][] {
  const groups: PassedStep[][] = [];
  let endMs = -Infinity;
  for (const step of passed.toSorted((a, b) => a.startMs - b.startMs)) {
    if (step.startMs >= endMs) groups.push([]);
    groups.at(-1)!.push(step);
    endMs = Math.max(endMs, step.endMs);
  }
  return groups;
}

/**
 * Steps that followed each other stay in one branch, since a name that a branch binds is unknown in the others: a fault
 * and its `heal` may both lie within one long check.
 */
function parallelOf(group: readonly PassedStep[]): TypedStepData {
  const branches: { steps: TypedStepData[]; endMs: number }[] = [];
  for (const step of group) {
    const free = branches.filter(({ endMs }) => endMs <= step.startMs);
    const branch = maxBy(free, ({ endMs }) => endMs) ?? { steps: [], endMs: group[0]!.startMs };
    if (free.length === 0) branches.push(branch);

    branch.steps.push(...waitFor(step.startMs - branch.endMs), plainStepOf(step));
    branch.endMs = step.endMs;
  }
  return { parallel: branches.map(({ steps }) => (steps.length === 1 ? steps[0]! : { steps })) };
}

function waitFor(gapMs: number): TypedStepData[] {
  const roundedMs = Math.round(gapMs / RESOLUTION_MS) * RESOLUTION_MS;
  return roundedMs > 0 ? [{ wait: formatDuration(roundedMs * 1_000) }] : [];
}

function plainStepOf({ node }: PassedStep): TypedStepData {
  return toPlain(node) as TypedStepData;
}

function endMsOf(group: readonly PassedStep[]): number {
  return maxBy(group, ({ endMs }) => endMs)!.endMs;
}
