/** `FSDirAclOp`: the ACL methods of `ClientProtocol`. */

import { isJava } from '../../../../core/stdlib/java/index.ts';
import { JavaException, type RpcCall } from '../../../hadoop-common/api.ts';
import { type AclEntry, fullAclEntries, toModeAndAcl } from '../../protocols/acl.ts';
import type { INode } from '../blocks/block-info.ts';
import { HDFS_EXCEPTION } from '../namesystem/exceptions.ts';
import { permissionsOf } from '../namesystem/inode.ts';
import type { ClientMethods, Namesystem } from '../namesystem/namesystem.ts';
import { checkAccess, checkOwner } from '../namesystem/permission-checker.ts';
import {
  invalidAcl,
  mergeAclEntries,
  removeAclEntries,
  replaceAclEntries,
} from './acl-transformation.ts';

type Change = (old: readonly AclEntry[]) => readonly AclEntry[];

export function serveAcls(ns: Namesystem) {
  const change = async (method: string, src: string, call: RpcCall, transform: Change) => {
    checkEnabled(ns);
    await ns.mutate(method, `Cannot change the ACL of ${src}`, () =>
      changeAcl(ns, call, src, transform),
    );
    return null;
  };

  return {
    async getAclStatus({ src }, call) {
      checkEnabled(ns);
      return ns.read(call, 'getAclStatus', () => {
        checkAccess(ns, call, src);
        return permissionsOf(ns.dir.existing(src, `cannot find ${src}`));
      });
    },
    modifyAclEntries: ({ src, entries }, call) =>
      change('modifyAclEntries', src, call, (old) => mergeAclEntries(old, entries)),
    removeAclEntries: ({ src, entries }, call) =>
      change('removeAclEntries', src, call, (old) => removeAclEntries(old, entries)),
    setAcl: ({ src, entries }, call) =>
      change('setAcl', src, call, (old) => replaceAclEntries(old, entries)),
    removeDefaultAcl: ({ src }, call) =>
      change('removeDefaultAcl', src, call, (old) => old.filter(({ isDefault }) => !isDefault)),
    removeAcl: ({ src }, call) => change('removeAcl', src, call, () => []),
  } satisfies ClientMethods;
}

function changeAcl(ns: Namesystem, call: RpcCall, src: string, transform: Change): void {
  const inode = ns.dir.existing(src, `Directory/File does not exist ${src}`);
  checkOwner(ns, call, src);

  const entries = withPath(src, () => {
    const changed = transform(fullAclEntries(inode));
    const hasDefaults = changed.some(({ isDefault }) => isDefault);
    if (hasDefaults && inode.kind !== 'directory') {
      throw invalidAcl(`only directories may have a default ACL. Path: ${src}`);
    }
    return changed;
  });

  setAcl(inode, entries);
  ns.logEdit({ op: 'OP_SET_ACL', path: src, entries });
}

/** @param entries an empty list removes the ACL and keeps only the permission bits */
export function setAcl(inode: INode, entries: readonly AclEntry[]): void {
  const base = fullAclEntries(inode).filter(
    ({ isDefault, type, name }) => !isDefault && type !== 'mask' && name === '',
  );
  Object.assign(inode, toModeAndAcl(entries.length > 0 ? entries : base, inode.mode));
}

/** Adds the path to the message of an `AclException`. */
function withPath<T>(src: string, body: () => T): T {
  try {
    return body();
  } catch (error) {
    if (!isJava(error, HDFS_EXCEPTION.acl)) throw error;
    throw new JavaException(HDFS_EXCEPTION.acl, `${error.message} Path: ${src}`);
  }
}

function checkEnabled(ns: Namesystem): void {
  if (ns.settings.aclsEnabled) return;
  const advice =
    'Support for ACLs has been disabled by setting dfs.namenode.acls.enabled to false.';
  throw new JavaException(HDFS_EXCEPTION.acl, `The ACL operation has been rejected.  ${advice}`);
}
