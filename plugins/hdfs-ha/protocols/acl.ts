/** `AclEntry`: what users and groups may do, besides the permission bits of a file. */

import { illegalArgument } from '../../../core/stdlib/java/index.ts';

export const ACL_TYPES = ['user', 'group', 'mask', 'other'] as const;

export interface AclEntry {
  /** A default entry is inherited by new files and subdirectories. */
  readonly isDefault: boolean;
  readonly type: (typeof ACL_TYPES)[number];
  /** Empty for the owner and the group of the file. */
  readonly name: string;
  /** The sum of 4 (read), 2 (write) and 1 (execute). */
  readonly permission: number;
}

/** An ACL as it is stored: the permission bits, and the entries that do not fit into them. */
export interface ModeAndAcl {
  readonly mode: number;
  readonly acl?: readonly AclEntry[] | undefined;
}

const entry = (type: AclEntry['type'], permission: number, name = ''): AclEntry => ({
  isDefault: false,
  type,
  name,
  permission: permission & 7,
});

export const accessEntries = (acl: readonly AclEntry[]) =>
  acl.filter(({ isDefault }) => !isDefault);
export const defaultEntries = (acl: readonly AclEntry[]) =>
  acl.filter(({ isDefault }) => isDefault);

/** Returns all entries. If there are named entries, the group's bits are the mask. */
export function fullAclEntries({ mode, acl = [] }: ModeAndAcl): AclEntry[] {
  const more = accessEntries(acl);
  const group = more.length > 0 ? [...more, entry('mask', mode >> 3)] : [entry('group', mode >> 3)];
  return [entry('user', mode >> 6), ...group, entry('other', mode), ...defaultEntries(acl)];
}

/** The inverse of {@link fullAclEntries}. @param mode supplies the sticky bit */
export function toModeAndAcl(entries: readonly AclEntry[], mode: number): ModeAndAcl {
  const access = accessEntries(entries);
  const bitsOf = (type: AclEntry['type']) =>
    access.find((aclEntry) => aclEntry.type === type && aclEntry.name === '')?.permission;
  const bits = [bitsOf('user'), bitsOf('mask') ?? bitsOf('group'), bitsOf('other')];
  const isShort = access.length === 3;
  const acl = entries.filter(({ isDefault, type, name }) => {
    const isInBits = type === 'mask' || type === 'other' || (type === 'user' && name === '');
    return isDefault || !(isShort || isInBits);
  });

  return {
    mode: bits.reduce<number>((sum, bit = 0) => sum * 8 + bit, 0) | (mode & 0o1000),
    acl: acl.length > 0 ? acl.sort(compareAclEntries) : undefined,
  };
}

export function isSameEntry(a: AclEntry, b: AclEntry): boolean {
  return a.isDefault === b.isDefault && a.type === b.type && a.name === b.name;
}

export function compareAclEntries(a: AclEntry, b: AclEntry): number {
  return (
    Number(a.isDefault) - Number(b.isDefault) ||
    ACL_TYPES.indexOf(a.type) - ACL_TYPES.indexOf(b.type) ||
    (a.name < b.name ? -1 : Number(a.name > b.name))
  );
}

export const formatRwx = (permission: number): string =>
  [...'rwx'].map((letter, at) => (permission & (4 >> at) ? letter : '-')).join('');

/** `default:user:ann:rwx` */
export function formatAclEntry({ isDefault, type, name, permission }: AclEntry): string {
  return `${isDefault ? 'default:' : ''}${type}:${name}:${formatRwx(permission)}`;
}

/**
 * `user:ann:rwx,default:group::r-x`
 * @param hasPermissions false for entries that will be removed
 * @throws IllegalArgumentException
 */
export function parseAclSpec(spec: string, hasPermissions = true): AclEntry[] {
  const parts = spec.split(',').map((part) => part.trim());
  return parts.filter((part) => part !== '').map((part) => parseEntry(part, hasPermissions));
}

function parseEntry(text: string, hasPermissions: boolean): AclEntry {
  const fields = text.replace(/:+$/, '').split(':');
  const isDefault = fields[0] === 'default';
  if (isDefault) fields.shift();

  const [word, name = '', action] = fields;
  if (!word) throw illegalArgument(`Invalid <aclSpec> : ${text}`);

  const type = ACL_TYPES.find((aclType) => aclType === word.toLowerCase());
  if (!type) throw illegalArgument(`Invalid type of acl in <aclSpec> :${text}`);
  if (fields.length !== (hasPermissions ? 3 : Math.min(fields.length, 2))) {
    throw illegalArgument(`Invalid <aclSpec> : ${text}`);
  }
  if (!hasPermissions) return { isDefault, type, name, permission: 0 };

  const permission = [0, 1, 2, 3, 4, 5, 6, 7].find((bits) => formatRwx(bits) === action);
  if (permission === undefined) throw illegalArgument(`Invalid permission in <aclSpec> : ${text}`);
  return { isDefault, type, name, permission };
}
