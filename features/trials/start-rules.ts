/** Tells a mistake in the user's files from a gap in the simulation, for a service that fails without a fault. */

import { posix } from 'node:path';
import VALUE_REFUSALS from '../../clusters/troubles/value-refusals.json' with { type: 'json' };
import { uniqueBy } from '../../core/base/util/lists.ts';
import type { PluginDefinition } from '../../core/plugin/declarations/define.ts';
import { BUILT_IN_PLUGINS, rootPluginOf } from '../../core/plugin/loading/reserved.ts';
import type { LeftOut } from '../../core/result/experiment-result.ts';
import { type ClusterDraft, isSelfContained } from './cluster-files.ts';
import { placeOfKey } from './user-keys.ts';

/** A configuration key whose removal lets the simulated service get past its failure. */
export interface BlockingKey {
  readonly key: string;
  /** The name of its configuration file. */
  readonly file: string;
  /** `file:line` in the user's files. Absent for a variable of a script, and for a key that the import has added. */
  readonly place?: string;
}

/** Whether the log has a message with which the real software refuses a value, on any host. */
export function refusesValue(log: readonly string[]): boolean {
  // Skip lines with an unexpanded variable, which may be defined on the real host.
  const text = log.filter((line) => !line.includes('${')).join('\n');
  return VALUE_REFUSALS.some((pattern) => new RegExp(pattern).test(text));
}

/** Whether the failing code is the user's own plugin, program or stage. Its failure then cannot be a modelling gap. */
export function isUsersOwn(plugin: PluginDefinition | undefined, draft: ClusterDraft): boolean {
  if (!plugin) return !isSelfContained(draft);
  const name = rootPluginOf(plugin.name);
  return name === 'node' || !BUILT_IN_PLUGINS.includes(name);
}

/** Takes the keys whose removal made an experiment pass, and locates them in the user's original files. */
export function blockingKeys(
  causes: readonly LeftOut[],
  { original }: ClusterDraft,
): BlockingKey[] {
  const keys = causes.flatMap(({ key, file: path }) => {
    if (key === undefined) return [];
    const file = posix.basename(path);
    const place = placeOfKey(file, key, original);
    return { key, file, ...(place && { place }) };
  });
  return uniqueBy(keys, ({ file, key }) => `${file} ${key}`);
}
