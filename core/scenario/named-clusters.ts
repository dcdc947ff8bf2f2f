/** The clusters that come with Quorate, such as `quorate/hdfs-ha`: the files of `clusters/named`. */

import { parse } from 'yaml';
import files from '../../clusters/named/texts.json' with { type: 'json' };
import type { TunedSetting } from '../result/result.ts';

export const NAME_PREFIX = 'quorate/';

export const CLUSTER_NAMES = Object.keys(files).map((name) => NAME_PREFIX + name);

const TEXTS = new Map<string, string>();
for (const [file, text] of Object.entries(files)) {
  const name = NAME_PREFIX + file;
  TEXTS.set(name, text);
  // A cluster that has a tuned variant can also be named by what sets it apart from that.
  if (`${file}-tuned` in files) TEXTS.set(`${name}-defaults`, text);
}

export function isClusterName(text: string): boolean {
  return TEXTS.has(text);
}

/** The name of a cluster's tuned variant, or its own name if it has none, as ZooKeeper's. */
export function tunedName(name: string): string {
  const tuned = `${name}-tuned`;
  return isClusterName(tuned) ? tuned : name;
}

/** The cluster file behind a name. */
export function namedClusterText(name: string): string {
  return TEXTS.get(name)!;
}

/** What the tuned variant of a built-in cluster adds to it, with the keys first. Empty for a tuned cluster. */
export function tuningOf(name: string): TunedSetting[] {
  const tuned = tunedName(name.replace(/-defaults$/, ''));
  if (tuned === name) return [];

  const { conf, network }: Tuning = parse(namedClusterText(tuned));
  const keys = Object.entries(conf).flatMap(([file, values]) =>
    Object.entries(values).map(([key, value]) => ({ file, key, value: String(value) })),
  );
  return [...keys, network];
}

interface Tuning {
  readonly conf: Readonly<Record<string, Readonly<Record<string, number | boolean>>>>;
  readonly network: Extract<TunedSetting, { unreachable: string }>;
}
