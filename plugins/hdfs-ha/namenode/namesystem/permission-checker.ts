/** `FSPermissionChecker`: whether the user of a call may do something with a path. */

import { JAVA, JavaException, type RpcCall } from '../../../hadoop-common/api.ts';
import { permissionText } from '../../commands/fs/format.ts';
import { accessEntries } from '../../protocols/acl.ts';
import type { INode } from '../blocks/block-info.ts';
import { checkNotSnapshot } from '../snapshots/snapshot-changes.ts';
import { HDFS_EXCEPTION } from './exceptions.ts';
import { childOf, pathOf, walk } from './inode.ts';
import type { Namesystem } from './namesystem.ts';
import { componentsOf } from './path.ts';

const BITS = {
  NONE: 0,
  EXECUTE: 1,
  WRITE: 2,
  WRITE_EXECUTE: 3,
  READ: 4,
  READ_EXECUTE: 5,
  READ_WRITE: 6,
  ALL: 7,
} as const;
export type FsAction = keyof typeof BITS;

export const STICKY = 0o1000;

/** The permissions that an operation needs, besides search permission on all ancestors of the path. */
export interface RequiredAccess {
  /** Required on the nearest existing ancestor. */
  readonly ancestor?: FsAction;
  readonly parent?: FsAction;
  readonly self?: FsAction;
  /** Required on the path and on all directories below it. */
  readonly below?: FsAction;
  /** Whether empty directories are exempt from `below`. */
  readonly exceptEmpty?: boolean;
}

type Caller = Pick<RpcCall, 'user'>;

export function isSuperuser(ns: Namesystem, { user }: Caller): boolean {
  if (!ns.settings.permissionsEnabled || user === ns.superuser) return true;
  return ns.context.groupsOf(user).includes(ns.settings.superGroup);
}

/** @throws AccessControlException */
export function checkSuperuser(ns: Namesystem, caller: Caller): void {
  if (isSuperuser(ns, caller)) return;
  denyAccess(`Access denied for user ${caller.user}. Superuser privilege is required`);
}

/** @throws AccessControlException, ParentNotDirectoryException */
export function checkAccess(
  ns: Namesystem,
  caller: Caller,
  path: string,
  demands: RequiredAccess = {},
): void {
  const { ancestor, parent, self } = demands;
  if (ancestor === 'WRITE' || parent === 'WRITE' || self === 'WRITE') checkNotSnapshot(ns, path);
  checkPermissions(ns, caller, path, demands);
}

/** Checks permission bits for a caller that only asks, so the path may be in a snapshot. */
export function checkMode(ns: Namesystem, caller: Caller, path: string, mode: number): void {
  const actions = Object.keys(BITS) as FsAction[];
  checkPermissions(ns, caller, path, { self: actions.find((action) => BITS[action] === mode) });
}

function checkPermissions(
  ns: Namesystem,
  caller: Caller,
  path: string,
  demands: RequiredAccess,
): void {
  if (isSuperuser(ns, caller)) return;

  const { above, inode } = resolve(ns, path);
  const demand = (access: FsAction | undefined, target: INode | undefined) => {
    if (access && target && !isAllowed(ns, caller.user, access, target)) {
      denyAccess(
        `Permission denied: user=${caller.user}, access=${access}, inode=${described(target)}`,
      );
    }
  };

  for (const directory of above) {
    if (directory.kind === 'file') {
      throw new JavaException(
        HDFS_EXCEPTION.parentNotDirectory,
        `${pathOf(directory)} (is not a directory)`,
      );
    }
    demand('EXECUTE', directory);
  }

  if (demands.parent && inode) checkSticky(caller, inode);
  demand(demands.ancestor, above.at(-1));
  if (inode) demand(demands.parent, above.at(-1));
  demand(demands.self, inode);
  if (!demands.below || !inode) return;

  for (const descendant of walk(inode)) {
    const isDemanded =
      descendant.kind === 'directory' && !(demands.exceptEmpty && descendant.children.size === 0);
    if (isDemanded) demand(demands.below, descendant);
  }
}

/** @throws AccessControlException */
export function checkOwner(ns: Namesystem, caller: Caller, path: string): void {
  checkNotSnapshot(ns, path);
  if (isSuperuser(ns, caller)) return;
  checkAccess(ns, caller, path);
  const inode = ns.dir.lookup(path);
  if (!inode || inode.owner === caller.user) return;
  denyAccess(`Permission denied. user=${caller.user} is not the owner of inode=${path}`);
}

/** Only a superuser may change the owner, or set a group to which the caller does not belong. @throws AccessControlException */
export function checkNewOwner(
  ns: Namesystem,
  caller: Caller,
  owner: string | null,
  group: string | null,
): void {
  const { user } = caller;
  if (isSuperuser(ns, caller)) return;

  if (owner !== null && owner !== user) {
    denyAccess(`User ${user} is not a super user (non-super user cannot change owner).`);
  }
  if (group !== null && !ns.context.groupsOf(user).includes(group)) {
    denyAccess(`User ${user} does not belong to ${group}`);
  }
}

/** Returns the existing ancestors of a path, from the root down, and its inode if it exists. */
function resolve(
  ns: Namesystem,
  path: string,
): { readonly above: readonly INode[]; readonly inode: INode | undefined } {
  const names = componentsOf(path);
  const found: INode[] = [ns.dir.root];
  for (const name of names) {
    const at = found.at(-1)!;
    const child = at.kind === 'directory' ? childOf(at, name) : undefined;
    if (!child) return { above: found, inode: undefined };
    found.push(child);
  }
  return { above: found.slice(0, -1), inode: found.at(-1) };
}

/** Checks access by the first entry that matches the user: owner, named user, groups, others. */
function isAllowed(ns: Namesystem, user: string, access: FsAction, inode: INode): boolean {
  const { owner, group, mode, acl = [] } = inode;
  const allows = (rights: number) => (rights & BITS[access]) === BITS[access];
  if (owner === user) return allows(mode >> 6);
  const more = accessEntries(acl);
  const named = more.find(({ type, name }) => type === 'user' && name === user);
  // If there are named entries, the group's bits are the mask.
  if (named) return allows(named.permission & (mode >> 3));
  const groups = ns.context.groupsOf(user);
  if (more.length === 0) return allows(groups.includes(group) ? mode >> 3 : mode);
  const own = more.filter(({ type, name }) => type === 'group' && groups.includes(name || group));
  if (own.length === 0) return allows(mode);
  return own.some(({ permission }) => allows(permission & (mode >> 3)));
}

/** Enforces the sticky bit: in a directory such as `/tmp`, users may remove only their own files. */
function checkSticky({ user }: Caller, inode: INode): void {
  const { parent } = inode;
  if (!parent || (parent.mode & STICKY) === 0) return;
  if (parent.owner === user || inode.owner === user) return;
  denyAccess(
    `Permission denied by sticky bit: user=${user}, path=${described(inode)}, parent=${described(parent)}`,
  );
}

/** `"/private":root:supergroup:drwx------` */
function described(inode: INode): string {
  const { owner, group, mode, kind } = inode;
  const type = kind === 'directory' ? 'd' : '-';
  return `"${pathOf(inode)}":${owner}:${group}:${type}${permissionText(mode)}`;
}

export function denyAccess(message: string): never {
  throw new JavaException(JAVA.accessControl, message);
}
