/** Notes the matrix keys and parameters that no placeholder uses. */

import { createScalarNode } from '../../plugin/values/problem.ts';
import type { MapNode, Span } from '../../plugin/values/source.ts';
import type { Param } from '../expand/params.ts';
import { namesUsedIn } from '../expand/substitute.ts';
import type { Scope } from './scope.ts';
import { asList, entryOf } from './shape.ts';
import { textsIn, type WrittenText } from './written-texts.ts';

/** A value that appears only here makes the cells look different, and changes nothing in their runs. */
const LABEL_KEYS = ['name', 'note', 'tags'];

export function noteUnusedMatrix(root: MapNode, scope: Scope): void {
  const matrix = entryOf(root, 'matrix')?.value;
  if (matrix?.kind !== 'map') return;

  const texts = textsIn(root);
  const mentioned = usedNames(texts, 'matrix');
  const used = usedNames(
    texts.filter(({ keys }) => !LABEL_KEYS.includes(keys[0]!)),
    'matrix',
  );

  for (const { key: name, keyAt, value } of matrix.entries) {
    // A key with one value creates no duplicate runs. A use in a label is then enough, and its note only informs.
    const isSingle = asList(value).length === 1;
    if ((isSingle ? mentioned : used).has(name)) continue;
    const facts = { name, meant: `\${{ matrix.${name} }}` };
    scope.note('check/unused-matrix', facts, createScalarNode(name, keyAt), undefined, isSingle);
  }
}

/** @param givenAt the place of the value that was given for a parameter; undefined if it has its default */
export function noteUnusedParams(
  root: MapNode,
  params: readonly Param[],
  givenAt: (param: Param) => Span | undefined,
  scope: Scope,
): void {
  if (params.length === 0) return;

  const used = usedNames(textsIn(root), 'params');
  for (const param of params.filter(({ name }) => !used.has(name))) {
    const { name } = param;
    const given = givenAt(param);
    const facts = { name, meant: `\${{ params.${name} }}` };
    const node = createScalarNode(name, given ?? param.at);
    scope.note('check/unused-param', facts, node, undefined, given === undefined);
  }
}

function usedNames(texts: readonly WrittenText[], namespace: 'params' | 'matrix'): Set<string> {
  return new Set(texts.flatMap(({ node }) => namesUsedIn(node.text, namespace)));
}
