/** Ends a run by naming the files that are new and expensive, or much slower than stored. It never fails a run. */

import type { Reporter, TestModule } from 'vitest/node';
import type { CpuUse } from './meter.ts';
import { measureReferenceMs, readStoredTimes, storeTimes } from './stored-times.ts';

const SLOWER_FACTOR = 2;
/** In reference workloads. A file's time varies by this much with the files that ran before it. */
const NOISE = { warm: 40, cold: 150 };

/** `stored` is undefined for a new file. */
export function isUnexpectedlySlow(
  { ms, isCold }: CpuUse,
  stored: number | undefined,
  referenceMs: number,
): boolean {
  return ms / referenceMs > SLOWER_FACTOR * (stored ?? 0) + (isCold ? NOISE.cold : NOISE.warm);
}

export class CpuTimeReporter implements Reporter {
  constructor(private readonly action: 'compare' | 'store') {}

  onTestRunEnd(modules: readonly TestModule[]): void {
    const referenceMs = measureReferenceMs();
    if (this.action === 'store') storeCompleteFiles(modules, referenceMs);
    else printSlowFiles(modules, referenceMs);
  }
}

/** A file with a failed or skipped test has not done all its work. */
function storeCompleteFiles(modules: readonly TestModule[], referenceMs: number): void {
  const complete = modules.filter(hasPassedWhole);
  const times = complete.map((one) => [one.relativeModuleId, one.meta().cpu!.ms / referenceMs]);
  storeTimes(Object.fromEntries(times));
  process.stdout.write(`Stored the CPU time of ${complete.length} of ${modules.length} files.\n`);
}

function hasPassedWhole(module: TestModule): boolean {
  return module.state() === 'passed' && [...module.children.allTests('skipped')].length === 0;
}

function printSlowFiles(modules: readonly TestModule[], referenceMs: number): void {
  const storedTimes = readStoredTimes();
  const inSeconds = (ms: number) => `${(ms / 1_000).toFixed(1)} s`;

  const lines = modules.flatMap((module) => {
    const { cpu } = module.meta();
    const file = module.relativeModuleId;
    const stored = storedTimes[file];
    if (!cpu || !isUnexpectedlySlow(cpu, stored, referenceMs)) return [];
    const expected = stored === undefined ? 'new' : `stored: ${inSeconds(stored * referenceMs)}`;
    return [`${inSeconds(cpu.ms).padStart(9)}  ${file} (${expected})\n`];
  });
  if (lines.length === 0) return;

  process.stdout.write(
    `These test files took much CPU time:\n${lines.join('')}` +
      'Make them cheaper, or move them to a slower suite. `npm run tool -- test:times DIRECTORY` stores their times.\n',
  );
}
