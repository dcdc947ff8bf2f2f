/** Fills the table of strict rules in docs/reference/compatibility.md. */

import { groupBy } from '../../core/base/util/lists.ts';
import { STRICT_RULES } from '../../core/rules/levels.ts';
import { codeList, filledIn, table } from './markdown.ts';

export function compatibilityPage(): string {
  const failingRules = Object.entries(STRICT_RULES)
    .map(([name, row]) => ({ name, ...row }))
    .filter(({ level }) => level !== 'informs');

  const rows = groupBy(failingRules, ({ level, since }) => `${level} ${since}`)
    .map((rules) => {
      const { level, since } = rules[0]!;
      return [String(level), since, codeList(rules.map(({ name }) => name))];
    })
    .sort();

  return filledIn('docs/reference/compatibility.md', {
    rules: table(['Level', 'Added in', 'Rules'], rows),
  });
}
