/** `accept-loss`: says that daemons will come back with older data on purpose, as in a restore from a backup. */

import { msg } from '../../base/errors/message.ts';
import {
  describeSelector,
  reportBadSelector,
  type Selector,
} from '../../plugin/matchers/selector.ts';
import { t } from '../../plugin/values/types.ts';
import { defineVerb } from './define-verb.ts';

type RoleSelector = Extract<Selector, { kind: 'role' }>;

export const acceptLoss = defineVerb({
  about:
    "Declares that a role's stopped daemons are expected to lose data, as in a restore, and resets their plugin's invariants",
  takes: t.selector(),
  example: '{ accept-loss: QuorumPeerMain }',
  beside: {},
  read({ value, verb }, scope) {
    if (!value) return undefined;
    const items = value.kind === 'list' && value.name === undefined ? value.items : [value];
    if (items.every(isWholeRole))
      return { losers: items.map((item): RoleSelector => ({ ...item, quantifier: 'each' })) };
    const text = msg`[where-role-is-named] \`${describeSelector(value)}\`, where a role is required,`;
    const hint = msg`[write-whole-role] write a role such as \`QuorumPeerMain\` or \`NameNode of ns1\`, or a list of them`;
    return reportBadSelector(scope, text, verb.value.at, hint);
  },
});

function isWholeRole(selector: Selector): selector is RoleSelector {
  if (selector.kind !== 'role' || (selector.state ?? selector.holds) !== undefined) return false;
  return selector.quantifier === 'one' || selector.quantifier === 'each';
}
