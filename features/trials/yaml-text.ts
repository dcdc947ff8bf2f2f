/** Writes the plain data of generated files as YAML that people can read and edit. */

import type { MapNode, ScalarNode, SourceNode } from '../../core/plugin/values/source.ts';
import { syntheticSpan, toSourceNode } from '../../core/scenario/load/plain.ts';
import { formatMapEntry } from '../../core/scenario/load/write-yaml.ts';

export type Plain = Readonly<Record<string, unknown>>;

const WIDTH = 100;

export function formatYaml(comment: string, data: Plain): string {
  const head = comment.split('\n').map((line) => `# ${line}`.trimEnd());
  return `${[...head, ...yamlLines(data)].join('\n')}\n`;
}

export function yamlLines(data: Plain): string[] {
  const { entries } = toSourceNode(data, syntheticSpan('')) as MapNode;
  return entries.flatMap((entry) => formatMapEntry(entry, WIDTH));
}

/** Converts a source node to plain data. `convert` gets each scalar, and the map keys that lead to it. */
export function toPlainData(
  node: SourceNode,
  convert: (scalar: ScalarNode, keys: readonly string[]) => string = ({ text }) => text,
  keys: readonly string[] = [],
): unknown {
  if (node.kind === 'scalar') return convert(node, keys);
  if (node.kind === 'list') return node.items.map((item) => toPlainData(item, convert, keys));
  return Object.fromEntries(
    node.entries.map(({ key, value }) => [key, toPlainData(value, convert, [...keys, key])]),
  );
}
