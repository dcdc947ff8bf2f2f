/**
 * The options of a fault, check or workload that count in the fingerprint of a saved outcome.
 *
 * An option that the scenario does not set must not count. Otherwise, adding `signal` with the default `TERM` to the
 * fault `stop` would make every outcome with that fault stale, although it runs as before. Releases up to 0.1.7 did
 * hash defaults, and users have committed those hashes, so the defaults of that time still count.
 */

import { omit } from '../../core/base/util/records.ts';
import type { Defaulted } from '../../core/plugin/values/options.ts';

/** Never add to this table. */
const HASHED_DEFAULTS: Readonly<Record<string, readonly string[]>> = {
  disk: ['free', 'factor'],
  replace: ['dns'],
  process: ['is'],
  file: ['synced'],
  event: ['times'],
  hdfs: ['exists'],
  row: ['exists'],
  'zookeeper/counters': ['counters', 'clients', 'every', 'path', 'timeout'],
  'zookeeper/idle': ['clients', 'path', 'timeout'],
  'hdfs-ha/append': ['path', 'every'],
  'hdfs-ha/names': ['path', 'every'],
  'hbase/rows': ['table', 'regions', 'every'],
  'yarn-ha/jobs': ['path', 'every'],
};

/** @param owner the name of the fault, check or workload */
export function countedOptions(
  owner: string,
  { options, defaulted = [] }: Defaulted & { readonly options: Readonly<Record<string, unknown>> },
): Record<string, unknown> {
  const hashed = HASHED_DEFAULTS[owner] ?? [];
  return omit(
    options,
    defaulted.filter((name) => !hashed.includes(name)),
  );
}
