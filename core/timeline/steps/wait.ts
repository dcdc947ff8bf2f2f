/** `wait`: waits for a duration, an event, or the end of a fault or step. */

import { msg, type Text } from '../../base/errors/message.ts';
import type { Step } from '../../scenario/model.ts';
import { formatPlainSeconds } from '../../simulator/kernel/time.ts';
import { describeMiss } from '../assertions/missed-window.ts';
import { longestWait, type StepSignal } from '../assertions/step-signals.ts';
import { type FailureDraft, StepFailure } from '../failure-draft.ts';
import type { StepOutcome } from '../outcome.ts';
import { type Window, type WindowDecision, windowFrom, within } from '../temporal/within.ts';
import { untilEffectVisible } from './fault.ts';
import { idle } from './idle.ts';
import type { RunningStep } from './step-context.ts';
import { heldAt, sinceTime } from './within.ts';

/** @param earlierSignal set if the step has missed its limit, and goes on waiting */
export async function runWait(
  running: RunningStep<'wait'>,
  earlierSignal?: StepSignal,
): Promise<StepOutcome | void> {
  const { context, step, scope } = running;
  const { timeline } = context;
  const { until } = step;
  if ('duration' in until && until.isUptime) return idle(context, until.duration);
  if ('duration' in until) return timeline.sleepUntil(timeline.now + until.duration);
  if ('handle' in until) return waitForEnd(running, until.handle);

  const signal = earlierSignal ?? context.signals.take(step, scope, sinceTime(running));
  const { recording, decided } = signal;
  let isKept = false;
  try {
    const { window, decision } = await decided;
    if (decision.kind === 'held') {
      for (const observer of context.observers)
        observer.onChecksPassed?.([until.event], recording.run.world, sinceTime(running));
      const world = recording.run.world.copy();
      scope.names.bindCaptures(recording.run.captured);
      return { ...heldAt(running, decision.at), passed: { viewOf: () => world.copy() } };
    }

    isKept = !step.orSkip && context.missedWait.keep(running, signal, runWait);
    return missed(
      msg`[did-not-happen] ${until.event.title} did not happen`,
      step,
      decision,
      window,
      { subject: recording.run.subject },
    );
  } finally {
    if (!isKept) recording.close();
  }
}

async function waitForEnd(running: RunningStep<'wait'>, name: string): Promise<StepOutcome | void> {
  const { context, step, scope } = running;
  const { timeline } = context;
  const window = windowFrom(
    sinceTime(running) ?? timeline.now,
    step.within ?? longestWait(context),
  );

  const endedAt = await timeline.until(() => scope.names.handle(name)?.endedAt, window.deadline);
  const ended = endedAt === undefined ? [] : [{ time: endedAt, truth: true }];
  const signal = { samples: [{ time: 0, truth: false }, ...ended], until: timeline.now };
  const decision = within(signal, window) as WindowDecision;
  if (decision.kind !== 'held')
    return missed(msg`[has-not-ended] \`${name}\` has not ended`, step, decision, window);

  await untilEffectVisible(context);
  return heldAt(running, decision.at);
}

function missed(
  what: Text,
  { orSkip }: Step<'wait'>,
  miss: Exclude<WindowDecision, { kind: 'held' }>,
  window: Window,
  draft: Partial<FailureDraft> = {},
): StepOutcome {
  if (miss.kind === 'early') {
    const after = formatPlainSeconds(miss.at - window.start);
    throw new StepFailure(msg`[came-after-too] it came after ${after}, too soon`);
  }
  if (miss.kind === 'unobserved') throw new StepFailure(describeMiss(miss, window));

  const why = msg`[timed-out] ${what} within ${formatPlainSeconds(window.deadline - window.start)}`;
  if (orSkip) return { skipped: why };
  throw new StepFailure(why, { ...draft, attempts: 1 });
}
