/**
 * No placeholder uses a key of `matrix`, so its cells look like different tests, and are all the same.
 *
 * A use in a label (`name`, `note` or `tags`) changes nothing in a run. A key with one value creates no duplicate runs,
 * so a use in a label is enough for it, and its note only informs.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'matrix-key': { name: string; valueCount: number; use: 'in-run' | 'in-label' | 'none' };
  }
}

export const unusedMatrix: Rule = {
  code: 'check/unused-matrix',
  effect: 'doubts',
  message: '`matrix.{name}` is never used, so all its values run the same test',
  hint: 'Write `{meant}` where the value is needed, or remove it from the matrix.',
  judge: {
    'matrix-key'({ name, valueCount, use }) {
      const isSingle = valueCount === 1;
      if (use === 'in-run' || (use === 'in-label' && isSingle)) return undefined;
      return { facts: { name, meant: `\${{ matrix.${name} }}` }, isMinor: isSingle };
    },
  },
};

export function examples(): Example[] {
  const key = { kind: 'matrix-key', name: 'size' } as const;
  return [
    {
      shows: "only the scenario's name differs between the cells",
      observation: { ...key, valueCount: 2, use: 'in-label' },
      gives: { says: 'Write `${{ matrix.size }}`' },
    },
    {
      shows: 'a step uses the key',
      observation: { ...key, valueCount: 2, use: 'in-run' },
      gives: 'nothing',
    },
    {
      shows: 'a single value that is not used only informs',
      observation: { ...key, valueCount: 1, use: 'none' },
      gives: { says: '`matrix.size` is never used', isMinor: true },
    },
    {
      shows: 'a single value may serve as a label',
      observation: { ...key, valueCount: 1, use: 'in-label' },
      gives: 'nothing',
    },
  ];
}
