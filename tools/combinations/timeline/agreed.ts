/** The law `agreed`: `quorate run`, `playAll` and merged shards give the same verdicts and notes, strict or not. */

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { Dice } from '../draw/dice.ts';
import { drawFault } from '../draw/faults.ts';
import { drawSteps, drawUnseeded, type Subject } from './subject.ts';

const MAIN = fileURLToPath(new URL('../../../dist/cli/main.js', import.meta.url));
const TEST_API = new URL('../../../dist/features/test-api/index.js', import.meta.url);

type Judged = Pick<ScenarioResult, 'passed' | 'failure' | 'vacuous' | 'traceHash'>;

/** Returns the results of all cells of a file. */
export type WayToRun = (path: string, isStrict: boolean) => Promise<Judged[]>;

export const WAYS_TO_RUN: Readonly<Record<string, WayToRun>> = {
  async play(path, strict) {
    const { playAll } = (await import(
      TEST_API.href
    )) as typeof import('../../../features/test-api/index.ts');
    const runs = await playAll(path, { executor: 'inline', strict });
    return runs.map(({ result }) => result);
  },
  run: async (path, isStrict) => reportOf(`${path}.json`, ['run', path, ...flagsOf(isStrict)]),
  async shards(path, isStrict) {
    const blobs = [1, 2].map((shard) => {
      const blob = `${path}.${shard}.blob`;
      quorate([
        'run',
        path,
        ...flagsOf(isStrict),
        '--shard',
        `${shard}/2`,
        '--reporter',
        `blob=${blob}`,
      ]);
      return blob;
    });
    return reportOf(`${path}.merged.json`, ['merge-reports', ...blobs]);
  },
};

/** The first fault differs between two cells, so that each shard sees only one of them. */
export async function tryAgreed(
  dice: Dice,
  subject: Subject,
  ways = WAYS_TO_RUN,
): Promise<string | undefined> {
  const [first, ...rest] = drawSteps(dice.part('steps'), subject);
  const other = drawUnseeded(() => drawFault(dice, subject.cluster));
  const path = subject.write('agreed', ['${{ matrix.hit }}', ...rest], {
    matrix: { hit: [first!, other] },
  });
  for (const isStrict of [false, true]) {
    const summaries: string[] = [];
    for (const way of Object.values(ways)) summaries.push(summarize(await way(path, isStrict)));
    const odd = summaries.findIndex((summary) => summary !== summaries[0]);
    if (odd === -1) continue;
    const names = Object.keys(ways);
    return `${isStrict ? 'strict' : 'not strict'}, ${names[0]}: ${summaries[0]}; ${names[odd]}: ${summaries[odd]}`;
  }
  return undefined;
}

function summarize(cells: readonly Judged[]): string {
  const ofCell = ({ passed, failure, vacuous, traceHash }: Judged) => {
    const notes = vacuous.map(({ code, at, effect }) => `${code}:${at?.line} (${effect})`);
    return [passed ? 'passes' : `fails by ${failure?.by}`, ...notes, traceHash.slice(0, 8)].join(
      ' ',
    );
  };
  return cells.map(ofCell).join(' | ');
}

function flagsOf(isStrict: boolean): string[] {
  return ['--executor', 'inline', '--jobs', '1', isStrict ? '--strict' : '--no-strict'];
}

function reportOf(file: string, args: readonly string[]): Judged[] {
  quorate([...args, '--reporter', `json=${file}`]);
  return JSON.parse(readFileSync(file, 'utf8')).scenarios;
}

/** @throws if the command gives no verdict */
function quorate(args: readonly string[]): void {
  const { status, stderr } = spawnSync(process.execPath, [MAIN, ...args], { encoding: 'utf8' });
  if (status !== 0 && status !== 1)
    throw new Error(`quorate ${args[0]} exited with ${status}: ${stderr}`);
}
