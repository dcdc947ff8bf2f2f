/** JSON Schema of cluster files. */

import { mapValues } from '../../base/util/records.ts';
import type { ConfigurationFile, Options } from '../../plugin/declarations/define.ts';
import { softwareNames } from '../../plugin/declarations/releases.ts';
import { matchesNamePattern } from '../../plugin/keys/configuration-keys.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import { escapeRegExp } from '../../plugin/matchers/pattern.ts';
import {
  choiceSchema,
  ifThenElse,
  type JsonSchema,
  patternSchema,
  schemaRef,
  TEXT_LIST_SCHEMA,
  TEXT_SCHEMA,
} from '../../plugin/values/json-schema.ts';
import { WARNINGS_AND_NOTES } from '../../rules/catalogue.ts';
import { CLUSTER_KEYWORDS, HOST_KEYWORDS } from '../grammar/cluster-words.ts';
import { CLUSTER_KEYS, HOST_KEYS } from '../grammar/index.ts';
import { REMOVED } from '../validate/host-layers.ts';
import { HOST_NAME_PATTERN } from '../validate/hosts.ts';
import { PROGRAM_OPTIONS } from '../validate/programs.ts';
import {
  DISK_OPTIONS,
  LIMITS_OPTIONS,
  NETWORK_OPTIONS,
  RESTART_POLICY_OPTIONS,
  STAND_IN_OPTIONS,
  SYSTEMD_OPTIONS,
  UNKNOWN_OPTIONS,
} from '../validate/sections.ts';
import { SERVICE_OPTIONS } from '../validate/services.ts';
import {
  asSentence,
  closedObject,
  exemptionSchema,
  exemptionsSchema,
  keywordsSchema,
  optionSchema,
  optionsSchema,
  quotedList,
  requiredKeySchema,
  requiredKeys,
  summarySentences,
  withDescription,
  withWildcards,
} from './words.ts';

export function clusterDefinitions(registry: Registry): Record<string, JsonSchema> {
  const definitions: Record<string, JsonSchema> = {
    'cluster-map': {
      ...closedObject(
        keywordsSchema(CLUSTER_KEYWORDS),
        `Unknown key. A cluster has ${quotedList(CLUSTER_KEYS)}.`,
      ),
      allOf: [
        ifThenElse(
          { not: { anyOf: ['hosts', 'extends', 'source', 'compose'].map(requiredKeySchema) } },
          requiredKeys(['hosts'], 'A cluster has hosts: `hosts: { m1: {}, m2: {} }`.'),
        ),
      ],
    },
    cluster: {
      type: ['string', 'object'],
      errorMessage: 'A path to a cluster file, or a map with `extends:` or `hosts:`.',
      allOf: [ifThenElse({ type: 'object' }, schemaRef('cluster-map'))],
    },
    programs: {
      type: 'object',
      additionalProperties: sectionSchema('programs.NAME', PROGRAM_OPTIONS),
    },
    services: {
      type: 'object',
      additionalProperties: {
        ...sectionSchema('services.NAME', SERVICE_OPTIONS),
        type: ['object', 'null', 'string'],
        pattern: `^${REMOVED}$`,
      },
    },
    hosts: hostsSchema(),
    host: {
      ...closedObject(keywordsSchema(HOST_KEYWORDS), `A host has ${quotedList(HOST_KEYS)}.`),
      type: ['object', 'null', 'string'],
      pattern: `^${REMOVED}$`,
    },
    roles: rolesSchema(registry),
    conf: confSchema(registry),
    network: sectionSchema('network', NETWORK_OPTIONS),
    disk: sectionSchema('disk', DISK_OPTIONS),
    systemd: sectionSchema('systemd', SYSTEMD_OPTIONS),
    limits: sectionSchema('limits', LIMITS_OPTIONS),
    software: softwareSchema(registry),
    startup: { type: 'object', additionalProperties: schemaRef('range') },
    stages: { type: 'object', additionalProperties: stageSchema() },
    restartPolicies: {
      type: 'array',
      items: sectionSchema('restart-policies', RESTART_POLICY_OPTIONS),
    },
    standIns: { type: 'array', items: sectionSchema('stand-ins', STAND_IN_OPTIONS) },
    unknowns: { type: 'array', items: sectionSchema('unknown', UNKNOWN_OPTIONS) },
    unwarned: exemptionsSchema('warning', 'meant-warning'),
    'conf-text': CONF_TEXT,
    stage: STAGE,
    'meant-warning': warningSchema(registry),
  };

  for (const [name, { definition }] of registry.configurationFiles) {
    if (definition.format !== 'text') definitions[keysName(name)] = keysSchema(definition);
    definitions[fileName(name)] = fileSchema(name, definition);
  }
  return definitions;
}

/** The schema of a stage: a list of steps, optionally with the stage that it starts from. */
function stageSchema(): JsonSchema {
  const properties = {
    from: withDescription(schemaRef('stage'), 'The stage that comes before it'),
    steps: withDescription(schemaRef('steps'), 'The steps that lead to this stage'),
  };
  const map = closedObject(properties, 'A stage has `from` and `steps`.', {
    steps: 'Give the steps that lead to it: `steps: […]`.',
  });
  return {
    type: ['array', 'object'],
    errorMessage: 'A list of steps, or a map with `from` and `steps`.',
    allOf: [{ items: schemaRef('step') }, ifThenElse({ type: 'object' }, map)],
  };
}

const HOST_RANGE = /^[\w.-]*(\[[\w: ]+\][\w.-]*)+$/;
const HOST_NAME = `${HOST_NAME_PATTERN.source}|${HOST_RANGE.source}`;

function hostsSchema(): JsonSchema {
  const name =
    'A host name has letters, digits, `-`, `_` and `.`, begins and ends with a letter or digit, and is not a number. `w[1:3]` is a range.';
  return {
    type: ['object', 'array'],
    minProperties: 1,
    minItems: 1,
    items: { type: 'string', pattern: HOST_NAME, errorMessage: name },
    propertyNames: { pattern: HOST_NAME, errorMessage: name },
    additionalProperties: schemaRef('host'),
    errorMessage: 'A map of names, as `{ m1: {}, m2: {} }`, or a list of names.',
  };
}

function rolesSchema({ roles }: Registry): JsonSchema {
  const examples = [...roles].filter(([, { definition }]) => definition.states.length > 0);
  return {
    type: ['string', 'array'],
    allOf: [{ items: { type: 'string' } }],
    examples: examples.map(([name]) => name),
    errorMessage: 'A role, as `jps` prints it, or a list of them.',
  };
}

function sectionSchema(name: string, options: Options): JsonSchema {
  const names = Object.keys(options);
  return closedObject(optionsSchema(options), `\`${name}\` has ${quotedList(names)}.`);
}

// --- configuration files -----------------------------------------------------------------------

function fileName(name: string): string {
  return `conf-${name}`;
}

function warningSchema({ advice }: Registry): JsonSchema {
  const names = withWildcards([...Object.keys(WARNINGS_AND_NOTES), ...advice.keys()]);
  const builtInDescriptions = Object.values(WARNINGS_AND_NOTES).map(({ message }) =>
    asSentence(message),
  );
  const code = withDescription(
    choiceSchema(names, [...builtInDescriptions, ...summarySentences(advice)]),
    'The code of the warning',
  );
  return exemptionSchema('warning', code, 'conf/deprecated');
}

/** The schema of `conf:`: a map keyed by file name, the path of a folder, or a list of layers. */
function confSchema(registry: Registry): JsonSchema {
  const allOf = [ifThenElse({ type: 'object' }, filesSchema(registry))];
  return {
    type: ['object', 'string', 'array'],
    errorMessage: 'A map of file names, the path of a folder, or a list of these.',
    items: { type: ['object', 'string'], allOf },
    allOf,
  };
}

function filesSchema({ configurationFiles }: Registry): JsonSchema {
  const files = mapValues(Object.fromEntries(configurationFiles), ({ definition }, name) => ({
    ...withDescription({ title: name }, `On a host: \`${definition.path}\``),
    ...schemaRef(fileName(name)),
  }));
  const message = `No loaded plugin knows this file. The files are ${quotedList(Object.keys(files))}; write other files with their absolute path.`;
  return { ...closedObject(files, message), patternProperties: { '^/': schemaRef('conf-text') } };
}

const CONF_TEXT: JsonSchema = {
  ...TEXT_LIST_SCHEMA,
  errorMessage: 'A path, or the text of the file as a block below `|`.',
};

function keysName(name: string): string {
  return `keys-${name}`;
}

function keysSchema(file: ConfigurationFile): JsonSchema {
  // Accept anything here: a file with its own JSON Schema is validated only after all its layers are merged.
  if (file.schema !== undefined) return {};

  const keys = Object.entries(file.keys);
  const exactKeys = keys.filter(([key]) => !key.includes('*'));
  const patterns = keys.filter(([key]) => key.includes('*'));
  const names = exactKeys.map(([key]) => key);

  return {
    properties: Object.fromEntries(exactKeys.map(([key, type]) => [key, optionSchema(key, type)])),
    patternProperties: Object.fromEntries(
      patterns.map(([key, type]) => [patternOf(key, names), optionSchema(key, type)]),
    ),
    additionalProperties: file.closed !== true && {
      ...TEXT_SCHEMA,
      errorMessage: 'The value of a key is a text.',
    },
  };
}

/** The schema of one configuration file: its content or path, a map of keys, or a list of such layers. */
function fileSchema(name: string, file: ConfigurationFile): JsonSchema {
  if (file.format === 'text') return CONF_TEXT;
  const allOf = [name, ...(file.readWith ?? [])].map((conf) => schemaRef(keysName(conf)));
  return {
    type: ['object', 'string', 'array'],
    allOf,
    items: { type: ['object', 'string'], allOf },
    errorMessage: 'A map of keys, a path, the text of the file as a block, or a list of these.',
  };
}

/** Converts `server.*` to `^server\..+$`, excluding names that are declared separately. */
function patternOf(key: string, names: readonly string[]): string {
  const parts = key.split('*').map(escapeRegExp);
  const exactNames = names.filter((name) => matchesNamePattern(key, name)).map(escapeRegExp);
  const exclusion = exactNames.length === 0 ? '' : `(?!(${exactNames.join('|')})$)`;
  return `^${exclusion}${parts.join('.+')}$`;
}

/** A stage name. Offers the built-in stages as completions, but accepts any name, since clusters can add stages. */
const STAGE: JsonSchema = {
  ...patternSchema(
    '[A-Za-z][\\w-]*',
    'A stage: `bare`, `configured`, `formatted`, `running`, or one of the cluster’s own.',
  ),
  examples: ['bare', 'configured', 'formatted', 'running'],
};

function softwareSchema({ plugins }: Registry): JsonSchema {
  const names = softwareNames(plugins);
  const versions = Object.fromEntries(names.map((name) => [name, TEXT_SCHEMA]));
  return closedObject(versions, `The products are ${quotedList(names)}.`);
}
