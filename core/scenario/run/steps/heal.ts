/** `heal`: ends a fault by its handle, or all lasting faults. */

import type { Step } from '../../model.ts';
import { StepFailure } from '../outcome.ts';
import type { Names } from '../view/names.ts';
import { untilSeen } from './fault.ts';
import type { Playing } from './step-context.ts';

export async function playHeal({ context, step, scope }: Playing<'heal'>): Promise<void> {
  heal(step, scope.names);
  await untilSeen(context);
}

function heal(step: Step<'heal'>, names: Names): void {
  if (step.handle === 'all') {
    const lasting = names.healable;
    if (lasting.length === 0) throw new StepFailure('no fault lasts that could be healed');
    for (const handle of lasting) handle.heal?.();
    return;
  }
  const handle = names.handle(step.handle);
  if (!handle?.heal) throw new StepFailure(`\`${step.handle}\` is no fault that lasts`);
  if (handle.endedAt !== undefined) {
    throw new StepFailure(`\`${step.handle}\` has already ended`, { kind: 'fault' });
  }
  handle.heal();
}
