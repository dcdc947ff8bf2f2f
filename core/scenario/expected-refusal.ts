/** Whether a step expects its command to be refused as not modelled. */

import type { Matcher } from '../plugin/matchers/matcher.ts';
import { NOT_MODELLED } from '../simulator/host/records/caveat.ts';
import type { ExpectedResult } from './step-parts.ts';

export function expectsRefusalIn(result: ExpectedResult): boolean {
  return expectsWordsIn(result, [NOT_MODELLED]);
}

/** Whether the expected output has one of these phrases. */
export function expectsWordsIn(
  { stdout, stderr, output }: ExpectedResult,
  phrases: readonly string[],
): boolean {
  return [stdout, stderr, output].some((matcher) => expectsWords(matcher, phrases));
}

function expectsWords(matcher: Matcher | undefined, phrases: readonly string[]): boolean {
  const hasWords = (text: string) => phrases.some((phrase) => text.includes(phrase));
  switch (matcher?.kind) {
    case 'text':
      return hasWords(matcher.text);
    case 'contains':
      return matcher.parts.some(hasWords);
    case 'matches':
      return hasWords(matcher.pattern);
    case 'lines':
      return [...(matcher.all ?? []), ...matcher.some].some(hasWords);
    case 'every':
      return matcher.matchers.some((inner) => expectsWords(inner, phrases));
    default:
      return false;
  }
}
