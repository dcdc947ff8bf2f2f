/** `wait`: waits for a duration, an event, or the end of a fault or step. */

import { formatSeconds } from '../../../kernel/time.ts';
import type { Step } from '../../model.ts';
import { CheckRun, kindsThatMatter } from '../checks/check-run.ts';
import { StepFailure } from '../outcome.ts';
import { untilSeen } from './fault.ts';
import type { Playing } from './step-context.ts';

export async function playWait({ context, step, scope }: Playing<'wait'>): Promise<void> {
  const { timeline } = context;
  const { until, within } = step;
  if ('duration' in until) return timeline.sleepUntil(timeline.now + until.duration);
  const deadline = within ? timeline.now + within.max : Number.POSITIVE_INFINITY;
  const started = timeline.now;
  if ('handle' in until) {
    const { handle } = until;
    const ended = await timeline.until(() => scope.names.handle(handle)?.endedAt, deadline);
    if (ended === undefined) throw tooLate(`\`${handle}\` has not ended`, step);
    return untilSeen(context);
  }
  const world = context.world(scope, scope.path, started + 1);
  const run = new CheckRun(context, [until.event], world);
  const came = await timeline.until(
    () => (run.evaluate().holds ? true : undefined),
    deadline,
    kindsThatMatter(context.registry, [until.event]),
  );
  run.close();
  if (came) run.bindCaptures();
  else throw tooLate(`${until.event.title} did not happen`, step);
  if (within && timeline.now - started < within.min) {
    throw new StepFailure(`it came after ${formatSeconds(timeline.now - started)}, too soon`);
  }
}

function tooLate(what: string, { within }: Step<'wait'>): StepFailure {
  return new StepFailure(`${what} within ${formatSeconds(within!.max)}`, { attempts: 1 });
}
