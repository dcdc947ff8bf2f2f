/** Deduplicates a JSON Schema: replaces each repeated subschema with a `$ref` to one definition. */

import { createHash } from 'node:crypto';
import { mapValues } from '../../base/util/records.ts';
import { type JsonSchema, schemaRef } from '../../plugin/values/json-schema.ts';

type Definitions = Readonly<Record<string, JsonSchema>>;

/** Rules shorter than this stay inline, where they are easier to read. */
const MIN_SHARED_LENGTH = 60;
/** Keywords that differ between uses of a rule. They stay beside the `$ref`. */
const ANNOTATIONS = new Set(['title', 'description', 'markdownDescription', 'default']);
const HOLDS_SCHEMA = new Set(['items', 'additionalProperties', 'not', 'if', 'then', 'else']);
const HOLDS_LIST = new Set(['allOf', 'anyOf', 'oneOf']);
const HOLDS_MAP = new Set(['properties', 'patternProperties']);

export function shareRepeatedRules(definitions: Definitions): Definitions {
  const useCounts = new Map<string, number>();
  const countUses = (schema: JsonSchema): JsonSchema => {
    const key = JSON.stringify(split(schema).rule);
    useCounts.set(key, (useCounts.get(key) ?? 0) + 1);
    // Count the children of a repeated rule only once, since the rule is written only once.
    return useCounts.get(key) === 1 ? mapChildren(schema, countUses) : schema;
  };
  for (const schema of Object.values(definitions)) mapChildren(schema, countUses);

  const shared: Record<string, JsonSchema> = {};
  const replaceIfRepeated = (schema: JsonSchema): JsonSchema => {
    const { annotations, rule } = split(schema);
    const key = JSON.stringify(rule);
    // Keep an object without a title inline, or editors would show the generated name as its type.
    const needsName = rule.type === 'object' && annotations.title === undefined;
    if (useCounts.get(key) === 1 || key.length < MIN_SHARED_LENGTH || needsName) {
      return mapChildren(schema, replaceIfRepeated);
    }

    // Name the definition by a hash of its content, so that the name stays stable when other rules change.
    const name = `shared-${createHash('sha256').update(key).digest('hex').slice(0, 8)}`;
    shared[name] ??= mapChildren(rule, replaceIfRepeated);
    return { ...annotations, ...schemaRef(name) };
  };
  return {
    ...mapValues(definitions, (schema) => mapChildren(schema, replaceIfRepeated)),
    ...shared,
  };
}

function split(schema: JsonSchema): { annotations: JsonSchema; rule: JsonSchema } {
  const entries = Object.entries(schema);
  return {
    annotations: Object.fromEntries(entries.filter(([key]) => ANNOTATIONS.has(key))),
    rule: Object.fromEntries(entries.filter(([key]) => !ANNOTATIONS.has(key))),
  };
}

export function mapChildren(
  schema: JsonSchema,
  change: (child: JsonSchema) => JsonSchema,
): JsonSchema {
  // Leave the boolean schemas `true` and `false` unchanged.
  const child = (value: unknown) =>
    typeof value === 'object' ? change(value as JsonSchema) : value;
  return mapValues(schema, (value, key) => {
    if (HOLDS_SCHEMA.has(key)) return child(value);
    if (HOLDS_LIST.has(key)) return (value as unknown[]).map(child);
    return HOLDS_MAP.has(key) ? mapValues(value as JsonSchema, child) : value;
  });
}
