/** `wait`: waits for a duration, until a fault or workload ends, or until an event occurs. */

import { msg } from '../../base/errors/message.ts';
import { type DurationRange, parseDurationRange } from '../../plugin/values/duration.ts';
import { schemaRef } from '../../plugin/values/json-schema.ts';
import type { ValueType } from '../grammar/word.ts';
import type { Check } from '../step-parts.ts';
import { readChecks } from '../validate/checks.ts';
import { entryOf, NAME_PATTERN } from '../validate/shape.ts';
import { defineVerb } from './define-verb.ts';
import { readFaultHandle } from './heal.ts';
import { ifPossible, readTimeLimit, since, within } from './modifiers.ts';

/** With a `range`, `duration` is its upper end until a run draws the value. */
type Until =
  | { readonly duration: number; readonly range?: DurationRange; readonly isUptime?: boolean }
  | { readonly handle: string }
  | { readonly event: Check };

const until: ValueType<Until> = {
  kind: 'until',
  schema: () => schemaRef('until'),
  read(node, scope, what) {
    if (node.kind === 'map') {
      const [first] = node.entries;
      if (first && first.key !== 'event') {
        const hint = msg`[wait-until-something] to wait for a condition, use \`expect:\` with \`within:\``;
        const parameters = { key: first.key, where: '`wait`' };
        return scope.report('language/unknown-key', parameters, first.keyAt, hint);
      }
      const [event] = readChecks(node, scope);
      return event && { event };
    }

    const wanted = msg`[duration-handle-fault] a duration, the handle of a fault, a workload, or \`{ event: … }\``;
    const text = scope.scalar(node, what, wanted)?.text;
    if (text === undefined) return undefined;
    if (NAME_PATTERN.test(text)) {
      const isWorkload = scope.boundKind(text) === 'workload';
      const handle = isWorkload ? text : readFaultHandle(node, scope);
      return handle === undefined ? undefined : { handle };
    }

    const parsed = parseDurationRange(text, 'same');
    if ('value' in parsed) {
      const range = parsed.value;
      return { duration: range.max, ...(range.min < range.max && { range }) };
    }
    return scope.report('language/bad-unit', { text, why: parsed.wrong }, node.at, parsed.hint);
  },
};

export const wait = defineVerb({
  about:
    'Waits for a duration, for a fault or workload to end, or for an event. With a range such as `1s..10s`, the seed picks the duration',
  takes: until,
  example: '{ wait: { event: zookeeper/elected }, within: 10s }',
  beside: {
    within,
    since,
    'if possible': {
      ...ifPossible('Continues instead of failing if `within` expires first'),
      needs: 'within',
    },
  },
  instead: { for: msg`[write-duration-itself] write the duration itself: \`wait: 10s\`` },
  read(step, scope) {
    const limit = entryOf(step.map, 'within');
    if (limit && step.value && 'duration' in step.value) {
      const verb = msg`[wait-duration] a \`wait\` for a duration`;
      const hint = msg`[pause-lasts-exactly] the wait lasts exactly as long as specified, so remove it`;
      scope.report('language/misplaced', { key: 'within', verb, owners: '' }, limit.keyAt, hint);
    }
    const orSkip = step.beside['if possible'] && { orSkip: true };
    return step.value && { until: step.value, within: readTimeLimit(step), ...orSkip };
  },
});
