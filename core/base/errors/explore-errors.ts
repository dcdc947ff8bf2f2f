/** Errors of `quorate explore`. */

import type { ErrorEntry } from './entry.ts';

export const EXPLORE_ERRORS = {
  'explore/not-one-file': {
    message: '{path} is not a single cluster file or scenario',
    hint: "Pass one file. `quorate assess --out` writes one from a real cluster's configuration files.",
  },
  'explore/nothing-to-strike': {
    message: 'no fault can be injected into {path}',
    hint: 'Assign roles to its hosts, and check `kinds`, `except`, `targets` and `spare` under `nemesis`.',
  },
  'explore/invalid-storm': {
    message: 'a storm is not a valid scenario: {why}',
    hint: 'Check `keys` under `nemesis`, and `draw` and `storms` in your plugins. If you use none of these, this is a bug in Quorate.',
    exit: 3,
  },
  'explore/cannot-run': { message: 'cannot explore the cluster: {why}', hint: '{fix}' },
} as const satisfies Record<string, ErrorEntry>;
