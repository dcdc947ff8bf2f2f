/** Reads `whenever: { when: CHECK, then: CHECK, within: 15s }`, or a list of these. */

import { msg } from '../../base/errors/message.ts';
import { schemaRef } from '../../plugin/values/json-schema.ts';
import { reportEmpty } from '../../plugin/values/problem.ts';
import type { SourceNode } from '../../plugin/values/source.ts';
import { continuousChecks } from '../grammar/value-types.ts';
import { type Keywords, readKeywords, type ValueType } from '../grammar/word.ts';
import type { Whenever } from '../step-parts.ts';
import { within } from '../verbs/modifiers.ts';
import type { Scope } from './scope.ts';
import { asList, checkKeys, entryOf, expectMap, formatOneLine } from './shape.ts';

export const WHENEVER_KEYWORDS = {
  when: {
    about: 'Opens a window each time it becomes true; for an event, each time it happens',
    takes: continuousChecks,
    example: 'when: { event: process/exited, program: QuorumPeerMain }',
  },
  // biome-ignore lint/suspicious/noThenProperty: a keyword of the language; the table is never awaited
  then: {
    about: 'Must become true in each of these windows',
    takes: continuousChecks,
    example: 'then: { cluster: led }',
  },
  within,
} as const satisfies Keywords;

export const WHENEVER_EXAMPLE =
  'whenever: { when: { not: { cluster: led } }, then: { cluster: led }, within: 15s }';

export const wheneverType: ValueType<readonly Whenever[]> = {
  kind: 'rules of whenever',
  read(node, scope) {
    const items = asList(node);
    if (items.length === 0) return reportEmpty(scope, node.at, '`whenever`', wanted());
    return items.flatMap((item) => readRule(item, scope) ?? []);
  },
  schema: () => schemaRef('whenever'),
};

function wanted() {
  return msg`[map-when-then] a map with \`when\`, \`then\` and \`within\``;
}

function readRule(node: SourceNode, scope: Scope): Whenever | undefined {
  const map = expectMap(node, '`whenever`', scope, wanted());
  if (!map) return undefined;

  checkKeys(map, Object.keys(WHENEVER_KEYWORDS), '`whenever`', scope);
  for (const [key, { example }] of Object.entries(WHENEVER_KEYWORDS)) {
    if (entryOf(map, key)) continue;
    const parameters = { where: '`whenever`', key, example: example.slice(key.length + 2) };
    scope.report('language/missing-key', parameters, map.at);
  }

  const rule = { key: 'when', siblings: Object.keys(WHENEVER_KEYWORDS) };
  const {
    when,
    then: answer,
    within,
  } = scope.inside(rule, () =>
    scope.ownedBy(map.at, () => readKeywords(WHENEVER_KEYWORDS, map, scope)),
  );
  if (!when?.length || !answer?.length || !within) return undefined;

  const title = `whenever: ${formatOneLine(entryOf(map, 'when')!.value)}`;
  return { when, answer, within, title, at: map.at };
}
