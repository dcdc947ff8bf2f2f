/** JSON Schema of workloads by kind, and of checks on measures. */

import type { WorkloadDefinition } from '../../plugin/declarations/workload.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import {
  choiceSchema,
  DURATION_PATTERN,
  ifThenElse,
  intSchema,
  type JsonSchema,
  quantitySchema,
  schemaRef,
} from '../../plugin/values/json-schema.ts';
import { withPaceOptions } from '../grammar/scenario-words.ts';
import {
  closedObject,
  definitionName,
  descriptionSchema,
  mapOrPlaceholderSchema,
  NAME_KEYS,
  optionsSchema,
  quotedList,
  requiredKeys,
  requiredOptionNames,
  summarySentences,
} from './words.ts';

export function workloadDefinitions({ workloads }: Registry): Record<string, JsonSchema> {
  const kinds = [...workloads.keys()];
  const properties = {
    workload: {
      ...descriptionSchema('The workload'),
      ...choiceSchema(kinds, summarySentences(workloads), 'Unknown workload.'),
    },
    host: {
      ...descriptionSchema('The host, or hosts, on which it runs'),
      ...schemaRef('selector'),
    },
  };
  const cases = kinds.map((kind) =>
    ifThenElse(
      { required: ['workload'], properties: { workload: { const: kind } } },
      schemaRef(definitionName('workload', kind)),
    ),
  );

  const workload = {
    properties,
    allOf: [
      requiredKeys(['workload'], `Name the workload: \`workload: ${kinds[0] ?? 'plugin/name'}\`.`),
      requiredKeys(['host'], 'Name the host: `host: m1`.'),
      ...cases,
    ],
  };
  const definitions: Record<string, JsonSchema> = {
    workloads: {
      type: 'object',
      errorMessage: 'A map: `{ writer: { workload: plugin/name, host: m1 } }`.',
      propertyNames: NAME_KEYS,
      additionalProperties: mapOrPlaceholderSchema(
        workload,
        'A map: `{ workload: plugin/name, host: m1 }`.',
      ),
    },
  };

  for (const [kind, { definition }] of workloads) {
    definitions[definitionName('workload', kind)] = kindSchema(kind, definition);
  }
  return definitions;
}

function kindSchema(kind: string, { options }: WorkloadDefinition): JsonSchema {
  const names = Object.keys(options);
  const has = names.length === 0 ? 'has no options' : `has the options ${quotedList(names)}`;
  const needs = requiredOptionNames(options).map((key) => [key, `\`${kind}\` needs \`${key}\`.`]);
  const properties = {
    ...optionsSchema(withPaceOptions(options)),
    workload: true,
    host: true,
  };
  return closedObject(properties, `\`${kind}\` ${has}.`, Object.fromEntries(needs));
}

/** The schema of a measure's limit. Accepts a number, percentage, duration or rate, since the unit depends on the workload. */
export function measureSchema(): JsonSchema {
  return quantitySchema({
    ...intSchema(),
    type: ['string', 'number'],
    // The trailing `|` is needed: `quantitySchema` cuts the pattern at its last `$|`.
    pattern: `^\\s*(\\d+(\\.\\d+)?%?|${DURATION_PATTERN})\\s*$|`,
    errorMessage: 'A number, a percentage, or a duration with its unit.',
  });
}
