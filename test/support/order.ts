/** Orders and shards the test files by their stored CPU time, so that no core or machine idles at the end. */

import { readFileSync } from 'node:fs';
import { posix, relative, sep } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { type RelativeTimes, readStoredTimes } from './cpu/stored-times.ts';

/** A new file may be slow, so it starts early. */
const TIME_OF_NEW_FILE = 100;
const IMPORTS_BROWSER = /\/browser\.ts';/;

export class LongestFirst extends BaseSequencer {
  override async shard(specs: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard!;
    const own = splitIntoShards(specs.map(pathOf), count, readStoredTimes())[index - 1]!;
    return specs.filter((spec) => own.includes(pathOf(spec)));
  }

  /** Vitest replaces a worker whenever the project changes, so each project's files stay together. */
  override async sort(specs: TestSpecification[]): Promise<TestSpecification[]> {
    const order = runOrder(specs.map(pathOf), readStoredTimes());
    const ranks = new Map(order.map((file, rank) => [file, rank]));
    const rankOf = (spec: TestSpecification) => ranks.get(pathOf(spec))!;
    return specs.toSorted(
      (a, b) => b.project.name.localeCompare(a.project.name) || rankOf(a) - rankOf(b),
    );
  }
}

/** Playwright turns on Node's hooks for promises, which slow every later simulation in its process, so it comes last. */
export function runOrder(files: readonly string[], times: RelativeTimes): string[] {
  const sorted = longestFirst(files, times);
  const inBrowser = sorted.filter((file) => IMPORTS_BROWSER.test(readFileSync(file, 'utf8')));
  return [...sorted.filter((file) => !inBrowser.includes(file)), ...inBrowser];
}

/** Gives each file, from the longest down, to the shard that has the least work so far. */
export function splitIntoShards(
  files: readonly string[],
  count: number,
  times: RelativeTimes,
): string[][] {
  const shards = Array.from({ length: count }, () => ({ files: [] as string[], time: 0 }));
  for (const file of longestFirst(files, times)) {
    const lightest = shards.reduce((least, shard) => (shard.time < least.time ? shard : least));
    lightest.files.push(file);
    lightest.time += times[file] ?? TIME_OF_NEW_FILE;
  }
  return shards.map((shard) => shard.files);
}

/** Equal times go by name, since every machine must compute the same shards. */
function longestFirst(files: readonly string[], times: RelativeTimes): string[] {
  const timeOf = (file: string) => times[file] ?? TIME_OF_NEW_FILE;
  return files.toSorted().sort((a, b) => timeOf(b) - timeOf(a));
}

function pathOf({ moduleId }: TestSpecification): string {
  return relative('.', moduleId).replaceAll(sep, posix.sep);
}
