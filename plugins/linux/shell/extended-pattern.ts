/** Patterns with the groups `?(a|b)`, `*(…)`, `+(…)`, `@(…)` and `!(…)`. */

import { compilePattern, type PatternChar } from '../lib/glob.ts';

type Pattern = readonly PatternChar[];

interface Group {
  readonly before: Pattern;
  readonly operator: string;
  readonly choices: readonly Pattern[];
  readonly after: Pattern;
}

export function hasGroup(pattern: Pattern): boolean {
  return firstGroup(pattern) !== undefined;
}

export function matchesExtended(pattern: Pattern, text: string, ignoresCase: boolean): boolean {
  const group = firstGroup(pattern);
  if (!group) return compilePattern(pattern, ignoresCase).test(text);

  const before = compilePattern(group.before, ignoresCase);
  const starts = offsetsFrom(0, text).filter((start) => before.test(text.slice(0, start)));
  const ends = new Set(starts.flatMap((start) => endsOfGroup(group, text, start, ignoresCase)));
  return [...ends].some((end) => matchesExtended(group.after, text.slice(end), ignoresCase));
}

/** The offsets at which a match of the group that begins at `start` can end. */
function endsOfGroup(
  { operator, choices }: Group,
  text: string,
  start: number,
  ignoresCase: boolean,
): number[] {
  const endsOfOne = (from: number) =>
    offsetsFrom(from, text).filter((end) =>
      choices.some((choice) => matchesExtended(choice, text.slice(from, end), ignoresCase)),
    );

  const ends = new Set(endsOfOne(start));
  if (operator === '!') return offsetsFrom(start, text).filter((end) => !ends.has(end));
  if (operator === '+' || operator === '*') {
    for (const end of ends) for (const next of endsOfOne(end)) ends.add(next);
  }
  if (operator === '?' || operator === '*') ends.add(start);
  return [...ends];
}

function offsetsFrom(start: number, text: string): number[] {
  return Array.from({ length: text.length - start + 1 }, (_, at) => start + at);
}

function firstGroup(pattern: Pattern): Group | undefined {
  const syntax = pattern
    .map(({ char, quoted }) => (quoted || char.length > 1 ? ' ' : char))
    .join('');
  const start = syntax.search(/[?*+@!]\(/);
  if (start < 0) return undefined;

  const choices: Pattern[] = [];
  let from = start + 2;
  let depth = 0;
  for (let at = from; at < syntax.length; at++) {
    const char = syntax[at];
    if (depth === 0 && (char === '|' || char === ')')) {
      choices.push(pattern.slice(from, at));
      from = at + 1;
    }
    if (char === '(') depth++;

    if (char === ')' && depth-- === 0) {
      return {
        before: pattern.slice(0, start),
        operator: syntax[start]!,
        choices,
        after: pattern.slice(from),
      };
    }
  }
  return undefined;
}
