/** `heal`: ends faults, and starts the daemons that are down. */

import { msg } from '../../base/errors/message.ts';
import { failOnUntriggeredFault, observeTriggerEnd } from '../assertions/final-checks.ts';
import { StepFailure } from '../failure-draft.ts';
import type { BoundNames, StepHandle } from '../view/names.ts';
import { untilEffectVisible } from './fault.ts';
import { failOnHungStart } from './hanging.ts';
import type { RunningStep } from './step-context.ts';

const RESTART_HINT = msg`[heal-starts-nothing] A kill or stop is instantaneous, so there is nothing to heal. Use \`heal: daemons\` to restart the daemons that are down.`;

/**
 * A handle ends one fault, and `all` ends every active fault. `daemons` starts the daemons that are down, without
 * waiting for their start commands. `everything` ends all faults, disarms those that await a trigger, turns on
 * automatic restarts, and then starts the daemons and waits for the start commands.
 */
export async function runHeal({ context, step, scope }: RunningStep<'heal'>): Promise<void> {
  const { handle, word } = step;
  const { supervisor } = context;
  const isEverything = word === 'everything';

  if (word === 'daemons') void supervisor.startAll(step.roles);
  else {
    const faults = word === undefined ? [lastingFault(handle, scope.names)] : scope.names.healable;
    if (word === 'all' && faults.length === 0 && !step.orSkip)
      throw new StepFailure(msg`[failure-no-fault-lasts] no fault is active`, {
        hint: RESTART_HINT,
      });
    const isByPerson = scope.byHand || scope.outside;
    if (!isEverything && !isByPerson) failOnUntriggeredFault(context, faults);
    if (isEverything && !isByPerson) {
      for (const armed of context.armed.values())
        observeTriggerEnd(context.observe, armed.step, { hasFired: false });
    }
    for (const fault of faults) fault.heal?.();
  }

  if (isEverything) for (const { disarm } of context.armed.values()) disarm();
  await untilEffectVisible(context);
  if (!isEverything) return;

  supervisor.keepRunning(true);
  await failOnHungStart(context, await supervisor.startAll());
}

function lastingFault(name: string, names: BoundNames): StepHandle {
  const handle = names.handle(name);
  if (!handle?.heal)
    throw new StepFailure(msg`[is-no-fault-that] \`${name}\` is not a lasting fault`, {
      hint: RESTART_HINT,
    });
  // Reject healing a fault that has ended, unless `if possible` skipped it, which also marks it as ended.
  if (handle.endedAt !== undefined && !handle.wasSkipped) {
    throw new StepFailure(msg`[already-ended] \`${name}\` has already ended`, { kind: 'fault' });
  }
  return handle;
}
