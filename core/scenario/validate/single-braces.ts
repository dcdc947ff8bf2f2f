/** Observes `${name}` where `${{ name }}` was meant. Shells and Hadoop expand that form too, so their names are spared. */

import { looksLikeSelector } from '../../plugin/matchers/selector.ts';
import { createScalarNode, substringSpan } from '../../plugin/values/problem.ts';
import type { MapNode, SourceNode } from '../../plugin/values/source.ts';
import { allSteps, type Step } from '../model.ts';
import type { Scope } from './scope.ts';
import { entryOf } from './shape.ts';
import { entriesUnder, textsIn, type WrittenText } from './written-texts.ts';

const CLOSED_QUOTES = /'[^']*'|"[^"]*"/g;
const OPEN_SINGLE_QUOTE = /^[^"]*'/;
const QUOTED_HERE_DOCUMENT = /<<-?\s*['"\\]/;

const SINGLE_BRACES = /(?<!\\)\$\{\s*([\w-]+(?:\.[\w-]+)*)\s*\}/g;
const CAPTURE = /<\w+ as ([\w-]+)>/g;
/** Profiles and start scripts set such variables, outside any file of the scenario. */
const ENVIRONMENT_NAME = /^[A-Z][A-Z\d_]{2,}$/;
/** Commands that can set any variable. */
const SETS_UNKNOWN_VARIABLES = /(^|[;&(\n])\s*(source|\.|eval)\s/;
const PROSE_KEYS = ['name', 'note', 'about', 'because', 'lesson', 'task'];
const FILE_KEYS = ['content', 'append'];
const STEP_FIELDS = ['stdout', 'stderr', 'output', 'exit'];

/**
 * @param files the scenario and the steps files that it uses, as written. They share the shells of the hosts
 * @param setup the steps that run before the timeline
 */
export function observeSingleBraces(
  files: readonly MapNode[],
  setup: readonly Step[],
  scope: Scope,
): void {
  const suspects = files.flatMap((file) => findSuspects(file, scope));
  if (suspects.length === 0) return;

  const texts = [
    ...files
      .flatMap((file) => textsIn(file))
      .flatMap((text) => (isUnder(PROSE_KEYS, text) ? [] : text.node.text)),
    ...allSteps(setup).flatMap((step) => (step.verb === 'run' ? step.text : [])),
  ];
  const mayBeSetByScript = texts.some((text) => SETS_UNKNOWN_VARIABLES.test(text));
  for (const { name, meant, text, index, written } of suspects) {
    // In `tickTime: ${tickTime}`, the key is not what the value refers to.
    const isOwnKey = text.keys.at(-1) === name;
    if (ENVIRONMENT_NAME.test(name) || (!isOwnKey && isSetElsewhere(name, files, texts, scope)))
      continue;
    const node = createScalarNode(written, substringSpan(text.node, index, written.length));
    const certainty = { mayBeLiteral: mayBeLiteral(text, index), mayBeSetByScript };
    scope.observe({ kind: 'single-braces', written, meant, ...certainty }, node);
  }
}

/** Finds each `${name}` with a name that the file declares. */
function findSuspects(file: MapNode, scope: Scope) {
  const texts = textsIn(file);
  const occurrences = texts.flatMap((text) =>
    [...text.node.text.matchAll(SINGLE_BRACES)].map((match) => ({ text, match })),
  );
  if (occurrences.length === 0) return [];
  const paths = placeholderPaths(file, texts, scope);
  return occurrences.flatMap(({ text, match }) => {
    const [written, name = ''] = match;
    const path = paths.get(name);
    return path ? { name, meant: `\${{ ${path} }}`, text, index: match.index, written } : [];
  });
}

/** Maps each name that a user may write in `${…}` to the correct path for `${{ … }}`, such as `n` to `params.n`. */
function placeholderPaths(file: MapNode, texts: readonly WrittenText[], scope: Scope) {
  const paths = new Map<string, string>();
  const add = (path: string, short = path) => paths.set(path, path).set(short, path);
  for (const { node, keys } of texts) {
    if (keys.at(-1) === 'as') for (const field of STEP_FIELDS) add(`${node.text}.${field}`);
    for (const [, name] of node.text.matchAll(CAPTURE)) add(name!);
  }

  for (const { key, value } of entriesUnder(file, 'let')) {
    const isSelector = value.kind !== 'scalar' || looksLikeSelector(value.text, scope);
    if (isSelector) {
      add(`${key}.host`, key);
      add(`${key}.id`);
    } else add(key);
  }

  for (const { key, value } of entriesUnder(file, 'each')) {
    for (const path of [`${key}.host`, `${key}.id`, ...withFields(key, value)]) add(path);
  }

  for (const namespace of ['params', 'matrix']) {
    const declared = entryOf(file, namespace)?.value;
    for (const { key, value } of declared?.kind === 'map' ? declared.entries : []) {
      for (const path of withFields(key, value)) add(`${namespace}.${path}`, path);
    }
  }
  return paths;
}

/** The name of a list of values and, if these are maps, the paths of their fields. */
function withFields(name: string, values: SourceNode): string[] {
  const items = values.kind === 'list' ? values.items : [];
  const fields = items.flatMap((item) => (item.kind === 'map' ? item.entries : []));
  return [name, ...fields.map(({ key }) => `${name}.${key}`)];
}

function isSetElsewhere(
  name: string,
  files: readonly MapNode[],
  texts: readonly string[],
  { cluster }: Scope,
): boolean {
  const confFiles = cluster.hosts.flatMap(({ conf }) => Object.values(conf));
  const isKeyUnder = (key: string) =>
    files.some((file) => entriesUnder(file, key).some((entry) => entry.key === name));

  return (
    ['env', 'set'].some(isKeyUnder) ||
    confFiles.some(({ keys }) => Object.hasOwn(keys, name)) ||
    [...texts, ...new Set(confFiles.map(({ text }) => text))].some((text) => defines(text, name))
  );
}

/** Whether a script assigns the variable, or a text defines the property. */
function defines(text: string, variable: string): boolean {
  const name = variable.replaceAll('.', '\\.');
  // Matches `n=`, `n+=`, `n:=`, `n[0]=` and `-Dn=`, but not `n==`. Nor does it match `count=${count}`, which only
  // passes a value on, as to `dd`.
  const assignment = String.raw`(?:(?<![\w.$-])|-D)${name}(?:\[\w*\])?\s*[+:]?=(?!=|\s*"?\$\{${name}\})`;
  // Matches commands that set a variable, such as `for n` and `read -r first n`.
  const command = String.raw`\b(?:for|select|read|readarray|mapfile|getopts \S+|printf -v)(?: +[\w-]+)*? +${name}(?![\w.-])`;
  return [assignment, command, `<name>${name}</name>`].some((form) => RegExp(form).test(text));
}

function isUnder(parentKeys: readonly string[], { keys }: WrittenText): boolean {
  return keys.some((key) => parentKeys.includes(key));
}

/** Whether the `${…}` at `index` may be meant to stay as it is. Its note then never fails a run. */
function mayBeLiteral(text: WrittenText, index: number): boolean {
  // Prose changes no run, and a file may be a template of another tool.
  if (isUnder([...PROSE_KEYS, ...FILE_KEYS], text)) return true;
  const { node } = text;
  // The shell expands nothing in single quotes or a quoted here-document. Strip closed quotes to find an open one.
  const before = node.text.slice(0, index).replace(CLOSED_QUOTES, '');
  return OPEN_SINGLE_QUOTE.test(before) || QUOTED_HERE_DOCUMENT.test(node.text.slice(0, index));
}
