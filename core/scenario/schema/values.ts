/**
 * JSON Schema of values in steps and checks.
 *
 * Many schemas here list several types. A keyword applies only to values of its own type: `pattern` to strings, `items`
 * to lists and `properties` to maps. `schemaRef('name')` refers to a definition by its key.
 */

import type { Registry } from '../../plugin/loading/registry.ts';
import { MATCHER_KEYS } from '../../plugin/matchers/matcher.ts';
import {
  BOOL_SCHEMA,
  choiceSchema,
  DURATION_PATTERN,
  DURATION_RANGE_SCHEMA,
  durationSchema,
  ifThenElse,
  intSchema,
  type JsonSchema,
  oneOrManySchema,
  PLACEHOLDER_PATTERN,
  patternSchema,
  quantitySchema,
  schemaRef,
  TEXT_LIST_SCHEMA,
  TEXT_SCHEMA,
} from '../../plugin/values/json-schema.ts';
import { MATCHER_KEYWORDS, RESULT_KEYWORDS } from '../grammar/value-words.ts';
import { TRIGGER_KEYWORDS } from '../verbs/trigger.ts';
import {
  closedObject,
  forbiddenKeys,
  keywordsSchema,
  NAME_KEYS,
  quotedList,
  requiredKeySchema,
  requiredKeys,
} from './words.ts';

const NAME = '[A-Za-z][\\w-]*';

export function valueDefinitions(registry: Registry): Record<string, JsonSchema> {
  return {
    text: TEXT_SCHEMA,
    texts: TEXT_LIST_SCHEMA,
    'text-map': { type: 'object', additionalProperties: schemaRef('text') },
    name: patternSchema(NAME, 'A name begins with a letter; letters, digits, `-` and `_` follow.'),
    bool: BOOL_SCHEMA,
    int: intSchema(),
    duration: durationSchema(),
    range: DURATION_RANGE_SCHEMA,
    date: patternSchema(
      '\\d{4}-\\d\\d-\\d\\d([T ]\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,3})?)?(Z|[+-]\\d\\d:\\d\\d)?)?',
      'A date: `2025-01-01T00:00:00Z`; without a zone it is UTC.',
    ),
    path: { type: 'string' },
    selector: selectorSchema(registry),
    'host-matcher': {
      type: ['string', 'array', 'object'],
      allOf: [
        {
          items: { type: 'string' },
          properties: { not: { ...schemaRef('host-matcher'), description: 'Any other host.' } },
          additionalProperties: false,
        },
      ],
      errorMessage: 'A host, a list of hosts, or `{ not: m1 }`.',
    },
    targets: oneOrManySchema({ type: 'string' }),
    handle: patternSchema(NAME, 'The handle of an earlier step, which its `as:` sets.'),
    exit: exitSchema(),
    matcher: textOrMap(matcherWords(), `A text, or a map with ${quotedList(MATCHER_KEYS, 'or')}.`),
    lines: linesSchema(),
    result: resultSchema(),
    quantity: quantitySchema(durationSchema()),
    until: untilSchema(),
    trigger: triggerSchema(registry),
    bindings: {
      type: 'object',
      minProperties: 1,
      propertyNames: NAME_KEYS,
      additionalProperties: TEXT_LIST_SCHEMA,
    },
  };
}

/** The schema of a selector. Accepts any string, since the valid hosts and bound names depend on the file. */
function selectorSchema({ roles }: Registry): JsonSchema {
  const words = [...roles].flatMap(([role, { definition }]) =>
    definition.states.length === 0 ? [] : [...definition.states.map((s) => `${s} ${role}`), role],
  );
  return {
    type: ['string', 'array'],
    minItems: 1,
    allOf: [{ items: schemaRef('selector') }],
    examples: ['all', ...words],
    errorMessage: 'A host, a bound name, `all`, `rest`, `leader Role` and the like, or a list.',
  };
}

function exitSchema(): JsonSchema {
  const message = 'An exit status from 0 to 255, a list of them, `any` or `nonzero`.';
  const code = { type: ['integer', 'string'], minimum: 0, maximum: 255, errorMessage: message };
  const digits = '\\d{1,3}';
  return {
    ...code,
    type: ['string', 'integer', 'array'],
    pattern: `^(any|nonzero|${digits})$|${PLACEHOLDER_PATTERN}`,
    allOf: [{ items: { ...code, pattern: `^${digits}$|${PLACEHOLDER_PATTERN}` } }],
    minItems: 1,
    examples: [0, 'any', 'nonzero'],
  };
}

function matcherWords() {
  const words = keywordsSchema(MATCHER_KEYWORDS);
  return { ...words, lines: { ...words.lines, ...schemaRef('lines') } };
}

/** Accepts any text, or a map with these keys. Editors do not insert the keys on completion. */
function textOrMap(
  properties: JsonSchema,
  message: string,
  more: readonly JsonSchema[] = [],
): JsonSchema {
  const text = { type: 'string', errorMessage: message };
  const map = { properties, additionalProperties: false, minProperties: 1, errorMessage: message };
  return { anyOf: [ifThenElse({ type: ['array', 'null'] }, text)], allOf: [map, ...more] };
}

/** The schema of `lines`: a list, a block scalar, or a map with `some` and `none`. */
function linesSchema(): JsonSchema {
  return {
    anyOf: [ifThenElse({ type: 'null' }, { type: 'string' })],
    allOf: [
      { items: TEXT_SCHEMA },
      {
        properties: {
          some: { ...schemaRef('texts'), description: 'Each of these is one of its lines.' },
          none: { ...schemaRef('texts'), description: 'None of these is one of its lines.' },
        },
        additionalProperties: false,
        errorMessage: 'The lines as a list or a block, or a map with `some` or `none`.',
      },
    ],
  };
}

/** The schema of an expected result: a string or matcher for stdout, or a map with one entry per stream. */
function resultSchema(): JsonSchema {
  const results = Object.keys(RESULT_KEYWORDS);
  const mixed = forbiddenKeys(results, 'Name the stream: `stdout: { contains: … }`.');
  return textOrMap(
    { ...keywordsSchema(RESULT_KEYWORDS), ...matcherWords() },
    `A text, or a map with ${quotedList([...results, ...MATCHER_KEYS], 'or')}. A check of the cluster is a separate step.`,
    [ifThenElse({ type: 'object', anyOf: MATCHER_KEYS.map(requiredKeySchema) }, mixed)],
  );
}

/** The schema of what `wait` waits for: a duration, the `as` name of a fault or step, or an event. */
function untilSchema(): JsonSchema {
  const hint = 'To wait until something holds, write `expect:` with `within:`.';
  const needsEvent = requiredKeys(['event'], hint);
  return {
    ...patternSchema(
      `${DURATION_PATTERN}(\\.\\.${DURATION_PATTERN})?|${NAME}`,
      'A duration with its unit, a range, the handle of a fault, or `{ event: … }`.',
    ),
    type: ['string', 'object'],
    examples: ['10s'],
    allOf: [ifThenElse({ type: 'object' }, { allOf: [needsEvent, schemaRef('check-event')] })],
  };
}

function triggerSchema({ events }: Registry): JsonSchema {
  const { call, event, path, nth } = keywordsSchema(TRIGGER_KEYWORDS);
  const names = [...events.values()].flatMap(({ definition }) => Object.keys(definition.fields));
  const fields = Object.fromEntries(
    names.map((name) => [name, { description: 'A field of the event.' }]),
  );
  const properties = {
    ...fields,
    call,
    // An event's field of this name takes any matcher.
    path: { description: path!.description },
    event: { ...event, ...choiceSchema([...events.keys()]) },
    nth,
  };

  return {
    ...closedObject(properties, 'A map with `call` or `event`, and `nth`.'),
    oneOf: [requiredKeySchema('call'), requiredKeySchema('event')],
  };
}
