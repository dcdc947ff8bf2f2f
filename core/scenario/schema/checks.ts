/**
 * JSON Schema of checks. A check's first key is its subject, but JSON Schema cannot see key order. If two keys
 * qualify, the expectation registered first wins, except that `event` always wins, as its fields can have any name.
 */

import { mapValues } from '../../base/util/records.ts';
import type { ExpectationDefinition } from '../../plugin/declarations/define.ts';
import { type Registry, unqualifiedName } from '../../plugin/loading/registry.ts';
import {
  choiceSchema,
  ifThenElse,
  type JsonSchema,
  schemaRef,
  TEXT_SCHEMA,
} from '../../plugin/values/json-schema.ts';
import type { Options } from '../../plugin/values/type.ts';
import { t } from '../../plugin/values/types.ts';
import { RULES } from '../../rules/catalogue.ts';
import { unknownForAWhile } from '../../rules/vacuous/unknown.ts';
import { COMBINATOR_KEYWORDS } from '../grammar/value-words.ts';
import { WHENEVER_KEYWORDS } from '../validate/whenever.ts';
import { toFlowYaml } from './examples.ts';
import { eventTemplate } from './sentences.ts';
import {
  allOfRules,
  asSentence,
  closedObject,
  definitionName,
  descriptionSchema,
  dispatchOnFirstKey,
  exemptionSchema,
  exemptionsSchema,
  keywordSchema,
  mapOrPlaceholderSchema,
  optionSchema,
  optionsSchema,
  quotedList,
  requiredKeySchema,
  requiredKeys,
  requiredOptionNames,
  withDescription,
} from './words.ts';
import { measureSchema } from './workloads.ts';

const COMBINATORS = Object.keys(COMBINATOR_KEYWORDS) as (keyof typeof COMBINATOR_KEYWORDS)[];

/** The `without` key, which every check accepts. */
const WITHOUT_PROPERTY = { without: schemaRef('waivers') };

export function checkDefinitions(registry: Registry): Record<string, JsonSchema> {
  const definitions: Record<string, JsonSchema> = {
    checks: mapOrPlaceholderSchema(
      schemaRef('check'),
      'A check, or a list of checks that must all hold.',
      {
        type: ['object', 'string', 'array'],
        minItems: 1,
        items: schemaRef('check'),
      },
    ),
    check: checkSchema(checkSubjects(registry), checkName),
    'named-check': checkSchema(checkSubjects(registry), namedCheckName),
    whenever: wheneverSchema(),
    waivers: withDescription(
      exemptionsSchema('warning', 'waiver'),
      'Notes to waive, each with the reason',
    ),
    waiver: exemptionSchema(
      'warning',
      choiceSchema(Object.keys(RULES), [], 'No such note.'),
      unknownForAWhile.code,
    ),
    'check-without-subject': missingSubjectSchema(registry),
  };

  for (const [name, { definition }] of registry.expectations) {
    definitions[checkName(name)] =
      unqualifiedName(name) === 'event'
        ? eventCheck(registry, name, definition)
        : subjectCheck(name, definition);
  }

  for (const word of COMBINATORS) {
    const properties = {
      [word]: keywordSchema(word, COMBINATOR_KEYWORDS[word]),
      ...WITHOUT_PROPERTY,
    };
    const message = `\`${word}\` takes checks, and no options.`;
    definitions[checkName(word)] = closedObject(properties, message);
  }

  for (const [kind, { definition }] of registry.events) {
    definitions[eventName(kind)] = fieldsSchema(registry, kind, definition.fields);
  }

  for (const subject of checkSubjects(registry))
    definitions[namedCheckName(subject)] = withLabels(subject, definitions[checkName(subject)]!);
  return definitions;
}

/**
 * Adds `name` and `as` to a check's schema, for `eventually`. Drops the rules for an event's fields, which would
 * otherwise need a second copy of every event's schema.
 */
function withLabels(subject: string, { allOf, properties, ...check }: JsonSchema): JsonSchema {
  const label = withDescription(TEXT_SCHEMA, 'Names the check, for the report and for `fails`');
  const keepsRules = allOf !== undefined && unqualifiedName(subject) !== 'event';
  return {
    ...check,
    properties: { name: label, as: label, ...(properties as JsonSchema) },
    ...(keepsRules && { allOf }),
  };
}

function wheneverSchema(): JsonSchema {
  const message = '`whenever` takes `when`, `then` and `within`.';
  const properties = mapValues(WHENEVER_KEYWORDS, (word, key) => keywordSchema(key, word));
  const rule = { ...closedObject(properties, message), required: Object.keys(properties) };
  const singleCheck = mapOrPlaceholderSchema(rule, message);
  return ifThenElse({ type: 'array' }, { minItems: 1, items: singleCheck }, singleCheck);
}

/** Returns the keys that can be the subject of a check, in order of precedence. */
function checkSubjects({ expectations }: Registry): string[] {
  const names = [...expectations.keys()];
  const isEvent = (name: string) => unqualifiedName(name) === 'event';
  return [...names.filter(isEvent), ...names.filter((name) => !isEvent(name)), ...COMBINATORS];
}

const checkName = (subject: string) => definitionName('check', subject);
const namedCheckName = (subject: string) => definitionName('named-check', subject);
const eventName = (kind: string) => definitionName('event', kind);

function checkSchema(subjects: readonly string[], nameFor: typeof checkName): JsonSchema {
  const cases = dispatchOnFirstKey(subjects, nameFor);
  const missingSubjectRule = ifThenElse(
    { not: { anyOf: subjects.map(requiredKeySchema) } },
    schemaRef('check-without-subject'),
  );
  return mapOrPlaceholderSchema(
    { allOf: [...cases, missingSubjectRule] },
    'A check is a map: `{ count: leader Role, is: 1 }`.',
  );
}

function missingSubjectSchema(registry: Registry): JsonSchema {
  const properties: Record<string, JsonSchema> = {};
  for (const name of checkSubjects(registry)) {
    const definition = registry.expectations.get(name)?.definition;
    properties[name] = definition
      ? subjectSchema(name, definition)
      : keywordSchema(name, COMBINATOR_KEYWORDS[name as keyof typeof COMBINATOR_KEYWORDS]);
  }
  const message = `No such check. The first key of a check is its subject: ${quotedList(Object.keys(properties), 'or')}.`;
  return { ...closedObject(properties, message), minProperties: 1 };
}

function subjectSchema(name: string, { summary, options, example }: ExpectationDefinition) {
  const type = options[unqualifiedName(name)];
  const about = type?.about ? [asSentence(type.about)] : [];
  return {
    title: name,
    ...type?.schema(),
    ...descriptionSchema(summary, toFlowYaml(example), about),
  };
}

function subjectCheck(name: string, definition: ExpectationDefinition): JsonSchema {
  const { options } = definition;
  const subject = unqualifiedName(name);
  const { [subject]: _, ...otherOptions } = options;
  const properties = {
    [name]: subjectSchema(name, definition),
    ...WITHOUT_PROPERTY,
    ...optionsSchema(otherOptions),
    ...(subject === 'measure' && {
      is: { ...optionSchema('is', options.is!), ...measureSchema() },
    }),
  };

  const optionNames = Object.keys(otherOptions);
  const message =
    optionNames.length === 0
      ? `\`${name}\` takes no options.`
      : `\`${name}\` takes ${quotedList(optionNames)}.`;
  return {
    ...closedObject(properties, message),
    ...allOfRules(requiredOptionRules(name, otherOptions)),
  };
}

/** Returns a separate rule for each required option, so that each has its own error message. */
function requiredOptionRules(name: string, options: Options): JsonSchema[] {
  return requiredOptionNames(options).map((key) => {
    const about = options[key]?.about ?? '';
    return requiredKeys([key], `\`${name}\` needs \`${key}\`${about === '' ? '.' : `: ${about}.`}`);
  });
}

/**
 * The schema of `event: KIND`. It must allow unknown keys, since the fields depend on the kind. The `fieldsSchema` of
 * that kind rejects the wrong ones.
 */
function eventCheck({ events }: Registry, name: string, definition: ExpectationDefinition) {
  const { [unqualifiedName(name)]: _, ...otherOptions } = definition.options;
  const kinds = [...events.keys()];
  const templates = [...events.values()].map((entry) => eventTemplate(entry.definition));
  const descriptions = templates.map((sentence) => sentence && `\`${sentence}\``);
  const subject = {
    ...subjectSchema(name, definition),
    ...choiceSchema(kinds, descriptions, 'No such event of the loaded plugins.'),
  };

  const cases = kinds.map((kind) =>
    ifThenElse(
      { properties: { [name]: { const: kind } }, required: [name] },
      schemaRef(eventName(kind)),
    ),
  );

  return {
    type: 'object',
    properties: { [name]: subject, ...WITHOUT_PROPERTY, ...optionsSchema(otherOptions) },
    allOf: [...requiredOptionRules(name, otherOptions), ...cases],
  };
}

/**
 * The keys that a check on one kind of event may have. The check's own options are merely allowed (`true`), since
 * `eventCheck` validates them. An option hides an event field of the same name.
 */
function fieldsSchema({ expectations }: Registry, kind: string, fields: Options): JsonSchema {
  const options = expectations.get('event')?.definition.options ?? {};
  const eventFields = Object.entries(fields).filter(([name]) => !(name in options));
  const properties: Record<string, unknown> = mapValues(
    { ...options, ...WITHOUT_PROPERTY },
    () => true,
  );
  for (const [name, type] of eventFields) {
    const about = type.about === '' ? `Its ${name}` : type.about;
    properties[name] = withDescription(optionSchema(name, t.matcher(type)), about);
  }
  const optionNames = Object.keys(options).filter((name) => name !== 'event');
  const names = [...eventFields.map(([name]) => name), ...optionNames];
  return closedObject(properties, `\`event: ${kind}\` takes ${quotedList(names)}.`);
}
