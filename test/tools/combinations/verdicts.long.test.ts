/** A seeded sample of the scenarios whose default verdict follows from their construction. */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { play } from '../../../features/test-api/index.ts';
import type { Play } from '../../../tools/combinations/try-combination.ts';
import {
  drawLabelled,
  isRight,
  runByDefault,
} from '../../../tools/combinations/verdicts/try-verdicts.ts';

const SEED = 3;
const MAIN = fileURLToPath(new URL('../../../dist/cli/main.js', import.meta.url));

const folder = mkdtempSync(join(tmpdir(), 'quorate-verdicts-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Each mutation occurs twice. */
const sample = Array.from({ length: 14 }, (_, at) => drawLabelled(SEED, at + 1)).flat();
const mutants = sample.filter(({ label }) => label === 'mutant');

test.each(sample)('$name gets a verdict that fits its label', async (drawn) => {
  const { ending, reason } = await runByDefault(drawn, folder, play);
  expect(isRight(drawn.label, ending), `${ending} ${reason}`).toBe(true);
});

test('a mutant that passes without the rules does not pass `quorate run`', async () => {
  const lenient: Play = (source, options) => play(source, { ...options, strict: false });
  for (const mutant of mutants.filter(({ kind }) => kind === 'check-early')) {
    const { path, ending } = await runByDefault(mutant, folder, lenient);
    if (ending !== 'pass') continue;

    expect(spawnSync(process.execPath, [MAIN, 'run', path], { cwd: folder }).status).toBe(1);
    return;
  }
  expect.unreachable('no mutant needs the rules');
});
