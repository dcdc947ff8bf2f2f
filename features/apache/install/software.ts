/** The folders of jars that a set of plugins needs, and where the cache keeps them. */

import type { RealDefinition, Software } from '../../../core/plugin/real.ts';
import { cacheDirectory } from '../../machine/tools/cache.ts';

export interface CachedSoftware extends Software {
  readonly name: string;
  readonly directory: string;
}

/** A plugin that names the folder of an earlier plugin adds its artifacts to it, as YARN does to Hadoop's. */
export function softwareOf(
  plugins: readonly RealDefinition[],
  versions: Readonly<Record<string, string>>,
): CachedSoftware[] {
  const folders = new Map<string, Software>();
  for (const [name, software] of plugins.flatMap((real) => Object.entries(real.software ?? {}))) {
    const earlier = folders.get(name);
    const artifacts = software.artifacts.map((artifact) =>
      artifact.replace(/\{(.*?)\}/, (_, product) => versions[product]!),
    );
    folders.set(name, {
      ...earlier,
      ...software,
      artifacts: [...(earlier?.artifacts ?? []), ...artifacts],
    });
  }

  return [...folders].map(([name, software]) => ({
    ...software,
    name,
    directory: cacheDirectory(name, [software.artifacts, software.without]),
  }));
}
