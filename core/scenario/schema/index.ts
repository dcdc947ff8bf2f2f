/**
 * Generates the JSON Schemas of user files, for `quorate schema` and `npm run generate`. Uses draft-07,
 * for which editors let a description beside a `$ref` override that of the referenced definition.
 * `errorMessage` and similar keys are extensions of the YAML language server.
 */

import type { Registry } from '../../plugin/loading/registry.ts';
import { type JsonSchema, schemaRef } from '../../plugin/values/json-schema.ts';
import type { ValueShape } from '../grammar/word.ts';
import { checkDefinitions } from './checks.ts';
import { clusterDefinitions } from './cluster.ts';
import { scenarioDefinitions } from './scenario.ts';
import { shareRepeatedRules } from './share.ts';
import { stepDefinitions } from './steps.ts';
import { valueDefinitions } from './values.ts';
import { shapeName } from './words.ts';
import { workloadDefinitions } from './workloads.ts';

export const SCHEMA_KINDS = ['cluster', 'scenario', 'steps'] as const;
export type SchemaKind = (typeof SCHEMA_KINDS)[number];

const ROOTS: Readonly<Record<SchemaKind, { definition: string; title: string; about: string }>> = {
  cluster: {
    definition: 'cluster-map',
    title: 'Quorate cluster',
    about: 'Hosts, their configuration and disks, and the network between them.',
  },
  scenario: {
    definition: 'scenario',
    title: 'Quorate scenario',
    about: 'What happens on a cluster, step by step, and what must be true.',
  },
  steps: {
    definition: 'steps-file',
    title: 'Quorate steps',
    about: 'Steps that `use` puts into a timeline.',
  },
};

/** Returns a self-contained schema. */
export function buildSchema(kind: SchemaKind, registry: Registry): JsonSchema {
  return withDefinitions(kind, [kind], registry);
}

/** Accepts what {@link buildSchema} accepts. For checks in memory, where making it small would only take time. */
export function buildUncompactedSchema(kind: SchemaKind, registry: Registry): JsonSchema {
  const definitions = definitionsOf(registry);
  return { ...definitions[ROOTS[kind].definition], definitions };
}

/** Returns schemas for one folder: `scenario.json` holds all definitions, and the other files refer to it. */
export function linkedSchemas(registry: Registry): Record<SchemaKind, JsonSchema> {
  const link = (kind: SchemaKind) => ({
    ...headerOf(kind),
    $ref: `./scenario.json#/definitions/${ROOTS[kind].definition}`,
  });
  return {
    cluster: link('cluster'),
    scenario: withDefinitions('scenario', SCHEMA_KINDS, registry),
    steps: link('steps'),
  };
}

function headerOf(kind: SchemaKind): JsonSchema {
  const { title, about } = ROOTS[kind];
  return { $schema: 'http://json-schema.org/draft-07/schema#', title, description: about };
}

function withDefinitions(kind: SchemaKind, kinds: readonly SchemaKind[], registry: Registry) {
  const roots = kinds.map((used) => schemaRef(ROOTS[used].definition));
  const definitions = shareRepeatedRules(reachable(roots, definitionsOf(registry)));
  return { ...headerOf(kind), ...definitions[ROOTS[kind].definition], definitions };
}

/** Returns all schema definitions. Every `ValueShape` must have a definition (see `shapesWithoutDefinition`). */
function definitionsOf(registry: Registry): Readonly<Record<string, JsonSchema>> {
  return {
    ...valueDefinitions(registry),
    ...checkDefinitions(registry),
    ...stepDefinitions(registry),
    ...clusterDefinitions(registry),
    ...scenarioDefinitions(registry),
    ...workloadDefinitions(registry),
  };
}

/** Returns the definitions that a schema refers to, directly or indirectly. */
function reachable(roots: readonly JsonSchema[], all: Readonly<Record<string, JsonSchema>>) {
  const referenced = new Set<string>();

  const walk = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    for (const [key, inner] of Object.entries(value)) {
      if (key !== '$ref') walk(inner);
      else follow(String(inner).replace('#/definitions/', ''));
    }
  };

  const follow = (name: string): void => {
    if (referenced.has(name)) return;
    referenced.add(name);
    walk(all[name]);
  };

  walk(roots);
  const names = [...referenced].sort();
  return Object.fromEntries(names.map((name) => [name, all[name]!]));
}

/** Returns the value shapes that lack a schema definition. A test asserts that the result is empty. */
export function shapesWithoutDefinition(
  registry: Registry,
  shapes: readonly ValueShape[],
): ValueShape[] {
  const definitions = definitionsOf(registry);
  return shapes.filter((shape) => definitions[shapeName(shape)] === undefined);
}
