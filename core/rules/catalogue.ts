/**
 * What is known of every rule without loading it.
 *
 * catalogue.json is generated from the rules' modules. It has those of features and plugins too, since `without` and
 * stored reports can name any of them.
 */

import type { ErrorEntry } from '../base/errors/entry.ts';
import { WARNINGS } from '../base/errors/warnings.ts';
import catalogue from './catalogue.json' with { type: 'json' };
import type { Rule } from './rule.ts';

export type CatalogueEntry = Omit<Rule, 'code' | 'judge'>;

/** By code. */
export const RULES = catalogue as Readonly<Record<string, CatalogueEntry>>;

/** Everything that a cluster's `without` can name, apart from the advice of plugins. */
export const WARNINGS_AND_NOTES: Readonly<Record<string, ErrorEntry>> = { ...WARNINGS, ...RULES };

export function isAboutAllRuns(code: string | undefined): boolean {
  return RULES[code ?? '']?.isAboutAllRuns === true;
}
