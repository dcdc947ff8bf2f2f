/** Compares the model with what a real ext4 has left. `npm run tool -- record:ext4` records that again. */

import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { ModelDisk } from './model.ts';
import { type Call, type DiskState, drawProgram, type Recording } from './programs.ts';

const MAX_DRAWS = 20_000;
/** In how many programs ext4 may keep more than it guarantees. */
const MAX_LUCKY = 10;
/** After these, ext4 often keeps data that it does not guarantee. Extending a file writes its last page. */
const EARLY_WRITERS = ['sync_file_range', 'write O_TRUNC', 'truncate', 'fallocate'];

const recordings: Recording[] = readFileSync(new URL('recorded.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

const afterPlainCut = (program: readonly Call[]) => new ModelDisk().run(...program).stateAfterCut();

function canProduce({ seed, state }: Recording): boolean {
  const program = drawProgram(seed);
  if (isDeepStrictEqual(afterPlainCut(program), state)) return true;

  for (let diskSeed = 1; diskSeed <= MAX_DRAWS; diskSeed++) {
    const torn = new ModelDisk({}, diskSeed).run(...program).stateAfterCut(true);
    if (isDeepStrictEqual(torn, state)) return true;
  }
  return false;
}

function show({ seed, state }: Recording): string {
  const program = drawProgram(seed);
  const calls = program
    .map((call, index) => `${index + 1}:${call.join(' ')}`)
    .slice(4)
    .join('; ');
  return `seed ${seed}: ${calls}\n  ext4:  ${JSON.stringify(state)}\n  model: ${JSON.stringify(afterPlainCut(program))}`;
}

test('the model can produce each state that ext4 has left', () => {
  expect(recordings.length).toBeGreaterThanOrEqual(500);
  expect(recordings.filter((recording) => !canProduce(recording)).map(show)).toEqual([]);
});

// An fsync of a file also commits the journal if a clock tick has changed its time, or if its blocks are only then
// allocated. Neither is certain, and whether it has happened differs between recordings.
test('a plain power failure leaves the same names as ext4 in all but a few programs', () => {
  const namesIn = (state: DiskState) => Object.keys(state).sort().join();
  const differing = recordings.filter(
    ({ seed, state }) => namesIn(afterPlainCut(drawProgram(seed))) !== namesIn(state),
  );
  expect(differing.length, differing.map(show).join('\n')).toBeLessThanOrEqual(MAX_LUCKY);
});

test('it leaves the same data too, unless a call has started a write-back early', () => {
  const startsWriteBack = ([name]: Call) => EARLY_WRITERS.includes(name);
  const withoutZeros = (state: DiskState) =>
    Object.entries(state)
      .map(([path, runs]) => `${path}: ${runs.replace(/(^| )0×\d+$/, '')}`)
      .sort();

  const differing = recordings.filter(({ seed, state }) => {
    const program = drawProgram(seed);
    if (program.some(startsWriteBack)) return false;
    return !isDeepStrictEqual(withoutZeros(afterPlainCut(program)), withoutZeros(state));
  });
  expect(differing.length, differing.map(show).join('\n')).toBeLessThanOrEqual(MAX_LUCKY);
});
