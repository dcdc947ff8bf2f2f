/** Whether a step expects its command to be refused as not modelled. */

import type { Matcher } from '../plugin/matchers/matcher.ts';
import { NOT_MODELLED } from '../simulator/host/records/caveat.ts';
import type { ExpectedResult } from './step-parts.ts';

export function expectsRefusalIn(result: ExpectedResult): boolean {
  return expectsWordsIn(result, [NOT_MODELLED]);
}

/** Whether the expected output has one of these phrases. */
export function expectsWordsIn(result: ExpectedResult, phrases: readonly string[]): boolean {
  return expectedPhrases(result).some((text) => phrases.some((phrase) => text.includes(phrase)));
}

/** The texts and patterns that the output must have. */
function expectedPhrases({ stdout, stderr, output }: ExpectedResult): string[] {
  return [stdout, stderr, output].flatMap(phrasesOf);
}

function phrasesOf(matcher: Matcher | undefined): readonly string[] {
  switch (matcher?.kind) {
    case 'text':
      return [matcher.text];
    case 'contains':
      return matcher.parts;
    case 'matches':
      return [matcher.pattern];
    case 'lines':
      return [...(matcher.all ?? []), ...matcher.some];
    case 'every':
      return matcher.matchers.flatMap(phrasesOf);
    default:
      return [];
  }
}
