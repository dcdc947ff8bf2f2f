/** The keys of a file of steps, which `use` inserts into a timeline. */

import type { Keywords } from './word.ts';

export const STEPS_FILE_KEYWORDS = {
  name: {
    about: 'The heading in the report; a `name` beside `use` overrides it',
    takes: 'text',
    example: 'name: the leader is killed',
  },
  note: {
    about: 'A comment that the report prints',
    takes: 'text',
    example: 'note: as in the chapter',
  },
  params: {
    about: 'Parameters, which `with` sets; used as `${{ params.name }}`',
    takes: 'params',
    example: 'params: { pause: { type: duration, default: 5s } }',
  },
  steps: {
    about: 'The steps, which run in order',
    takes: 'steps',
    example: 'steps: [{ wait: "${{ params.pause }}" }]',
  },
} as const satisfies Keywords;
