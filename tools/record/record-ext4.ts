/** Records what a real ext4 keeps of generated programs at a power failure. It needs root, Python and `mkfs.ext4`. */

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { uniqueBy } from '../../core/base/util/lists.ts';
import {
  type DiskState,
  drawProgram,
  PAUSE_MS,
} from '../../test/features/machine/disk/ext4/programs.ts';

/** Clock ticks and write-backs race with the calls, so one run does not show what ext4 loses every time. */
const RUNS_PER_PROGRAM = 3;

const pathOf = (relative: string) => fileURLToPath(new URL(relative, import.meta.url));

const [count = '600', firstSeed = '1'] = process.argv.slice(2);
const seeds = Array.from({ length: Number(count) }, (_, index) => Number(firstSeed) + index);

const programs = seeds.flatMap((seed) => Array(RUNS_PER_PROGRAM).fill(drawProgram(seed)));

const output = execFileSync('unshare', ['--mount', 'python3', pathOf('ext4-cuts.py')], {
  input: JSON.stringify({ pauseMs: PAUSE_MS, programs }),
  encoding: 'utf8',
  stdio: ['pipe', 'pipe', 'inherit'],
});
const states: DiskState[] = JSON.parse(output);

const lines = seeds.map((seed, index) => {
  const results = states.slice(index * RUNS_PER_PROGRAM, (index + 1) * RUNS_PER_PROGRAM);
  return `${JSON.stringify({ seed, states: uniqueBy(results, (state) => JSON.stringify(state)) })}\n`;
});
writeFileSync(pathOf('../../test/features/machine/disk/ext4/recorded.jsonl'), lines.join(''));
