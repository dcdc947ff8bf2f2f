/**
 * A public surface is a graph of parts, such as modules, types, commands and XML elements. A part has no name of its
 * own. It is known only by the labels that lead to it, so moving or renaming internal code changes nothing.
 */

import { getOrCreate } from '../../../core/base/util/maps.ts';

export interface Part {
  /** By label. This is a function because types can contain themselves. */
  members(): ReadonlyMap<string, Part>;
  /** Whether the part accepts something that it does not list, as `string` accepts `"leads"`. */
  covers?(label: string): boolean;
  /** Whether a property or a parameter can be left out. */
  isOptional?(label: string): boolean;
  /** Whether only Quorate creates such objects. This is not recorded. */
  isHandle?(): boolean;
}

export type Member = readonly [label: string, part: Part];

export function partOf(members: Iterable<Member>): Part {
  const byLabel = new Map(members);
  return { members: () => byLabel };
}

export const LEAF: Part = partOf([]);

export function leaves(labels: readonly string[]): Member[] {
  return labels.map((label) => [label, LEAF]);
}

export function pathTo(parentPath: string, label: string): string {
  return parentPath === '' ? label : `${parentPath} ${label}`;
}

/** The paths that `released` has and `current` lacks. A loss that many paths lead to is listed once, by the shortest. */
export function lostPaths(released: Part, current: Part): string[] {
  const lost: string[] = [];
  const compared = new Map<Part, Set<Part>>();
  const queue = [{ path: '', before: released, now: current }];
  for (const { path, before, now } of queue) {
    const partners = getOrCreate(compared, before, () => new Set<Part>());
    if (partners.has(now)) continue;
    partners.add(now);
    for (const [label, member] of before.members()) {
      const kept = now.members().get(label);
      if (kept) queue.push({ path: pathTo(path, label), before: member, now: kept });
      else if (!now.covers?.(label)) lost.push(pathTo(path, label));
    }
  }
  return lost;
}
