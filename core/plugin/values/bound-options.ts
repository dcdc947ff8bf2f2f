/** Substitutes run-time variables into the options of a step: `more than ${{ token }}`. */

import { msg, TranslatableError, term } from '../../base/errors/message.ts';
import { mapValues } from '../../base/util/records.ts';
import type { Matcher } from '../matchers/matcher.ts';
import type { NameResolver } from '../matchers/pattern.ts';
import { type Parsed, parseDuration } from './duration.ts';
import { expandPlaceholders } from './placeholders.ts';
import { comparisonBounds, parseBytes, parsePercent } from './quantity.ts';

/** Thrown if a placeholder has no usable value when its step runs. */
export class UnavailableValueError extends TranslatableError {}

/** Thrown if a placeholder in a comparison expands to something that is not a valid number. */
export class PlaceholderNumberError extends UnavailableValueError {}

type ComparisonMatcher = Extract<Matcher, { kind: 'comparison' }>;

/** Returns a comparison with its number filled in. @throws PlaceholderNumberError */
export function resolveComparison(matcher: ComparisonMatcher, resolveName: NameResolver): Matcher {
  const { comparison, unit, text } = matcher;
  const expandedOperands = comparison.operands.map((operand) =>
    expandPlaceholders(operand, resolveName).trim(),
  );
  const [first = 0, second = first] = comparison.operands.map((operand, at) => {
    const parsed = parse(expandedOperands[at] ?? '', unit);
    if ('value' in parsed) return parsed.value;
    const seen = expandedOperands[at] === '' ? term('nothing') : `\`${expandedOperands[at]}\``;
    throw new PlaceholderNumberError(
      msg`[is-which] \`${operand}\` is ${seen}, which ${parsed.wrong}`,
    );
  });
  if (second < first) {
    throw new PlaceholderNumberError(
      `\`${text}\` is ${expandedOperands.join('..')}, which ends before it starts`,
    );
  }

  const shown = expandedOperands.reduce(
    (partlyExpanded, operand, at) => partlyExpanded.replace(comparison.operands[at]!, operand),
    text,
  );
  return { kind: 'quantity', ...comparisonBounds(comparison.word, first, second), text: shown };
}

/**
 * Expands `${{ … }}` in string options and in comparisons when a step begins. Text matchers are not expanded
 * here, because they must match the substituted values literally. @throws PlaceholderNumberError
 */
export function expandOptionPlaceholders<T extends Readonly<Record<string, unknown>>>(
  options: T,
  resolveName: NameResolver,
): T {
  return mapValues(options, (option) => fillOption(option, resolveName)) as T;
}

function fillOption(option: unknown, resolveName: NameResolver): unknown {
  if (typeof option === 'string') return expandPlaceholders(option, resolveName);
  if (Array.isArray(option)) return option.map((item) => fillOption(item, resolveName));
  return fillNumbers(option, resolveName);
}

/** Recursively expands the placeholders in every comparison within an option. @throws PlaceholderNumberError */
function fillNumbers(option: unknown, resolveName: NameResolver): unknown {
  if (Array.isArray(option)) return option.map((item) => fillNumbers(item, resolveName));
  if (!option || Object.getPrototypeOf(option) !== Object.prototype) return option;
  const fields = option as Record<string, unknown>;
  if (fields.kind === 'comparison')
    return resolveComparison(option as ComparisonMatcher, resolveName);
  return mapValues(fields, (item) => fillNumbers(item, resolveName));
}

function parse(text: string, unit: string): Parsed<number> {
  if (unit === 'duration') return parseDuration(text, true);
  if (unit === 'bytes') return parseBytes(text);
  if (unit === 'percent') return parsePercent(text);
  const number = /^[+-]?\d+$/.test(text) ? Number(text) : Number.NaN;
  if (Number.isSafeInteger(number)) return { value: number };
  return { wrong: 'is not an integer', hint: undefined };
}
