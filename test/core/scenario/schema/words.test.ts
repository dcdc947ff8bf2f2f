/** Every keyword, definition and option has the description that schemas, hover and docs show. */

import { describe, expect, test } from 'vitest';
import type { Type } from '../../../../core/plugin/values/types.ts';
import {
  CLUSTER_KEYWORDS,
  HOST_KEYWORDS,
} from '../../../../core/scenario/grammar/cluster-words.ts';
import { SCENARIO_KEYWORDS } from '../../../../core/scenario/grammar/scenario-words.ts';
import { STEPS_FILE_KEYWORDS } from '../../../../core/scenario/grammar/steps-file-words.ts';
import {
  COMBINATOR_KEYWORDS,
  MATCHER_KEYWORDS,
  RESULT_KEYWORDS,
} from '../../../../core/scenario/grammar/value-words.ts';
import type { Keyword, Keywords } from '../../../../core/scenario/grammar/word.ts';
import { shapesWithoutDefinition } from '../../../../core/scenario/schema/index.ts';
import {
  DISK_OPTIONS,
  LIMITS_OPTIONS,
  NETWORK_OPTIONS,
} from '../../../../core/scenario/validate/sections.ts';
import { VERB_NAMES, VERBS, verbModifiers } from '../../../../core/scenario/verbs/index.ts';
import { TRIGGER_KEYWORDS } from '../../../../core/scenario/verbs/trigger.ts';
import { builtInRegistry } from '../../../support/built-in.ts';

const TABLES: Readonly<Record<string, Keywords>> = {
  scenario: SCENARIO_KEYWORDS,
  cluster: CLUSTER_KEYWORDS,
  host: HOST_KEYWORDS,
  'file of steps': STEPS_FILE_KEYWORDS,
  verb: VERBS,
  trigger: TRIGGER_KEYWORDS,
  ...Object.fromEntries(VERB_NAMES.map((verb) => [`beside ${verb}`, verbModifiers(verb)])),
  matcher: MATCHER_KEYWORDS,
  result: RESULT_KEYWORDS,
  combinator: COMBINATOR_KEYWORDS,
};

const words = Object.entries(TABLES).flatMap(([table, entries]) =>
  Object.entries<Keyword>(entries).map(([name, word]) => ({ of: table, name, ...word })),
);

const registry = await builtInRegistry();

test("every keyword's value type is defined in the schemas", () => {
  const shapes = words.flatMap(({ takes }) => (typeof takes === 'string' ? [takes] : []));
  expect(shapesWithoutDefinition(registry, shapes)).toEqual([]);
});

test('every keyword has one sentence without a full stop, and an example that uses it', () => {
  const poor = words.filter(
    ({ name, about, example }) =>
      about.length < 8 || /[.\n]$/.test(about) || !example.includes(`${name}:`),
  );
  expect(poor).toEqual([]);
});

describe('option descriptions', () => {
  const silent = (owner: string, options: Readonly<Record<string, Type<unknown>>>) =>
    Object.entries(options)
      .filter(([, { about }]) => about.length < 3 || about.endsWith('.'))
      .map(([name]) => `${owner}: ${name}`);

  test('every fault, check and workload option has a description', () => {
    const pieces = [...registry.faults, ...registry.expectations, ...registry.workloads];
    expect(pieces.flatMap(([name, { definition }]) => silent(name, definition.options))).toEqual(
      [],
    );
  });

  test('every event field has a description', () => {
    const events = [...registry.events];
    expect(events.flatMap(([kind, { definition }]) => silent(kind, definition.fields))).toEqual([]);
  });

  test('every configuration file key has a description', () => {
    const files = [...registry.configurationFiles];
    expect(files.flatMap(([name, { definition }]) => silent(name, definition.keys))).toEqual([]);
  });

  test('every option in a cluster section has a description', () => {
    const sections = { network: NETWORK_OPTIONS, disk: DISK_OPTIONS, limits: LIMITS_OPTIONS };
    expect(Object.entries(sections).flatMap(([name, one]) => silent(name, one))).toEqual([]);
  });
});

test('every definition has a summary', () => {
  const pieces = [
    ...registry.roles,
    ...registry.commands,
    ...registry.faults,
    ...registry.expectations,
    ...registry.invariants,
    ...registry.workloads,
  ];
  const silent = pieces.filter(([, { definition }]) => definition.summary.length < 4);
  expect(silent.map(([name]) => name)).toEqual([]);
});
