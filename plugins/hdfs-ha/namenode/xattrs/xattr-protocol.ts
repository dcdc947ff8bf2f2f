/** `FSDirXAttrOp`: the methods of `ClientProtocol` for extended attributes. */

import { hadoopIllegalArgument, ioError } from '../../../../core/stdlib/java/index.ts';
import type { RpcCall } from '../../../hadoop-common/api.ts';
import type { XAttr, XAttrSetFlag } from '../../protocols/xattr.ts';
import type { INode } from '../blocks/block-info.ts';
import { rpcIds } from '../namesystem/directory-operations.ts';
import type { ClientMethods, Namesystem } from '../namesystem/namesystem.ts';
import {
  checkAccess,
  checkOwner,
  denyAccess,
  isSuperuser,
  STICKY,
} from '../namesystem/permission-checker.ts';

const UNREADABLE = 'security.hdfs.unreadable.by.superuser';

export function serveXAttrs(ns: Namesystem) {
  return {
    async setXAttr({ src, xattr, flags }, call) {
      checkEnabled(ns);
      checkSize(ns, xattr);

      return change(ns, call, 'setXAttr', src, () => {
        checkName(ns, call, xattr);
        const inode = changeable(ns, call, src, xattr);
        inode.xattrs = withXAttr(ns, inode, xattr, flags);
        ns.logEdit({ op: 'OP_SET_XATTR', path: src, xattrs: [xattr], ...rpcIds(call) });
      });
    },
    async removeXAttr({ src, name }, call) {
      checkEnabled(ns);
      return change(ns, call, 'removeXAttr', src, () => {
        const xattr = { name, value: '' };
        checkName(ns, call, xattr);

        const inode = changeable(ns, call, src, xattr);
        if (name === UNREADABLE && inode.xattrs)
          denyAccess(`The xattr '${name}' can not be deleted.`);

        if (!inode.xattrs?.some((candidate) => candidate.name === name)) {
          throw ioError('No matching attributes found for remove operation');
        }

        inode.xattrs = withoutXAttr(inode, name);
        ns.logEdit({ op: 'OP_REMOVE_XATTR', path: src, xattrs: [xattr], ...rpcIds(call) });
      });
    },
    async getXAttrs({ src, names }, call) {
      checkEnabled(ns);
      return ns.read(call, 'getXAttrs', () => {
        for (const name of names) checkName(ns, call, { name, value: '' });
        checkAccess(ns, call, src, { self: 'READ' });
        const visible = visibleXAttrs(ns, call, existing(ns, src));
        if (names.length === 0) return visible;

        return names.map((name) => {
          const found = visible.find((xattr) => xattr.name === name);
          if (found) return found;
          throw ioError('At least one of the attributes provided was not found.');
        });
      });
    },
    async listXAttrs({ src }, call) {
      checkEnabled(ns);
      return ns.read(call, 'listXAttrs', () => {
        checkAccess(ns, call, src);
        return visibleXAttrs(ns, call, existing(ns, src)).map(({ name }) => name);
      });
    },
  } satisfies ClientMethods;
}

/** @throws AccessControlException if the caller is a superuser and the file is marked unreadable by superusers */
export function checkReadable(ns: Namesystem, call: RpcCall, { xattrs = [] }: INode): void {
  if (!xattrs.some(({ name }) => name === UNREADABLE) || !isSuperuser(ns, call)) return;
  const why = 'since the superuser is not allowed to perform this operation.';
  denyAccess(`Access is denied for ${call.user} ${why}`);
}

/** Returns the inode's attributes with `xattrs` in front, replacing any of the same name. */
export function withXAttrs(inode: INode, xattrs: readonly XAttr[]): readonly XAttr[] {
  const names = new Set(xattrs.map(({ name }) => name));
  return [...xattrs, ...(inode.xattrs ?? []).filter(({ name }) => !names.has(name))];
}

export function withoutXAttr(inode: INode, name: string): readonly XAttr[] | undefined {
  const left = inode.xattrs?.filter((xattr) => xattr.name !== name) ?? [];
  return left.length > 0 ? left : undefined;
}

async function change(
  ns: Namesystem,
  call: RpcCall,
  method: string,
  src: string,
  body: () => void,
): Promise<null> {
  const verb = method === 'setXAttr' ? 'set XAttr on' : 'remove XAttr entry on';
  return ns.mutateOnce(call, method, `Cannot ${verb} ${src}`, () => {
    body();
    return null;
  });
}

/** Returns the inode's extended attributes after setting the given attribute. @throws IOException */
function withXAttr(
  ns: Namesystem,
  inode: INode,
  xattr: XAttr,
  flags: readonly XAttrSetFlag[],
): readonly XAttr[] {
  const { name } = xattr;
  const exists = inode.xattrs?.some((candidate) => candidate.name === name) ?? false;
  if (!flags.includes(exists ? 'REPLACE' : 'CREATE')) {
    const short = name.slice(name.indexOf('.') + 1);
    const why = exists
      ? 'already exists. The REPLACE flag must be specified.'
      : 'does not exist. The CREATE flag must be specified.';
    throw ioError(`XAttr: ${short} ${why}`);
  }
  if (name === UNREADABLE && inode.kind === 'directory') {
    throw ioError(`Can only set '${name}' on a file.`);
  }

  const after = withXAttrs(inode, [xattr]);
  const { maxXAttrs } = ns.settings;
  if (after.filter((candidate) => /^(user|trusted)\./.test(candidate.name)).length > maxXAttrs) {
    throw ioError(`Cannot add additional XAttr to inode, would exceed limit of ${maxXAttrs}`);
  }
  return after;
}

/** Returns the inode if the caller may change this attribute. @throws AccessControlException, FileNotFoundException */
function changeable(ns: Namesystem, call: RpcCall, src: string, { name }: XAttr): INode {
  const inode = ns.dir.lookup(src);
  const isSticky = inode?.kind === 'directory' && (inode.mode & STICKY) !== 0;
  if (name.startsWith('user.') && isSticky) checkOwner(ns, call, src);
  else checkAccess(ns, call, src, name.startsWith('user.') ? { self: 'WRITE' } : {});
  return existing(ns, src);
}

/** @throws AccessControlException for an attribute in a namespace that the caller may not use */
function checkName(ns: Namesystem, call: RpcCall, { name, value }: XAttr): void {
  if (!isVisible(ns, call, name)) denyAccess(`User doesn't have permission for xattr: ${name}`);
  if (name === UNREADABLE && value !== '') {
    denyAccess(`Attempt to set a value for '${name}'. Values are not allowed for this xattr.`);
  }
}

function isVisible(ns: Namesystem, call: RpcCall, name: string): boolean {
  if (name.startsWith('user.') || name === UNREADABLE) return true;
  return name.startsWith('trusted.') && isSuperuser(ns, call);
}

function visibleXAttrs(ns: Namesystem, call: RpcCall, { xattrs = [] }: INode) {
  return xattrs.filter(({ name }) => isVisible(ns, call, name));
}

function existing(ns: Namesystem, src: string): INode {
  return ns.dir.existing(src, `cannot find ${src}`);
}

function checkSize(ns: Namesystem, { name, value }: XAttr): void {
  const { maxXAttrBytes } = ns.settings;
  const short = name.slice(name.indexOf('.') + 1);
  const bytes = new TextEncoder().encode(short).length + value.length / 2;
  if (bytes <= maxXAttrBytes) return;
  const text = `The XAttr is too big. The maximum combined size of the name and value is ${maxXAttrBytes}, but the total size is ${bytes}`;
  throw hadoopIllegalArgument(text);
}

function checkEnabled(ns: Namesystem): void {
  if (ns.settings.xattrsEnabled) return;
  const why =
    'Support for XAttrs has been disabled by setting dfs.namenode.xattrs.enabled to false.';
  throw ioError(`The XAttr operation has been rejected.  ${why}`);
}
