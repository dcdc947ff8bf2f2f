/** Measures what strict mode costs on a random sample of the shipped scenarios, in this build and in another. */

import { readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { globSync } from 'tinyglobby';
import { maxBy } from '../core/base/util/lists.ts';
import { RandomStream } from '../core/simulator/kernel/random.ts';
import { CACHE_FILLING_RUNS, measure } from './measure.ts';
import { BUILD, SOURCES } from './places.ts';

const SAMPLE_SIZE = 40;

interface FileCost {
  readonly file: string;
  readonly strictMs: number;
  readonly plainMs: number;
}

export interface StrictCost {
  readonly total: Omit<FileCost, 'file'>;
  /** The file with the highest ratio. */
  readonly worst: FileCost;
}

/** Each file is a command of its own. The builds take turns, so that other load affects both alike. */
export function strictCostBeside(
  dist: string,
  seed: number,
  flags: readonly string[],
): Record<'before' | 'after', StrictCost> {
  const files = new RandomStream(seed, 'files').shuffle(shippedScenarios()).slice(0, SAMPLE_SIZE);
  const builds = [resolve(dist), BUILD];
  const cpuMs = (build: string, ...words: string[]) =>
    measure({ build, words: ['run', ...words, ...flags] }).cpuMs;

  for (let run = 0; run < CACHE_FILLING_RUNS; run++)
    for (const build of builds) cpuMs(build, files[run]!);

  const costs = files.map((file) =>
    builds.map((build) => ({
      file: relative(SOURCES, file),
      strictMs: cpuMs(build, file),
      plainMs: cpuMs(build, file, '--no-strict'),
    })),
  );
  return {
    before: summarize(costs.map(([before]) => before!)),
    after: summarize(costs.map(([, after]) => after!)),
  };
}

/** The files in `explored` are inputs of `explore`, or its findings. */
function shippedScenarios(): string[] {
  const cwd = join(SOURCES, 'clusters');
  return globSync('**/*.yaml', { cwd, absolute: true, ignore: 'explored/**' })
    .filter((file) => /^timeline:/m.test(readFileSync(file, 'utf8')))
    .sort();
}

function summarize(costs: readonly FileCost[]): StrictCost {
  return {
    total: {
      strictMs: costs.reduce((sum, { strictMs }) => sum + strictMs, 0),
      plainMs: costs.reduce((sum, { plainMs }) => sum + plainMs, 0),
    },
    worst: maxBy(costs, ({ strictMs, plainMs }) => strictMs / plainMs)!,
  };
}
