/** Checksums of the user's values, by the service, object, host or file that has them. */

import { createHash } from 'node:crypto';
import { groupBy, unique } from '../../core/base/util/lists.ts';

type ByName = Readonly<Record<string, string>>;
export type Checksums = Readonly<Record<string, ByName>>;

export interface OwnedValue {
  readonly owner: string;
  readonly name: string;
  readonly value: string;
}

export function checksum(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8);
}

/** @param owners includes owners without values, so that losing the last value does not look like a removal */
export function checksumsOf(values: readonly OwnedValue[], owners: readonly string[]): Checksums {
  if (values.length === 0) return {};
  const byOwner = new Map<string, ByName>(owners.map((owner) => [owner, {}]));
  for (const group of groupBy(values, ({ owner, name }) => JSON.stringify([owner, name]))) {
    const { owner, name } = group[0]!;
    const texts = unique(group.map(({ value }) => value)).sort();
    byOwner.set(owner, { ...byOwner.get(owner), [name]: checksum(texts.join('\n')) });
  }
  return Object.fromEntries(byOwner);
}

export function listChangedNames(old: Checksums, next: Checksums): string[] {
  return unique([...changesOfOwners(old, next), ...changesOfOwners(next, old)]);
}

/** An owner that was added, removed or renamed is compared with the most similar one of the other side. */
function changesOfOwners(side: Checksums, other: Checksums): string[] {
  return Object.entries(side).flatMap(([owner, ownerChecksums]) => {
    // `{}` stands for no counterpart, in which case all of the owner's names count as changed.
    const peers = Object.hasOwn(other, owner) ? [other[owner]!] : [...Object.values(other), {}];
    const changes = peers.map((peer) => differingNames(ownerChecksums, peer));
    return changes.reduce((fewest, names) => (names.length < fewest.length ? names : fewest));
  });
}

function differingNames(a: ByName, b: ByName): string[] {
  return Object.keys({ ...a, ...b }).filter((name) => a[name] !== b[name]);
}
