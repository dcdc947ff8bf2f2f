/** Fills in the keys of `nemesis` in docs/explore.md. */

import { NEMESIS_OPTIONS } from '../../core/scenario/nemesis.ts';
import { filledIn, optionList } from './markdown.ts';

export function explorePage(): string {
  return filledIn('docs/explore.md', { nemesis: optionList(NEMESIS_OPTIONS) });
}
