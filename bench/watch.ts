/** Measures the CPU time from an edit to the end of its rerun under `--watch`. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { median } from './beside-build.ts';
import { copyTemplate } from './command-inputs.ts';
import { PASSING_SCENARIO, readmeScenario } from './everyday.ts';
import { ENVIRONMENT } from './measure.ts';
import { BUILD, temporaryDirectory } from './places.ts';
import { treeCpuMs } from './processes.ts';

export interface WatchCase {
  readonly name: string;
  readonly executor: 'inline' | 'threads';
  /** Writes the project, and returns the scenario to watch and the file to edit. */
  readonly create: (directory: string) => { scenario: string; edited: string };
  /** Returns a file's text after this many edits. */
  readonly edit: (original: string, count: number) => string;
}

type Project = Pick<WatchCase, 'create' | 'edit'>;

const EDITS = 9;

export function watchCases(): WatchCase[] {
  const projects = {
    passing: editedScenario(PASSING_SCENARIO),
    readme: editedScenario(readmeScenario()),
    plugin: EDITED_PLUGIN,
  };
  return Object.entries(projects).flatMap(([name, project]) =>
    (['inline', 'threads'] as const).map((executor) => ({
      name: `watch: ${name}, ${executor}`,
      executor,
      ...project,
    })),
  );
}

function editedScenario(yaml: string): Project {
  return {
    create(directory) {
      writeFileSync(join(directory, 'edited.yaml'), yaml);
      return { scenario: 'edited.yaml', edited: 'edited.yaml' };
    },
    edit: (original, count) => original.replace(/^name: /, `name: ${count} `),
  };
}

const EDITED_PLUGIN: Project = {
  create(directory) {
    copyTemplate('plugin', directory);
    return { scenario: 'scenarios/counts-on.yaml', edited: 'src/index.ts' };
  },
  edit: (original, count) => `${original}// Edit ${count}.\n`,
};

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
async function cpuMsPerEdit(watchCase: WatchCase, build: string): Promise<number> {
  const cwd = temporaryDirectory();
  const { scenario, edited } = watchCase.create(cwd);
  const original = readFileSync(join(cwd, edited), 'utf8');
  const edit = (count: number) => writeFileSync(join(cwd, edited), watchCase.edit(original, count));

  const words = ['run', scenario, '--watch', '--executor', watchCase.executor];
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
