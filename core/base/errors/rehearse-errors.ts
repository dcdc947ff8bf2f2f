/** Errors of `quorate rehearse`. */

import type { ErrorEntry } from './entry.ts';

export const REHEARSE_ERRORS = {
  'rehearse/unsupported': {
    message: '{what} cannot be planned: {why}',
    hint: 'Leave it out of NEW. Unless it changes the software, `--plan` can check your own procedure for it.',
  },
  'rehearse/nothing-to-accept': {
    message: '`--accept` names `{name}`, which is not an unknown difference',
    hint: 'Use a name from the section "Not known" of the report. A change that is known to cause a failure cannot be accepted.',
  },
  'rehearse/bad-patch': {
    message: '{patch} cannot be applied: {why}',
    hint: 'Name the files for which the patch was written as OLD, or pass a changed copy of them as NEW.',
  },
  'rehearse/no-change': {
    message: '{old} and {new} have the same daemons and settings',
    hint: 'Pass only one of them to rehearse a rolling restart.',
  },
} as const satisfies Record<string, ErrorEntry>;
