/**
 * `npm run tool -- combinations:verdicts SEED COUNT [--from N] [--only LABEL]`: holds the default verdicts against
 * scenarios whose labels follow from their construction. No mutant may pass, and 99 % of the others must.
 */

import { relative } from 'node:path';
import { parseArgs } from 'node:util';
import type { Play } from '../try-combination.ts';
import {
  drawLabelled,
  ENDINGS,
  type Ending,
  isRight,
  LABELS,
  runByDefault,
} from './try-verdicts.ts';

const FOLDER = '.cache/combinations';
const TOLERATED_SHARE = { mutant: 0, original: 0.01, true: 0.01 };
const MAX_LINE_LENGTH = 300;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { from: { type: 'string', default: '1' }, only: { type: 'string' } },
});
const [seed = 0, count = 0] = positionals.map(Number);
const first = Number(values.from);
const labels = LABELS.filter((label) => label === (values.only ?? label));
const areNumbers = [seed, count, first].every((number) => Number.isInteger(number) && number > 0);
if (!areNumbers || labels.length === 0) {
  const flags = `[--from N] [--only ${LABELS.join('|')}]`;
  process.stderr.write(`Usage: npm run tool -- combinations:verdicts SEED COUNT ${flags}\n`);
  process.exit(2);
}

const built = new URL('../../../dist/features/test-api/index.js', import.meta.url);
const { play } = (await import(built.href)) as { play: Play };

const endingsByKind = new Map<string, Ending[]>();
const wrongCounts = { mutant: 0, original: 0, true: 0 };
for (let index = first; index < first + count; index++) {
  for (const drawn of drawLabelled(seed, index).filter(({ label }) => labels.includes(label))) {
    const { path, ending, reason = '' } = await runByDefault(drawn, FOLDER, play);
    endingsByKind.getOrInsert(drawn.kind, []).push(ending);
    if (isRight(drawn.label, ending)) continue;

    wrongCounts[drawn.label]++;
    const line = `${relative('.', path)}  ${ending}  ${reason.replace(/\s+/g, ' ')}`;
    process.stdout.write(`${line.slice(0, MAX_LINE_LENGTH).trimEnd()}\n`);
  }
}

function formatRow(kind: string, cells: readonly (string | number)[]): string {
  return kind.padEnd(18) + cells.map((cell) => String(cell).padStart(9)).join('');
}

const rows = [...endingsByKind].map(([kind, endings]) =>
  formatRow(
    kind,
    ENDINGS.map((wanted) => endings.filter((ending) => ending === wanted).length),
  ),
);
const totals = labels.map((label) => `${label}: ${wrongCounts[label]} of ${count} are wrong`);
process.stdout.write(
  ['', formatRow('', ENDINGS), ...rows.toSorted(), '', ...totals, ''].join('\n'),
);

const isMet = labels.every((label) => wrongCounts[label] <= TOLERATED_SHARE[label] * count);
process.exitCode = isMet ? 0 : 1;
