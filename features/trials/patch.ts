/** Applies proposed configuration changes to the files of a user-written cluster. */

import { resolve } from 'node:path';
import { isMap, isScalar, parseDocument, type Scalar, type YAMLMap } from 'yaml';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import { isClusterName } from '../../core/scenario/named-clusters.ts';
import { WHOLE_FILE } from '../../core/scenario/validate/origins.ts';
import type { ConfEdit } from '../../core/stdlib/formats/conf-edit.ts';
import { detectLineEnding, replaceRange, setKey } from '../../core/stdlib/formats/edit-keys.ts';
import type { Patch } from '../import/index.ts';
import { insertAt } from '../source-files/document.ts';

/** Changes each key in the file that sets it. A new key goes in the configuration file or the YAML `conf` map. */
export function patchCluster(
  cluster: LoadedCluster,
  sources: ReadonlyMap<string, string>,
  edits: readonly ConfEdit[],
): Patch {
  const texts = new Map<string, string>();
  const rejected: Patch['rejected'][number][] = [];
  for (const edit of edits) {
    for (const path of filesToEdit(edit, cluster)) {
      if (isClusterName(path)) {
        rejected.push({
          edit,
          why: `\`quorate init --cluster ${path}\` writes a copy to change.`,
        });
        continue;
      }

      const text = texts.get(path) ?? sources.get(path)!;
      const why = `${path} does not have \`${edit.file}\` as a map of properties under \`conf\`.`;
      const { definition } = cluster.registry.configurationFiles.get(edit.file)!;
      const changed = /\.ya?ml$/.test(path)
        ? setKeyInYaml(text, edit)
        : setKey(text, definition, edit.key, edit.value);
      if (changed !== undefined) texts.set(path, changed);
      else rejected.push({ edit, why });
    }
  }

  const files = [...texts].map(([name, after]) => ({
    path: resolve(name),
    before: sources.get(name)!,
    after,
  }));
  return { files, rejected };
}

/**
 * Returns each host's file for an edit: the one that sets the key (unless it is a built-in cluster), or else the one
 * with the configuration file's text, or else the cluster file.
 */
function filesToEdit({ file, key }: ConfEdit, { model, origins }: LoadedCluster): Set<string> {
  const paths = [...origins.values()].map((hostOrigins) => {
    const keyOrigin = hostOrigins.get(file)?.get(key);
    if (keyOrigin?.kind === 'written' && !isClusterName(keyOrigin.at.file))
      return keyOrigin.at.file;

    const fileOrigin = hostOrigins.get(file)?.get(WHOLE_FILE);
    return fileOrigin?.kind === 'written' ? fileOrigin.placeAt!(1).file : model.file;
  });
  return new Set(paths);
}

/**
 * Sets `conf.FILE.KEY` in a cluster file. Returns undefined for a scenario file, or if that path is not made of maps.
 */
function setKeyInYaml(text: string, { file, key, value }: ConfEdit): string | undefined {
  const document = parseDocument(text);
  const isMapOrNothing = (...path: string[]) =>
    !document.hasIn(path) || isMap(document.getIn(path));
  if (document.has('cluster') || !isMapOrNothing('conf') || !isMapOrNothing('conf', file))
    return undefined;

  // Edit the text in place: reformatting the document would add unrelated lines to the patch.
  const keys = ['conf', file, key];
  const yamlValue = /^\d+$/.test(value) ? value : JSON.stringify(value);
  const oldNode = document.getIn(keys, true);
  if (isScalar(oldNode)) return replaceScalar(text, oldNode, yamlValue);

  // Add the path from its first missing key on. If only `conf` exists, it gains `zoo.cfg: { tickTime: 500 }`.
  const depth = keys.findIndex((_, at) => !document.hasIn(keys.slice(0, at + 1)));
  const parent = depth === 0 ? document.contents : document.getIn(keys.slice(0, depth));
  if (!isMap(parent)) return undefined;

  const nested = keys
    .slice(depth + 1)
    .reduceRight((inner, name) => `{ ${name}: ${inner} }`, yamlValue);
  return insertEntry(text, parent, `${keys[depth]}: ${nested}`);
}

function replaceScalar(text: string, scalar: Scalar, replacement: string): string {
  const [start, end] = scalar.range!;
  const lineEnd = scalar.type?.startsWith('BLOCK') ? detectLineEnding(text) : '';
  return replaceRange(text, start, end, replacement + lineEnd);
}

function insertEntry(text: string, map: YAMLMap, entry: string): string {
  const [start, end] = map.range!;
  if (map.flow) {
    const separator = map.items.length > 0 ? ',' : ' ';
    return insertAt(text, start + 1, ` ${entry}${separator}`);
  }

  const indent = ' '.repeat(start - text.lastIndexOf('\n', start - 1) - 1);
  const line = `${indent}${entry}${detectLineEnding(text)}`;
  // Append the line to the map. If the map does not end with a line break, put the line first instead.
  return insertAt(text, text[end - 1] === '\n' ? end : start - indent.length, line);
}
