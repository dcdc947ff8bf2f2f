/** The score of a part in `npm run mutation`, and the saved scores from which docs/evidence/proof.md gets its table. */

import { readFileSync, writeFileSync } from 'node:fs';
import { code, table } from '../docs/markdown.ts';
import type { Status } from './job.ts';
import { MUTATION_TARGETS } from './targets.ts';

const SAVED = 'tools/mutation/scores.json';

export interface Score {
  /** The mutants, without those that run only while a module loads. */
  readonly counted: number;
  /** Those that made a test fail or hang. */
  readonly killed: number;
  /** Those that ended the runner. They are counted, but not as killed. */
  readonly crashed: number;
}

type SavedScores = Readonly<Record<string, Score & { readonly flags: string }>>;

export function isNoticed(status: Status): boolean {
  return status === 'killed' || status === 'hung';
}

export function scoreOf(statuses: readonly Status[]): Score {
  return {
    counted: statuses.filter((status) => status !== 'only at load').length,
    killed: statuses.filter(isNoticed).length,
    crashed: statuses.filter((status) => status === 'crashed').length,
  };
}

/** Rounds down. */
export function percentOf({ killed, counted }: Score): number {
  return Math.floor((100 * killed) / Math.max(1, counted));
}

export function saveScore(part: string, flags: string, score: Score): void {
  const scores = { ...readScores(), [part]: { flags, ...score } };
  writeFileSync(SAVED, `${JSON.stringify(scores, undefined, 2)}\n`);
}

export function scoresTable(): string {
  const scores = readScores();
  const rows = Object.keys(MUTATION_TARGETS).map((part) => {
    const score = scores[part];
    if (!score) return [code(part), '', '', '', 'not measured'];
    const { flags, killed, counted, crashed } = score;
    const figures = [`${killed} of ${counted}`, `${crashed}`, `${percentOf(score)} %`];
    return [code(part), flags && code(flags), ...figures];
  });
  return table(['Part', 'Flags', 'Killed', 'Crashes of the runner', 'Score'], rows);
}

function readScores(): SavedScores {
  return JSON.parse(readFileSync(SAVED, 'utf8'));
}
