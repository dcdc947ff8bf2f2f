/** `AclTransformation`: applies a change to an ACL, and validates the result. */

import { JavaException } from '../../../hadoop-common/api.ts';
import {
  type AclEntry,
  accessEntries,
  compareAclEntries,
  defaultEntries,
  formatAclEntry,
  isSameEntry,
} from '../../protocols/acl.ts';
import { HDFS_EXCEPTION } from '../namesystem/exceptions.ts';

type Acl = readonly AclEntry[];

const MAX_ENTRIES = 32;

export function mergeAclEntries(old: Acl, spec: Acl): Acl {
  return completeAcl([...without(old, spec), ...spec], spec);
}

export function removeAclEntries(old: Acl, spec: Acl): Acl {
  const removed = spec.filter((entry) => old.some((had) => isSameEntry(had, entry)));
  return completeAcl(without(old, spec), removed);
}

/** Replaces the access ACL, the default ACL or both, depending on the entries in `spec`. */
export function replaceAclEntries(old: Acl, spec: Acl): Acl {
  const others = old.filter((had) => spec.every(({ isDefault }) => isDefault !== had.isDefault));
  return completeAcl([...spec, ...others], spec);
}

function without(acl: Acl, spec: Acl): Acl {
  return acl.filter((had) => !spec.some((entry) => isSameEntry(had, entry)));
}

/** Adds masks and missing default entries, then sorts and validates. @param given the user's entries */
function completeAcl(entries: Acl, given: Acl): Acl {
  const access = accessEntries(entries);
  const all = [
    ...withMask(access, accessEntries(given)),
    ...withMask(withBase(defaultEntries(entries), access), defaultEntries(given)),
  ];
  return checked(all.sort(compareAclEntries));
}

/** Completes a default ACL by copying missing owner, group and other entries from the access ACL. */
function withBase(defaults: Acl, access: Acl): Acl {
  if (defaults.every(isMask)) return [];
  const base = access.filter(({ type, name }) => name === '' && type !== 'mask');
  const copies = base.map((entry) => ({ ...entry, isDefault: true }));
  return [...defaults, ...without(copies, defaults)];
}

/** Computes the mask, unless the user set it, as the union of the permissions of groups and named users. */
function withMask(entries: Acl, given: Acl): Acl {
  const mask = entries.find(isMask);
  const isNeeded = entries.some(({ name }) => name !== '');
  const isMaskGiven = given.some(isMask);
  if (!mask && isNeeded && isMaskGiven) throw invalidAcl('mask is required and cannot be deleted.');
  const isKept = mask ? given.length === 0 || isMaskGiven : !isNeeded;
  if (isKept) return entries;
  const rest = entries.filter((entry) => !isMask(entry));
  const permission = rest
    .filter(({ type, name }) => type === 'group' || name !== '')
    .reduce((union, entry) => union | entry.permission, 0);
  return [...rest, { isDefault: rest[0]!.isDefault, type: 'mask', name: '', permission }];
}

function isMask({ type }: AclEntry): boolean {
  return type === 'mask';
}

function checked(sorted: Acl): Acl {
  for (const [at, entry] of sorted.entries()) {
    if (at > 0 && isSameEntry(entry, sorted[at - 1]!)) {
      throw invalidAcl('multiple entries with same scope, type and name.');
    }
    if (entry.name !== '' && (entry.type === 'mask' || entry.type === 'other')) {
      throw invalidAcl(`this entry type must not have a name: ${formatAclEntry(entry)}.`);
    }
  }

  for (const isDefault of [false, true]) {
    const scope = sorted.filter((entry) => entry.isDefault === isDefault);
    const kind = isDefault ? 'default' : 'access';
    if (scope.length > MAX_ENTRIES) {
      const text = `ACL has ${scope.length} ${kind} entries, which exceeds maximum of ${MAX_ENTRIES}.`;
      throw invalidAcl(text);
    }
    const base = scope.filter(({ type, name }) => name === '' && type !== 'mask');
    if (base.length < 3 && !(isDefault && scope.length === 0)) {
      throw invalidAcl('the user, group and other entries are required.');
    }
  }

  return sorted;
}

export function invalidAcl(why: string): JavaException {
  return new JavaException(HDFS_EXCEPTION.acl, `Invalid ACL: ${why}`);
}
