/** The keys of a file of steps, which `use` inserts into a timeline. */

import type { Keywords } from './word.ts';

export const STEPS_FILE_KEYWORDS = {
  name: {
    about: 'The heading in the report. A `name` on the `use` step overrides it',
    takes: 'text',
    example: 'name: the leader is killed',
  },
  note: {
    about: 'A comment to print in the report',
    takes: 'text',
    example: 'note: as in the chapter',
  },
  params: {
    about: 'Parameters to set using `with` and reference as `${{ params.name }}`',
    takes: 'params',
    example: 'params: { pause: { type: duration, default: 5s } }',
  },
  steps: {
    about: 'The steps, which run in order',
    takes: 'steps',
    example: 'steps: [{ wait: "${{ params.pause }}" }]',
  },
} as const satisfies Keywords;
