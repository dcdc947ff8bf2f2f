/** A creation, link, removal or rename, with what is needed to undo it. */

import type { UndoneChange } from '../../../../core/result/result.ts';
import type { Inode } from './inode.ts';

/** A name in a directory. */
export interface Place {
  readonly directory: Inode;
  readonly name: string;
}

/** What a name has referred to before and after a change. */
export interface EntryChange {
  readonly place: Place;
  readonly before: Inode | undefined;
  readonly after: Inode | undefined;
}

export interface NameChange {
  readonly kind: Exclude<UndoneChange['kind'], 'truncation'>;
  readonly atUs: number;
  /** A rename has two: the old name, and then the new one. */
  readonly entries: readonly EntryChange[];
}

export function inodesOf({ entries }: Pick<NameChange, 'entries'>): Inode[] {
  return entries.flatMap(({ before, after }) => [before ?? [], after ?? []].flat());
}

/**
 * Returns the selected changes, and the earlier ones without which they make no sense. Any other change can then be
 * undone by itself, and the names still form a tree.
 *
 * A change needs the earlier ones of the same name: `rename b to c` cannot survive without `rename a to b`. The removal
 * of a directory needs the changes that emptied it. And directories move in order, or one could end up inside itself.
 */
export function withPrerequisites(
  changes: readonly NameChange[],
  isSelected: (change: NameChange) => boolean,
): Set<NameChange> {
  const kept = new Set<NameChange>();
  const keptNames = new Map<Inode, Set<string>>();
  const emptiedDirectories = new Set<Inode>();
  let hasMovedDirectory = false;

  for (const change of changes.toReversed()) {
    const { kind, entries } = change;
    const movesDirectory = kind === 'rename' && entries.some(({ after }) => after?.entries);
    const isNeeded = entries.some(
      ({ place }) =>
        keptNames.get(place.directory)?.has(place.name) || emptiedDirectories.has(place.directory),
    );
    if (!isSelected(change) && !isNeeded && !(movesDirectory && hasMovedDirectory)) continue;

    kept.add(change);
    hasMovedDirectory ||= movesDirectory;
    for (const { place, before } of entries) {
      keptNames.getOrInsertComputed(place.directory, () => new Set<string>()).add(place.name);
      if (before?.entries && !entries.some(({ after }) => after === before))
        emptiedDirectories.add(before);
    }
  }
  return kept;
}
