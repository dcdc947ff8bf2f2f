/**
 * No placeholder uses a parameter. Whoever sets it with `--param` or `with` believes that they test another case. As
 * long as it has its default, the note only informs.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    parameter: { name: string; isUsed: boolean; isGiven: boolean };
  }
}

export const unusedParam: Rule = {
  code: 'check/unused-param',
  effect: 'doubts',
  message: 'the parameter `{name}` is never used, so its value has no effect',
  hint: 'Write `{meant}` where the value is needed, or remove the parameter.',
  judge: {
    parameter: ({ name, isUsed, isGiven }) =>
      !isUsed && { facts: { name, meant: `\${{ params.${name} }}` }, isMinor: !isGiven },
  },
};

export function examples(): Example[] {
  const parameter = { kind: 'parameter', name: 'cut' } as const;
  return [
    {
      shows: 'a value is given, and has no effect',
      observation: { ...parameter, isUsed: false, isGiven: true },
      gives: { says: 'Write `${{ params.cut }}`' },
    },
    {
      shows: 'an unused default only informs',
      observation: { ...parameter, isUsed: false, isGiven: false },
      gives: { says: '`cut` is never used', isMinor: true },
    },
    {
      shows: 'a placeholder uses it',
      observation: { ...parameter, isUsed: true, isGiven: true },
      gives: 'nothing',
    },
  ];
}
