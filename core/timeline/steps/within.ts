/** The `within` time limit. It counts from the start of the step, or from the step that `since` names. */

import { concat, msg, type Text } from '../../base/errors/message.ts';
import { formatDuration } from '../../plugin/values/duration.ts';
import type { Step } from '../../scenario/model.ts';
import type { TimeLimit } from '../../scenario/step-parts.ts';
import { formatSeconds } from '../../simulator/kernel/time.ts';
import { StepFailure } from '../failure-draft.ts';
import type { StepOutcome } from '../outcome.ts';
import { type Window, windowFrom } from '../temporal/within.ts';
import type { BoundNames } from '../view/names.ts';
import type { RunningStep } from './step-context.ts';

type TimedStep = RunningStep<'run' | 'type' | 'expect' | 'wait'>;

/** Returns the time that the step's `since` names, if it has one. @throws StepFailure */
export function sinceTime({ step, scope }: TimedStep): number | undefined {
  const name = step.within?.since;
  if (name === undefined) return undefined;
  const since = scope.names.timeOf(name);
  if (since === undefined)
    throw new StepFailure(msg`[not-ended-yet] \`${name}\` has not ended yet`);
  return since;
}

/** If `since` names a fault that still waits for its trigger, waits for that, as long as `within` at most. */
export function untilSinceStrikes({
  context,
  step,
  scope,
}: RunningStep): Promise<unknown> | undefined {
  const limit = 'within' in step ? step.within : undefined;
  if (!limit) return undefined;

  const fault = limit.since === undefined ? undefined : scope.names.handle(limit.since);
  const isArmed = [...context.armed.values()].some(({ handle }) => handle === fault);
  if (!isArmed) return undefined;
  return context.timeline.until(() => fault!.beganAt, context.timeline.now + limit.max);
}

/** Returns the window of a step that begins now, or undefined if it has no `within`. @throws StepFailure */
export function windowOf(running: TimedStep): Window | undefined {
  const { within } = running.step;
  return within && windowFrom(sinceTime(running) ?? running.context.timeline.now, within);
}

/** Formats the time limit of a failed step, such as "within 1s..6s since `stop` (at 81.204 s)". */
export function describeTimeLimit(step: Step, names: BoundNames): Text | undefined {
  const lasts = 'throughout' in step ? step.throughout : undefined;
  const throughout =
    lasts === undefined ? undefined : msg`[throughout] for ${formatDuration(lasts)}`;
  const limit = 'within' in step && step.within ? describeWithin(step.within, names) : undefined;
  return limit && throughout ? concat`${limit}, ${throughout}` : (limit ?? throughout);
}

function describeWithin(within: TimeLimit, names: BoundNames): Text {
  const { min, max, since } = within;
  const range = min === 0 ? formatDuration(max) : `${formatDuration(min)}..${formatDuration(max)}`;
  if (since === undefined) return msg`[within] within ${range}`;
  const from = names.timeOf(since);
  const when = from === undefined ? '' : msg`[at-time]  (at ${formatSeconds(from)})`;
  return msg`[within-since] within ${range} since \`${since}\`${when}`;
}

/** Returns the part of a step's outcome that says when it was satisfied. */
export function heldAt(running: TimedStep, time: number): StepOutcome {
  const since = sinceTime(running);
  return since === undefined ? {} : { heldAfterUs: time - since };
}
