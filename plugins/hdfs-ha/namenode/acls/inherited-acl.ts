/** The ACL that a new file or directory inherits from the default ACL of its parent. */

import { type AclEntry, type ModeAndAcl, toModeAndAcl } from '../../protocols/acl.ts';
import type { INode } from '../blocks/block-info.ts';

/** @param mode the requested mode, which limits the entries for owner, mask and others */
export function inheritedAcl(
  defaults: readonly AclEntry[],
  mode: number,
  kind: INode['kind'],
): ModeAndAcl {
  const hasMask = defaults.some(({ type }) => type === 'mask');

  const limitFor = ({ type, name }: AclEntry): number => {
    if (name !== '') return 7;
    if (type === 'user') return mode >> 6;
    if (type === 'other') return mode;
    return type === 'mask' || !hasMask ? mode >> 3 : 7;
  };

  const access = defaults.map((entry) => ({
    ...entry,
    isDefault: false,
    permission: entry.permission & limitFor(entry),
  }));
  return toModeAndAcl(kind === 'directory' ? [...access, ...defaults] : access, mode);
}
