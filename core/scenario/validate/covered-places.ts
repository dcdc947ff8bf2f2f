/** Finds the places that a waiver on a step or a check covers. */

import type { SourceNode, Span } from '../../plugin/values/source.ts';

/** The places of all keys and values below a node, at any of which a note can be. */
export function placesIn(node: SourceNode): Span[] {
  if (node.kind === 'list') return [node.at, ...node.items.flatMap(placesIn)];
  if (node.kind === 'map')
    return [node.at, ...node.entries.flatMap(({ keyAt, value }) => [keyAt, ...placesIn(value)])];

  const { file, line } = { ...node.at, ...node.origin };
  const lines = node.block ? node.text.trimEnd().split('\n') : [];
  return [
    node.at,
    ...lines.map((_, at) => ({
      file,
      line: line + at,
      column: 1,
      length: Number.MAX_SAFE_INTEGER,
    })),
  ];
}
