/**
 * Substitutes `${{ params.x }}`, `${{ matrix.x }}` and loop variables before validation, so a placeholder
 * can stand for any value, even a whole step. A substituted scalar gets its placeholder's source location.
 */

import { msg, type Text } from '../../base/errors/message.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import {
  describeNodeKind,
  formatList,
  type ProblemSink,
  problem,
  report,
  substringSpan,
} from '../../plugin/values/problem.ts';
import type {
  MapEntry,
  MapNode,
  ScalarNode,
  SourceNode,
  Span,
} from '../../plugin/values/source.ts';
import { formatOneLine } from '../validate/shape.ts';

/** Values by the first segment of a placeholder, such as `params`, or by its whole path. Placeholders not listed are left unchanged. */
export type PlaceholderValues = ReadonlyMap<string, SourceNode>;

const PLACEHOLDER = /\$\{\{\s*([\w-]+)((?:\.[\w-]+)*)\s*\}\}/g;

/** Substitutes placeholders recursively. Returns the same node object if it has none to substitute. */
export function substitute(
  node: SourceNode,
  values: PlaceholderValues,
  reporter: ProblemSink,
): SourceNode {
  if (node.kind === 'scalar') return substituteInScalar(node, values, reporter);
  if (node.kind === 'map') return substituteInMap(node, values, reporter);
  const items = node.items.map((item) => substitute(item, values, reporter));
  return items.every((item, index) => item === node.items[index]) ? node : { ...node, items };
}

/** The names after `params.` or `matrix.` in the placeholders of a text. */
export function namesUsedIn(text: string, namespace: 'params' | 'matrix'): string[] {
  const placeholders = [...text.matchAll(PLACEHOLDER)].filter(([, name]) => name === namespace);
  return placeholders.map(([, , path = '']) => path.split('.')[1] ?? '');
}

/** Fills in the parameters of a steps file. Such a file has no matrix. */
export function substituteParams(node: SourceNode, entries: MapEntry[], reporter: ProblemSink) {
  const params: MapNode = { kind: 'map', entries, at: node.at };
  const matrix = { ...params, entries: [] };
  return substitute(node, new Map(Object.entries({ params, matrix })), reporter);
}

export function substituteInMap(
  node: MapNode,
  values: PlaceholderValues,
  reporter: ProblemSink,
): MapNode {
  const entries = node.entries.map((entry) => substituteInEntry(entry, values, reporter));
  if (entries.every((entry, index) => entry === node.entries[index])) return node;

  const uniqueEntries = entries.filter(({ key, keyAt }, index) => {
    const firstIndex = entries.findIndex((other) => other.key === key);
    if (firstIndex === index) return true;
    const line = entries[firstIndex]?.keyAt.line ?? 0;
    report(reporter, 'yaml/duplicate-key', { key, line }, keyAt);
    return false;
  });
  return { ...node, entries: uniqueEntries };
}

function substituteInEntry(
  entry: MapEntry,
  values: PlaceholderValues,
  reporter: ProblemSink,
): MapEntry {
  const value = substitute(entry.value, values, reporter);
  const originalKey: ScalarNode = { kind: 'scalar', text: entry.key, at: entry.keyAt };
  const key = substituteInScalar(originalKey, values, reporter);
  if (key === originalKey) return value === entry.value ? entry : { ...entry, value };
  if (key.kind === 'scalar') return { key: key.text, keyAt: key.at, value };
  reporter.problem(notAStringProblem(entry.key, key, entry.keyAt));
  return { ...entry, value };
}

/**
 * A scalar that is a single placeholder is replaced by its value, which may be a map or a list. Within longer text,
 * values must be scalars. The result's location records the substitutions in `via`, for error messages. If one has
 * failed, the location is marked `told`, which suppresses further errors about the same text.
 */
function substituteInScalar(
  node: ScalarNode,
  values: PlaceholderValues,
  reporter: ProblemSink,
): SourceNode {
  const placeholders = [...node.text.matchAll(PLACEHOLDER)].filter(([, name = '']) =>
    values.has(name),
  );
  if (placeholders.length === 0) return node;

  const notes: string[] = [];
  let text = '';
  let copiedUntil = 0;
  let hasError = false;

  for (const match of placeholders) {
    const [placeholder] = match;
    const place = substringSpan(node, match.index, placeholder.length);
    const value = valueAt(values, match, place, reporter);
    if (value && placeholder === node.text.trim()) return relocate(value, placeholder, node.at);

    text += node.text.slice(copiedUntil, match.index);
    copiedUntil = match.index + placeholder.length;

    if (value?.kind === 'scalar') {
      hasError ||= value.at.told === true;
      text += value.text;
      notes.push(describeSubstitution(placeholder, value, node.at));
      continue;
    }

    if (value) reporter.problem(notAStringProblem(placeholder, value, place));
    hasError = true;
    text += placeholder;
  }
  text += node.text.slice(copiedUntil);

  const via = notes.length > 0 ? notes.join(', ') : undefined;
  const at = {
    ...node.at,
    ...(via !== undefined && { via }),
    ...(hasError && { told: true as const }),
  };
  return { kind: 'scalar', text, at, ...(node.block && { block: true }) };
}

/** Gives a substituted scalar the location of its placeholder. A map or list keeps its original location. */
function relocate(value: SourceNode, placeholder: string, at: Span): SourceNode {
  if (value.kind !== 'scalar') return value;
  const { text, block, loopValue } = value;
  const errorMark = value.at.told && { told: value.at.told };
  const place = { ...at, via: describeSubstitution(placeholder, value, at), ...errorMark };
  return {
    kind: 'scalar',
    text,
    at: place,
    ...(block && { block }),
    ...(loopValue && { loopValue }),
  };
}

function describeSubstitution(placeholder: string, value: SourceNode, usedAt: Span): string {
  const { file, line } = value.at;
  const isFromCaller = file !== usedAt.file && /\.ya?ml$/.test(file);
  const origin = isFromCaller ? ` (${file}:${line})` : '';
  return `\`${placeholder}\` is \`${formatOneLine(value)}\`${origin}`;
}

function notAStringProblem(placeholder: string, value: SourceNode, at: Span) {
  return problem('language/no-text', { written: placeholder, got: describeNodeKind(value) }, at);
}

function valueAt(
  values: PlaceholderValues,
  [placeholder, name = '', path = '']: RegExpExecArray,
  at: Span,
  reporter: ProblemSink,
): SourceNode | undefined {
  if (path !== '' && values.has(name + path)) return values.get(name + path);

  let value = values.get(name);
  let resolvedPath = name;
  for (const field of path.split('.').slice(1)) {
    const fields: readonly MapEntry[] = value?.kind === 'map' ? value.entries : [];
    const next = fields.find((entry) => entry.key === field);
    if (!next) {
      const names = fields.map((entry) => entry.key);
      const hint = didYouMean(field, names) ?? describeFields(resolvedPath, names);
      return report(reporter, 'language/unknown-value', { written: placeholder }, at, hint);
    }
    value = next.value;
    resolvedPath = `${resolvedPath}.${field}`;
  }
  if (path !== '' || !isNamespace(name)) return value;

  const hint = msg`[write-one] specify which one: \`\${{ ${name}.… }}\``;
  return report(reporter, 'language/unknown-value', { written: placeholder }, at, hint);
}

function isNamespace(name: string): boolean {
  return name === 'params' || name === 'matrix';
}

function describeFields(owner: string, names: readonly string[]): Text {
  if (names.length === 0) {
    if (!isNamespace(owner)) return msg`[no-fields] \`${owner}\` has no fields`;
    return msg`[nothing-declared-under] nothing is declared under \`${owner}:\` here`;
  }
  if (!isNamespace(owner)) return msg`[there-are] available: ${formatList(names)}`;
  return msg`[known-fields] \`${owner}\` has ${formatList(names)}`;
}
