/** Says how many occurrences a line stands for, in the terminal and on the page. */

import { msg, type Text } from '../../core/base/errors/message.ts';
import type { CauseLink } from '../../core/result/failure-facts.ts';

/** Empty for a single occurrence. */
export function describeRepeats({ times = 1, isCountPartial, countsSimilar }: CauseLink): Text {
  if (times < 2) return '';
  if (countsSimilar)
    return isCountPartial
      ? msg`[similar-at-least] (and at least ${times - 1} similar)`
      : msg`[similar-count] (and ${times - 1} similar)`;
  return isCountPartial
    ? msg`[times-at-least] (at least ${times} times)`
    : msg`[shell-times] (${times} times)`;
}
