/** The JSON Schemas of the reports and of the project's configuration, derived from their types. */

import { unique } from '../../core/base/util/lists.ts';
import { mapValues } from '../../core/base/util/records.ts';
import type { JsonSchema } from '../../core/plugin/values/json-schema.ts';
import { ASSESSMENT_SCHEMA } from '../../features/assess/assessment.ts';
import { CONFIG_KEYS } from '../../features/config/keys.ts';
import { EXPLORATION_SCHEMA } from '../../features/explore/exploration.ts';
import { type TypeSchemaOptions, typeSchemas } from './type-schema.ts';

interface Source extends TypeSchemaOptions {
  readonly title: string;
  readonly file: string;
  readonly type: string;
  /** Adds what the file has beside the fields of its type. */
  readonly complete?: (schema: JsonSchema) => JsonSchema;
}

/** Stored reports are validated against these. test/cli/stored-reports.medium.test.ts opens reports of each release. */
const SOURCES: Readonly<Record<string, Source>> = {
  'run-report': {
    title: 'The JSON report of `quorate run`, `validate` and `merge-reports`',
    file: 'report/reporters/json.ts',
    type: 'JsonReport',
  },
  assessment: {
    title: 'The JSON report of `quorate assess`',
    file: 'cli/commands/assess/old-report.ts',
    type: 'StoredReport',
    writesNull: true,
    complete: withHeader(ASSESSMENT_SCHEMA),
  },
  rehearsal: {
    title: 'The JSON report of `quorate rehearse`',
    file: 'features/rehearse/rehearsal.ts',
    type: 'Rehearsal',
    writesNull: true,
    complete: withHeader('quorate-rehearsal/2'),
  },
  exploration: {
    title: 'The JSON report of `quorate explore`',
    file: 'features/explore/exploration.ts',
    type: 'Exploration',
    complete: withHeader(EXPLORATION_SCHEMA),
  },
  comparison: {
    title: 'The JSON report of `quorate compare`',
    file: 'cli/commands/compare/comparison.ts',
    type: 'ScenarioComparison',
    complete: ({ definitions, ...items }) => ({ type: 'array', items, definitions }),
  },
  'saved-outcomes': {
    title: 'The outcomes that `quorate compare --save` writes',
    file: 'features/compare/saved.ts',
    type: 'SavedOutcomes',
  },
  config: {
    title: 'The configuration of a Quorate project',
    file: 'features/config/keys.ts',
    type: 'QuorateConfig',
    complete: asConfig,
  },
};

export const REPORT_SCHEMA_NAMES: readonly string[] = Object.keys(SOURCES);

let schemaOfType: ReturnType<typeof typeSchemas> | undefined;

export function reportSchema(name: string): JsonSchema {
  const { title, file, type, complete = (schema) => schema, ...options } = SOURCES[name]!;
  schemaOfType ??= typeSchemas(Object.values(SOURCES).map((source) => source.file));
  const schema = complete(schemaOfType(file, type, options));
  return { $schema: 'http://json-schema.org/draft-07/schema#', title, ...schema };
}

function withHeader(format: string): (schema: JsonSchema) => JsonSchema {
  const header = {
    schema: { enum: [format] },
    quorate: { description: 'The version that wrote the report.', type: 'string' },
  };
  return (schema) => ({
    ...schema,
    properties: { ...header, ...(schema.properties as object) },
    required: unique([...Object.keys(header), ...(schema.required as string[])]),
  });
}

/**
 * Describes each configuration key, without Markdown links, and forbids unknown keys. A text key also accepts a number,
 * because YAML reads `seeds: 5` as one and the loader takes it as a string.
 */
function asConfig(schema: JsonSchema): JsonSchema {
  const types = schema.properties as Record<string, JsonSchema>;
  const keys = mapValues(CONFIG_KEYS, ({ about, shape }, key) => ({
    description: `${about.replace(/\[(.+?)\]\(.+?\)/g, '$1')}.`,
    ...(shape === 'text' ? { type: ['string', 'number'] } : types[key]),
  }));
  const properties = { $schema: { type: 'string' }, ...keys };
  return { ...schema, properties, additionalProperties: false };
}
