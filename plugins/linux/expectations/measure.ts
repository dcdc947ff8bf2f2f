/** `{ measure: writer.p99, is: at most 500ms, outside: cut }`: checks a measured number. */

import type { Truth, Verdict } from '../../../core/plugin/index.ts';
import { type CheckWorld, defineExpectation, type Matcher, t } from '../../../core/plugin/index.ts';
import {
  type Facts,
  type Measurement,
  matcherToMessage,
  measureToMessage,
  messageAt,
  msg,
  render,
} from '../../../core/plugin/internal.ts';

export const measure = defineExpectation({
  summary: 'Checks a workload or plugin metric, over all or part of the timeline',
  options: {
    measure: t.text({ about: 'its name, such as `writer.p99` or `zookeeper.without-leader`' }),
    is: t.quantity(t.int(), { about: 'the expected value: `at most 500ms`, `0`' }),
    during: t.handle({ about: 'covers only the time when this fault was active', optional: true }),
    outside: t.handle({
      about: 'covers only the time when this fault was not active',
      optional: true,
    }),
    since: t.handle({
      about: 'covers only the time after this step ended or this fault began',
      optional: true,
    }),
  },
  example: { measure: 'writer.p99', is: 'at most 500ms', outside: 'cut' },
  noCommand:
    'No command shows a metric. It is computed from client and daemon activity over a period.',
  kinds: () => [],
  check({ measure, is, during, outside, since }, world) {
    const found = world.measure(measure, { during, outside, since });
    const violations = (value?: number) =>
      [{ kind: 'measure', measure, value, mustBeZero: allowsOnlyZero(is) }] as const;

    if ('missing' in found) {
      const saw = msg`[no-measure] no ${measure}: ${messageAt(found, 'missing')}`;
      return render({
        holds: 'unknown' as const,
        saw,
        absent: found.missing,
        violations: violations(),
      });
    }

    const { value, unit, isOpen } = found;
    const said =
      found.assumed?.message ??
      msg`[value] ${measure} is ${isOpen ? msg`[at-least] at least ` : ''}${measureToMessage(value, unit)}${isOpen ? msg`[saw-not-ended]  and ongoing` : ''}`;
    const holds = isOpen ? testLowerBound(is, value, world) : world.test(is, value);
    const facts = { measure, workload: measure.split('.')[0]! };
    const idle =
      found.isIdle && !world.test(is, 1)
        ? ({ meant: 'unknown', code: 'check/no-operations', facts } as const)
        : undefined;

    // A client that had lived on could have measured any larger value.
    const dead =
      found.hadNoClient && testLowerBound(is, value, world) === 'unknown'
        ? ({ meant: 'unknown', code: 'check/dead-client', facts } as const)
        : undefined;

    // Without the reads, the value would be 0.
    const restsOnReads = found.hasOnlyReads && world.test(is, 0) !== holds;
    const onlyReads =
      restsOnReads && (since ?? during) !== undefined
        ? ({ meant: 'unknown', code: 'check/only-reads', facts } as const)
        : undefined;

    if (holds === true)
      return render({
        holds,
        saw: said,
        doubt: idle ?? assumptionIn(found, facts) ?? dead ?? onlyReads,
        isTransient: isWorkSoFar(measure, is),
      });

    return {
      holds,
      doubt: assumptionIn(found, facts) ?? dead ?? onlyReads,
      ...render({ saw: msg`[wrong-measure] ${said} (expected ${matcherToMessage(is)})` }),
      violations: violations(value),
      // Computed lazily, because it scans all operations and a wait step needs it only once, when the wait ends.
      get evidence() {
        return found.evidence?.() ?? [];
      },
    };
  },
});

type ReleasedRule = NonNullable<NonNullable<Verdict['doubt']>['rule']>;

function assumptionIn({ assumed }: Exclude<Measurement, { missing: string }>, facts: Facts) {
  if (!assumed) return undefined;
  const { isMinor, ...wording } = assumed;
  // The public type lists only the released rules, since programs may read it as a closed set.
  const rule = 'check/no-operations:not-counted' as string as ReleasedRule;
  return { meant: 'unknown', code: 'check/no-operations', rule, facts, wording, isMinor } as const;
}

/** A workload that has done a stated amount of work goes on to do more. */
function isWorkSoFar(measure: string, matcher: Matcher): boolean {
  const isAmount = /\.(ops|acknowledged|acknowledged-writes)$/.test(measure);
  return isAmount && matcher.kind === 'quantity' && matcher.min > 0;
}

function allowsOnlyZero(matcher: Matcher): boolean {
  return matcher.kind === 'quantity' && matcher.max === 0;
}

/** Tests a time that has not ended, and so may end up at any larger value. */
function testLowerBound(matcher: Matcher, value: number, world: CheckWorld): Truth {
  const [now, atLast] = [value, Number.MAX_SAFE_INTEGER].map((seen) => world.test(matcher, seen));
  if (now && atLast) return true;
  return matcher.kind === 'quantity' && value > matcher.max ? false : 'unknown';
}
