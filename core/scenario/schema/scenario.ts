/** JSON Schema of scenario keys other than steps, checks and the cluster. */

import type { Registry } from '../../plugin/loading/registry.ts';
import {
  choiceSchema,
  ifThenElse,
  type JsonSchema,
  oneOrManySchema,
  PLACEHOLDER_PATTERN,
  schemaRef,
  TEXT_LIST_SCHEMA,
  TEXT_SCHEMA,
} from '../../plugin/values/json-schema.ts';
import { PARAM_TYPES } from '../expand/params.ts';
import { FAILURE_KINDS } from '../fails.ts';
import { SCENARIO_KEYS } from '../grammar/index.ts';
import { SCENARIO_KEYWORDS } from '../grammar/scenario-words.ts';
import { STEPS_FILE_KEYWORDS } from '../grammar/steps-file-words.ts';
import { NEMESIS_OPTIONS } from '../nemesis.ts';
import {
  closedObject,
  exemptionSchema,
  exemptionsSchema,
  keywordsSchema,
  NAME_KEYS,
  optionsSchema,
  quotedList,
  summarySentences,
  withDescription,
  withWildcards,
} from './words.ts';

export function scenarioDefinitions(registry: Registry): Record<string, JsonSchema> {
  return {
    scenario: closedObject(
      keywordsSchema(SCENARIO_KEYWORDS),
      `Unknown key. A scenario has ${quotedList(SCENARIO_KEYS)}. Keys of the cluster belong in \`cluster: { extends: …, … }\`.`,
      {
        cluster: 'A scenario has a cluster: `cluster: ./cluster.yaml`.',
        timeline: 'A scenario has a timeline: a list of steps.',
      },
    ),
    'steps-file': closedObject(
      keywordsSchema(STEPS_FILE_KEYWORDS),
      `A file of steps has ${quotedList(Object.keys(STEPS_FILE_KEYWORDS))}.`,
      { steps: 'A file of steps has `steps`.' },
    ),
    params: paramsSchema(),
    matrix: axesSchema('{ hit: [pause, kill], n: [3, 5] }'),
    each: {
      ...axesSchema('{ n: [3, 4, 5] }'),
      additionalProperties: {
        type: ['array', 'string'],
        minItems: 1,
        errorMessage: 'A list of values, or a selector.',
      },
    },
    exceptions: exemptionsSchema('invariant', 'exception'),
    exception: ifThenElse(
      { type: 'object', required: ['warning'] },
      schemaRef('waiver'),
      exemptionSchema('invariant', invariantSchema(registry), 'zookeeper/agreement'),
    ),
    nemesis: nemesisSchema(),
    fails: failsSchema(registry),
  };
}

/** The schema of `params`. Each entry is a full declaration, or a scalar: the default of a string parameter. */
function paramsSchema(): JsonSchema {
  const properties = {
    type: withDescription(choiceSchema(PARAM_TYPES), 'The type of its values; by default `text`'),
    default: withDescription(
      TEXT_LIST_SCHEMA,
      'The default value; without it, a value must be given',
    ),
    about: withDescription(TEXT_SCHEMA, 'What the parameter is for'),
    choices: withDescription(schemaRef('texts'), 'The allowed values'),
  };

  return {
    type: 'object',
    propertyNames: NAME_KEYS,
    additionalProperties: {
      anyOf: [ifThenElse({ type: ['array', 'null'] }, { type: 'string' })],
      allOf: [
        {
          properties,
          additionalProperties: false,
          errorMessage: 'A default, or a map with `type`, `default`, `about` and `choices`.',
        },
      ],
    },
    errorMessage: 'A map: `{ cut: { type: duration, default: 90s } }`.',
  };
}

/** The schema of a map from variable names to lists of values. A value can be anything, even a whole step. */
function axesSchema(example: string): JsonSchema {
  return {
    type: 'object',
    minProperties: 1,
    propertyNames: NAME_KEYS,
    additionalProperties: {
      type: ['array', 'string'],
      pattern: PLACEHOLDER_PATTERN,
      minItems: 1,
      errorMessage: 'A list of values.',
    },
    errorMessage: `A map of lists: \`${example}\`.`,
  };
}

function nemesisSchema(): JsonSchema {
  const cause = withDescription(TEXT_SCHEMA, 'The name of the cause, as the report prints it');
  const accepted = exemptionSchema('cause', cause, 'hdfs-ha/stale-read');
  const accept = withDescription(oneOrManySchema(accepted), 'Known causes, which are no failure');
  const properties = { ...optionsSchema(NEMESIS_OPTIONS), accept };
  return closedObject(properties, `\`nemesis\` has ${quotedList(Object.keys(properties))}.`);
}

function invariantSchema({ invariants }: Registry): JsonSchema {
  const names = choiceSchema(withWildcards([...invariants.keys()]), summarySentences(invariants));
  return withDescription(names, 'The invariant, with its plugin');
}

/** The schema of `fails`. Its `by` offers invariants as completions, but also accepts a step's `as` or `name`. */
function failsSchema({ invariants }: Registry): JsonSchema {
  const by = 'What makes it fail: an invariant, a kind of check, or a step by its handle or name';
  const when = 'The values of the matrix for which it fails; with others it must pass';
  const properties = {
    by: { ...withDescription(TEXT_SCHEMA, by), examples: [...FAILURE_KINDS, ...invariants.keys()] },
    at: withDescription(
      TEXT_SCHEMA,
      'The step that is running when it fails, by its handle or name',
    ),
    when: withDescription({ type: 'object' }, when),
  };

  return closedObject(properties, '`fails` has `by`, `at` and `when`.', {
    by: 'Name what makes it fail: `by: plugin/invariant`.',
  });
}
