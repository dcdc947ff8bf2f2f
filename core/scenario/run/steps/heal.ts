/** `heal`: ends faults, and starts the daemons that are down. */

import { msg } from '../../../errors/message.ts';
import { StepFailure } from '../outcome.ts';
import type { BoundNames } from '../view/names.ts';
import { untilEffectVisible } from './fault.ts';
import type { RunningStep } from './step-context.ts';

export async function runHeal({ context, step, scope }: RunningStep<'heal'>): Promise<void> {
  const { handle, word } = step;
  const { supervisor } = context;
  if (word === undefined) endFault(handle, scope.names);
  else if (word === 'daemons') void supervisor.startAll(step.roles);
  else {
    const lasting = scope.names.healable;
    if (word === 'all' && lasting.length === 0)
      throw new StepFailure(msg`[failure-no-fault-lasts] no fault is active`);
    for (const fault of lasting) fault.heal?.();
  }
  const isEverything = word === 'everything';
  if (isEverything) for (const { disarm } of context.armed.values()) disarm();
  await untilEffectVisible(context);
  if (!isEverything) return;
  supervisor.keepRunning(true);
  await supervisor.startAll();
}

function endFault(name: string, names: BoundNames): void {
  const handle = names.handle(name);
  if (!handle?.heal)
    throw new StepFailure(msg`[is-no-fault-that] \`${name}\` is not a lasting fault`);
  // Reject healing a fault that has ended, unless `if possible` skipped it, which also marks it as ended.
  if (handle.endedAt !== undefined && !handle.wasSkipped) {
    throw new StepFailure(msg`[already-ended] \`${name}\` has already ended`, { kind: 'fault' });
  }
  handle.heal();
}
