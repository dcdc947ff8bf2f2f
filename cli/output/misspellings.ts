/** Words the notes about misspelt properties, for `init` and for runs. */

import { english } from '../../core/base/errors/message.ts';
import { groupBy, unique } from '../../core/base/util/lists.ts';
import type { Problem, Span } from '../../core/plugin/values/source.ts';
import { pluralize } from '../../report/text/units.ts';

export function isProbableMisspelling({ code, messages }: Problem): boolean {
  return code === 'conf/unknown-key' && messages?.hint?.code === 'did-you-mean';
}

/**
 * One note for each property, however many hosts have a copy of its file.
 * @param placeInSource finds a place in the user's files, if the warnings are about an import's copies
 */
export function misspellingNotes(
  warnings: readonly Problem[],
  placeInSource: (at: Span) => Span | undefined = (at) => at,
): string[] {
  return groupBy(warnings.filter(isProbableMisspelling), describe).map((group) => {
    const places = group.flatMap(({ at }) => placeInSource(at) ?? []);
    const [firstPlace, ...otherPlaces] = unique(places.map(({ file, line }) => `${file}:${line}`));
    const more =
      otherPlaces.length > 0 ? ` and ${pluralize(otherPlaces.length, 'other place')}` : '';
    const prefix = firstPlace ? `${firstPlace}${more}: ` : '';
    return `${prefix}${describe(group[0]!)}`;
  });
}

function describe({ messages, hint }: Problem): string {
  const key = english(messages!.message!.facts.key!);
  return `\`${key}\` is probably misspelt and has no effect; ${hint}`;
}
