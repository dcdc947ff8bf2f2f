/** `npm run tool -- combinations:agreement SEED COUNT [FIRST]`: holds the built-in checks against commands. */

import { writeFileSync } from 'node:fs';
import { writeInto } from '../../try-combination.ts';
import { drawAgreementCase, scenarioOf } from './draw.ts';
import { tryAgreementCase } from './judge.ts';
import { Totals } from './totals.ts';

const DIRECTORY = '.cache/combinations';

const [seed = 0, count = 0, first = 1] = process.argv.slice(2).map(Number);
if (![seed, count, first].every((number) => Number.isInteger(number) && number > 0)) {
  process.stderr.write('Usage: npm run tool -- combinations:agreement SEED COUNT [FIRST]\n');
  process.exit(2);
}

const totals = new Totals();
let unfinished = 0;
for (let index = first; index < first + count; index++) {
  const drawn = drawAgreementCase(seed, index);
  const { comparisons, failure } = await tryAgreementCase(drawn);
  for (const comparison of comparisons) totals.add(comparison);
  if (failure) unfinished++;

  const disagreements = comparisons.filter((comparison) => comparison.kind === 'disagreed');
  const lines = [
    ...disagreements.map(({ pair, text }) => `${pair}: ${text}`),
    ...(failure ? [`ended early: ${failure}`] : []),
  ];
  if (lines.length === 0) continue;

  const path = writeInto(DIRECTORY, `${drawn.name}.yaml`, scenarioOf(drawn));
  const details = disagreements.map(({ text, outputs }) => `# ${text}\n${outputs}`);
  writeFileSync(`${path}.txt`, details.join('\n'));
  for (const line of lines) process.stdout.write(`${drawn.name}  ${line}\n`);
}

process.stdout.write(`\n${totals.format()}\n${count} cases, of which ${unfinished} ended early\n`);
process.exitCode = totals.all.disagreed > 0 ? 1 : 0;
