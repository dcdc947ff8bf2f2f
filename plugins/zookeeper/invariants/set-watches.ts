/**
 * The events that a server must send when a client restores its watches: one for each node that has
 * changed since the client's last zxid. Unchanged nodes stay watched.
 */

import type { TracedRequest } from '../workloads/wire/operations.ts';
import type { ReferenceTree } from './reference/tree.ts';

interface RestoredWatches {
  /** The events that the server must send, as `TYPE PATH`, in the order of the request. */
  readonly events: readonly string[];
  readonly data: readonly string[];
  readonly children: readonly string[];
}

/** The expected events of `setWatches` at this zxid. */
export function expectedRestoredWatches(
  tree: ReferenceTree,
  asked: TracedRequest,
  zxid: number,
): RestoredWatches {
  const { relative = 0, dataWatches = [], existWatches = [], childWatches = [] } = asked;
  const events: string[] = [];
  const data: string[] = [];
  const children: string[] = [];

  for (const path of dataWatches) {
    const node = tree.at(path, zxid);
    if (node === undefined) events.push(`deleted ${path}`);
    else if (node.stat.mzxid > relative) events.push(`changed ${path}`);
    else data.push(path);
  }

  for (const path of existWatches) {
    if (tree.at(path, zxid) === undefined) data.push(path);
    else events.push(`created ${path}`);
  }

  for (const path of childWatches) {
    const node = tree.at(path, zxid);
    if (node === undefined) events.push(`deleted ${path}`);
    else if (node.stat.pzxid > relative) events.push(`children ${path}`);
    else children.push(path);
  }
  return { events, data, children };
}
