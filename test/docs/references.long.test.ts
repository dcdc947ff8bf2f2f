/** The pages in docs/: the references leave nothing out. */

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { describe, expect, test } from 'vitest';
import { STANDARD_MEASURES } from '../../core/plugin/declarations/workload.ts';
import { t } from '../../core/plugin/values/types.ts';
import { CLUSTER_KEYWORDS, HOST_KEYWORDS } from '../../core/scenario/grammar/cluster-words.ts';
import { CLUSTER_KEYS, SCENARIO_KEYS } from '../../core/scenario/grammar/index.ts';
import { SCENARIO_KEYWORDS } from '../../core/scenario/grammar/scenario-words.ts';
import { STEPS_FILE_KEYWORDS } from '../../core/scenario/grammar/steps-file-words.ts';
import {
  COMBINATOR_KEYWORDS,
  MATCHER_KEYWORDS,
  RESULT_KEYWORDS,
} from '../../core/scenario/grammar/value-words.ts';
import type { Keyword, Keywords } from '../../core/scenario/grammar/word.ts';
import {
  DISK_OPTIONS,
  LIMITS_OPTIONS,
  NETWORK_OPTIONS,
} from '../../core/scenario/validate/sections.ts';
import { MODIFIERS, VERB_NAMES, VERBS } from '../../core/scenario/verbs/index.ts';
import { mainClassOf } from '../../plugins/zookeeper/commands/zk-java.ts';
import { kindOf, said, validators, yamlOf } from '../core/scenario/schema/validator.ts';
import { builtInRegistry } from '../support/built-in.ts';

const language = readFileSync('docs/reference/language.md', 'utf8');
const read = (pattern: string) =>
  globSync(pattern)
    .sort()
    .map((page) => readFileSync(page, 'utf8'));
const plugins = [
  ...read('docs/reference/plugin{s,-api}.md'),
  ...read('docs/reference/plugins/*.md'),
].join('\n');
const registry = await builtInRegistry();

describe('the language reference', () => {
  const tables: Readonly<Record<string, readonly [Keywords, readonly string[]]>> = {
    scenario: [SCENARIO_KEYWORDS, SCENARIO_KEYS],
    cluster: [CLUSTER_KEYWORDS, CLUSTER_KEYS],
    host: [HOST_KEYWORDS, Object.keys(HOST_KEYWORDS)],
    'steps file': [STEPS_FILE_KEYWORDS, Object.keys(STEPS_FILE_KEYWORDS)],
    modifiers: [MODIFIERS, Object.keys(MODIFIERS)],
    matchers: [MATCHER_KEYWORDS, Object.keys(MATCHER_KEYWORDS)],
    results: [RESULT_KEYWORDS, Object.keys(RESULT_KEYWORDS)],
    combinators: [COMBINATOR_KEYWORDS, Object.keys(COMBINATOR_KEYWORDS)],
  };

  test.each(Object.keys(tables))('has every word of: %s', (name) => {
    const [words, listed] = tables[name]!;
    const missing = Object.entries<Keyword>(words).filter(
      ([word, { example }]) =>
        listed.includes(word) &&
        !(language.includes(`- **\`${word}\`**`) && language.includes(example)),
    );
    expect(missing.map(([word]) => word)).toEqual([]);
  });

  test('has a section for every verb', () => {
    const missing = VERB_NAMES.filter(
      (verb) => !language.includes(`### \`${verb}\`\n`) || !language.includes(VERBS[verb].example),
    );
    expect(missing).toEqual([]);
  });

  test('has every option of the network, disks and limits, and every check', () => {
    const options = Object.keys({ ...NETWORK_OPTIONS, ...DISK_OPTIONS, ...LIMITS_OPTIONS });
    expect(options.filter((name) => !language.includes(`**\`${name}\`**`))).toEqual([]);
    const checks = [...registry.expectations.keys()];
    expect(checks.filter((name) => !language.includes(`[\`${name}\`]`))).toEqual([]);
  });

  test('shows files that the schemas accept', () => {
    const validate = validators(registry);
    const blocks = [...language.matchAll(/```yaml\n([\s\S]*?)```/g)].map(([, text = '']) => text);
    const files = blocks.filter((text) => /^cluster:/m.test(text) && /^timeline:/m.test(text));
    expect(files.length).toBeGreaterThan(0);
    for (const text of files) {
      const value = yamlOf(text);
      const validator = validate[kindOf(value)];
      expect(validator(value), `${text}\n${said(validator.errors).join('\n')}`).toBe(true);
    }
  });
});

describe('the pages of plugins', () => {
  test('has every piece', () => {
    const pieces = [
      ...[...registry.roles.keys()].map((name) => `- **\`${name}\`**`),
      ...[...registry.faults.keys()].map((name) => `## Fault \`${name}\``),
      ...[...registry.expectations.keys()].map((name) => `## Check \`${name}\``),
      ...[...registry.events.keys()].map((name) => `| \`${name}\` |`),
      ...[...registry.invariants.keys()].map((name) => `- **\`${name}\`**`),
      ...[...registry.workloads.keys()].map((name) => `## Workload \`${name}\``),
      ...[...registry.measures.keys()].map((name) => `- **\`${name}\`**`),
      ...[...registry.roles.values()].flatMap(({ definition }) =>
        Object.keys(definition.hooks ?? {}).map((hook) => `\`${hook}\``),
      ),
      ...Object.keys(STANDARD_MEASURES).map((name) => `- **\`${name}\`**`),
      ...Object.keys(t).map((name) => `- **\`t.${name}\`**`),
    ];
    expect(pieces.filter((piece) => !plugins.includes(piece))).toEqual([]);
  });

  test('has a row for every command', () => {
    const firstCells = plugins.match(/^\| .*? \| /gm)!.join('');
    expect(
      [...registry.commands.keys()].filter(
        (name) => !['`', ' '].some((end) => firstCells.includes(`\`${mainClassOf(name)}${end}`)),
      ),
    ).toEqual([]);
  });

  test('has every option in the section of its piece', () => {
    const sections = plugins.split(/^## /m);
    const missing: string[] = [];
    const look = (title: string, names: readonly string[], shown: (name: string) => string) => {
      const section = sections.find((candidate) => candidate.startsWith(`${title}\n`)) ?? '';
      missing.push(...names.filter((name) => !section.includes(shown(name))));
    };
    const option = (name: string) => `**\`${name}\`**`;
    for (const [name, { definition }] of registry.faults) {
      look(`Fault \`${name}\``, Object.keys(definition.options), option);
    }
    for (const [name, { definition }] of registry.expectations) {
      look(`Check \`${name}\``, Object.keys(definition.options), option);
    }
    for (const [name, { definition }] of registry.workloads) {
      look(`Workload \`${name}\``, Object.keys(definition.options), option);
    }
    expect(missing).toEqual([]);
  });

  test('describes every member of the API', () => {
    const api = readFileSync('docs/reference/plugin-api.md', 'utf8');
    const silent = api.split('\n').filter((line) => /^- \*\*.*`\.$/.test(line));
    expect(silent.filter((line) => !line.includes(': '))).toEqual([]);
  });

  test('has every field of every event', () => {
    const missing = [...registry.events].flatMap(([kind, { definition }]) => {
      const row = plugins.split('\n').find((line) => line.startsWith(`| \`${kind}\` |`)) ?? '';
      const fields = Object.keys(definition.fields).filter((name) => !row.includes(`\`${name}\``));
      return fields.map((name) => `${kind}: ${name}`);
    });
    expect(missing).toEqual([]);
  });
});
