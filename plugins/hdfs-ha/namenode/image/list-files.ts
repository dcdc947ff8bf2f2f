/** Emits a trace event with a digest of all inode ids and paths at a txid, for the invariant `checkpoints-match`. */

import { encodeUtf8 } from '../../../../core/plugin/internal.ts';
import { traceOf } from '../../trace.ts';
import { pathOf, walk } from '../namesystem/inode.ts';
import type { Namesystem } from '../namesystem/namesystem.ts';
import { md5Of } from './md5-file.ts';

export function traceNamespaceDigest(
  { sys, dir }: Namesystem,
  namespaceId: number,
  txid: number,
): void {
  const files = Array.from(walk(dir.root), (inode) => `${inode.id} ${pathOf(inode)}`);
  const digest = md5Of(encodeUtf8(files.join('\n')));
  traceOf(sys).observe('files-listed', { namespaceId, txid, digest });
}
