/**
 * A pause, or a fault of a link or disk, harms only while it lasts. One that is healed at once has tested nothing. If a
 * check comes in between, the watch judges that instead. A fault with `if possible`, as in a saved finding, need not
 * have an effect.
 *
 * Decided in core/timeline/steps/fault.ts.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'fault-healed-at-once': { fault: string };
  }
}

export const healedAtOnce: Rule = {
  code: 'check/healed-at-once',
  effect: 'doubts',
  message: 'the fault `{fault}` was healed before it could have any effect',
  hint: 'Put a `wait` before `heal` that is as long as the outage to be survived.',
  judge: {
    'fault-healed-at-once': ({ fault }) => ({ facts: { fault } }),
  },
};

export function examples(): Example[] {
  const healedAfter = (...steps: string[]) => `timeline: [${steps.join(', ')}, { heal: all }]\n`;
  const partition = '{ fault: partition, between: [m1, rest] }';
  return [
    {
      shows: '`heal` follows a partition directly',
      scenario: healedAfter(partition),
      gives: { says: '`partition` was healed before' },
    },
    {
      shows: 'it follows a pause',
      scenario: healedAfter('{ fault: pause, process: leader QuorumPeerMain }'),
      gives: { says: '`pause` was healed before' },
    },
    {
      shows: '`for` does not wait',
      scenario: healedAfter('{ fault: disk, host: m1, is: full, for: 30s }'),
      gives: { says: '`disk` was healed before' },
    },
    {
      shows: 'it has `if possible`',
      scenario: healedAfter('{ fault: partition, between: [m1, rest], if possible: true }'),
      gives: 'nothing',
    },
    { shows: 'time passes', scenario: healedAfter(partition, '{ wait: 1s }'), gives: 'nothing' },
    {
      shows: 'a power failure kills at once',
      scenario: healedAfter('{ fault: power-off, host: m1 }'),
      gives: 'nothing',
    },
  ];
}
