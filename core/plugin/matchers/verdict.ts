/** Combines verdicts, and creates verdicts from the matchers in options. */

import {
  english,
  joinTexts,
  mapText,
  messageAt,
  msg,
  render,
  type Text,
} from '../../base/errors/message.ts';
import { mapValues } from '../../base/util/records.ts';
import { every, type Truth } from '../../base/util/truth.ts';
import type { TraceValue } from '../../simulator/host/system.ts';
import type {
  BoundMatcher,
  BoundValues,
  CheckWorld,
  EventPlace,
  Options,
  Verdict,
} from '../declarations/define.ts';
import type { Values } from '../values/type.ts';
import { matcherToMessage, textOf } from './match.ts';
import type { Matcher } from './matcher.ts';

/** Returns a verdict that holds if all verdicts hold, and otherwise describes the failed ones. */
export function combineVerdicts<H extends Truth>(
  verdicts: readonly Verdict<H>[],
): Verdict<H | boolean> {
  const truths = verdicts.map(truthOf);
  const failing = verdicts.filter((_, at) => truths[at] !== true);
  const shown = failing.length > 0 ? failing : verdicts;

  return {
    holds: every(truths) as H | boolean,
    about: shown.find((verdict) => verdict.about)?.about,
    ...(failing.some(({ isFinal }) => isFinal) && { isFinal: true }),
    ...(shown.some(({ isTransient }) => isTransient) && { isTransient: true }),
    ...(shown.some(({ isSetback }) => isSetback) && { isSetback: true }),
    // These fields are getters, because few verdicts are ever shown and their texts are long in large clusters.
    get absent() {
      return missingSubjects(verdicts);
    },
    get saw() {
      return shown.map((verdict) => verdict.saw).join('\n');
    },
    get messages() {
      return render({ saw: joinObservations(shown, '\n') }).messages;
    },
    get evidence() {
      return collectEvidence(shown);
    },
    get violations() {
      return failing.flatMap(({ violations = [] }) => violations);
    },
  };
}

/** A plugin in JavaScript may return any truthy or falsy value. */
function truthOf({ holds }: Verdict<Truth>): Truth {
  return holds === 'unknown' ? holds : Boolean(holds);
}

/** Returns the verdict of `any` or `not`. Its description covers all nested checks, and is computed lazily. */
export function describedBy(verdicts: readonly Verdict<Truth>[], holds: Truth): Verdict<Truth> {
  return {
    holds,
    get absent() {
      return missingSubjects(verdicts);
    },
    get saw() {
      return english(joinObservations(verdicts, '; '));
    },
    get messages() {
      return render({ saw: joinObservations(verdicts, '; ') }).messages;
    },
    get evidence() {
      return collectEvidence(verdicts);
    },
  };
}

/** Joins the `saw` texts of verdicts, and keeps them translatable. */
function joinObservations(verdicts: readonly Verdict<Truth>[], separator: string): Text {
  const texts = verdicts.map((verdict) => messageAt(verdict, 'saw'));
  return joinTexts(texts, separator);
}

/**
 * Adds evidence that is looked up only for a report. A check that looked up the last events of daemons itself would be
 * evaluated again at each of their heartbeats.
 */
export function withEvidence<V extends Verdict<Truth>>(
  verdict: V,
  find: () => Verdict['evidence'],
): V {
  return {
    ...verdict,
    get evidence() {
      return find();
    },
  };
}

function collectEvidence(verdicts: readonly Verdict<Truth>[]): readonly EventPlace[] {
  return verdicts.flatMap(({ evidence, about }) => evidence ?? (about ? [about] : []));
}

/** Lists the missing subjects (such as a process that never ran), but only if every verdict has `absent` set. */
function missingSubjects(verdicts: readonly Verdict<Truth>[]): string | undefined {
  const absences = verdicts.map(({ absent }) => absent);
  return absences.includes(undefined) ? undefined : [...new Set(absences)].join(', ');
}

type MatchContext = Pick<CheckWorld, 'test'> & { filled(text: string): string };

/** Adds a `test` method to the matchers in options. `world` resolves their `${{ … }}`. */
export function bindMatchers<O extends Options>(
  types: O,
  values: Values<O>,
  world: MatchContext,
): BoundValues<O> {
  return mapValues<unknown, unknown>(values, (value, name) => {
    const isMatcher = types[name]?.kind === 'matcher' && value !== undefined;
    return isMatcher ? bind(name, value as Matcher, world) : value;
  }) as BoundValues<O>;
}

function bind(name: string, matcher: Matcher, world: MatchContext): BoundMatcher {
  return {
    ...matcher,
    test(seen: TraceValue, about): Verdict {
      const holds = world.test(matcher, seen);
      const wanted = holds
        ? ''
        : msg`[saw-expected]  (expected ${mapText(matcherToMessage(matcher), (text) => world.filled(text))})`;
      const when = about
        ? msg`[reported-by] , as reported by ${about.host} at ${(about.time / 1e6).toFixed(3)} s`
        : '';
      return render({ holds, saw: msg`[value] ${name} is ${textOf(seen)}${wanted}${when}`, about });
    },
  };
}
