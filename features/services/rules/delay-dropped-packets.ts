/**
 * `delay` queues the packets of real processes in user space. If they arrive faster than it can take them, the kernel
 * drops some, and the fault is a loss too. That only makes a run harder, so a pass stands and the note only informs. A
 * failure becomes unknown.
 */

import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    'delay-ended': { droppedPackets: number };
  }
}

export const delayDroppedPackets: Rule = {
  code: 'check/delay-dropped-packets',
  effect: 'informs',
  message:
    '`delay` dropped {count} of the packets, because they arrived faster than it could queue them',
  hint: 'Send less at once, or limit the delay with `ports`. If `net.core.rmem_max` is below 8388608, raise it with `sysctl`.',
  judge: {
    'delay-ended': ({ droppedPackets }) =>
      droppedPackets > 0 && { facts: { count: droppedPackets }, mayCauseFailure: true },
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'the queue has overflowed',
      observation: { kind: 'delay-ended', droppedPackets: 12 },
      gives: { says: 'dropped 12 of the packets' },
    },
    {
      shows: 'every packet was delayed',
      observation: { kind: 'delay-ended', droppedPackets: 0 },
      gives: 'nothing',
    },
  ];
}
