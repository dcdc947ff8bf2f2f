/** Reads the entries of `without` that waive notes, and finds the places that they cover. */

import { unknownNameHint } from '../../plugin/values/names.ts';
import type { MapNode, SourceNode, Span } from '../../plugin/values/source.ts';
import { RULES } from '../../rules/catalogue.ts';
import { unknownForAWhile } from '../../rules/vacuous/unknown.ts';
import type { Waiver } from '../../rules/waiver.ts';
import type { Scope } from './scope.ts';
import { readExemptions } from './shape.ts';

/** @param owner the scenario, step or check that may have `without` */
export function readWaivers(owner: MapNode, scope: Scope): Waiver[] {
  return readExemptions(owner, 'warning', unknownForAWhile.code, scope).flatMap(
    ({ name: { text, at }, because }) => {
      if (Object.hasOwn(RULES, text)) return { code: text, because, at };
      const hint = unknownNameHint(text, Object.keys(RULES), 'warnings');
      return scope.report('cluster/unknown-warning', { name: text }, at, hint) ?? [];
    },
  );
}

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
