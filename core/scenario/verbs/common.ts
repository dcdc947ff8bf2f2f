/** Keys that every step supports. */

import { schemaRef } from '../../plugin/values/json-schema.ts';
import { t } from '../../plugin/values/types.ts';
import { plainText, skipReason, textList } from '../grammar/value-types.ts';
import { lessonType } from '../validate/lesson.ts';

export const COMMON_STEP_KEYS = {
  as: {
    about: 'A handle for this step, for `since`, `wait`, `heal` and `${{ name.stdout }}`',
    takes: { ...plainText, kind: 'name', schema: () => schemaRef('name') },
    example: 'as: stop',
  },
  at: {
    about: 'The earliest time at which the step starts, measured from the start of the timeline',
    takes: t.duration(),
    example: 'at: 40s',
  },
  name: {
    about: 'A heading in the report',
    takes: plainText,
    example: 'name: (6) the standby takes over',
  },
  note: {
    about: 'A comment to print in the report',
    takes: plainText,
    example: 'note: the chapter stops here',
  },
  lesson: {
    about: 'Starts a lesson section, with the text that students see next to the terminal',
    takes: lessonType,
    example: 'lesson: Start the three servers. They elect a leader.',
  },
  differs: {
    about: 'Where and why the step differs from the printed lab: `<row> - <reason>`',
    takes: plainText,
    example: 'differs: A5 - the chapter never makes the data directory',
  },
  shows: {
    about: 'The IDs of the claims, lessons or requirements that the step demonstrates',
    takes: textList,
    example: 'shows: [A20, A23]',
  },
  without: {
    about: 'Waives notes about this step, each with a reason',
    takes: 'waivers' as const,
    example: 'without: { warning: check/temporary-result, because: the lock is meant to expire }',
  },
  skip: {
    about: 'Skips the step, and gives the reason',
    takes: skipReason,
    example: 'skip: not on this cluster',
  },
};
