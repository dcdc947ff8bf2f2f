/** Converts keywords of the grammar tables to JSON Schema: description, example and type. */

import { english, type Text } from '../../base/errors/message.ts';
import { mapValues } from '../../base/util/records.ts';
import type { Entries } from '../../plugin/loading/registry.ts';
import {
  ifThenElse,
  type JsonSchema,
  PLACEHOLDER_PATTERN,
  schemaRef,
  TEXT_SCHEMA,
} from '../../plugin/values/json-schema.ts';
import type { Options } from '../../plugin/values/type.ts';
import type { Type } from '../../plugin/values/types.ts';
import type { Keyword, Keywords, ValueShape } from '../grammar/word.ts';
import { NAME_PATTERN } from '../validate/shape.ts';

/** Returns the definition name of a shape: `text-map` for `text map`. */
export function shapeName(shape: ValueShape): string {
  return shape.replaceAll(' ', '-');
}

export function keywordSchema(name: string, word: Keyword): JsonSchema {
  const { about, takes, example } = word;
  const defaultNote = word.default === undefined ? [] : [`Default: \`${word.default}\`.`];
  const value = typeof takes === 'string' ? schemaRef(shapeName(takes)) : takes.schema();
  return { title: name, ...value, ...descriptionSchema(about, example, defaultNote) };
}

export function keywordsSchema(words: Keywords): Record<string, JsonSchema> {
  return mapValues(words, (word, name) => keywordSchema(name, word));
}

/** Adds a description to a schema. */
export function withDescription(schema: JsonSchema, about: string): JsonSchema {
  return { ...schema, ...descriptionSchema(about) };
}

export function descriptionSchema(
  about: string,
  example?: string,
  paragraphs: readonly string[] = [],
) {
  const sentence = asSentence(about);
  const parts = [sentence, ...paragraphs];
  if (example !== undefined) parts.push(`\`\`\`yaml\n${example}\n\`\`\``);
  return {
    description: sentence.replaceAll('`', ''),
    ...(sentence !== '' && { markdownDescription: parts.join('\n\n') }),
  };
}

export function optionSchema(name: string, type: Type<unknown>): JsonSchema {
  const unit = type.unit === undefined ? [] : [`In ${type.unit}.`];
  const defaultNote = type.default === undefined ? [] : [`Default: \`${type.default}\`.`];
  const paragraphs = [[...unit, ...defaultNote].join(' ')].filter((line) => line !== '');
  return { title: name, ...type.schema(), ...descriptionSchema(type.about, undefined, paragraphs) };
}

export function optionsSchema(options: Options): Record<string, JsonSchema> {
  return mapValues(options, (type, name) => optionSchema(name, type));
}

export function requiredOptionNames(options: Options): string[] {
  const isRequired = (type: Type<unknown>) => !type.optional && type.default === undefined;
  return Object.keys(options).filter((name) => isRequired(options[name]!));
}

/** Returns the summary of each definition as a sentence. */
export function summarySentences(entries: Entries<{ readonly summary: string }>): string[] {
  return [...entries.values()].map(({ definition }) => asSentence(definition.summary));
}

/** Returns the key under `definitions` for a plugin's fault, check or other item: `fault-hdfs-ha.stall`. */
export function definitionName(kind: string, name: string): string {
  return `${kind}-${name.replaceAll('/', '.')}`;
}

export function requiredKeySchema(key: string): JsonSchema {
  return { required: [key] };
}

/** Returns rules that validate a map against the definition `nameFor(key)`, for the first of `keys` that it has. */
export function dispatchOnFirstKey(keys: readonly string[], nameFor: (key: string) => string) {
  return keys.map((key, index) => {
    const condition = {
      ...requiredKeySchema(key),
      ...(index > 0 && { not: { anyOf: keys.slice(0, index).map(requiredKeySchema) } }),
    };
    return ifThenElse(condition, schemaRef(nameFor(key)));
  });
}

/** The rule for `propertyNames` of a map whose keys users choose. */
export const NAME_KEYS = {
  pattern: NAME_PATTERN.source,
  errorMessage: 'A name begins with a letter.',
};

/** `where the file is` -> `Where the file is.` */
export function asSentence(text: Text): string {
  const about = english(text);
  if (about === '') return '';
  const capitalized = about.startsWith('`')
    ? about
    : `${about.charAt(0).toUpperCase()}${about.slice(1)}`;
  return /[.!?:]$/.test(capitalized) ? capitalized : `${capitalized}.`;
}

/** Rejects these keys. Editors show the message at each offending key. */
export function forbiddenKeys(keys: readonly string[], message: string): JsonSchema {
  return { properties: Object.fromEntries(keys.map((key) => [key, false])), errorMessage: message };
}

export function requiredKeys(keys: readonly string[], message: string): JsonSchema {
  return { required: keys, errorMessage: message };
}

/** An object with only these keys. `needs` lists the required keys, each with its error message. */
export function closedObject(
  properties: JsonSchema,
  message: string,
  needs: Readonly<Record<string, string>> = {},
): JsonSchema {
  return {
    type: 'object',
    properties,
    additionalProperties: false,
    errorMessage: message,
    ...allOfRules(Object.entries(needs).map(([key, why]) => requiredKeys([key], why))),
  };
}

export function allOfRules(rules: readonly JsonSchema[]): JsonSchema {
  return rules.length === 0 ? {} : { allOf: rules };
}

/** The schema of an entry of `without` or `accept`: a name under `key`, and the reason under `because`. */
export function exemptionSchema(key: string, name: JsonSchema, example: string): JsonSchema {
  const properties = { [key]: name, because: withDescription(TEXT_SCHEMA, 'The reason') };
  return closedObject(properties, `A map with \`${key}\` and \`because\`.`, {
    [key]: `Name the ${key}: \`${key}: ${example}\`.`,
    because: 'Give the reason: `because: …`.',
  });
}

/** One entry of `without`, or a list of entries. */
export function exemptionsSchema(key: string, definition: string): JsonSchema {
  return {
    type: ['object', 'array'],
    items: schemaRef(definition),
    errorMessage: `A map with \`${key}\` and \`because\`, or a list of these.`,
    allOf: [ifThenElse({ type: 'object' }, schemaRef(definition))],
  };
}

export function mapOrPlaceholderSchema(
  rule: JsonSchema,
  message: string,
  extraKeywords: JsonSchema = {},
): JsonSchema {
  return {
    type: ['object', 'string'],
    pattern: PLACEHOLDER_PATTERN,
    errorMessage: message,
    ...extraKeywords,
    allOf: [ifThenElse({ type: 'object' }, rule)],
  };
}

/** Formats names as a list: "`a`, `b` and `c`". */
export function quotedList(names: readonly string[], conjunction = 'and'): string {
  const quoted = names.map((name) => `\`${name}\``);
  const last = quoted.pop() ?? 'nothing';
  return quoted.length === 0 ? last : `${quoted.join(', ')} ${conjunction} ${last}`;
}

/** Returns the names plus a wildcard for each plugin, such as `zookeeper/*`, as `without` accepts them. */
export function withWildcards(names: readonly string[]): string[] {
  return [...new Set([...names, ...names.map((name) => name.replace(/\/.*/, '/*'))])];
}
