/** The built-in checks agree with an operator's commands on a seeded sample, and the law notices a check that lies. */

import { expect, test } from 'vitest';
import type { RoleDefinition } from '../../../core/plugin/declarations/define.ts';
import { IMPORT_SOURCE } from '../../../core/plugin/loading/loader.ts';
import { loadPluginsFrom } from '../../../core/plugin/loading/plugin-source.ts';
import { makeRegistry } from '../../../core/plugin/loading/registry.ts';
import { BUILT_IN_PLUGINS } from '../../../core/plugin/loading/reserved.ts';
import { drawAgreementCase } from '../../../tools/combinations/health/agreement/draw.ts';
import { tryAgreementCase } from '../../../tools/combinations/health/agreement/judge.ts';
import { UNPAIRED } from '../../../tools/combinations/health/agreement/pairs.ts';
import type { Tamper } from '../../../tools/combinations/health/agreement/record.ts';
import { Totals } from '../../../tools/combinations/health/agreement/totals.ts';

const SEED = 1;
/** Cases of each system, small enough for CI. */
const SAMPLE = [2, 5, 544, 991, 1787];
/** A running DataNode is not live for its NameNode. */
const WITH_DEAD_WORKER = 178;

const casesUpTo = (last: number) =>
  Array.from({ length: last }, (_, at) => drawAgreementCase(SEED, at + 1));

/** The first alternative lists the words, and the others are for quoted words and placeholders. */
function choicesIn({ anyOf }: Readonly<Record<string, unknown>>): string[] {
  return (anyOf as { enum: string[] }[])[0]!.enum;
}

test('checks and commands agree on the sample, on both true and false claims', async () => {
  const totals = new Totals();
  for (const index of SAMPLE) {
    const { comparisons, failure } = await tryAgreementCase(drawAgreementCase(SEED, index));
    expect(failure).toBeUndefined();
    expect(comparisons.filter(({ kind }) => kind === 'disagreed')).toEqual([]);
    for (const comparison of comparisons) totals.add(comparison);
  }

  for (const pair of ['led', 'whole', 'redundant', 'serving']) {
    const counts = totals.byPair.get(`cluster ${pair}`)!;
    expect(Math.min(counts.true, counts.false), pair).toBeGreaterThan(0);
  }
  expect(totals.all.true + totals.all.false).toBeGreaterThan(3 * totals.all.unanswered);
});

test('the law flags `whole` if masters no longer decide who has joined', async () => {
  const forgetJoins: Tamper = ({ viewSources }) => {
    const roles = viewSources.roles as Map<string, RoleDefinition>;
    for (const [name, { joins: _, ...definition }] of roles) roles.set(name, definition);
  };
  const flagged = async (tamper?: Tamper) => {
    const { comparisons } = await tryAgreementCase(
      drawAgreementCase(SEED, WITH_DEAD_WORKER),
      tamper,
    );
    return comparisons.flatMap(({ kind, pair }) => (kind === 'disagreed' ? pair : []));
  };

  expect(await flagged()).toEqual([]);
  expect(await flagged(forgetJoins)).toContain('cluster whole');
});

test('each built-in check, option and choice is paired with a command, or listed with a reason', async () => {
  const asked = new Set(
    casesUpTo(150)
      .flatMap(({ rounds }) => rounds.flatMap(({ questions }) => questions))
      .flatMap(({ check }) => {
        const [name] = Object.keys(check);
        return Object.entries(check).flatMap(([option, value]) => [
          `${name} ${option}`,
          `${name} ${option}: ${value}`,
        ]);
      }),
  );

  const { expectations } = makeRegistry(
    await loadPluginsFrom(IMPORT_SOURCE, BUILT_IN_PLUGINS, '/'),
  );
  const declared = [...expectations].flatMap(([name, { definition }]) => {
    if (name in UNPAIRED) return name;
    return Object.entries(definition.options).flatMap(([option, { kind, schema }]) => [
      `${name} ${option}`,
      ...(kind === 'choice' ? choicesIn(schema()) : []).map(
        (choice) => `${name} ${option}: ${choice}`,
      ),
    ]);
  });

  expect(declared.filter((word) => !asked.has(word)).toSorted()).toEqual(
    Object.keys(UNPAIRED).toSorted(),
  );
});
