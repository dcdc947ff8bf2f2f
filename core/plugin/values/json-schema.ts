/**
 * JSON Schemas (draft-07) for the scalar values of scenarios. They allow `${{ … }}` for any value, and text that
 * YAML parses as a number. Patterns come with an error message for editors to show.
 */

export type JsonSchema = Readonly<Record<string, unknown>>;

/** Matches `${{`. Schemas accept any value with a placeholder, because it is expanded before parsing. */
export const PLACEHOLDER_PATTERN = '\\$\\{\\{';

/** Refers to a definition that `core/scenario/schema` adds to every schema. */
export function schemaRef(name: string): JsonSchema {
  return { $ref: `#/definitions/${name}` };
}

/** A schema for a string that fully matches `pattern` or has a placeholder. Editors show `message` on a mismatch. */
export function patternSchema(pattern: string, message: string): JsonSchema {
  return {
    type: 'string',
    pattern: `^\\s*(${pattern})\\s*$|${PLACEHOLDER_PATTERN}`,
    errorMessage: message,
  };
}

/** Builds an `if`/`then`/`else` schema. A helper is needed because the linter rejects a literal `then` key. */
export function ifThenElse(
  condition: JsonSchema,
  consequence: JsonSchema,
  otherwise?: JsonSchema,
): JsonSchema {
  return Object.fromEntries([
    ['if', condition],
    ['then', consequence],
    ...(otherwise ? [['else', otherwise]] : []),
  ]);
}

const NUMBER = '\\d+(\\.\\d+)?';

/** Matches a duration such as `1m30s`: at least one unit, in descending order, with no unit repeated. */
export const DURATION_PATTERN = `(?=\\d)${['d', 'h', 'm', 's', 'ms', 'us'].map((unit) => `(${NUMBER}${unit})?`).join('')}`;
const BYTES = `${NUMBER}\\s*([KMGT]i?)?B`;

/** Accepts any scalar except null. Written as an exclusion, so that editors do not suggest `true` and `false`. */
export const TEXT_SCHEMA: JsonSchema = {
  anyOf: [ifThenElse({ type: ['object', 'array', 'null'] }, { type: 'string' })],
};

export const TEXT_LIST_SCHEMA: JsonSchema = {
  anyOf: [ifThenElse({ type: ['object', 'null'] }, { type: 'string' })],
  allOf: [{ items: TEXT_SCHEMA }],
};

export const PATH_SCHEMA: JsonSchema = patternSchema('/.*', 'A path begins with `/`.');

export const LONG_SCHEMA: JsonSchema = {
  ...patternSchema('0x[0-9a-fA-F]+|-?\\d+', 'An integer, decimal or `0x…`.'),
  type: ['string', 'integer'],
};

/** `true` or `false`, as a YAML boolean or in quotes. */
export const BOOL_SCHEMA: JsonSchema = {
  ...patternSchema('true|false', '`true` or `false`.'),
  type: ['boolean', 'string'],
};

export const DURATION_RANGE_SCHEMA: JsonSchema = patternSchema(
  `${DURATION_PATTERN}(\\.\\.${DURATION_PATTERN})?`,
  'A duration or a range, each with a unit: `6s`, `1s..6s`.',
);
export const SIZE_SCHEMA: JsonSchema = patternSchema(
  BYTES,
  'A size with its unit: `10MB`, `64KiB`.',
);
export const PERCENT_SCHEMA: JsonSchema = patternSchema(
  `${NUMBER}\\s*%`,
  'A percentage: `1%`, `0.5%`.',
);
export const BANDWIDTH_SCHEMA: JsonSchema = patternSchema(
  `${NUMBER}\\s*([KMG]bit|([KMGT]i?)?B)/s`,
  'A bandwidth: `1Gbit/s`, `100MB/s`.',
);

export function durationSchema(signed = false): JsonSchema {
  const message = 'A duration with its unit: `500us`, `20ms`, `6s`, `1m30s`, `2h`, `1d`.';
  return patternSchema(`${signed ? '[+-]?' : ''}${DURATION_PATTERN}`, message);
}

/** An integer, with or without quotes. */
export function intSchema(min?: number, max?: number): JsonSchema {
  return {
    ...patternSchema('[+-]?\\d+', `An integer${describeRange(min, max)}.`),
    type: ['string', 'integer'],
    ...(min !== undefined && { minimum: min }),
    ...(max !== undefined && { maximum: max }),
  };
}

function describeRange(min?: number, max?: number): string {
  if (min !== undefined && max !== undefined) return ` from ${min} to ${max}`;
  if (min !== undefined) return ` of at least ${min}`;
  return max === undefined ? '' : ` of at most ${max}`;
}

/** An enum schema. Choices such as `true` or `3` are listed as YAML booleans or numbers. */
export function choiceSchema(
  choices: readonly string[],
  descriptions: readonly (string | undefined)[] = [],
  message?: string,
): JsonSchema {
  if (choices.length === 2 && choices.every((choice) => choice === 'true' || choice === 'false'))
    return BOOL_SCHEMA;
  if (choices.length === 0) return { ...PLACEHOLDER_TEXT, errorMessage: 'There are none.' };

  const yamlValues = choices.map(toYamlScalar);
  const hasDescriptions = descriptions.some((about) => about !== undefined);
  const words = {
    enum: yamlValues,
    ...(message !== undefined && { errorMessage: message }),
    ...(hasDescriptions && {
      markdownEnumDescriptions: choices.map((_, index) => descriptions[index] ?? ''),
    }),
  };

  const nonStringChoices = choices.filter((choice, index) => choice !== yamlValues[index]);
  const quoted =
    nonStringChoices.length > 0 ? [{ description: 'Quoted.', enum: nonStringChoices }] : [];
  return { anyOf: [words, ...quoted, PLACEHOLDER_TEXT] };
}

const PLACEHOLDER_TEXT: JsonSchema = {
  description: 'A value that is filled in.',
  type: 'string',
  pattern: PLACEHOLDER_PATTERN,
};

/** A number with an optional comparison (`at least 3`). `unit` is the schema of the number. */
export function quantitySchema(unit: JsonSchema): JsonSchema {
  const types = [unit.type].flat() as string[];
  const pattern = unit.pattern as string;
  // `unit` must come from `patternSchema`: this strips the anchors and the placeholder alternative that it adds.
  const operand = pattern.slice(1, pattern.lastIndexOf('$|'));
  const comparison = '(at least|at most|more than|less than|exactly)\\s';

  return {
    type: [...new Set(['string', ...types, 'object'])],
    pattern: `^\\s*(${comparison})?${operand}(\\.\\.${operand})?$|${PLACEHOLDER_PATTERN}`,
    allOf: [
      {
        properties: { not: { ...TEXT_SCHEMA, description: 'Anything but this.' } },
        additionalProperties: false,
      },
    ],
    errorMessage: `${unit.errorMessage} Or in words: \`at least …\`, \`at most …\`, \`more than …\`, \`less than …\`, a range \`1..3\`, \`{ not: … }\`.`,
  };
}

/** A value or a list of values. Plain types are merged, to keep error messages short. */
export function oneOrManySchema(inner: JsonSchema): JsonSchema {
  if (inner.$ref === '#/definitions/selector') return inner;
  if (inner === TEXT_SCHEMA) return TEXT_LIST_SCHEMA;
  if (inner.type === undefined) return { anyOf: [inner, { type: 'array', items: inner }] };
  return { ...inner, type: [inner.type, 'array'].flat(), allOf: [{ items: inner }] };
}

/** Converts a default value from text to a boolean or an integer, if it is one. Returns other text unchanged. */
export function toYamlScalar(text: string): string | number | boolean {
  if (text === 'true' || text === 'false') return text === 'true';
  return /^(0|-?[1-9]\d{0,14})$/.test(text) ? Number(text) : text;
}
