/** Helpers for reading YAML nodes, shared by the validators of scenarios and clusters. */

import { msg, type Text } from '../../base/errors/message.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import {
  formatList,
  type ProblemSink,
  report,
  reportWrongShape,
} from '../../plugin/values/problem.ts';
import type {
  MapEntry,
  MapNode,
  ScalarNode,
  SourceNode,
  Span,
} from '../../plugin/values/source.ts';

export function entryOf(map: MapNode, key: string): MapEntry | undefined {
  return map.entries.find((entry) => entry.key === key);
}

export function expectMap(
  node: SourceNode,
  what: Text,
  reporter: ProblemSink,
  wanted: Text = msg`[map] a map`,
): MapNode | undefined {
  return node.kind === 'map' ? node : reportWrongShape(reporter, node, what, wanted);
}

/** Returns the map under `key`, or undefined if the key is missing. Reports a value that is not a map. */
export function mapAt(map: MapNode, key: string, reporter: ProblemSink, wanted?: Text) {
  const node = entryOf(map, key)?.value;
  return node && expectMap(node, `\`${key}\``, reporter, wanted);
}

/** Returns the value of `key` as a list, which is empty if the key is missing. */
export function itemsAt(map: MapNode, key: string): readonly SourceNode[] {
  const node = entryOf(map, key)?.value;
  return node ? asList(node) : [];
}

/** Like {@link readScalars}, for the value of `key`. Empty if the key is missing. */
export function scalarsAt(map: MapNode, key: string, reporter: ProblemSink): ScalarNode[] {
  const node = entryOf(map, key)?.value;
  return node ? readScalars(node, `\`${key}\``, reporter) : [];
}

/** The form of the names that users choose, except for host names. */
export const NAME_PATTERN = /^[A-Za-z][\w-]*$/;

/** Returns false after reporting an invalid name. */
export function checkName(name: string, at: Span, reporter: ProblemSink): boolean {
  const isValid = NAME_PATTERN.test(name);
  if (!isValid) report(reporter, 'language/bad-name', { name }, at);
  return isValid;
}

/** Reports that a name is already used for `what`, and returns false. */
export function reportNameTaken(reporter: ProblemSink, name: string, what: Text, at: Span): false {
  report(reporter, 'language/name-taken', { name, what }, at);
  return false;
}

/** Reports unknown keys. `hintFor` returns a hint for a common mistake. */
export function checkKeys(
  { entries }: MapNode,
  known: readonly string[],
  where: Text,
  reporter: ProblemSink,
  hintFor: (key: string) => Text | undefined = () => undefined,
): void {
  for (const { key, keyAt } of entries) {
    if (known.includes(key)) continue;
    const hint =
      hintFor(key) ??
      didYouMean(resolveSynonym(key, known), known) ??
      msg`[known-keys] valid keys in ${where}: ${formatList(known)}`;
    report(reporter, 'language/unknown-key', { key, where }, keyAt, hint);
  }
}

/** Words of other tools for keys of this language. */
const SYNONYMS: Readonly<Record<string, readonly string[]>> = {
  hosts: ['nodes', 'servers', 'machines'],
  cluster: ['nodes', 'servers', 'machines'],
  conf: ['config', 'configuration', 'settings'],
  timeline: ['steps', 'tasks', 'actions'],
  site: ['zone', 'dc', 'datacenter', 'region'],
};

function resolveSynonym(key: string, known: readonly string[]): string {
  return known.find((word) => SYNONYMS[word]?.includes(key)) ?? key;
}

/** Reads the entries of `without`, each as the name of the disabled item and the reason. */
export function readExemptions(
  root: MapNode,
  name: string,
  example: string,
  reporter: ProblemSink,
  listKey = 'without',
): { readonly name: ScalarNode; readonly because: string }[] {
  const where = `\`${listKey}\``;
  const wanted = msg`[map-because] a map, such as \`{ ${name}: ${example}, because: … }\``;

  return itemsAt(root, listKey).flatMap((item) => {
    const map = expectMap(item, where, reporter, wanted);
    if (!map) return [];
    checkKeys(map, [name, 'because'], where, reporter);

    const requiredScalar = (key: string, sample: string) => {
      if (entryOf(map, key)) return scalarsAt(map, key, reporter)[0];
      return report(reporter, 'language/missing-key', { where, key, example: sample }, map.at);
    };
    const [named, because] = [
      requiredScalar(name, example),
      requiredScalar('because', 'the reason'),
    ];
    return named && because ? [{ name: named, because: because.text }] : [];
  });
}

/** Expands an entry of `without`: `zookeeper/*` matches all names of that plugin. */
export function expandNamePattern(text: string, names: readonly string[]): string[] {
  return names.filter((name) =>
    text.endsWith('/*') ? name.startsWith(text.slice(0, -1)) : name === text,
  );
}

/** Returns the items of a list; any other node counts as a list with one item. */
export function asList(node: SourceNode): readonly SourceNode[] {
  return node.kind === 'list' ? node.items : [node];
}

/** Returns the texts of a list or scalar. Other nodes are reported and omitted. */
export function readScalars(node: SourceNode, what: string, reporter: ProblemSink): ScalarNode[] {
  return asList(node).flatMap((item) => {
    if (item.kind === 'scalar') return [item];
    const wanted = msg`[string-list-strings] a string or a list of strings`;
    return reportWrongShape(reporter, item, what, wanted) ?? [];
  });
}

const TITLE_WIDTH = 100;

/** Formats a value on one line, in flow style: `partition, between: [old, rest]`. */
export function formatOneLine(node: SourceNode): string {
  return truncate(formatFlow(node, false), TITLE_WIDTH);
}

export function truncate(text: string, maxLength: number): string {
  return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
}

function formatFlow(node: SourceNode, nested: boolean): string {
  if (node.kind === 'scalar') return firstLine(node.text);
  if (node.kind === 'list')
    return `[${node.items.map((item) => formatFlow(item, true)).join(', ')}]`;
  // Omit a check's `without`, which only suppresses notes.
  const shownEntries = node.entries.filter(
    ({ key, value }) => key !== 'without' || value.kind === 'scalar',
  );
  const parts = shownEntries.map(({ key, value }) => `${key}: ${formatFlow(value, true)}`);
  return nested ? `{ ${parts.join(', ')} }` : parts.join(', ');
}

function firstLine(text: string): string {
  const lines = text.trimEnd().split('\n');
  const [first = ''] = lines;
  return lines.length > 1 ? `${first} …` : first;
}
