/** Records checks before their step begins. Such a recording leaves the trace and the notes as they are. */

import type { Check } from '../../scenario/step-parts.ts';
import { isStepError } from '../failure-draft.ts';
import type { RunContext } from '../run-context.ts';
import type { BoundNames } from '../view/names.ts';
import { namesUsedBy } from './check-needs.ts';
import { CheckRun } from './check-run.ts';
import { SignalRecording } from './signal-recording.ts';

export interface QuietChecks {
  readonly checks: readonly Check[];
  readonly names: BoundNames;
  /** Events from before the recording do not count. */
  readonly isFromNow: boolean;
  /** Takes no sample while brief routine work, such as the move of a region, makes the checks untrue. */
  readonly overlooksRoutine?: boolean;
}

/** Returns undefined if a selector finds nothing yet. The step itself reports that, if it is still so then. */
export function recordQuietly(
  context: RunContext,
  { checks, names, isFromNow, overlooksRoutine = false }: QuietChecks,
  isOver: (holds: boolean) => boolean = () => false,
): SignalRecording | undefined {
  const world = context.stepView({ names: names.branch() }, 'earlier', context.startedAt);
  world.isQuiet = true;
  if (isFromNow) world.windowStart = context.timeline.now;

  try {
    const onQuietAnswer = () => recording.sample();
    const run = new CheckRun(context, checks, world, { onQuietAnswer });
    const recording: SignalRecording = new SignalRecording(context.timeline, run, {
      overlooksRoutine,
      onSample: ({ holds }) => {
        if (isOver(holds === true)) recording.close();
      },
    });
    recording.sample();
    return recording;
  } catch (error) {
    if (isStepError(error)) return undefined;
    throw error;
  }
}

/** Returns the values of the names that the checks use as a text to compare, or undefined if one is not bound. */
export function boundValuesKey(
  { registry }: RunContext,
  checks: readonly Check[],
  names: BoundNames,
): string | undefined {
  return names.valuesOf(namesUsedBy(registry, checks));
}
