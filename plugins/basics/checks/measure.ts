/** `{ measure: writer.p99, is: at most 500ms, outside: cut }`: checks a measured number. */

import {
  type CheckWorld,
  defineExpectation,
  type Matcher,
  type Truth,
  t,
  type Verdict,
} from '../../../core/plugin/index.ts';
import {
  doubtOf,
  type Measurement,
  matcherToMessage,
  measureToMessage,
  messageAt,
  msg,
  render,
  type Text,
} from '../../../core/plugin/internal.ts';

const TOTAL_OF_WORK = /\.(ops|acknowledged|acknowledged-writes)$/;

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
    const measured = world.measure(measure, { during, outside, since });
    if ('missing' in measured) {
      return render({
        holds: 'unknown' as const,
        saw: msg`[no-measure] no ${measure}: ${messageAt(measured, 'missing')}`,
        absent: measured.missing,
        violations: violationsOf(measure, is),
      });
    }

    const { value, isOpen } = measured;
    const saw = measured.assumed?.message ?? describeValue(measure, measured);
    const holds = isOpen ? testLowerBound(is, value, world) : world.test(is, value);
    const isPeriodLimited = (since ?? during) !== undefined;
    const doubt = doubtAbout(measured, { measure, is, holds, isPeriodLimited }, world);
    if (holds === true) return render({ holds, saw, doubt, isTransient: isWorkSoFar(measure, is) });

    return {
      holds,
      doubt,
      ...render({ saw: msg`[wrong-measure] ${saw} (expected ${matcherToMessage(is)})` }),
      violations: violationsOf(measure, is, value, describePart({ during, outside, since })),
      // Computed lazily, because it scans all operations and a wait step needs it only once, when the wait ends.
      get evidence() {
        return measured.evidence?.() ?? [];
      },
    };
  },
});

type MeasuredValue = Exclude<Measurement, { missing: string }>;

interface EvaluatedCheck {
  readonly measure: string;
  readonly is: Matcher;
  readonly holds: Truth;
  /** Whether the check has `since` or `during`. */
  readonly isPeriodLimited: boolean;
}

function violationsOf(measure: string, is: Matcher, value?: number, part?: string) {
  const limit = missedLimit(is, value);
  const details = { ...(limit && { limit }), ...(part && { part }) };
  return [{ kind: 'measure', measure, value, mustBeZero: allowsOnlyZero(is), ...details }] as const;
}

function missedLimit(matcher: Matcher, value: number | undefined) {
  if (matcher.kind !== 'quantity' || value === undefined) return undefined;

  const { min, max, text } = matcher;
  if (value > max) return { value: max, text };
  return value < min ? { value: min, text } : undefined;
}

/** `outside cut`. A check has at most one of these options. */
function describePart(periodOptions: Record<string, string | undefined>): string | undefined {
  return Object.entries(periodOptions)
    .find(([, handle]) => handle !== undefined)
    ?.join(' ');
}

function describeValue(measure: string, { value, unit, isOpen }: MeasuredValue): Text {
  const atLeast = isOpen ? msg`[at-least] at least ` : '';
  const ongoing = isOpen ? msg`[saw-not-ended]  and ongoing` : '';
  return msg`[value] ${measure} is ${atLeast}${measureToMessage(value, unit)}${ongoing}`;
}

/** The first reason why the value may not show what the author meant to check. */
function doubtAbout(
  measured: MeasuredValue,
  { measure, is, holds, isPeriodLimited }: EvaluatedCheck,
  world: CheckWorld,
): Verdict['doubt'] {
  const holdsBecauseIdle = holds === true && measured.isIdle && !world.test(is, 1);
  if (holdsBecauseIdle) return doubtOf('unknown', { kind: 'measured-idle-workload', measure });

  if (measured.assumed) return doubtOf('unknown', { kind: 'metric-assumed', ...measured.assumed });

  // A client that had lived on could have measured any larger value.
  if (measured.hadNoClient && testLowerBound(is, measured.value, world) === 'unknown')
    return doubtOf('unknown', { kind: 'measured-dead-client', measure });

  // Without the reads, the value would be 0.
  const restsOnReads = measured.hasOnlyReads && world.test(is, 0) !== holds;
  if (restsOnReads && isPeriodLimited)
    return doubtOf('unknown', { kind: 'counted-only-reads', measure });

  const restsOnWork = TOTAL_OF_WORK.test(measure) && world.test(is, 0) !== holds;
  if (restsOnWork && measured.isOld?.())
    return doubtOf('unknown', { kind: 'counted-only-old-work', measure });
  return undefined;
}

/** A workload that has done a stated amount of work goes on to do more. */
function isWorkSoFar(measure: string, matcher: Matcher): boolean {
  return TOTAL_OF_WORK.test(measure) && matcher.kind === 'quantity' && matcher.min > 0;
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
