/**
 * The branches of `parallel` share the shell of a host. If one sets a variable, and reads it after another has
 * overwritten it, both go on with the same value, and one tests something else than it says.
 *
 * Decided in plugins/linux/shell/overwrites.ts.
 */

import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    'overwritten-variable-read': { name: string; host: string };
  }
}

export const overwrittenVariable: Rule = {
  code: 'check/overwritten-variable',
  effect: 'doubts',
  message:
    'a parallel branch sets the shell variable `{name}` on {host}, and reads it after another branch has overwritten it',
  hint: 'Branches share the shell. Keep a private value in a capture, or use it within one command. Initialize a shared flag before the branches begin.',
  judge: {
    'overwritten-variable-read': ({ name, host }) => ({ facts: { name, host } }),
  },
};

export function examples(): Example[] {
  const scenario = (other: string) => `
    timeline:
      - parallel:
          - steps: [{ host: m1, run: a=1 }, { wait: 2s }, { host: m1, run: echo $a }]
          - steps: [{ wait: 1s }, { host: m1, run: ${other}=2 }]
  `;
  return [
    {
      shows: 'both branches use one name',
      scenario: scenario('a'),
      gives: { says: 'variable `a` on m1' },
    },
    {
      shows: 'each has its own',
      scenario: scenario('b'),
      gives: 'nothing',
    },
  ];
}
