/** The reference describes each property and event in exactly one table row. */

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { builtInRegistry } from '../support/built-in.ts';

const registry = await builtInRegistry();

/** The names in the first cell of each row, in all tables whose header begins like this. */
function tabulatedNames(header: string): string[] {
  return globSync('docs/**/*.md')
    .flatMap((page) => readFileSync(page, 'utf8').split('\n\n'))
    .filter((block) => block.startsWith(header))
    .flatMap((table) => table.match(/(?<=^\| (?:`[^`]+`, )*`)[^`]+/gm) ?? [])
    .sort();
}

test('each property of each file has one row', () => {
  const files = [...registry.configurationFiles.values()];
  const names = files.flatMap(({ definition }) => Object.keys(definition.keys));
  // `NAME.*` declares the suffixes of NAME, which a footnote explains.
  const unsuffixed = names.filter(
    (name) => !(name.endsWith('.*') && names.includes(name.slice(0, -2))),
  );
  expect(tabulatedNames('| Property | Default or type |')).toEqual(unsuffixed.sort());
});

test('each event has one row', () => {
  expect(tabulatedNames('| Event | Text in reports |')).toEqual([...registry.events.keys()].sort());
});
