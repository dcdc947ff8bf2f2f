/** Parses a step's `lesson` key: a string, or `{ text, done, zh }`. */

import { msg } from '../../base/errors/message.ts';
import { ifThenElse, TEXT_SCHEMA } from '../../plugin/values/json-schema.ts';
import type { MapNode } from '../../plugin/values/source.ts';
import { continuousChecks } from '../grammar/value-types.ts';
import type { ValueType } from '../grammar/word.ts';
import type { LessonSectionText } from '../step-parts.ts';
import type { Scope } from './scope.ts';
import { checkKeys, entryOf, expectMap, mapAt } from './shape.ts';

export const lessonType: ValueType<LessonSectionText> = {
  kind: 'lesson',
  read(node, scope, what) {
    if (node.kind === 'scalar') {
      return { text: node.text.trim(), zh: readChinese(undefined, scope), done: [] };
    }

    const wanted = msg`[string-map-text] a string, or a map with \`text\``;
    const map = expectMap(node, what, scope, wanted);
    if (!map) return undefined;

    checkKeys(map, ['text', 'done', 'zh'], what, scope);
    if (!entryOf(map, 'text')) {
      const parameters = { where: what, key: 'text', example: 'Start the servers.' };
      scope.report('language/missing-key', parameters, map.at);
    }

    const text = scope.textAt(map, 'text') ?? '';
    const chinese = mapAt(map, 'zh', scope, msg`[map-name-text] a map with \`name\` and \`text\``);
    const zh = readChinese(chinese, scope);
    const done = entryOf(map, 'done')?.value;
    return { text, zh, done: (done && continuousChecks.read(done, scope, '`done`')) ?? [] };
  },
  schema: () =>
    ifThenElse(
      { type: 'object' },
      {
        properties: {
          text: {
            ...TEXT_SCHEMA,
            description: 'What the student does, why, and what to look for.',
          },
          done: {
            ...continuousChecks.schema(),
            description: 'Checks that mark the section as done.',
          },
          zh: {
            type: 'object',
            properties: { name: TEXT_SCHEMA, text: TEXT_SCHEMA },
            additionalProperties: false,
            description: 'The `name` of the step and the text, in Chinese.',
          },
        },
        required: ['text'],
        additionalProperties: false,
      },
      TEXT_SCHEMA,
    ),
};

function readChinese(map: MapNode | undefined, scope: Scope): LessonSectionText['zh'] {
  if (map) checkKeys(map, ['name', 'text'], '`zh`', scope);
  return { name: map && scope.textAt(map, 'name'), text: map && scope.textAt(map, 'text') };
}
