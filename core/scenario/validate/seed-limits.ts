/** Reads `over-seeds: { measure: writer.p99, median: at most 5ms, most: at most 1s }`. */

import { msg } from '../../base/errors/message.ts';
import { MatcherReader } from '../../plugin/matchers/matcher.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import { formatList } from '../../plugin/values/problem.ts';
import type { SourceNode } from '../../plugin/values/source.ts';
import type { ValueType } from '../grammar/word.ts';
import { type SeedLimit, STATISTICS, type Statistic } from '../over-seeds.ts';
import { readMeasure } from './measure.ts';
import { measureValueType } from './measure-values.ts';
import type { Scope } from './scope.ts';
import { asList, entryOf, expectMap } from './shape.ts';

const NAMES = Object.keys(STATISTICS);

export const seedLimitsType: ValueType<readonly SeedLimit[]> = {
  kind: 'seed limits',
  read: (node, scope) => asList(node).flatMap((item) => readLimits(item, scope)),
  schema() {
    const quantity = { type: ['string', 'integer'], description: 'How much: `at most 6s`, `0`.' };
    const limit = {
      type: 'object',
      properties: {
        measure: { type: 'string', description: 'The measure: `zookeeper.without-leader`.' },
        ...Object.fromEntries(NAMES.map((name) => [name, quantity])),
      },
      required: ['measure'],
      minProperties: 2,
      additionalProperties: false,
      errorMessage: `A map with \`measure\` and ${formatList(NAMES, 'or')}.`,
    };
    return { anyOf: [limit, { type: 'array', items: limit }] };
  },
};

function readLimits(node: SourceNode, scope: Scope): readonly SeedLimit[] {
  const example = 'a map, as `{ measure: writer.p99, most: at most 1s }`';
  const map = expectMap(node, '`over-seeds`', scope, example);
  if (!map) return [];

  const subject = entryOf(map, 'measure');
  if (!subject) {
    const parameters = { where: '`over-seeds`', key: 'measure', example: 'measure: writer.p99' };
    return scope.report('language/missing-key', parameters, map.at) ?? [];
  }

  const measure = readMeasure(subject.value, scope);
  if (!measure) return [];

  const limits = map.entries.filter((entry) => entry !== subject);
  if (limits.length === 0) {
    const parameters = { where: '`over-seeds`', key: 'most', example: 'most: at most 1s' };
    scope.report('language/missing-key', parameters, map.at);
  }

  const number = measureValueType(measure.name, measure.unit);
  return limits.flatMap(({ key, keyAt, value }): readonly SeedLimit[] => {
    if (!NAMES.includes(key)) {
      const hint = didYouMean(key, NAMES) ?? msg`[limits] valid limits: ${formatList(NAMES)}`;
      scope.report('language/unknown-key', { key, where: '`over-seeds`' }, keyAt, hint);
      return [];
    }

    const wanted = msg`[quantity-most] a quantity, such as \`at most 6s\``;
    const text = scope.scalar(value, `\`${key}\``, wanted);
    const is = text && new MatcherReader(scope, number).withoutCaptures().quantity(text);
    return is ? [{ measure: measure.name, statistic: key as Statistic, is, at: keyAt }] : [];
  });
}
