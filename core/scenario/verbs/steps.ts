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
  /** For a loop over a selector: an iteration runs only if this selector matches its `forHost` when the loop begins. */
  readonly over?: Selector;
  readonly forHost?: string;
  /** With `over`: how many of those rounds run at a time. Other loops have their batches as steps. */
  readonly batch?: number;
}

export const steps = defineVerb({
  about: 'Runs a group of steps in order. With `repeat` or `each`, the group runs several times',
  takes: 'steps',
  example: '{ steps: [{ wait: 1s }], repeat: 3 }',
  beside: {
    always: {
      about: 'Must hold throughout the group',
      takes: continuousChecks,
      example: 'always: { znode: /lock, exists: true }',
    },
    never: {
      about: 'Must not hold at any point in the group',
      takes: continuousChecks,
      example: 'never: { event: zookeeper/session-expired }',
    },
    whenever: {
      about:
        'Each time `when` becomes true during the group, `then` must become true before `within` expires',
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
        'Runs the group once for each combination of values. Reference each value by its key, such as `${{ n }}`. Use a selector instead of a list to iterate over its hosts',
      takes: 'each',
      example: 'each: { n: [3, 4, 5] }',
    },
    batch: {
      about:
        'Runs this many iterations of `each` in parallel. The next batch starts when all of them have finished',
      takes: t.int({ min: 1 }),
      needs: 'each',
      example: 'batch: 2',
    },
    choose: {
      about:
        'Runs only this many of the steps, in their original order. The seed chooses which ones',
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
