/** Types of the values under `programs:` of a cluster. */

import type { Text } from '../../base/errors/message.ts';
import { type Matcher, MatcherReader } from '../../plugin/matchers/matcher.ts';
import { oneOrManySchema, schemaRef } from '../../plugin/values/json-schema.ts';
import { readOptions } from '../../plugin/values/options.ts';
import type { ScalarNode, SourceNode } from '../../plugin/values/source.ts';
import { declares, type Options, type Values } from '../../plugin/values/type.ts';
import { optionsSchema } from '../schema/words.ts';
import { asList, expectMap } from './shape.ts';

/** Patterns for output lines. A plain string matches as a substring, since most lines begin with a timestamp. */
export const linePatterns = declares<readonly Matcher[]>({
  kind: 'matcher',
  schema: () => oneOrManySchema(schemaRef('matcher')),
  read(node, context) {
    const matchers = asList(node).map((item): Matcher | undefined => {
      const matcher = new MatcherReader(context).withoutCaptures().read(item);
      return matcher?.kind === 'text' ? { kind: 'contains', parts: [matcher.text] } : matcher;
    });
    return matchers.every((matcher) => matcher !== undefined) ? matchers : undefined;
  },
});

/** Creates the type of a map with these keys. `owner` is the map's name in error messages. */
export function createMapType<const O extends Options>(owner: Text, options: O) {
  return declares<Values<O>>({
    kind: 'map',
    schema: () => ({
      type: 'object',
      properties: optionsSchema(options),
      additionalProperties: false,
    }),
    read(node, context) {
      const map = expectMap(node, owner, context);
      return map && readOptions(options, { owner, ...map }, context);
    },
  });
}

export function scalarsIn(node: SourceNode | undefined): ScalarNode[] {
  if (!node) return [];
  if (node.kind === 'scalar') return [node];

  const children = node.kind === 'list' ? node.items : node.entries.map(({ value }) => value);
  return children.flatMap(scalarsIn);
}
