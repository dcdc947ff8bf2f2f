/**
 * Every example of a keyword, fault, expectation or workload is valid: the schema accepts it, and
 * so does the checker, in a file of its own.
 */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { BUILT_IN_PLUGINS } from '../../../../core/plugin/loading/registry.ts';
import {
  CLUSTER_KEYWORDS,
  HOST_KEYWORDS,
} from '../../../../core/scenario/grammar/cluster-words.ts';
import { CLUSTER_KEYS, SCENARIO_KEYS } from '../../../../core/scenario/grammar/index.ts';
import { SCENARIO_KEYWORDS } from '../../../../core/scenario/grammar/scenario-words.ts';
import { STEPS_FILE_KEYWORDS } from '../../../../core/scenario/grammar/steps-file-words.ts';
import {
  COMBINATOR_KEYWORDS,
  MATCHER_KEYWORDS,
  RESULT_KEYWORDS,
} from '../../../../core/scenario/grammar/value-words.ts';
import type { Keyword, Keywords } from '../../../../core/scenario/grammar/word.ts';
import { toFlowYaml } from '../../../../core/scenario/schema/examples.ts';
import {
  VERB_NAMES,
  VERBS,
  type Verb,
  verbModifiers,
} from '../../../../core/scenario/verbs/index.ts';
import { loadProject } from '../../../../features/project/load-project.ts';
import { builtInRegistry } from '../../../support/built-in.ts';
import { kindOf, said, validators, yamlOf } from './validator.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-examples-'));
const registry = await builtInRegistry();
const validate = validators(registry);

const PLUGINS = `plugins: [${BUILT_IN_PLUGINS.join(', ')}]`;
const CLUSTER = `${PLUGINS}\nhosts: { m1: {}, m2: {}, m3: {}, c1: {} }\nprograms: { App: { script: ./server.js } }\n`;

beforeAll(() => {
  writeFileSync(join(folder, 'cluster.yaml'), CLUSTER);
  for (const name of ['server.js', 'licence.txt']) writeFileSync(join(folder, name), '');
  mkdirSync(join(folder, 'etc'));
  writeFileSync(join(folder, 'etc/zoo.cfg'), 'dataDir=/data\nclientPort=2181\n');
  for (const name of ['steps', 'kill-leader']) writeFileSync(join(folder, `${name}.yaml`), USED);
});
afterAll(() => rmSync(folder, { recursive: true }));

const USED =
  'params: { pause: { type: duration, default: 1s } }\nsteps: [{ wait: "${{ params.pause }}" }]\n';

/** Steps that bind the names which the examples use. */
const BEFORE = [
  '{ let: { old: leader QuorumPeerMain, lock: /lock } }',
  '{ host: m1, run: "true", as: stop }',
  '{ host: m1, terminal: alice, run: zkCli.sh }',
  '{ fault: partition, between: [m1, rest], as: cut }',
];

async function isRight(text: string): Promise<void> {
  const value = yamlOf(text);
  const validator = validate[kindOf(value)];
  expect(validator(value), `${text}\n${said(validator.errors).join('\n')}`).toBe(true);
  const file = kindOf(value) === 'steps' ? 'used.yaml' : 'example.yaml';
  writeFileSync(join(folder, file), text);
  if (file === 'used.yaml') return isRight(scenario([], ['{ use: ./used.yaml }']));
  const { problems } = await loadProject([file], { cwd: folder });
  expect(
    problems.map(({ message, hint }) => `${message}: ${hint}`),
    text,
  ).toEqual([]);
}

function scenario(parts: readonly string[], steps: readonly string[]): string {
  const named = (word: string) => parts.some((part) => part.startsWith(`${word}:`));
  const cluster = named('cluster') ? [] : ['cluster: ./cluster.yaml'];
  const measures = [...parts, ...steps].some((one) => one.includes('measure:'));
  if (measures) cluster.push('workloads: { writer: { workload: zookeeper/counters, host: c1 } }');
  const rebinds = (line: string) => steps.some((step) => step.includes(asIn(line)));
  const lines = [...BEFORE.filter((line) => !rebinds(line)), ...steps]
    .map((step) => `  - ${step}\n`)
    .join('');
  const timeline = named('timeline') ? '' : `timeline:\n${lines}`;
  return `${[...cluster, ...parts].map((part) => `${part}\n`).join('')}${timeline}`;
}

/** The handle that a line defines. */
function asIn(line: string): string {
  return /as: \w+/.exec(line)?.[0] ?? 'no handle';
}

function entries(
  words: Keywords,
  listed: readonly string[] = Object.keys(words),
): [string, Keyword][] {
  return Object.entries(words).filter(([name]) => listed.includes(name));
}

/** Other keys that the example of a scenario key needs. */
const WITH: Readonly<Record<string, readonly string[]>> = {
  fails: ['fails: { by: zookeeper/agreement }'],
  exercise: [SCENARIO_KEYWORDS.exercise.example, 'eventually: { znode: /a, exists: true }'],
};

/** Steps that an example needs. */
const STEPS: Readonly<Record<string, readonly string[]>> = {
  exercise: ['{ wait: 1s, as: fix }'],
};

describe('keys of a scenario', () => {
  test.each(entries(SCENARIO_KEYWORDS, SCENARIO_KEYS))(
    'the example for the scenario key %s is valid',
    async (name, { example }) => {
      await isRight(scenario(WITH[name] ?? [example], STEPS[name] ?? []));
    },
  );
});

describe('keys of a cluster', () => {
  test.each(entries(CLUSTER_KEYWORDS, CLUSTER_KEYS))(
    'the example for the cluster key %s is valid',
    async (name, { example }) => {
      const own = ['hosts', 'extends', 'source', 'compose'].includes(name)
        ? []
        : ['hosts: { m1: {}, m2: {} }'];
      if (name === 'programs') own.push('plugins: node');
      if (['services', 'ready-within'].includes(name)) own.push('compose: ./compose.yaml');
      writeFileSync(
        join(folder, 'compose.yaml'),
        'services: { db: { image: db }, mailhog: { image: mail } }',
      );
      const text = example
        .replace('../zk-ensemble/cluster.yaml', './cluster.yaml')
        .replace('../compose', './compose');
      await isRight([...own, text.replace(', ./scheduler.ts', '')].join('\n'));
    },
  );
  test.each(entries(HOST_KEYWORDS))(
    'the example for the host key %s is valid',
    async (_, { example }) => {
      await isRight(`hosts: { "m[1:2]": {}, m2: { ${example} } }\n`);
    },
  );
});

describe('keys of a file of steps', () => {
  test.each(entries(STEPS_FILE_KEYWORDS))(
    'the example for the steps file key %s is valid',
    async (name, { example }) => {
      const own = name === 'steps' ? 'params: { pause: 5s }' : 'steps: [{ wait: 1s }]';
      await isRight(`${own}\n${example}\n`);
    },
  );
});

describe('keys of a step', () => {
  test.each(entries(VERBS))('the example for the verb %s is valid', async (_, { example }) => {
    await isRight(scenario([], [example]));
  });

  const modifiers = VERB_NAMES.flatMap((verb) =>
    entries(verbModifiers(verb)).map(
      ([name, word]) => [`${name} beside ${verb}`, name, word, verb] as const,
    ),
  );
  test.each(modifiers)(
    'the example for the modifier %s is valid',
    async (_title, name, { example }, verb) => {
      await isRight(scenario([], [beside(verb, name, example)]));
    },
  );
});

/** The minimal step of each verb, and the other keys that a modifier needs. */
function beside(verb: Verb, name: string, example: string): string {
  const needsWithin = /^(every|since)$/.test(name) || (verb === 'wait' && name === 'if possible');
  const parts: Readonly<Record<Verb, readonly string[]>> = {
    run: ['host: m1', 'run: jps'],
    type: [name === 'host' ? 'terminal: bob' : 'terminal: alice', 'type: ls /'],
    transcript: ['transcript: "root@m1:~# hostname\\nm1\\n"'],
    write: ['host: m1', 'write: zoo.cfg', 'from: conf'],
    configure: /^(args|env)$/.test(name)
      ? ['host: m1', 'configure: App']
      : ['host: m1', 'configure: zoo.cfg', 'set: { initLimit: 5 }'],
    expect: [name === 'terminal' ? 'expect: hello' : 'expect: { znode: /a, exists: true }'],
    wait: [name === 'within' || needsWithin ? 'wait: cut' : 'wait: 5s'],
    fault: ['fault: pause', 'process: leader QuorumPeerMain'],
    heal: [name === 'roles' ? 'heal: daemons' : 'heal: cut'],
    'accept-loss': ['accept-loss: QuorumPeerMain'],
    let: ['let: { now: leader QuorumPeerMain }'],
    steps: ['steps: [{ wait: 1s }]'],
    parallel: ['parallel: [{ wait: 1s }]'],
    use: ['use: ./steps.yaml'],
  };
  const needs = [
    ...(needsWithin ? ['within: 9s'] : []),
    ...(name === 'batch' ? ['each: { n: [1, 2] }'] : []),
  ];
  const replaced = name === 'content' || name === 'append' ? 'from' : name;
  // A terminal belongs to one host.
  if (verb === 'type' && name === 'host') return `{ ${parts.type.join(', ')}, host: m1 }`;
  const own = parts[verb].filter((part) => !part.startsWith(`${replaced}:`));
  return `{ ${[...own, ...needs, example.replace('as: stop', 'as: mine')].join(', ')} }`;
}

describe('keys inside values', () => {
  test.each(entries(MATCHER_KEYWORDS))(
    'the example for the matcher %s is valid',
    async (_, { example }) => {
      await isRight(scenario([], [`{ host: m1, run: jps, expect: { ${example} } }`]));
    },
  );
  test.each(entries(RESULT_KEYWORDS))(
    'the example for the result key %s is valid',
    async (_, { example }) => {
      await isRight(scenario([], [`{ host: m1, run: jps, expect: { ${example} } }`]));
    },
  );
  test.each(entries(COMBINATOR_KEYWORDS))(
    'the example for the check key %s is valid',
    async (_, { example }) => {
      await isRight(scenario([], [`{ expect: { ${example} } }`]));
    },
  );
});

describe('plugin definitions', () => {
  const faults = [...registry.faults].map(([name, { definition }]) => [name, definition] as const);
  test.each(faults)('the example for the fault %s is valid', async (_, { example }) => {
    await isRight(scenario([], [toFlowYaml(example)]));
  });
  const workloads = [...registry.workloads].map(
    ([name, piece]) => [name, piece.definition] as const,
  );
  test.each(workloads)('the example for the workload %s is valid', async (_, { example }) => {
    await isRight(scenario([`workloads: { own: ${toFlowYaml(example)} }`], []));
  });
  const checks = [...registry.expectations].map(
    ([name, piece]) => [name, piece.definition] as const,
  );
  test.each(checks)('the example for the check %s is valid', async (_, { example }) => {
    await isRight(scenario([], [`{ expect: ${toFlowYaml(example)} }`]));
  });
});
