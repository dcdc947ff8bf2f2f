/** Records a caveat for each value that may overflow Java's `int`. The model computes with the full value. */

import { msg } from '../../../core/plugin/internal.ts';
import { JavaException } from '../../../core/stdlib/java/index.ts';
import type { HadoopProcess } from '../daemon/hadoop-process.ts';
import type { Configuration } from './configuration.ts';

/** Hadoop doubles limits, or adds to them. */
const LARGEST_SAFE = 2 ** 30 - 1;
/** The largest values of keys that it multiplies by more: 1 MiB, 100 calls for each handler, or 3 in HBase's servers. */
const LARGEST_FACTORS: readonly (readonly [keys: RegExp, value: number])[] = [
  [/^(dfs\.qjournal\.queued-edits\.limit|(mapreduce\.task\.)?io\.sort)\.mb$/, 2 ** 11 - 1],
  [/^(dfs|hbase|yarn)\..*(handler\.count|thread-count)$/, 2 ** 31 / 100],
  [/^hbase\.client\.retries\.number$/, 2 ** 31 / 3],
];
/** Spares each command the look-up of values that are too short for any of these limits. */
const MAY_BE_LARGE = /^\d{4}|^\d+[a-z]/i;

export function noteOverflows({ conf, sys }: Pick<HadoopProcess, 'conf' | 'sys'>): void {
  for (const [name, written] of conf.written()) {
    const value = written.trim();
    if (!MAY_BE_LARGE.test(value) || !mayOverflow(conf, name, value)) continue;
    const longWith = conf.about(name).declared?.longWith;
    if (longWith && sys.release.behaviours.includes(longWith)) continue;
    const what = msg`[may-overflow] the real daemon uses 32-bit arithmetic for it, so the limit may overflow and become negative`;
    sys.caveat({ notModelled: name, what, isProperty: true });
  }
}

function mayOverflow(conf: Configuration, name: string, value: string): boolean {
  const [, largest] = LARGEST_FACTORS.find(([keys]) => keys.test(name)) ?? [];
  if (largest !== undefined) return Number(value) > largest;
  const { declared, usual } = conf.about(name);
  if (!declared?.isInt || value === usual) return false;
  try {
    return Number(declared.bare ? value : declared.parse(value)) > LARGEST_SAFE;
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    // The real program may read the key where ours does not.
    return Number(value) > LARGEST_SAFE;
  }
}
