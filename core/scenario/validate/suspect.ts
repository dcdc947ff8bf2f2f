/** Marks a warning about an unknown name, which suspect-names.ts then judges. */

import { isTypoOf } from '../../plugin/values/names.ts';
import type { Problem } from '../../plugin/values/source.ts';

/** @param meant the nearest known name */
export function withSuspect(warning: Problem, name: string, meant: string | undefined): Problem {
  return { ...warning, suspect: { name, isTypo: meant !== undefined && isTypoOf(name, meant) } };
}
