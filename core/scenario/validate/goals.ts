/** Reads `eventually`: checks, commands with their expected results, and named goals that group them. */

import {
  ifThenElse,
  type JsonSchema,
  PLACEHOLDER_PATTERN,
  schemaRef,
  TEXT_SCHEMA,
} from '../../plugin/values/json-schema.ts';
import type { MapNode, SourceNode } from '../../plugin/values/source.ts';
import { t } from '../../plugin/values/types.ts';
import type { ValueType } from '../grammar/word.ts';
import type { Goal } from '../model.ts';
import { FINAL_VERBS, LABEL_KEYS, readFinalSteps } from './final-steps.ts';
import type { Scope } from './scope.ts';
import { asList, checkKeys, entryOf } from './shape.ts';

const GOAL_KEYS = ['goal', 'zh', 'points', 'holds'];
const KEEP_KEYS = ['keep', 'zh', 'holds'];
const POINTS = t.int({ min: 1 });

export const goalsType: ValueType<readonly Goal[]> = {
  kind: 'checks, commands or goals',
  // Forbid captures: goals may be reached in any order, so a goal cannot rely on another goal's value.
  read: (node, scope) =>
    scope.withoutCaptures(() => itemsOf(node).map((item) => readGoal(item, scope))),
  schema() {
    const text = (description: string) => ({ ...TEXT_SCHEMA, description });
    const sharedProperties = {
      zh: text('The same in Chinese.'),
      holds: {
        ...oneOrMore(CHECK_OR_COMMAND),
        description: 'Checks and commands, which must all hold.',
      },
    };

    const entrySchema = (key: string, specificProperties: JsonSchema): JsonSchema => ({
      properties: { ...specificProperties, ...sharedProperties },
      required: [key, 'holds'],
      additionalProperties: false,
    });

    const goal = entrySchema('goal', {
      goal: text('What a learner has to reach.'),
      points: { ...POINTS.schema(), description: 'The points for reaching it. Default: 1.' },
    });
    const keep = entrySchema('keep', { keep: text('What a learner must not break.') });

    return oneOrMore(
      ifThenElse(
        objectWithKey('goal'),
        goal,
        ifThenElse(objectWithKey('keep'), keep, CHECK_OR_COMMAND),
      ),
    );
  },
};

const objectWithKey = (key: string): JsonSchema => ({ type: 'object', required: [key] });
const CHECK = ifThenElse(
  { anyOf: LABEL_KEYS.map(objectWithKey) },
  schemaRef('named-check'),
  schemaRef('check'),
);
const CHECK_OR_COMMAND = ifThenElse(
  { anyOf: FINAL_VERBS.map(objectWithKey) },
  schemaRef('step'),
  CHECK,
);

function oneOrMore(item: JsonSchema): JsonSchema {
  const single = ifThenElse({ type: 'string' }, { pattern: PLACEHOLDER_PATTERN }, item);
  return ifThenElse({ type: 'array' }, { minItems: 1, items: item }, single);
}

/** Like {@link asList}, but wraps an empty list as a single item, so that the item parser reports it as invalid. */
const itemsOf = (node: SourceNode): readonly SourceNode[] =>
  asList(node).length === 0 ? [node] : asList(node);

/** Whether the node is a map with one of `keys`. False for a check, whose options may have the same names. */
function isMapWith(node: SourceNode, keys: readonly string[], scope: Scope): node is MapNode {
  if (node.kind !== 'map' || scope.registry.expectations.has(node.entries[0]?.key ?? '')) {
    return false;
  }
  return keys.some((key) => entryOf(node, key));
}

function readGoal(node: SourceNode, scope: Scope): Goal {
  const map = isMapWith(node, ['goal', 'keep'], scope) ? node : undefined;
  if (!map)
    return { name: undefined, zh: undefined, points: 1, steps: readFinalSteps(node, scope) };

  const keyword = entryOf(map, 'goal') ? 'goal' : 'keep';
  checkKeys(map, keyword === 'goal' ? GOAL_KEYS : KEEP_KEYS, `\`${keyword}\``, scope);

  const [holds, points] = [entryOf(map, 'holds')?.value, entryOf(map, 'points')?.value];
  if (!holds) {
    const parameters = {
      where: `\`${keyword}\``,
      key: 'holds',
      example: '{ znode: /a, is: alice }',
    };
    scope.report('language/missing-key', parameters, map.at);
  }

  return {
    name: scope.textAt(map, keyword),
    zh: scope.textAt(map, 'zh'),
    points: keyword === 'keep' ? 0 : ((points && POINTS.read(points, scope)) ?? 1),
    steps: holds ? itemsOf(holds).flatMap((item) => readFinalSteps(item, scope)) : [],
  };
}
