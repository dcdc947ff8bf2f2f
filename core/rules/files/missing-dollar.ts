/**
 * `{{ name }}` uses a name that the scenario defines, but lacks the `$`, so it stays literal text.
 *
 * That is mostly harmless, or the template of another tool. But as a bare word of a command that is allowed to fail,
 * the braces are probably why it fails, and the step passes for the wrong reason.
 *
 * Decided in core/plugin/values/placeholders.ts.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'braces-without-dollar': { written: string; meant: string; isWordOfFailingCommand: boolean };
  }
}

export const missingDollar: Rule = {
  code: 'check/missing-dollar',
  effect: 'doubts',
  message: '`{written}` has no `$`, so it is treated as literal text',
  hint: 'Write `{meant}` for the value.',
  judge: {
    'braces-without-dollar': ({ written, meant, isWordOfFailingCommand }) => ({
      facts: { written, meant },
      isMinor: !isWordOfFailingCommand,
    }),
  },
};

export function examples(): Example[] {
  const braces = {
    kind: 'braces-without-dollar',
    written: '{{port}}',
    meant: '${{port}}',
  } as const;
  return [
    {
      shows: 'a word of a command that may fail',
      observation: { ...braces, isWordOfFailingCommand: true },
      gives: { says: '`{{port}}` has no `$`' },
    },
    {
      shows: 'anywhere else, it only informs',
      observation: { ...braces, isWordOfFailingCommand: false },
      gives: { says: 'Write `${{port}}`', isMinor: true },
    },
  ];
}
