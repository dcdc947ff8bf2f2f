/** Builds a patch from the edits that take effect and leak no secrets. Verifies each by re-importing the files. */

import { posix } from 'node:path';
import { displayPath } from '../../../core/base/util/paths.ts';
import type { LoadedCluster } from '../../../core/scenario/cluster-loader.ts';
import type { ConfEdit } from '../../../core/stdlib/formats/conf-edit.ts';
import { createQuotableLineTest } from '../../../report/redaction/quotable.ts';
import { Secrets } from '../../../report/redaction/secrets.ts';
import type { Patch } from '../../import/index.ts';
import { clusterFiles } from '../../trials/cluster-files.ts';
import type { UserCluster } from '../../trials/target.ts';
import { canDiff, type LineFilter, replacedLines } from './diff.ts';

export interface CheckedPatch extends Patch {
  readonly mayQuote: LineFilter;
}

export async function checkedPatch(
  target: UserCluster,
  edits: readonly ConfEdit[],
): Promise<CheckedPatch> {
  const { cluster: original } = target;
  const draft = { original, hosts: original.model.hosts, secrets: new Secrets(), edits: [] };
  const mayQuote = createQuotableLineTest([...clusterFiles(draft, '.').values()].join('\n'));

  const accepted: ConfEdit[] = [];
  const rejected: Patch['rejected'][number][] = [];
  // If a key is edited twice, the last edit wins.
  const latest = new Map(edits.map((edit) => [`${edit.file} ${edit.key}`, edit]));
  for (const edit of latest.values()) {
    const why = await rejectionOfLast(target, [...accepted, edit], mayQuote);
    if (why === undefined) accepted.push(edit);
    else rejected.push({ edit, why });
  }
  return { files: target.patch(accepted).files, rejected, mayQuote };
}

/** Returns why the last edit cannot be patched, or undefined if it can. Earlier edits are already verified. */
async function rejectionOfLast(
  target: UserCluster,
  edits: readonly ConfEdit[],
  mayQuote: LineFilter,
): Promise<string | undefined> {
  const { files, rejected } = target.patch(edits);
  if (rejected[0]) return rejected[0].why;

  const edit = edits.at(-1)!;
  const binary = files.find((file) => !canDiff(file));
  if (binary) {
    const name = displayPath(process.cwd(), binary.path);
    return `A diff cannot change ${name} because of its encoding. Edit the file directly.`;
  }

  const patched = await target.reread(new Map(files.map(({ path, after }) => [path, after])));
  if (!patched) return `The patched files cannot be read. ${whereToSet(target.cluster, edit)}`;

  for (const { file, key, value } of edits) {
    const hosts = patched.model.hosts.filter(({ conf }) => conf[file]);
    const differingHost = hosts.find(({ conf }) => conf[file]!.keys[key]?.trim() !== value);
    if (differingHost || hosts.length === 0)
      return `Another setting would override it. ${whereToSet(target.cluster, edit, differingHost?.name)}`;
  }

  if (files.flatMap(replacedLines).every(mayQuote)) return undefined;
  return `The diff would include a line with other values, which may be secret. ${whereToSet(target.cluster, edit)}`;
}

function whereToSet(
  { model, origins, imported }: LoadedCluster,
  { file, key }: ConfEdit,
  name?: string,
): string {
  const host = model.hosts.find((other) => other.name === name) ?? model.hosts[0]!;
  const includes = Object.entries(host.conf[file]?.includes ?? {});
  const [included] = includes.findLast(([, text]) => text.includes(key)) ?? [];
  if (included) return `Set it in \`${posix.basename(included)}\`, which \`${file}\` includes.`;

  const origin = origins.get(host.name)?.get(file)?.get(key);
  const writtenAt = origin?.kind === 'written' ? origin.at : undefined;
  const at = writtenAt && imported ? imported.placeInSource(writtenAt) : writtenAt;
  if (at) return `Set it at ${at.file}:${at.line}.`;
  return `Set it in the \`${file}\` used by the \`${host.name}\` daemons.`;
}
