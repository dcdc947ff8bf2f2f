/** `each` over a selector. Loops are unrolled before the run, so there is a round for each host that it may find. */

import { unique } from '../../base/util/lists.ts';
import {
  looksLikeSelector,
  readSelector,
  type Selector,
  textPlaceholderIn,
} from '../../plugin/matchers/selector.ts';
import { createScalarNode } from '../../plugin/values/problem.ts';
import type { MapEntry, SourceNode } from '../../plugin/values/source.ts';
import { namesSeveralHosts } from '../expand/matrix.ts';
import type { Scope } from './scope.ts';

interface LoopHosts {
  readonly hosts: readonly string[];
  /** Set if only the run can tell which of the hosts are selected. */
  readonly over?: Selector;
}

/** Returns the value of a name of `each` if it is a selector, and not a list of values. */
export function selectorOfLoop(value: SourceNode, scope: Scope): SourceNode | undefined {
  if (value.kind === 'map') return undefined;
  if (value.kind === 'scalar') {
    const { text } = value;
    // The hosts are named by a string that is known only during the run, such as a command's output.
    const isPrinted = scope.boundKind(text) === 'text' || textPlaceholderIn(text, scope);
    const isSelector =
      isPrinted ||
      namesSeveralHosts(text) ||
      looksLikeSelector(text, scope) ||
      value.loopValue ||
      scope.loopValue(text);
    return isSelector ? value : undefined;
  }

  // `[each DataNode]` would be a single round that hits all hosts at once, which nobody needs a loop for.
  const [only, another] = value.items;
  const isEach = !another && only?.kind === 'scalar' && only.text.startsWith('each ');
  return isEach && looksLikeSelector(only.text, scope) ? only : undefined;
}

/**
 * Returns the hosts that get a round. If the selector names fixed hosts, these are exactly its hosts. Otherwise they
 * are all candidates, and the run skips the rounds of those that `over` does not select.
 */
export function readLoopHosts(node: SourceNode, scope: Scope): LoopHosts | undefined {
  const selector = readSelector(node, scope);
  if (!selector) return undefined;
  if (selector.kind === 'rest') return scope.report('language/loop-over-rest', {}, node.at);
  if (selector.kind === 'all') return { hosts: scope.hosts };

  const items = selector.kind === 'list' ? selector.items : [selector];
  if (items.every((item) => item.kind === 'host')) return { hosts: items.map(({ name }) => name) };
  if (selector.kind !== 'role') return { hosts: scope.hosts, over: selector };

  // A daemon can join on any host during the run, so the hosts without the role get a round too.
  const planned = scope.cluster.hosts.filter(({ roles }) => roles.includes(selector.role));
  const hosts =
    selector.among?.hosts ?? unique([...planned.map(({ name }) => name), ...scope.hosts]);
  const quantifier = selector.quantifier === 'one' ? 'each' : selector.quantifier;
  return { hosts, over: { ...selector, quantifier } };
}

/** The values of `${{ h.host }}` and `${{ h.id }}`, if the loop variable stands for a host. */
export function hostFields(
  { key, value }: MapEntry,
  over: Selector | undefined,
  scope: Scope,
): [path: string, value: SourceNode][] {
  if (value.kind !== 'scalar') return [];

  const { text, at } = value;
  if (scope.boundKind(text) === 'selector')
    return ['host', 'id'].map((field) => [
      `${key}.${field}`,
      createScalarNode(`\${{ ${text}.${field} }}`, at),
    ]);

  const plan = scope.cluster.hosts.find(({ name }) => name === text);
  if (!plan) return [];

  const role = over?.kind === 'role' ? scope.registry.roles.get(over.role)?.definition : undefined;
  const id: SourceNode = {
    kind: 'scalar',
    at,
    // Lazy, since the loop also has rounds for hosts on which the role is not configured.
    get text() {
      return role?.id?.(plan) || text;
    },
  };

  return [
    [`${key}.host`, value],
    [`${key}.id`, id],
  ];
}
