/** Everything that the page can show has a Chinese translation: messages, events, states and measures. */

import { readFileSync } from 'node:fs';
import { parseAst } from 'rolldown/parseAst';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { msg } from '../../core/base/errors/message.ts';
import type { PluginDefinition } from '../../core/plugin/declarations/define.ts';
import { STANDARD_MEASURES } from '../../core/plugin/declarations/workload.ts';
import { BUILT_IN_PLUGINS, NODE_ONLY_PLUGIN } from '../../core/plugin/loading/reserved.ts';
import { EVENTS } from '../../ui/page/language/zh/events.ts';
import { MESSAGES } from '../../ui/page/language/zh/messages.ts';
import { MEASURES, TERMS } from '../../ui/page/language/zh/terms.ts';

// biome-ignore lint/suspicious/noExplicitAny: the tree has hundreds of kinds of nodes
type Node = any;

/** All syntax nodes of the files that contain `marker`, each with its file. */
function nodesOf(globs: readonly string[], marker = /./): { file: string; node: Node }[] {
  return globSync([...globs, '!plugins/{node,programs}/**']).flatMap((file) => {
    const source = readFileSync(file, 'utf8');
    if (!marker.test(source)) return [];
    const tree = parseAst(source, { lang: file.endsWith('x') ? 'tsx' : 'ts' });
    return descendants(tree).map((node) => ({ file, node }));
  });
}

function descendants(node: Node): Node[] {
  const children = Object.values(node).flat();
  return [node, ...children.filter((child: Node) => child?.type).flatMap(descendants)];
}

/** The text of a string or of an untagged template, if it has words outside of backticks. */
function sentenceIn(node: Node): string | undefined {
  const text = node?.quasis?.map(({ value }: Node) => value.cooked).join('{}') ?? node?.value;
  const hasWords = typeof text === 'string' && /[a-z]{2} [a-z]{2}/.test(text.replace(/`.*?`/g, ''));
  return hasWords ? text : undefined;
}

function factsIn(template: string): string[] {
  return [...template.matchAll(/\{%?(\w+)\}/g)].map(([, name]) => name!);
}

test('the markup has no untranslated words', () => {
  const words = nodesOf(['ui/page/**/*.tsx']).flatMap(({ file, node }) => {
    const isLabel = /^(aria-label|title|placeholder|alt)$/.test(node.name?.name);
    const text = node.type === 'JSXText' ? node.value : isLabel ? node.value?.value : undefined;
    return /[a-z]{2}/i.test(text ?? '') ? `${file}: ${text.trim()}` : [];
  });
  expect(words).toEqual([]);
});

test('each message code has a translation with the same number of facts, and each translation is used', () => {
  const used = new Set(['bilingual']);
  const wrong = nodesOf(['{core,report,features,cli,plugins,ui}/**/*.ts'], /\bmsg`/).flatMap(
    ({ file, node }) => {
      if (node.tag?.name !== 'msg') return [];
      const { code } = msg([node.quasi.quasis[0].value.cooked]);
      used.add(code);
      if (MESSAGES[code] === undefined) return `${file}: ${code} has no translation`;
      const last = Math.max(0, ...factsIn(MESSAGES[code]).map(Number));
      return last === node.quasi.expressions.length ? [] : `${file}: ${code} has other facts`;
    },
  );
  expect(wrong).toEqual([]);
  expect(Object.keys(MESSAGES).filter((code) => !used.has(code))).toEqual([]);
});

test('failures, hints and caveats are messages, not plain strings', () => {
  const producers = [
    'core/scenario/{validate,expand,load,verbs}/*.ts',
    'core/timeline/{assertions,steps,view}/*.ts',
    'features/interactive/shell/colon-*.ts',
    'plugins/*/{expectations,faults,invariants}/*.ts',
    // Warnings are printed only by the command line.
    '!core/scenario/validate/{conf-xml,warnings}.ts',
  ];
  const texts = nodesOf(producers).flatMap(({ node }) => {
    if (/^(fail|StepFailure|SelectionError|report|problem|usage)$/.test(node.callee?.name))
      return node.arguments;
    const name = (node.key ?? node.id)?.name;
    return /^(message|hint|saw|hint|expected|actual|wanted)$/.test(name)
      ? [node.value ?? node.init]
      : [];
  });
  const caveats = nodesOf(['{core,report,features,cli,plugins}/**/*.ts'], /\.caveat\(/)
    .filter(({ node }) => node.callee?.property?.name === 'caveat')
    .map(
      ({ node }) =>
        node.arguments[0].properties?.find(({ key }: Node) => key?.name === 'what')?.value,
    );
  expect([...texts, ...caveats].flatMap((node) => sentenceIn(node) ?? [])).toEqual([]);
});

test('each fixed label of a time-out is a term', () => {
  const nodes = nodesOf(['{core/{simulator/host,zookeeper},plugins}/**/*.ts'], /label: '/);
  const labels = nodes.flatMap(
    ({ node }) => (node.key?.name === 'label' && sentenceIn(node.value)) || [],
  );
  expect(labels.length).toBeGreaterThan(10);
  expect(labels.filter((label) => !TERMS.has(label))).toEqual([]);
});

test.each(BUILT_IN_PLUGINS.filter((name) => name !== NODE_ONLY_PLUGIN))(
  'the events, states and measures of %s are translated',
  async (name) => {
    const url = new URL(`../../dist/plugins/${name}/index.js`, import.meta.url);
    const plugin: PluginDefinition = (await import(url.href)).default;
    const { events = {}, roles = {}, workloads = {}, measures } = plugin;
    for (const [key, { fields }] of Object.entries(events)) {
      const type = key.includes('/') ? key : `${name}/${key}`;
      expect(EVENTS[type], type).toBeDefined();
      // The source text of a function has the templates of all its branches.
      const facts = factsIn(String(EVENTS[type])).map((fact) => fact.replace(/Count$/, ''));
      expect(Object.keys(fields), type).toEqual(expect.arrayContaining(facts));
    }
    const states = Object.values(roles).flatMap((role) => role.states ?? []);
    expect(states.filter((state) => !TERMS.has(state))).toEqual([]);
    const tables = [
      STANDARD_MEASURES,
      measures,
      ...Object.values(workloads).map((workload) => workload.measures),
    ];
    const names = tables.flatMap((table) => Object.keys(table ?? {}));
    expect(names.filter((measure) => !MEASURES.has(measure))).toEqual([]);
  },
);
