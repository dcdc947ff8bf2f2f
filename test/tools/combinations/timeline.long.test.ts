/** Each law of the timeline notices a runner that misreads its scenarios, and holds for the real runner. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { play } from '../../../features/test-api/index.ts';
import { drawCombination } from '../../../tools/combinations/draw/combination.ts';
import { type TimelineLaw, tryTimelineLaw } from '../../../tools/combinations/timeline/index.ts';
import type { Play } from '../../../tools/combinations/try-combination.ts';

const SEED = 1;
const directory = mkdtempSync(join(tmpdir(), 'quorate-timeline-laws-'));
afterAll(() => rmSync(directory, { recursive: true }));

const cheap = Array.from({ length: 40 }, (_, at) => ({ seed: SEED, index: at + 1 })).filter(
  ({ seed, index }) => drawCombination(seed, index).kind === 'zookeeper',
);

/** Returns a `play` that first rewrites the scenario that is named after the law. */
function misreading(law: TimelineLaw, written: string, read: string): Play {
  return (source, options) => {
    const path = String(source);
    if (path.endsWith(`.${law}.yaml`))
      writeFileSync(path, readFileSync(path, 'utf8').replaceAll(written, read));
    return play(source, options);
  };
}

test.each([
  ['watched', 'a watch that ends early', '60000ms', '1ms', 'missed a violation'],
  ['watched', 'an inverted watch', 'never:', 'always:', 'a spot check confirms'],
  ['moved', 'a lost note', 'within: 20s', 'for: 1ms', 'check/false-later'],
  ['parallel', 'branches that queue', 'parallel:', 'steps:', 'one command took'],
] as const)('`%s` notices %s', async (law, _, written, read, complaint) => {
  for (const drawn of cheap) {
    const broken = await tryTimelineLaw(law, drawn, directory, misreading(law, written, read));
    if (broken === undefined) continue;
    expect(broken).toContain(complaint);
    expect(await tryTimelineLaw(law, drawn, directory, play)).toBeUndefined();
    return;
  }
  expect.unreachable('the law held for every scenario');
});
