/** Applies proposed configuration changes to the files of a user-written cluster. */

import { resolve } from 'node:path';
import { isMap, isScalar, parseDocument } from 'yaml';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import { isClusterName } from '../../core/scenario/named-clusters.ts';
import type { ConfEdit } from '../../core/stdlib/formats/conf-edit.ts';
import { detectLineEnding, replaceRange, setKey } from '../../core/stdlib/formats/edit-keys.ts';
import { insertAt } from '../import/document.ts';
import type { Patch } from '../import/index.ts';

/** Changes each key in the file that sets it. A new key goes in the configuration file or the YAML `conf` map. */
export function patchCluster(
  { model, origins, registry }: LoadedCluster,
  sources: ReadonlyMap<string, string>,
  edits: readonly ConfEdit[],
): Patch {
  const texts = new Map<string, string>();
  const rejected: Patch['rejected'][number][] = [];
  for (const edit of edits) {
    // For each host, the file to edit: the one that sets the key (unless it is a built-in cluster), or else the one
    // with the configuration file's text, or else the cluster file. The key '' holds the origin of the whole file.
    const places = [...origins.values()].map((files) => {
      const [own, whole] = [edit.key, ''].map((key) => files.get(edit.file)?.get(key));
      if (own?.kind === 'written' && !isClusterName(own.at.file)) return own.at.file;
      return whole?.kind === 'written' ? whole.placeAt!(1).file : model.file;
    });

    for (const place of new Set(places)) {
      if (isClusterName(place)) {
        rejected.push({
          edit,
          why: `\`quorate init --cluster ${place}\` writes a copy to change.`,
        });
        continue;
      }

      const text = texts.get(place) ?? sources.get(place)!;
      const why = `${place} does not have \`${edit.file}\` as a map of properties under \`conf\`.`;
      const { definition } = registry.configurationFiles.get(edit.file)!;
      const changed = /\.ya?ml$/.test(place)
        ? inYaml(text, edit)
        : setKey(text, definition, edit.key, edit.value);
      if (changed !== undefined) texts.set(place, changed);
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
 * Sets `conf.FILE.KEY` in a cluster file. Returns undefined for a scenario file, or if that path is not made of maps.
 */
function inYaml(text: string, { file, key, value }: ConfEdit): string | undefined {
  const document = parseDocument(text);
  const isMapOrNothing = (...path: string[]) =>
    !document.hasIn(path) || isMap(document.getIn(path));
  if (document.has('cluster') || !isMapOrNothing('conf') || !isMapOrNothing('conf', file))
    return undefined;

  // Edit the text in place: reformatting the document would add unrelated lines to the patch.
  const keys = ['conf', file, key];
  const written = /^\d+$/.test(value) ? value : JSON.stringify(value);
  const old = document.getIn(keys, true);
  if (isScalar(old)) {
    const [start, end] = old.range!;
    const lineEnd = old.type?.startsWith('BLOCK') ? detectLineEnding(text) : '';
    return replaceRange(text, start, end, written + lineEnd);
  }

  // Add the path from its first missing key on. If only `conf` exists, it gains `zoo.cfg: { tickTime: 500 }`.
  const depth = keys.findIndex((_, at) => !document.hasIn(keys.slice(0, at + 1)));
  const parent = depth === 0 ? document.contents : document.getIn(keys.slice(0, depth));
  if (!isMap(parent)) return undefined;

  const nested = keys
    .slice(depth + 1)
    .reduceRight((inner, name) => `{ ${name}: ${inner} }`, written);
  const entry = `${keys[depth]}: ${nested}`;
  const [start, end] = parent.range!;
  if (parent.flow)
    return insertAt(text, start + 1, ` ${entry}${parent.items.length > 0 ? ',' : ' '}`);

  const indent = ' '.repeat(start - text.lastIndexOf('\n', start - 1) - 1);
  const line = `${indent}${entry}${detectLineEnding(text)}`;
  // Append the line to the map. If the map does not end with a line break, put the line first instead.
  return insertAt(text, text[end - 1] === '\n' ? end : start - indent.length, line);
}
