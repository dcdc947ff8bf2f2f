/**
 * `${name}` uses a name that the scenario defines, so `${{ name }}` was probably meant. A shell expands it to nothing.
 *
 * Shells and Hadoop have this form too, so a variable or property that the scenario sets is not observed at all, and
 * neither is an uppercase name. The note only informs where the text may be meant literally, or where a script may set
 * any variable.
 *
 * Decided in core/scenario/validate/single-braces.ts.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'single-braces': {
      written: string;
      meant: string;
      /** It is in single quotes, in the content of a file, or in prose. */
      mayBeLiteral: boolean;
      /** Some command uses `source` or `eval`. */
      mayBeSetByScript: boolean;
    };
  }
}

export const singleBraces: Rule = {
  code: 'check/single-braces',
  effect: 'doubts',
  message: '`{written}` is not a placeholder, and the scenario sets no such variable or property',
  hint: 'Write `{meant}` for the value.',
  judge: {
    'single-braces': ({ written, meant, mayBeLiteral, mayBeSetByScript }) => ({
      facts: { written, meant },
      isMinor: mayBeSetByScript || mayBeLiteral,
    }),
  },
};

export function examples(): Example[] {
  const braces = {
    kind: 'single-braces',
    written: '${n}',
    meant: '${{ params.n }}',
    mayBeLiteral: false,
    mayBeSetByScript: false,
  } as const;
  return [
    {
      shows: 'nothing can set the variable',
      observation: braces,
      gives: { says: '`${n}` is not a placeholder' },
    },
    {
      shows: 'in single quotes, it only informs',
      observation: { ...braces, mayBeLiteral: true },
      gives: { says: '${{ params.n }}', isMinor: true },
    },
    {
      shows: 'after `source`, it only informs',
      observation: { ...braces, mayBeSetByScript: true },
      gives: { says: '${{ params.n }}', isMinor: true },
    },
  ];
}
