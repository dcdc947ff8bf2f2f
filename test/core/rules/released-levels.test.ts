/** A released strict level gains no rule: neither as a new module or case, nor as a new observation under an old name. */

import { readFileSync } from 'node:fs';
import { lte } from 'semver';
import { expect, test } from 'vitest';
import { STRICT_RULES } from '../../../core/rules/levels.ts';
import { loadRuleModules, ruleLists } from '../../../tools/docs/rule-lists.ts';
import { RELEASED_RULES } from './released-rules.ts';

const ADVICE = 'all levels are frozen, so a new doubt is a new rule that informs';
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

test('a rule that can fail a run reads no further kind of observation', async () => {
  const lines = (await loadRuleModules())
    .filter(({ rule }) => rule.level !== 'informs')
    .map(({ rule }) => `${rule.code}: ${Object.keys(rule.judge).sort().join(', ')}`);

  await expect(`${lines.sort().join('\n')}\n`, ADVICE).toMatchFileSnapshot(
    '../../golden/rules/observations.txt',
  );
});

test('the catalogue and the indexes are those of the modules', async () => {
  for (const [file, text] of Object.entries(await ruleLists()))
    expect(readFileSync(file, 'utf8'), file).toBe(text);
});
