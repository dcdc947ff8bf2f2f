/** Errors of `quorate explore`. */

import type { ErrorEntry } from './entry.ts';

export const EXPLORE_ERRORS = {
  'explore/not-one-file': {
    message: '{path} is not one cluster file or scenario',
    cure: 'Name one file. For the configuration files of a real cluster, `quorate assess --out` writes one.',
  },
  'explore/nothing-to-strike': {
    message: 'no fault can strike {path}',
    cure: 'Give its hosts roles, and check `kinds`, `except`, `targets` and `spare` of `nemesis`.',
  },
  'explore/invalid-storm': {
    message: 'a storm is not a valid scenario: {why}',
    cure: 'Check `keys` of `nemesis`, and `draw` and `storms` of your plugins. Without these, this is a defect of Quorate.',
    exit: 3,
  },
  'explore/file-in-use': {
    message: '{path} was not written by `quorate explore`, and a finding has the same name',
    cure: 'Give `--out` another folder.',
  },
} as const satisfies Record<string, ErrorEntry>;
