/** `over-seeds` sets limits for a whole sweep. A run with one seed passes without having checked them. */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'seed-limits': { isSweep: boolean };
  }
}

export const oneSeed: Rule = {
  code: 'check/one-seed',
  effect: 'doubts',
  message: 'its limits were not checked, because they require several seeds',
  hint: 'Run it with `quorate run --seeds 1..20`.',
  judge: {
    'seed-limits': ({ isSweep }) => !isSweep && {},
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'a single run',
      observation: { kind: 'seed-limits', isSweep: false },
      gives: { says: 'require several seeds' },
    },
    {
      shows: 'a sweep',
      observation: { kind: 'seed-limits', isSweep: true },
      gives: 'nothing',
    },
  ];
}
