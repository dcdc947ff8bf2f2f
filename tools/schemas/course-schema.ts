/** The JSON Schema of a course file, for editors. features/interactive/course/read-course.ts has the checks. */

import { LESSON_LEVELS } from '../../report/web/embedded.ts';

const text = (description: string) => ({ type: 'string', description });
const map = (properties: object, ...required: string[]) => ({
  ...{ type: 'object', properties, required },
  additionalProperties: false,
});
const WORDING = { title: text('The heading.'), about: text('One or two sentences below it.') };
const zh = (more = {}) => ({
  ...map({ ...WORDING, ...more }),
  description: 'The texts in Chinese.',
});

const file = text('A scenario, a cluster or an exercise, relative to this file.');
const steps = {
  type: 'object',
  additionalProperties: { type: 'string' },
  description: 'The name of a step, and its name in Chinese.',
};
const lesson = { anyOf: [file, map({ file, ...WORDING, zh: zh({ steps }) }, 'file')] };
const lists = Object.fromEntries(
  LESSON_LEVELS.map((level) => [level, { type: 'array', items: lesson }]),
);
const chapters = { type: 'array', items: map({ ...WORDING, zh: zh(), ...lists }, 'title') };

export const COURSE_SCHEMA = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'A course for `quorate ui`',
  ...map({ ...WORDING, zh: zh(), chapters }, 'title', 'chapters'),
};
