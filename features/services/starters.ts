/** The cluster files of the services that `init --cluster` knows: a shipped example, with the patch of its template. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isMap, isScalar, type Pair, parseDocument, type YAMLMap } from 'yaml';
import { packageRoot } from '../../core/base/util/package-root.ts';

const LINE_WIDTH = 116;

/** The text of the service's cluster file, without a header. */
export function starterCluster(name: string): string {
  const cluster = readExample(name, 'cluster.yaml');
  const patch = join(packageRoot(), 'templates/real-service', name, 'cluster-patch.yaml');
  return existsSync(patch) ? patched(cluster, readFileSync(patch, 'utf8')) : cluster;
}

export function readExample(name: string, file: string): string {
  return readFileSync(join(packageRoot(), 'examples/services', name, file), 'utf8');
}

/** Unlike `extends`, a patch leaves the user with a single file to adapt. */
function patched(cluster: string, patch: string): string {
  const document = parseDocument(cluster);
  mergeInto(document.contents as YAMLMap, parseDocument(patch).contents as YAMLMap);
  return document.toString({ lineWidth: LINE_WIDTH, flowCollectionPadding: false });
}

/** Merges maps key by key. `null` removes a key, and any other value replaces it. */
function mergeInto(target: YAMLMap, patch: YAMLMap): void {
  target.flow = patch.flow === true;

  for (const pair of patch.items) {
    const { key, value } = pair;
    const oldValue = target.get(key, true);
    if (isScalar(value) && value.value === null) target.delete(key);
    else if (isMap(oldValue) && isMap(value)) mergeInto(oldValue, value);
    else setPair(target, pair);
  }
}

/** Unlike `YAMLMap.set`, this keeps the comment above the new key. */
function setPair({ items }: YAMLMap, pair: Pair): void {
  const index = items.findIndex(({ key }) => String(key) === String(pair.key));
  if (index === -1) items.push(pair);
  else items[index] = pair;
}
