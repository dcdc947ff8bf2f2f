/** `npm run tool -- combinations:health SEED COUNT [FIRST]`: tries the laws of `cluster: serving` and `cluster: redundant`. */

import type { Play } from '../try-combination.ts';
import { drawHealthCases } from './draw.ts';
import { tryHealthCase } from './try-case.ts';

const FOLDER = '.cache/combinations';
const MAX_LINE_LENGTH = 300;

const [seed = 0, count = 0, first = 1] = process.argv.slice(2).map(Number);
if (![seed, count, first].every((number) => Number.isInteger(number) && number > 0)) {
  process.stderr.write('Usage: npm run tool -- combinations:health SEED COUNT [FIRST]\n');
  process.exit(2);
}

const built = new URL('../../../dist/features/test-api/index.js', import.meta.url);
const { play } = (await import(built.href)) as { play: Play };

const totals = {
  serving: { held: 0, vacuous: 0, noted: 0, broken: 0 },
  redundant: { held: 0, vacuous: 0, noted: 0, broken: 0 },
};
for (let index = first; index < first + count; index++) {
  for (const healthCase of drawHealthCases(seed, index)) {
    const { name, law } = healthCase;
    const result = await tryHealthCase(healthCase, FOLDER, play);
    totals[law][result.kind]++;
    if (result.kind === 'held') continue;
    const line = `${name}  ${law}  ${result.kind}  ${result.text.replace(/\s+/g, ' ')}`;
    process.stdout.write(`${line.slice(0, MAX_LINE_LENGTH)}\n`);
  }
}
for (const [law, { held, vacuous, noted, broken }] of Object.entries(totals))
  process.stdout.write(
    `${law}: ${held} held, ${vacuous} vacuous, ${noted} noted, ${broken} broken\n`,
  );
process.exitCode = Object.values(totals).some(({ broken }) => broken > 0) ? 1 : 0;
