/** `wait`: waits for a duration, an event, or the end of a fault or step. */

import { msg, type Text } from '../../../errors/message.ts';
import { formatSeconds } from '../../../kernel/time.ts';
import type { Step } from '../../model.ts';
import { CheckRun, eventKindsAffectingChecks } from '../checks/check-run.ts';
import { StepFailure, type StepOutcome } from '../outcome.ts';
import { untilEffectVisible } from './fault.ts';
import type { RunningStep } from './step-context.ts';
import { timeLimitStart } from './within.ts';

export async function runWait(running: RunningStep<'wait'>): Promise<StepOutcome | void> {
  const { context, step, scope } = running;
  const { timeline } = context;
  const { until, within } = step;
  if ('duration' in until) return timeline.sleepUntil(timeline.now + until.duration);
  const start = timeLimitStart(running);
  const deadline = within ? start + within.max : Number.POSITIVE_INFINITY;
  if ('handle' in until) {
    const { handle } = until;
    const ended = await timeline.until(() => scope.names.handle(handle)?.endedAt, deadline);
    if (ended === undefined || ended > deadline) {
      return tooLate(msg`[has-not-ended] \`${handle}\` has not ended`, step);
    }
    assertNotTooSoon(Math.max(0, ended - start), step);
    return untilEffectVisible(context);
  }
  const world = context.world(scope, scope.path, timeline.now + 1);
  const run = new CheckRun(context, [until.event], world);
  const came = await timeline.until(
    () => (run.evaluate().holds ? true : undefined),
    deadline,
    eventKindsAffectingChecks(context.registry, [until.event]),
  );
  run.close();
  if (!came) return tooLate(msg`[did-not-happen] ${until.event.title} did not happen`, step);
  run.bindCaptures();
  assertNotTooSoon(timeline.now - start, step);
}

function assertNotTooSoon(elapsed: number, { within }: Step<'wait'>): void {
  if (within && elapsed < within.min) {
    throw new StepFailure(msg`[came-after-too] it came after ${formatSeconds(elapsed)}, too soon`);
  }
}

function tooLate(what: Text, { within, orSkip }: Step<'wait'>): StepOutcome {
  const why = msg`[timed-out] ${what} within ${formatSeconds(within!.max)}`;
  if (orSkip) return { skipped: why };
  throw new StepFailure(why, { attempts: 1 });
}
