/** JSON Schema of steps. Applies only the rules of the first verb, and flags any other verb as an error. */

import { type FaultDefinition, faultLasts } from '../../plugin/declarations/define.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import {
  choiceSchema,
  ifThenElse,
  type JsonSchema,
  PLACEHOLDER_PATTERN,
  schemaRef,
} from '../../plugin/values/json-schema.ts';
import { WRONG_KEY_HINTS } from '../grammar/wrong-keys.ts';
import type { VerbDefinition } from '../verbs/define-verb.ts';
import {
  MODIFIERS,
  VERB_NAMES,
  VERBS,
  type Verb,
  verbDefinition,
  verbModifiers,
} from '../verbs/index.ts';
import { toFlowYaml } from './examples.ts';
import {
  allOfRules,
  asSentence,
  closedObject,
  definitionName,
  dispatchOnFirstKey,
  forbiddenKeys,
  keywordSchema,
  keywordsSchema,
  mapOrPlaceholderSchema,
  optionsSchema,
  quotedList,
  requiredKeySchema,
  requiredKeys,
  requiredOptionNames,
  summarySentences,
} from './words.ts';

export function stepDefinitions(registry: Registry): Record<string, JsonSchema> {
  const definitions: Record<string, JsonSchema> = {
    steps: {
      type: ['array', 'string'],
      pattern: PLACEHOLDER_PATTERN,
      items: schemaRef('step'),
      errorMessage: 'A list of steps; each begins with `- `.',
    },
    step: stepSchema(),
    'step-without-verb': missingVerbSchema(),
    // With `terminal`, `expect` checks the terminal's output. Otherwise it checks the cluster.
    'step-expect-anywhere': ifThenElse(
      requiredKeySchema('terminal'),
      schemaRef('step-expect-screen'),
      schemaRef('step-expect'),
    ),
    'step-expect-screen': verbSchema('expect', registry, {
      expect: keywordSchema('expect', VERBS.type.beside.expect),
    }),
    fault: choiceSchema([...registry.faults.keys()], summarySentences(registry.faults)),
  };
  for (const verb of VERB_NAMES) definitions[`step-${verb}`] = verbSchema(verb, registry);

  for (const [name, { definition }] of registry.faults) {
    definitions[definitionName('fault', name)] = faultSchema(name, definition);
  }
  return definitions;
}

function stepSchema(): JsonSchema {
  // Match `expect` last, since it can also appear as a modifier of another verb.
  const order = [...VERB_NAMES.filter((verb) => verb !== 'expect'), 'expect'];
  const verbs = dispatchOnFirstKey(order, (verb) =>
    verb === 'expect' ? 'step-expect-anywhere' : `step-${verb}`,
  );
  const none = ifThenElse(
    { not: { anyOf: VERB_NAMES.map(requiredKeySchema) } },
    schemaRef('step-without-verb'),
  );
  const message = 'A step is a map with one verb: `{ host: m1, run: jps }`.';
  return mapOrPlaceholderSchema({ allOf: [...verbs, none] }, message);
}

/**
 * The schema of a step without a verb, which always fails. If the step has an unknown key, only that key is reported.
 * Otherwise the missing verb is; `run` stands in for any verb there.
 */
function missingVerbSchema(): JsonSchema {
  const properties = {
    ...keywordsSchema({ ...VERBS, ...MODIFIERS, expect: VERBS.expect }),
    ...allowKeys(Object.keys(WRONG_KEY_HINTS)),
  };
  const verbs = quotedList(VERB_NAMES, 'or');
  const message = `Unknown word. A step has one verb: ${verbs}.`;
  const onlyKnownKeys = { propertyNames: { enum: Object.keys(properties) } };

  return {
    ...closedObject(properties, message),
    allOf: [
      ...commonMistakes([]),
      ifThenElse(onlyKnownKeys, requiredKeys(['run'], `A step needs a verb: ${verbs}.`)),
    ],
  };
}

/**
 * The schema of a step with this verb. Other verbs and common mistakes are listed as allowed properties and then
 * forbidden by separate rules, so that each gets its specific message and not the generic one. The keys of a `fault`
 * step depend on the fault, so `faultSchema` rejects the unknown ones.
 * @param overrides properties that replace the verb's usual ones
 */
function verbSchema(verb: Verb, registry: Registry, overrides: JsonSchema = {}): JsonSchema {
  const definition = verbDefinition(verb);
  const modifiers = verbModifiers(verb);
  const verbKeys = Object.keys(modifiers);
  const otherVerbs = VERB_NAMES.filter((other) => other !== verb && !verbKeys.includes(other));
  const hints = Object.entries(definition.instead ?? {});
  const checkedElsewhere = [...otherVerbs, ...hints.map(([key]) => key), ...mistakenKeys(verbKeys)];
  const mistakeRules = [
    ...commonMistakes(verbKeys),
    ...hints.map(([key, hint]) => forbiddenKeys([key], asSentence(hint))),
    forbiddenKeys(
      otherVerbs,
      `A step has one verb, and this one has \`${verb}\`. Make two steps of it.`,
    ),
    ...dependencyRules(definition),
  ];

  const properties = {
    [verb]: keywordSchema(verb, definition),
    ...keywordsSchema(modifiers),
    ...overrides,
  };

  if (verb === 'fault') {
    const kinds = [...registry.faults.keys()].map((name) =>
      ifThenElse(
        { ...requiredKeySchema('fault'), properties: { fault: { const: name } } },
        schemaRef(definitionName('fault', name)),
      ),
    );
    return { type: 'object', properties, allOf: [...mistakeRules, ...kinds] };
  }

  const message = `\`${verb}\` takes ${quotedList(verbKeys)}.`;
  return {
    ...closedObject({ ...properties, ...allowKeys(checkedElsewhere) }, message),
    allOf: mistakeRules,
  };
}

/** Returns `properties` that accept any value for these keys, because another rule validates them. */
function allowKeys(keys: readonly string[]): JsonSchema {
  return Object.fromEntries(keys.map((key) => [key, true]));
}

function mistakenKeys(verbKeys: readonly string[]): string[] {
  return Object.keys(WRONG_KEY_HINTS).filter((key) => !verbKeys.includes(key));
}

function commonMistakes(verbKeys: readonly string[]): JsonSchema[] {
  return mistakenKeys(verbKeys).map((key) =>
    forbiddenKeys([key], asSentence(WRONG_KEY_HINTS[key] ?? '')),
  );
}

/**
 * The rules between a verb's keys: the step says where it runs, a key with `needs` comes with that other key, and at
 * most one key of `choice` is present (exactly one if it is `needed`).
 */
function dependencyRules({ beside, choice }: VerbDefinition): JsonSchema[] {
  const rules: JsonSchema[] = [];
  if ('host' in beside) {
    const placeKeys = ['host', 'terminal'].filter((key) => key in beside);
    rules.push(atLeastOneOf(placeKeys, 'Say where: `host: m1`.'));
  }
  if (choice?.needed !== undefined) rules.push(atLeastOneOf(choice.of, asSentence(choice.needed)));

  for (const [key, { needs }] of Object.entries(beside)) {
    if (needs === undefined) continue;
    rules.push(
      ifThenElse({ not: requiredKeySchema(needs) }, forbiddenKeys([key], `It needs \`${needs}\`.`)),
    );
  }

  return [...rules, ...mutualExclusionRules(choice?.of ?? [])];
}

/** Each key forbids the keys after it, so the last needs no rule. */
function mutualExclusionRules(keys: readonly string[]): JsonSchema[] {
  return keys.slice(0, -1).map((key, index) => {
    const laterKeys = keys.slice(index + 1);
    return ifThenElse(
      requiredKeySchema(key),
      forbiddenKeys(laterKeys, `It cannot be used with \`${key}\`.`),
    );
  });
}

function atLeastOneOf(keys: readonly string[], message: string): JsonSchema {
  const [first = ''] = keys;
  const none =
    keys.length === 1
      ? { not: requiredKeySchema(first) }
      : { not: { anyOf: keys.map(requiredKeySchema) } };
  return ifThenElse(none, requiredKeys([first], message));
}

// --- faults ----------------------------------------------------------------------------------

function faultSchema(name: string, fault: FaultDefinition): JsonSchema {
  const { options, example } = fault;
  const modifiers = Object.keys(verbModifiers('fault')).filter((key) => !(key in options));
  const verbNames = VERB_NAMES.filter((key) => !(key in options));
  const checkedElsewhere = [...modifiers, ...verbNames, ...mistakenKeys(Object.keys(options))];
  const names = Object.keys(options);
  const optionsSentence =
    names.length === 0 ? 'It has no options' : `Its options are ${quotedList(names)}`;
  const message = `Unknown option of the fault \`${name}\`. ${optionsSentence}: \`${toFlowYaml(example)}\`.`;
  const rules = requiredOptionNames(options).map((key) =>
    requiredKeys([key], `The fault \`${name}\` needs \`${key}\`: ${options[key]!.about}.`),
  );

  if (!faultLasts(fault)) {
    rules.unshift(forbiddenKeys(['for'], 'This fault does not last. Undo it with another step.'));
  }

  const properties = { ...optionsSchema(options), ...allowKeys(checkedElsewhere) };
  return { ...closedObject(properties, message), ...allOfRules(rules) };
}
