/** Measures the CPU time from an edit to the end of its rerun under `--watch`. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { median } from './beside-build.ts';
import { PASSING_SCENARIO, readmeScenario } from './everyday.ts';
import { ENVIRONMENT } from './measure.ts';
import { BUILD, temporaryDirectory } from './places.ts';
import { treeCpuMs } from './processes.ts';

export interface WatchCase {
  readonly name: string;
  readonly yaml: string;
  readonly executor: 'inline' | 'threads';
}

const EDITS = 9;

export function watchCases(): WatchCase[] {
  return Object.entries({ passing: PASSING_SCENARIO, readme: readmeScenario() }).flatMap(
    ([name, yaml]) =>
      (['inline', 'threads'] as const).map((executor) => ({
        name: `watch: ${name}, ${executor}`,
        yaml,
        executor,
      })),
  );
}

/** Alternates between the other build and this one. Returns the medians. */
export async function watchBesideBuild(watchCase: WatchCase, dist: string, pairs = 1) {
  const before: number[] = [];
  const after: number[] = [];
  for (let pair = 0; pair < pairs; pair++) {
    before.push(await cpuMsPerEdit(watchCase, dist));
    after.push(await cpuMsPerEdit(watchCase, BUILD));
  }

  const cpuRatio = median(after.map((afterMs, pair) => afterMs / before[pair]!));
  return { beforeMs: median(before), afterMs: median(after), cpuRatio };
}

/** The median over the first edits of a new watch, for all its processes together. */
async function cpuMsPerEdit({ yaml, executor }: WatchCase, build: string): Promise<number> {
  const cwd = temporaryDirectory();
  const edit = (count: number) =>
    writeFileSync(join(cwd, 'edited.yaml'), yaml.replace(/^name: /, `name: ${count} `));
  edit(0);

  const words = ['run', 'edited.yaml', '--watch', '--executor', executor];
  const watch = spawn(process.execPath, [join(build, 'cli/main.js'), ...words], {
    cwd,
    env: { ...ENVIRONMENT, CI: undefined },
    stdio: ['pipe', 'ignore', 'pipe'],
  });

  const totalsMs: number[] = [];
  for await (const line of createInterface(watch.stderr)) {
    if (!line.includes('q quit')) continue;
    totalsMs.push(treeCpuMs(watch.pid!));
    if (totalsMs.length > EDITS) break;
    edit(totalsMs.length);
  }
  if (totalsMs.length <= EDITS) throw new Error(`the watch of ${build} has ended by itself`);

  watch.stdin.write('q');
  await once(watch, 'exit');
  return median(totalsMs.slice(1).map((totalMs, at) => totalMs - totalsMs[at]!));
}
