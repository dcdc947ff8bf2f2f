/** The `within` time limit. It counts from the start of the step, or from the step that `since` names. */

import { msg, type Text } from '../../../errors/message.ts';
import { formatSeconds } from '../../../kernel/time.ts';
import { formatDuration } from '../../../plugin/duration.ts';
import type { Step } from '../../model.ts';
import { StepFailure } from '../outcome.ts';
import type { BoundNames } from '../view/names.ts';
import type { RunningStep } from './step-context.ts';

export function timeLimitStart(running: RunningStep<'run' | 'type' | 'expect' | 'wait'>): number {
  const { within } = running.step;
  if (within?.since === undefined) return running.context.timeline.now;
  const since = running.scope.names.timeOf(within.since);
  if (since === undefined)
    throw new StepFailure(msg`[not-ended-yet] \`${within.since}\` has not ended yet`);
  return since;
}

/** Formats the time limit of a failed step, such as "within 1s..6s since `stop` (at 81.204 s)". */
export function describeTimeLimit(step: Step, names: BoundNames): Text | undefined {
  if ('throughout' in step && step.throughout !== undefined) {
    return msg`[throughout] for ${formatDuration(step.throughout)}`;
  }
  const within = 'within' in step ? step.within : undefined;
  if (!within) return undefined;
  const { min, max, since } = within;
  const range = min === 0 ? formatDuration(max) : `${formatDuration(min)}..${formatDuration(max)}`;
  if (since === undefined) return msg`[within] within ${range}`;
  const from = names.timeOf(since);
  const when = from === undefined ? '' : msg`[at-time]  (at ${formatSeconds(from)})`;
  return msg`[within-since] within ${range} since \`${since}\`${when}`;
}
