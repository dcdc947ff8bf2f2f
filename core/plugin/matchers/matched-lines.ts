/** Finds the lines whose presence decides a matcher: those that satisfy it, or those that it forbids. */

import { unique } from '../../base/util/lists.ts';
import type { Matcher } from './matcher.ts';
import { MAX_SHOWN_LINES } from './nearest-line.ts';

type MatchTest = (matcher: Matcher, text: string) => boolean;

/** Returns no lines if the result depends on something missing from the text, or on the text as a whole. */
export function matchedLines(matcher: Matcher, text: string, test: MatchTest): string[] {
  // Nothing is captured under `not`, so the search cannot change what a check has captured.
  const holds: MatchTest = (part, excerpt) => !test({ kind: 'not', matcher: part }, excerpt);
  const lines = search(matcher, text, holds).filter((line) => line.trim() !== '');
  return unique(lines).slice(0, MAX_SHOWN_LINES);
}

function search(matcher: Matcher, text: string, holds: MatchTest): string[] {
  // Finds the first `length` consecutive lines that satisfy `part`.
  const firstMatch = (part: Matcher, length = 1): string[] => {
    const lines = text.split('\n');
    const start = lines.findIndex((_, at) => holds(part, lines.slice(at, at + length).join('\n')));
    return start < 0 ? [] : lines.slice(start, start + length);
  };

  switch (matcher.kind) {
    case 'not':
      return search(matcher.matcher, text, holds);
    case 'every': {
      const failed = matcher.matchers.filter((part) => !holds(part, text));
      const decidingParts = failed.length > 0 ? failed : matcher.matchers;
      return decidingParts.flatMap((part) => search(part, text, holds));
    }
    case 'contains':
      if (!holds(matcher, text)) return [];
      return matcher.parts.flatMap((part) =>
        firstMatch({ ...matcher, parts: [part] }, lineCount(part.trimEnd())),
      );
    case 'lines':
      // After a match, show the required lines. After a mismatch, show the forbidden lines that are present.
      return (holds(matcher, text) ? matcher.some : matcher.none).flatMap((line) =>
        firstMatch({ kind: 'lines', all: undefined, some: [line], none: [] }),
      );
    case 'matches': {
      const match = new RegExp(matcher.pattern, 'mu').exec(text);
      if (!match) return [];
      const start = lineCount(text.slice(0, match.index)) - 1;
      return text.split('\n', start + lineCount(match[0].trimEnd())).slice(start);
    }
    default:
      return [];
  }
}

function lineCount(text: string): number {
  return text.split('\n').length;
}
