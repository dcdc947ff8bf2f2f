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

const modelAfter = (seed: number, diskSeed = 1) =>
  new ModelDisk({}, diskSeed).run(...drawProgram(seed));

function canProduce(seed: number, state: DiskState): boolean {
  if (isDeepStrictEqual(modelAfter(seed).stateAfterCut(), state)) return true;

  for (let diskSeed = 1; diskSeed <= MAX_DRAWS; diskSeed++)
    if (isDeepStrictEqual(modelAfter(seed, diskSeed).stateAfterCut(true), state)) return true;
  return false;
}

/** Whether a plain power failure leaves a name, a removal, a size or a byte that ext4 has lost in every run. */
function keepsMoreThanExt4({ seed, states }: Recording): boolean {
  const model = modelAfter(seed);
  const [before, after] = [model.state(), model.stateAfterCut()];
  const paths = new Set([before, ...states].flatMap(Object.keys));

  return paths.values().some((path) => {
    const [written, kept] = [bytesOf(before[path]), bytesOf(after[path])];
    const recorded = states.map((state) => bytesOf(state[path]));
    const isOnlyKeptByModel = (read: (bytes: number[] | undefined) => unknown) =>
      read(kept) === read(written) && recorded.every((bytes) => read(bytes) !== read(written));

    return (
      isOnlyKeptByModel((bytes) => bytes === undefined) ||
      isOnlyKeptByModel((bytes) => bytes?.length) ||
      written?.some((_, offset) => isOnlyKeptByModel((bytes) => bytes?.[offset]))
    );
  });
}

/** A directory has none. */
function bytesOf(runs: string | undefined): number[] | undefined {
  if (runs === undefined) return undefined;
  return [...runs.matchAll(/(\d+)×(\d+)/g)].flatMap(([, byte, count]) =>
    Array(Number(count)).fill(Number(byte)),
  );
}

/** Whether a plain power failure differs from every run on ext4, in the part that `view` selects. */
function differs({ seed, states }: Recording, view: (state: DiskState) => unknown): boolean {
  const expected = view(modelAfter(seed).stateAfterCut());
  return !states.some((state) => isDeepStrictEqual(view(state), expected));
}

function show({ seed, states }: Recording): string {
  const calls = drawProgram(seed)
    .map((call, index) => `${index + 1}:${call.join(' ')}`)
    .slice(4)
    .join('; ');
  return [
    `seed ${seed}: ${calls}`,
    ...states.map((state) => `  ext4:  ${JSON.stringify(state)}`),
    `  model: ${JSON.stringify(modelAfter(seed).stateAfterCut())}`,
  ].join('\n');
}

test('the model can produce each state that ext4 has left', () => {
  const unexplained = recordings.filter(
    ({ seed, states }) => !states.every((state) => canProduce(seed, state)),
  );
  expect(recordings.length).toBeGreaterThanOrEqual(500);
  expect(unexplained.map(show)).toEqual([]);
});

test('a plain power failure loses all that ext4 has lost in every run', () => {
  expect(recordings.filter(keepsMoreThanExt4).map(show)).toEqual([]);
});

// An fsync of a file also commits the journal if a clock tick has changed its time, which is not certain.
test('it leaves the same names as ext4 in all but a few programs', () => {
  const namesIn = (state: DiskState) => Object.keys(state).sort();
  const differing = recordings.filter((recording) => differs(recording, namesIn));
  expect(differing.length, differing.map(show).join('\n')).toBeLessThanOrEqual(MAX_LUCKY);
});

test('it leaves the same data too, unless a call has started a write-back early', () => {
  const startsWriteBack = ([name]: Call) => EARLY_WRITERS.includes(name);
  const withoutZeros = (state: DiskState) =>
    Object.entries(state)
      .map(([path, runs]) => `${path}: ${runs.replace(/(^| )0×\d+$/, '')}`)
      .sort();

  const differing = recordings.filter(
    (recording) =>
      !drawProgram(recording.seed).some(startsWriteBack) && differs(recording, withoutZeros),
  );
  expect(differing.length, differing.map(show).join('\n')).toBeLessThanOrEqual(MAX_LUCKY);
});
