/**
 * Validates all YAML files against the schemas. Valid ones are accepted. Invalid ones are rejected
 * if a schema can detect the error, and are otherwise listed with the reason.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { globSync } from 'tinyglobby';
import { describe, expect, test } from 'vitest';
import { toPosixPath } from '../../../../core/base/util/paths.ts';
import { makeRegistry } from '../../../../core/plugin/loading/registry.ts';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { buildSchema, SCHEMA_KINDS } from '../../../../core/scenario/schema/index.ts';
import { builtInRegistry } from '../../../support/built-in.ts';
import { linux, scheduler, zookeeper } from '../validate/plugins.ts';
import {
  kindOf,
  packagedValidator,
  readValue,
  said,
  validatorOf,
  validators,
} from './validator.ts';

const GOLDEN = new URL('../../../golden/language/', import.meta.url);

/** Invalid files whose error a schema cannot detect. */
const BEYOND_A_SCHEMA: Readonly<Record<string, string>> = {
  'cluster-is-folder.yaml': 'the path leads to a folder',
  'cluster-is-scenario.yaml': 'the path leads to a file of another kind',
  'comment-cuts-more.yaml': 'a comment is gone before a schema sees the text',
  'comment-cuts-quote.yaml': 'a comment is gone before a schema sees the text',
  'cyclic-extends.yaml': 'the circle goes through several files',
  'fails-when.yaml': 'names and values of the matrix',
  'fails-and-without.yaml': 'two names that must not be the same',
  'loop-names.yaml': 'names that are taken, or gone with their round',
  'loop-too-many.yaml': 'the number of rounds',
  'matrix-too-many.yaml': 'the number of combinations',
  'matrix.yaml': 'what a value of the matrix becomes at its uses',
  'missing-cluster.yaml': 'the path leads nowhere',
  'params-in-cluster.yaml': 'a parameter that nothing declares',
  'params-used.yaml': 'what a parameter becomes at its uses',
  'plugin-broken.yaml': 'the plugin must be loaded to be known as broken',
  'plugin-clash.yaml': 'the plugins must be loaded to clash',
  'plugin-missing.yaml': 'the plugins must be loaded to need each other',
  'plugin-misspelt.yaml': 'the plugin must be loaded to be known as wrong',
  'plugin-path.yaml': 'the path leads nowhere',
  'plugin-rules.yaml': 'the plugin must be loaded to be known as wrong',
  'plugin-unknown.yaml': 'the package must be looked for',
  'plugin-version.yaml': 'the plugins must be loaded to have versions',
  'role-states.yaml': 'the states of a role, inside texts',
  'skipped-names.yaml': 'names that only skipped steps bind',
  'start-unknown.yaml': 'the stages of a cluster in another file',
  'start.yaml': 'the stages of a cluster in another file',
  'tags.yaml': 'a tag is gone before a schema sees the value',
  'two-documents.yaml': 'each document is right',
  'unbound-name.yaml': 'a name that no earlier step binds',
  'unknown-handle.yaml': 'a handle that no earlier step has',
  'unknown-host.yaml': 'the hosts stand in another file',
};

function textOf(file: string): string {
  return readFileSync(file, 'utf8');
}

const small = validators(makeRegistry([linux, zookeeper, scheduler]));

test('each schema is valid JSON Schema', async () => {
  const registry = await builtInRegistry();
  for (const kind of SCHEMA_KINDS) {
    expect(() => validatorOf(buildSchema(kind, registry))).not.toThrow();
  }
});

/** It has a plugin of its own, so its schemas come from `quorate schema --out`. */
const CUSTOM_ROLE = 'clusters/custom-role';
const { registries } = await loadScenarios([CUSTOM_ROLE]);
const plugins = [...registries.values()].flatMap((registry) => registry.plugins);
const customRole = validators(
  makeRegistry([...new Map(plugins.map((plugin) => [plugin.name, plugin])).values()]),
);

/** The schema that a file names in its first line. */
function namedSchema(file: string): ReturnType<typeof validatorOf> {
  const [, path = ''] = /^# yaml-language-server: \$schema=(\S+)\n/.exec(textOf(file)) ?? [];
  const schema = join(dirname(file), path);
  if (dirname(schema) === 'schemas') return packagedValidator(basename(schema));
  if (dirname(schema) === join(CUSTOM_ROLE, 'schemas')) return customRole[kindOf(readValue(file))];
  return validatorOf(JSON.parse(textOf(schema)));
}

/** A configuration file is neither a scenario nor a cluster. */
const CONFIG = '**/quorate.config.yaml';

describe('valid files are accepted', () => {
  test.each(globSync('clusters/**/*.yaml', { ignore: [CONFIG] }).sort())(
    '%s is accepted by the schema that it references',
    (file) => {
      const validate = namedSchema(file);
      expect(validate(readValue(file)), said(validate.errors).join('\n')).toBe(true);
    },
  );
  const others = globSync([
    'test/clusters/*.yaml',
    'test/fixtures/scenarios/*.yaml',
    'test/fixtures/expand/**/*.yaml',
  ]).sort();
  test.each(others)('%s is accepted by the packaged schema', (file) => {
    const value = readValue(file);
    const validate = packagedValidator(`${kindOf(value)}.json`);
    expect(validate(value), said(validate.errors).join('\n')).toBe(true);
  });
  test.each(globSync('test/core/scenario/validate/good/*.yaml').sort())(
    'the fixture %s is accepted by its schema',
    (file) => {
      const value = readValue(file);
      const validate = small[kindOf(value)];
      expect(validate(value), said(validate.errors).join('\n')).toBe(true);
    },
  );
});

test('every file under clusters/ starts with a schema comment for editors', () => {
  // The configuration of a role has a schema of its own.
  const roles = ['clusters/custom-role/orders.yaml'];
  const wrong = globSync('clusters/**/*.yaml', { ignore: [...roles, CONFIG] }).filter((file) => {
    const folder = dirname(file) === CUSTOM_ROLE ? `${CUSTOM_ROLE}/schemas` : 'schemas';
    const kind = file.endsWith('/course.yaml') ? 'course' : kindOf(readValue(file));
    const to = toPosixPath(relative(dirname(file), `${folder}/${kind}.json`));
    const here = to.startsWith('.') ? to : `./${to}`;
    return !textOf(file).startsWith(`# yaml-language-server: $schema=${here}\n`);
  });
  expect(wrong).toEqual([]);
});

describe('invalid files are rejected', () => {
  const files = readdirSync(GOLDEN).filter((name) => name.endsWith('.yaml'));
  const wellFormed = files.filter((file) => readValue(new URL(file, GOLDEN)) !== undefined);
  test.each(wellFormed)('%s is rejected by its schema, unless it is a listed exception', (file) => {
    const value = readValue(new URL(file, GOLDEN));
    const accepted = small[kindOf(value)](value);
    const why = BEYOND_A_SCHEMA[file];
    expect(accepted, why ?? 'a schema should refuse it').toBe(why !== undefined);
  });
  test('the exception list contains only existing files', () => {
    expect(Object.keys(BEYOND_A_SCHEMA).filter((file) => !files.includes(file))).toEqual([]);
  });
});
