/** A new option of a step or a fault needs a case that shows its effect. */

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { builtInRegistry } from '../../../support/built-in.ts';
import { FAULT_CASES, SHOWN_BY_SCENARIOS } from './fault-cases.ts';
import { grammarOptions } from './grammar.ts';
import { VERB_CASES } from './verb-cases.ts';

test('the options and the cases are the same', async () => {
  const options = grammarOptions(await builtInRegistry());
  const cases = Object.entries({ ...VERB_CASES, ...FAULT_CASES }).flatMap(([owner, own]) =>
    Object.keys(own).map((option) => `${owner}: ${option}`),
  );
  expect(cases.sort()).toEqual(options.map(({ owner, option }) => `${owner}: ${option}`).sort());
});

test.each(Object.entries(SHOWN_BY_SCENARIOS))(
  'scenarios use each option of %s',
  async (fault, directory) => {
    const texts = globSync(`${directory}/**/*.yaml`).map((file) => readFileSync(file, 'utf8'));
    const lines = texts
      .flatMap((text) => text.split('\n'))
      .filter((line) => line.includes(`fault: ${fault}`));
    const { options } = (await builtInRegistry()).faults.get(fault)!.definition;
    expect(
      Object.keys(options).filter((name) => !lines.some((line) => line.includes(` ${name}:`))),
    ).toEqual([]);
  },
);
