/** Compares values with matchers during a scenario, and describes matchers. */

import {
  english,
  joinTexts,
  msg,
  type Text,
  TranslatableError,
} from '../../base/errors/message.ts';
import { compact } from '../../base/util/lists.ts';
import type { TraceValue } from '../../simulator/host/system.ts';
import { resolveComparison } from '../values/bound-options.ts';
import { expandPlaceholders } from '../values/placeholders.ts';
import { quantityToMessage } from '../values/quantity.ts';
import type { Matcher } from './matcher.ts';
import { type Captures, matchLine, matchText, type NameResolver, trimmedLines } from './pattern.ts';

export type { Captures, NameResolver } from './pattern.ts';

const UNBOUND: NameResolver = (name) => {
  throw new TranslatableError(msg`[not-bound] \`${name}\` is not bound`);
};

/** Whether the observed value `seen` satisfies the matcher. `resolveName` resolves `${{ … }}` placeholders. */
export function testMatcher(
  matcher: Matcher,
  seen: TraceValue,
  resolveName: NameResolver = UNBOUND,
): boolean {
  return matchValue(matcher, seen, resolveName) !== undefined;
}

/** Returns the captures of `<… as name>` if `seen` matches, else undefined. */
export function matchValue(
  matcher: Matcher,
  seen: TraceValue,
  resolveName: NameResolver = UNBOUND,
): Captures | undefined {
  switch (matcher.kind) {
    case 'text':
      return matchText(matcher.text, textOf(seen), resolveName);
    case 'contains': {
      const text = textOf(seen);
      return mergeCaptures(matcher.parts.map((part) => containsPart(text, part, resolveName)));
    }
    case 'matches':
      return new RegExp(matcher.pattern, 'mu').test(textOf(seen)) ? {} : undefined;
    case 'lines':
      return matchSet(matcher, trimmedLines(textOf(seen)), resolveName);
    case 'not':
      return matchValue(matcher.matcher, seen, resolveName) === undefined ? {} : undefined;
    case 'quantity': {
      const number = numberOf(seen);
      return number >= matcher.min && number <= matcher.max ? {} : undefined;
    }
    case 'comparison':
      return matchValue(resolveComparison(matcher, resolveName), seen, resolveName);
    case 'every':
      return mergeCaptures(matcher.matchers.map((part) => matchValue(part, seen, resolveName)));
  }
}

/** Merges the captures of several matchers, or returns undefined if any matcher failed. */
function mergeCaptures(results: readonly (Captures | undefined)[]): Captures | undefined {
  return results.every((captures) => captures !== undefined)
    ? Object.assign({}, ...results)
    : undefined;
}

/** Finds `part` in the text and returns its captures. Multi-line wildcard patterns must match whole lines. */
function containsPart(text: string, part: string, resolveName: NameResolver): Captures | undefined {
  const filled = expandPlaceholders(part, resolveName).trimEnd();
  if (text.includes(filled)) return {};
  if (part.includes('\n')) return matchText(`...\n${part.trimEnd()}\n...`, text, resolveName);
  // Without a wildcard, only the literal search above can match.
  if (!part.includes('<')) return undefined;
  for (const line of trimmedLines(text)) {
    const captures = matchLine(`<...>${part}<...>`, line, resolveName);
    if (captures) return captures;
  }
  return undefined;
}

/** Matches each expected line to a distinct actual line, in any order. With `all`, no actual line may be left over. */
function matchSet(
  matcher: Extract<Matcher, { kind: 'lines' }>,
  lines: readonly string[],
  resolveName: NameResolver,
): Captures | undefined {
  const wanted = [...(matcher.all ?? []), ...matcher.some];
  if (matcher.all && matcher.all.length !== lines.length) return undefined;

  const isForbidden = (line: string) =>
    matcher.none.some((none) => matchLine(none, line, resolveName));
  if (lines.some(isForbidden)) return undefined;

  const ownerByLine = assign(wanted, lines, resolveName);
  if (!ownerByLine) return undefined;

  return Object.assign(
    {},
    ...wanted.map((expected, i) =>
      matchLine(expected, lines[ownerByLine.indexOf(i)] ?? '', resolveName),
    ),
  );
}

/**
 * Bipartite matching by augmenting paths. For each actual line, returns the index of its match in `wanted`.
 *
 * The index is -1 for a line that is left over, and the result is undefined if an expected line has no match. A greedy
 * search would not do: with `<int>` and `1` against the lines `1` and `2`, `<int>` takes the only line that `1` fits.
 * So `place` may take a line whose owner can move to another.
 */
function assign(wanted: readonly string[], lines: readonly string[], resolveName: NameResolver) {
  const fits = wanted.map((expected) =>
    lines.map((line) => matchLine(expected, line, resolveName) !== undefined),
  );
  const ownerByLine: number[] = lines.map(() => -1);

  const place = (wantedIndex: number, tried: boolean[]): boolean =>
    lines.some((_, line) => {
      if (!fits[wantedIndex]?.[line] || tried[line]) return false;
      tried[line] = true;
      const currentOwner = ownerByLine[line] ?? -1;
      if (currentOwner >= 0 && !place(currentOwner, tried)) return false;
      ownerByLine[line] = wantedIndex;
      return true;
    });

  return wanted.every((_, wantedIndex) => place(wantedIndex, [])) ? ownerByLine : undefined;
}

/** Converts a value to text for comparison: lists as lines, bytes as UTF-8. */
export function textOf(value: TraceValue): string {
  if (value === null) return '';
  if (typeof value === 'string') return value;
  if (value instanceof Uint8Array) return new TextDecoder().decode(value);
  if (Array.isArray(value)) return value.map((item: TraceValue) => textOf(item)).join('\n');
  if (typeof value === 'object') {
    return Object.entries(value)
      .map(([key, item]) => `${key}: ${textOf(item)}`)
      .join('\n');
  }
  return String(value);
}

function numberOf(value: TraceValue): number {
  if (typeof value === 'number') return value;
  if (typeof value === 'bigint') return Number(value);
  const text = textOf(value).trim();
  return text === '' ? Number.NaN : Number(text);
}

export function describeMatcher(matcher: Matcher): string {
  return english(matcherToMessage(matcher));
}

export function matcherToMessage(matcher: Matcher): Text {
  const and = msg`[saw-and] , and `;
  const quoted = (texts: readonly string[]) => texts.map((text) => JSON.stringify(text)).join(', ');

  switch (matcher.kind) {
    case 'text':
      return matcher.text.trimEnd();
    case 'contains':
      return msg`[contains] contains ${quoted(matcher.parts)}`;
    case 'matches':
      return msg`[matches] matches /${matcher.pattern}/`;
    case 'lines': {
      const parts = [
        matcher.all && msg`[exactly-lines] exactly the lines ${quoted(matcher.all)}`,
        matcher.some.length > 0 && msg`[line-each] a line matching each of ${quoted(matcher.some)}`,
        matcher.none.length > 0 && msg`[no-line] no line ${quoted(matcher.none)}`,
      ];
      return joinTexts(compact(parts), and);
    }
    case 'not':
      return msg`[not] not ${matcherToMessage(matcher.matcher)}`;
    case 'quantity':
    case 'comparison':
      return quantityToMessage(matcher.text);
    case 'every':
      return joinTexts(matcher.matchers.map(matcherToMessage), and);
  }
}
