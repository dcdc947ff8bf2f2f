/**
 * Checks the deletions that a leader makes by itself: of empty containers that once had children, and of
 * expired TTL nodes. The leader picks candidates from its applied tree, and rechecks only their children
 * before it deletes them.
 */

import type { PreparedTransaction } from './draft.ts';
import type { Node, ReferenceTree } from './tree.ts';

/** Maximum time on the leaders' clocks between a check of the tree and the last deletion that it causes. */
const MAX_MS_SINCE_CHECK = 1_000;

/** @returns what is wrong with a deletion that no client requested, or undefined */
export function checkAutomaticDeletion(
  tree: ReferenceTree,
  path: string,
  { time, applied }: PreparedTransaction,
): string | undefined {
  const node = tree.now(path);
  if (node === undefined) return `deletes ${path}, which is not there`;
  if (node.names.length > 0) return `deletes ${path}, which has children`;
  if (node.stat.owner !== '0') return `deletes ${path}, which belongs to a session`;

  const ttlMs = typeof node.life === 'number' ? node.life : 0;
  const checkedMs = time - Math.max(ttlMs, MAX_MS_SINCE_CHECK);
  if (tree.since(path, checkedMs, applied).some((state) => isExpired(state, time)))
    return undefined;
  return `deletes ${path}, whose time has not come`;
}

function isExpired(node: Node | undefined, time: number): boolean {
  if (node === undefined || node.names.length > 0) return false;
  if (node.life === 'container') return node.createdChildren > 0;
  return node.life !== undefined && time - node.stat.mtime > node.life;
}
