/** `expect`: checks the cluster, or what a terminal has printed since the last step that used it. */

import { msg } from '../../base/errors/message.ts';
import { t } from '../../plugin/values/types.ts';
import type { Check, ExpectedResult, TimeLimit } from '../step-parts.ts';
import { readChecks } from '../validate/checks.ts';
import { readResult } from '../validate/result.ts';
import { entryOf } from '../validate/shape.ts';
import { defineVerb } from './define-verb.ts';
import { readTimeLimit, since, terminal, within } from './modifiers.ts';
import { readStepTerminal } from './place.ts';

export interface ExpectStepFields {
  readonly checks: readonly Check[];
  readonly within: TimeLimit | undefined;
  /** The check must hold for this whole period. */
  readonly throughout: number | undefined;
  /** Set instead of `checks`: what a terminal must have printed since the last step that used it. */
  readonly screen?: { readonly terminal: string; readonly result: ExpectedResult };
  /** Set if Quorate has added this step, to wait until that role is ready. */
  readonly awaitedRole?: string;
}

export const expect = defineVerb({
  about:
    'Checks the state of the cluster, either immediately or over time using `within`, `for` or both',
  takes: 'checks',
  example: '{ expect: { count: leader QuorumPeerMain, is: 1 }, within: 30s }',
  beside: {
    terminal,
    within,
    since,
    for: {
      about:
        'The check must hold for this entire duration. With `within`, the duration must start before that deadline',
      takes: t.duration({ positive: true }),
      example: 'for: 30s',
    },
  },
  instead: {
    host: msg`[say-host-inside] write the host inside the check: \`{ role: …, host: m1, is: … }\``,
    every: msg`[check-read-again] checks are re-evaluated at every event, so remove it`,
  },
  read(step, scope): ExpectStepFields | undefined {
    const { verb, map, beside } = step;
    const common = { within: readTimeLimit(step), throughout: beside.for };
    const entry = entryOf(map, 'terminal');
    if (!entry) {
      const checks = readChecks(verb.value, scope);
      return checks.length === 0 ? undefined : { ...common, checks };
    }

    const name = beside.terminal;
    if (name !== undefined && !scope.terminal(name)) {
      return scope.report('language/unknown-terminal', { name }, entry.value.at);
    }

    const place = readStepTerminal(step, scope);
    const result = readResult(verb.value, 'output', scope);
    const throughout = entryOf(map, 'for');
    if (throughout) {
      const owners = msg`[expect-checks] \`expect\` of checks`;
      const verb = msg`[expect-terminal] a terminal's \`expect\``;
      const hint = msg`[wait-first-then] wait first, then check what it has printed`;
      scope.report('language/misplaced', { key: 'for', verb, owners }, throughout.keyAt, hint);
    }

    if (result?.took) {
      const parameters = {
        key: 'took',
        verb: msg`[expect-terminal] a terminal's \`expect\``,
        owners: '`run`',
      };
      return scope.report('language/misplaced', parameters, result.at ?? verb.keyAt);
    }
    if (!place || !result) return undefined;
    return { ...common, checks: [], screen: { terminal: place.terminal, result } };
  },
});
