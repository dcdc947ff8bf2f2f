/** Counts the occurrences that one line of a report stands for. */

import type { CauseLink } from '../../../core/result/failure-facts.ts';

export type Repeats = Pick<CauseLink, 'times' | 'isCountPartial' | 'countsSimilar'>;

export function countRepeats(texts: readonly string[], isCountPartial = false): Repeats {
  if (texts.length < 2) return {};
  return {
    times: texts.length,
    ...(isCountPartial && { isCountPartial }),
    ...(texts.some((text) => text !== texts[0]) && { countsSimilar: true }),
  };
}
