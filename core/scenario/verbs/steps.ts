/** `steps`: a group that runs once or several times. */

import { SIZE_LIMITS } from '../../base/errors/limits.ts';
import { msg } from '../../base/errors/message.ts';
import type { Selector } from '../../plugin/matchers/selector.ts';
import { t } from '../../plugin/values/types.ts';
import { continuousChecks } from '../grammar/value-types.ts';
import type { MonitoredChecks } from '../monitors.ts';
import { WHENEVER_EXAMPLE, wheneverType } from '../validate/whenever.ts';
import { defineVerb } from './define-verb.ts';

/**
 * The scope of a group's names. `open`: later steps see the names that the group binds. Otherwise they are
 * local, and the group sees all earlier names (`closed`, for loops) or only the listed names (for `use`).
 */
export type GroupNameScope = 'open' | 'closed' | readonly string[];

interface Group extends MonitoredChecks {
  readonly names: GroupNameScope;
  /** How many of the steps to pick at random and run. Default: all. */
  readonly choose?: number | undefined;
  /** For a loop: only the rounds run whose `forHost` this selector finds when the loop begins. */
  readonly over?: Selector;
  readonly forHost?: string;
  /** With `over`: how many of those rounds run at a time. Other loops have their batches as steps. */
  readonly batch?: number;
}

export const steps = defineVerb({
  about: 'A group of steps that run in order; with `repeat` or `each`, several times',
  takes: 'steps',
  example: '{ steps: [{ wait: 1s }], repeat: 3 }',
  beside: {
    always: {
      about: 'Must hold at every moment of the group',
      takes: continuousChecks,
      example: 'always: { znode: /lock, exists: true }',
    },
    never: {
      about: 'Must not hold at any moment of the group',
      takes: continuousChecks,
      example: 'never: { event: zookeeper/session-expired }',
    },
    whenever: {
      about: 'Each time `when` becomes true in the group, `then` must follow `within` the limit',
      takes: wheneverType,
      example: WHENEVER_EXAMPLE,
    },
    repeat: {
      about: 'How many times the group runs',
      takes: t.int({ min: 1, max: SIZE_LIMITS.rounds.most }),
      example: 'repeat: 3',
    },
    each: {
      about:
        'Runs the group once for each combination of values, used as `${{ n }}`; a selector in place of a list gives its hosts one after another',
      takes: 'each',
      example: 'each: { n: [3, 4, 5] }',
    },
    batch: {
      about:
        'Runs this many rounds of `each` at the same time; the next ones begin when all of them have ended',
      takes: t.int({ min: 1 }),
      needs: 'each',
      example: 'batch: 2',
    },
    choose: {
      about: 'Runs only this many of the steps, chosen by the seed, in order',
      takes: t.int({ min: 1 }),
      example: 'choose: 1',
    },
  },
  choice: { of: ['repeat', 'each'], hint: msg`[put-one-group] nest one group inside the other` },
  instead: { host: msg`[say-host-each] write \`host:\` in each step` },
  read({ verb, beside, readSteps }, scope) {
    const { always = [], never = [], whenever, choose } = beside;
    const group: Group = {
      always,
      never,
      ...(whenever && { whenever }),
      names: choose === undefined ? 'open' : 'closed',
      choose,
    };
    if (choose === undefined) return { ...group, steps: readSteps(verb.value, scope) };
    const inner = scope.inLoop(new Map());
    const steps = readSteps(verb.value, inner);
    const why = msg`[group-choose-keeps] names bound in a group with \`choose\` are local to it`;
    scope.hideNamesOf(inner, why);
    return { ...group, steps };
  },
});
