/** Errors about custom reporters. */

import type { ErrorEntry } from './entry.ts';

export const REPORTER_ERRORS = {
  'reporter/unknown': {
    message: 'there is no reporter `{name}`{hint}',
    hint: 'Use {known}, a path that starts with `./`, or the name of a package.',
  },
  'reporter/no-reporter': {
    message: '`{name}` is not a reporter: {why}',
    hint: 'The default export must be a function that returns an object with at least one of {methods}.',
  },
  'reporter/threw': {
    message: 'the reporter `{name}` threw in {where}: {why}',
    hint: 'See the stack trace below.',
    exit: 3,
  },
} as const satisfies Record<string, ErrorEntry>;
