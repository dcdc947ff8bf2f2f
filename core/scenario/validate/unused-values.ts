/** Observes which matrix keys and parameters the placeholders use. */

import { createScalarNode } from '../../plugin/values/problem.ts';
import type { MapNode, Span } from '../../plugin/values/source.ts';
import type { Param } from '../expand/params.ts';
import { namesUsedIn } from '../expand/substitute.ts';
import type { Scope } from './scope.ts';
import { asList, entryOf } from './shape.ts';
import { textsIn, type WrittenText } from './written-texts.ts';

/** A value that appears only here makes the cells look different, and changes nothing in their runs. */
const LABEL_KEYS = ['name', 'note', 'tags'];

export function observeMatrix(root: MapNode, scope: Scope): void {
  const matrix = entryOf(root, 'matrix')?.value;
  if (matrix?.kind !== 'map') return;

  const texts = textsIn(root);
  const mentioned = usedNames(texts, 'matrix');
  const used = usedNames(
    texts.filter(({ keys }) => !LABEL_KEYS.includes(keys[0]!)),
    'matrix',
  );

  for (const { key: name, keyAt, value } of matrix.entries) {
    const use = used.has(name) ? 'in-run' : mentioned.has(name) ? 'in-label' : 'none';
    const valueCount = asList(value).length;
    scope.observe({ kind: 'matrix-key', name, valueCount, use }, createScalarNode(name, keyAt));
  }
}

/** @param givenAt the place of the value that was given for a parameter; undefined if it has its default */
export function observeParams(
  root: MapNode,
  params: readonly Param[],
  givenAt: (param: Param) => Span | undefined,
  scope: Scope,
): void {
  if (params.length === 0) return;

  const used = usedNames(textsIn(root), 'params');
  for (const param of params) {
    const { name } = param;
    const given = givenAt(param);
    const use = { isUsed: used.has(name), isGiven: given !== undefined };
    scope.observe({ kind: 'parameter', name, ...use }, createScalarNode(name, given ?? param.at));
  }
}

function usedNames(texts: readonly WrittenText[], namespace: 'params' | 'matrix'): Set<string> {
  return new Set(texts.flatMap(({ node }) => namesUsedIn(node.text, namespace)));
}
