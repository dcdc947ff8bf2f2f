/** The manual, which includes the help, uses one name for each thing. */

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';

/** Only phrases without another meaning: a plain "key" or "measure" can be right. */
const RETIRED_TERMS: Readonly<Record<string, RegExp>> = {
  'built-in cluster': /\bnamed clusters?\b/i,
  property: /\bconfiguration keys?\b/i,
  metric: /\b(an?|the|each|custom|built-in) measures?\b/i,
  note: /\bcaveats?\b/i,
  shipped: /\bbundled (scenario|cluster)/i,
  'steps file': /\bfiles? of steps\b/i,
  'exit status': /\bexit codes?\b/i,
  keytab: /\bkey tables?\b/i,
};

const CODE = /```[\s\S]*?```|`[^`\n]*`/g;

const pages = globSync(['README.md', 'CONTRIBUTING.md', '{docs,templates}/**/*.md']).map(
  (path) => ({ path, text: readFileSync(path, 'utf8') }),
);

function matchingLines(pattern: RegExp, partOf: (text: string) => string): string[] {
  return pages.flatMap(({ path, text }) =>
    partOf(text)
      .split('\n')
      .filter((line) => pattern.test(line))
      .map((line) => `${path}: ${line}`),
  );
}

test.each(Object.entries(RETIRED_TERMS))('the prose says "%s"', (_, retired) => {
  expect(matchingLines(retired, (text) => text.replace(CODE, '…'))).toEqual([]);
});
