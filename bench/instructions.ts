/** Compares the instruction counts of this build with another's. Unlike times, they hardly depend on the machine's load. */

import { hash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type BenchCase, casesMatching, launchesOf } from './beside-build.ts';
import { judgeGrowth, MAX_RATIO } from './growth.ts';
import { countInstructions, type Launch } from './measure.ts';
import { SOURCES } from './places.ts';

const RELEASE_CASES = '^(everyday|busy):';
const STORED_COUNTS = join(SOURCES, '.cache/instructions');

/** Prints a line for each case. Returns false if one has grown too much, or if there is none. */
export function compareInstructions(dist: string, only = RELEASE_CASES): boolean {
  const cases = casesMatching(new RegExp(only)).filter(({ isOwnOnly }) => !isOwnOnly);
  if (cases.length === 0) {
    process.stderr.write(`no case that both builds run matches ${only}\n`);
    return false;
  }
  process.stdout.write('    before     after   ratio  (millions of instructions)\n');
  return cases.map((one) => compareCase(one, dist)).every(Boolean);
}

function compareCase(benchCase: BenchCase, dist: string): boolean {
  const { name } = benchCase;
  const { version } = JSON.parse(readFileSync(join(dist, '../package.json'), 'utf8'));
  const launches = launchesOf(benchCase, dist);
  const before = storedCount(benchCase, launches.before);
  const after = countInstructions(launches.after);
  const ratio = after / before;
  const { passed, reason } = judgeGrowth({ name, since: version, ratio });
  process.stdout.write(`${millions(before)}${millions(after)}  ${ratio.toFixed(3)}x  ${name}\n`);
  if (reason) process.stdout.write(`  accepted: ${reason}\n`);
  if (!passed)
    process.stdout.write(
      `  FAIL: above ${MAX_RATIO}x. Fix it, or give the reason in bench/growth.ts.\n`,
    );
  return passed;
}

/** A count takes minutes, and the other build is usually the same for many comparisons. */
function storedCount(benchCase: BenchCase, launch: Launch): number {
  const fingerprint = readFileSync(join(launch.build, 'build.json'), 'utf8');
  const key = hash('sha256', JSON.stringify([fingerprint, process.version, benchCase]));
  const file = join(STORED_COUNTS, key);
  mkdirSync(STORED_COUNTS, { recursive: true });
  if (!existsSync(file)) writeFileSync(file, String(countInstructions(launch)));
  return Number(readFileSync(file, 'utf8'));
}

function millions(count: number): string {
  return Math.round(count / 1e6)
    .toLocaleString('en')
    .padStart(10);
}
