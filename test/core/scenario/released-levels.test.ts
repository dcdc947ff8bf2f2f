/** A released strict level gains no rule: neither as a new row of the table, nor as a new case under an old name. */

import { readFileSync } from 'node:fs';
import { lte } from 'semver';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { STRICT_RULES } from '../../../core/scenario/strict-levels.ts';
import { RELEASED_RULES } from './released-rules.ts';
import { countMentions } from './rule-mentions.ts';

const ADVICE = 'a new rule or case belongs to the unreleased level; see released-rules.ts';
const { version } = JSON.parse(readFileSync('package.json', 'utf8'));

const failingRules = Object.entries(STRICT_RULES).flatMap(([rule, { level, since }]) =>
  level === 'informs' ? [] : { rule, level, since },
);

test('each released level has exactly the rules that it was released with', () => {
  const newestReleasedLevel = Math.max(...RELEASED_RULES.map(([, level]) => level));
  const claimed = failingRules
    .filter(({ level, since }) => level <= newestReleasedLevel || lte(since, version))
    .map(({ rule, level, since }) => [rule, level, since]);

  const released = RELEASED_RULES.map(([rule, level, since]) => [rule, level, since]);
  expect(claimed.toSorted(), ADVICE).toEqual(released.toSorted());
});

test('no further code names a released rule', () => {
  const tables = ['core/scenario/strict-levels.ts', 'core/base/errors/warnings.ts'];
  const files = globSync('{core,report,features,cli,plugins}/**/*.ts', { ignore: tables });
  const counts = countMentions(files.map((file) => readFileSync(file, 'utf8')));

  const counted = RELEASED_RULES.map(([rule]) => `${rule}: ${counts.get(rule) ?? 0}`);
  const recorded = RELEASED_RULES.map(([rule, , , mentions]) => `${rule}: ${mentions}`);
  expect(counted, ADVICE).toEqual(recorded);
});

test('a rule counts as named through a constant, but not in a comment, an import or one of its cases', () => {
  const sources = [
    `export const OLD_RULE = 'check/old';\n// 'check/old'\nadd('check/old:new-case');`,
    `import {\n  OLD_RULE,\n} from './rule.ts';\nadd(OLD_RULE);\nadd('check/old');`,
  ];
  expect(countMentions(sources).get('check/old')).toBe(2);
});
