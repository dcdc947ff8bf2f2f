/** `npm run tool -- combinations:clients damage|faults SEED …`: holds the health checks against clients, both ways. */

import type { Play } from '../../try-combination.ts';
import { tryHealthCase } from '../try-case.ts';
import { drawDamageCase } from './damage.ts';
import { singleFaults, trySingleFault } from './single-faults.ts';

const USAGE =
  'Usage: npm run tool -- combinations:clients damage SEED COUNT | faults SEED [PATTERN]\n';
const FOLDER = '.cache/combinations';
const MAX_LINE_LENGTH = 300;

const [mode, seedText, argument] = process.argv.slice(2);
const [seed, count] = [Number(seedText), Number(argument)];
if (!(seed > 0) || !(mode === 'faults' || (mode === 'damage' && count > 0))) {
  process.stderr.write(USAGE);
  process.exit(2);
}

const built = new URL('../../../../dist/features/test-api/index.js', import.meta.url);
const { play } = (await import(built.href)) as { play: Play };

const totals = new Map<string, number>();

function record(name: string, kind: string, text: string | undefined): void {
  totals.set(kind, (totals.get(kind) ?? 0) + 1);
  if (text === undefined) return;
  const line = `${name}  ${kind}  ${text.replace(/\s+/g, ' ')}`;
  process.stdout.write(`${line.slice(0, MAX_LINE_LENGTH)}\n`);
}

if (mode === 'damage') {
  for (let index = 1; index <= count; index++) {
    const drawn = drawDamageCase(seed, index);
    const result = await tryHealthCase(drawn, FOLDER, play);
    record(drawn.name, `${drawn.law} ${result.kind}`, 'text' in result ? result.text : undefined);
    if (result.kind === 'broken') process.exitCode = 1;
  }
} else {
  for (const drawn of singleFaults(seed).filter(({ name }) => name.match(argument ?? ''))) {
    const result = await trySingleFault(drawn, FOLDER, play);
    record(drawn.name, result.kind, 'text' in result ? result.text : undefined);
    if (result.kind === 'rejected') process.exitCode = 1;
  }
}

const sums = [...totals].map(([kind, total]) => `${kind}: ${total}`);
process.stdout.write(`\n${sums.toSorted().join('\n')}\n`);
