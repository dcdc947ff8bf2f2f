/** `let`: binds names to hosts or texts when the step runs. */

import { msg } from '../../base/errors/message.ts';
import { readSelector, standsForSelector } from '../../plugin/matchers/selector.ts';
import { schemaRef } from '../../plugin/values/json-schema.ts';
import { checkPlaceholders } from '../../plugin/values/placeholders.ts';
import type { MapEntry } from '../../plugin/values/source.ts';
import type { ValueType } from '../grammar/word.ts';
import type { Binding } from '../step-parts.ts';
import type { Scope } from '../validate/scope.ts';
import { expectMap } from '../validate/shape.ts';
import { defineVerb } from './define-verb.ts';

/** Parses `{ old: leader QuorumPeerMain, path: /lock }`. Each binding can use the names bound before it. */
export const bindings: ValueType<readonly Binding[]> = {
  kind: 'bindings',
  read(node, scope, what) {
    const wanted = msg`[map-old-leader] a map, such as \`{ old: leader QuorumPeerMain }\``;
    const map = expectMap(node, what, scope, wanted);
    return map?.entries.flatMap((entry) => readBinding(entry, scope) ?? []);
  },
  schema: () => schemaRef('bindings'),
};

function readBinding({ key, keyAt, value }: MapEntry, scope: Scope): Binding | undefined {
  if (value.kind === 'list' || standsForSelector(value, scope)) {
    const selector = readSelector(value, scope);
    const isBound = scope.bind(key, 'selector', keyAt);
    return selector && isBound ? { name: key, value: { selector }, at: keyAt } : undefined;
  }
  const text = scope.scalar(value, `\`${key}\``, msg`[selector-text] a selector or a string`);
  const isValid = text && checkPlaceholders(text, scope);
  const isTextBound = scope.bind(key, 'text', keyAt);
  return isValid && isTextBound ? { name: key, value: { text: text.text }, at: keyAt } : undefined;
}

export const bind = defineVerb({
  about: 'Binds names to strings, or to the current result of selectors',
  takes: bindings,
  example: '{ let: { new: leader QuorumPeerMain } }',
  beside: {},
  read: ({ value }) => value && { bindings: value },
});
