/** Errors of `quorate explore`. */

import type { ErrorEntry } from './entry.ts';

export const EXPLORE_ERRORS = {
  'explore/not-one-file': {
    message: '{path} is not a single cluster file or scenario',
    hint: 'Pass one file. `quorate assess --out` writes one from the configuration files of a real cluster.',
  },
  'explore/nothing-to-strike': {
    message: 'no fault can be injected into {path}',
    hint: 'Assign roles to its hosts, and check `kinds`, `except`, `targets` and `spare` of `nemesis`.',
  },
  'explore/invalid-storm': {
    message: 'a storm is not a valid scenario: {why}',
    hint: 'Check `keys` of `nemesis`, and `draw` and `storms` of your plugins. If you use none of these, this is a bug in Quorate.',
    exit: 3,
  },
  'explore/file-in-use': {
    message: 'a finding would overwrite {path}, which `quorate explore` did not write',
    hint: 'Pass another folder to `--out`.',
  },
} as const satisfies Record<string, ErrorEntry>;
