/** Sorts the loaded files into configuration files and Quorate's YAML files, so that each is redacted in its format. */

import { dirname, posix, resolve } from 'node:path';
import { displayPath } from '../../core/base/util/paths.ts';
import type { MapNode, ScalarNode, SourceNode } from '../../core/plugin/values/source.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import { asList, entryOf } from '../../core/scenario/validate/shape.ts';
import { YamlFile } from './yaml.ts';

const OUR_KEYS = ['timeline', 'hosts', 'cluster', 'extends', 'steps'];
/** XML files that no plugin declares are treated like this file. */
export const ANY_SITE_FILE = 'core-site.xml';
const STARTS_LIKE_XML = /^\s*</;

export interface SortedSources {
  /** Path -> name under `conf:`. */
  readonly confNames: ReadonlyMap<string, string>;
  readonly yamlFiles: ReadonlyMap<string, YamlFile>;
}

type ConfFile = [path: string, name: string];

/** Files of neither kind are omitted. */
export function sortSources(
  clusters: readonly LoadedCluster[],
  sources: ReadonlyMap<string, string>,
  cwd: string,
): SortedSources {
  const confNames = new Map(clusters.flatMap((cluster) => confFilesOf(cluster, sources, cwd)));
  const clusterFiles = new Set(
    clusters.flatMap(({ root }) => root.entries.map(({ keyAt }) => keyAt.file)),
  );

  const yamlFiles = new Map<string, YamlFile>();
  for (const [path, text] of sources) {
    if (confNames.has(path)) continue;

    // An XML file that is not listed under any `conf:` must have been loaded by an `xi:include`.
    if (STARTS_LIKE_XML.test(text)) {
      confNames.set(path, ANY_SITE_FILE);
      continue;
    }

    // Skip the YAML files of other tools, which the loader opens when it scans a folder.
    const file = new YamlFile(text);
    const hasOurKey = OUR_KEYS.some((key) => file.has(key));
    if (hasOurKey || clusterFiles.has(path) || isSchema(path, clusters)) yamlFiles.set(path, file);
  }

  return { confNames, yamlFiles };
}

function isSchema(path: string, clusters: readonly LoadedCluster[]): boolean {
  return clusters.some(({ registry }) =>
    [...registry.configurationFiles.values()].some(
      ({ definition: { schema } }) =>
        typeof schema === 'string' && posix.basename(schema) === posix.basename(path),
    ),
  );
}

/** Returns each file that a `conf:` refers to, by its path or by its directory. */
function confFilesOf(
  { root, registry }: LoadedCluster,
  sources: ReadonlyMap<string, string>,
  cwd: string,
): ConfFile[] {
  return confLayersOf(root).flatMap((layer) => {
    if (layer.kind !== 'scalar') return filesNamedIn(layer, cwd);

    const directory = absolutePathOf(layer, cwd);
    return [...sources.keys()]
      .map((path): ConfFile => [path, posix.basename(path)])
      .filter(
        ([path, name]) =>
          registry.configurationFiles.has(name) && resolve(cwd, path).startsWith(directory),
      );
  });
}

/** The items under the `conf:` of the cluster and of each host. */
function confLayersOf(root: MapNode): SourceNode[] {
  const hosts = entriesOf(entryOf(root, 'hosts')?.value).map(({ value }) => value);
  return [root, ...hosts]
    .filter((node): node is MapNode => node.kind === 'map')
    .flatMap((map) => entryOf(map, 'conf') ?? [])
    .flatMap(({ value }) => asList(value));
}

function filesNamedIn(layer: SourceNode, cwd: string): ConfFile[] {
  const files: ConfFile[] = [];
  for (const { key: name, value } of entriesOf(layer)) {
    for (const node of asList(value)) {
      if (node.kind === 'scalar') files.push([displayPath(cwd, absolutePathOf(node, cwd)), name]);
    }
  }
  return files;
}

function entriesOf(node: SourceNode | undefined): MapNode['entries'] {
  return node?.kind === 'map' ? node.entries : [];
}

function absolutePathOf({ at, text }: ScalarNode, cwd: string): string {
  return resolve(cwd, dirname(at.file), text);
}
