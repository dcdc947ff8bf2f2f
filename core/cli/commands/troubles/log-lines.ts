/** The table of log lines that have an explanation but no exercise. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Trouble } from '../../../scenario/exercise.ts';
import { builtInTroubles } from '../../exercises/find-exercises.ts';
import { packageRoot, relativeToCwd } from '../../scaffold.ts';

type Row = Omit<Trouble, 'name' | 'file' | 'title'>;

/** Returns all known error messages: first those that have an exercise, then those in log-lines.json. */
export function allTroubles(): readonly Trouble[] {
  const path = join(packageRoot(), 'clusters', 'troubles', 'log-lines.json');
  const table: Record<string, Row> = JSON.parse(readFileSync(path, 'utf8'));
  const rows = Object.entries(table).map(([id, row]) => ({
    name: `log-lines/${id}`,
    file: relativeToCwd(path),
    title: row.message.split('\n')[0]!,
    ...row,
    zh: { reason: row.reason, cure: row.cure },
    hasExercise: false,
  }));
  return [...builtInTroubles(), ...rows];
}
