/** The methods of `NameNodeRpcServer` for clients and administrators. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import type { RpcImplementation } from '../../../hadoop-common/api.ts';
import type { ClientProtocol } from '../../protocols/client-protocol.ts';
import { serveAcls } from '../acls/acl-protocol.ts';
import { serveTokens } from '../security/token-protocol.ts';
import { serveSnapshots } from '../snapshots/snapshot-protocol.ts';
import { serveStoragePolicies } from '../storage-policies/storage-policy-protocol.ts';
import { serveXAttrs } from '../xattrs/xattr-protocol.ts';
import { createAdminHandlers } from './admin-protocol.ts';
import { mkdirs, remove, rename, setReplication, setTimes } from './directory-operations.ts';
import { serveErasureCoding } from './erasure-protocol.ts';
import { applyOwner } from './file-changes.ts';
import { append, create, truncate } from './file-operations.ts';
import { createWriteHandlers } from './file-writing.ts';
import { recoverLease } from './lease-recovery.ts';
import type { ClientMethods, ClientParams, Namesystem } from './namesystem.ts';
import { isPathTooLong, PATH_TOO_LONG_MESSAGE } from './path.ts';
import { checkAccess, checkNewOwner, checkOwner, checkSuperuser } from './permission-checker.ts';
import { initialQuota, QUOTA_RESET } from './quotas.ts';
import { createReadHandlers } from './reads.ts';
import { createRollingUpgradeHandlers } from './rolling-upgrade.ts';

export function serveClients(ns: Namesystem): RpcImplementation<ClientProtocol> {
  return {
    ...createLeaseHandlers(ns),
    ...createAttributeHandlers(ns),
    ...createNamespaceHandlers(ns),
    ...createWriteHandlers(ns),
    ...createReadHandlers(ns),
    ...createAdminHandlers(ns),
    ...createRollingUpgradeHandlers(ns),
    ...serveSnapshots(ns),
    ...serveTokens(ns),
    ...serveAcls(ns),
    ...serveXAttrs(ns),
    ...serveErasureCoding(ns),
    ...serveStoragePolicies(ns),
  };
}

/** The calls that take, renew and recover the lease of a file. */
function createLeaseHandlers(ns: Namesystem) {
  return {
    async create(params, call) {
      checkLength('create', params.src);
      return ns.mutateOnce(call, 'create', `Cannot create file${params.src}`, () =>
        create(ns, call, params),
      );
    },
    async append(params, call) {
      return ns.mutateOnce(call, 'append', `Cannot append to file${params.src}`, () =>
        append(ns, call, params),
      );
    },
    async renewLease({ clientName }) {
      ns.checkOperation('WRITE');
      await ns.locked(() => {
        ns.checkSafeMode(`Cannot renew lease for ${clientName}`);
        const lease = ns.leases.get(clientName);
        if (lease) ns.leases.renew(lease);
      });
      return null;
    },
    async recoverLease({ src, clientName }, call) {
      return ns.mutate('recoverLease', `Cannot recover the lease of ${src}`, () => {
        checkAccess(ns, call, src, { self: 'WRITE' });
        const claim = { src, holder: clientName, machine: call.address };
        return recoverLease(ns, 'RECOVER_LEASE', ns.dir.file(src), claim);
      });
    },
  } satisfies ClientMethods;
}

function createAttributeHandlers(ns: Namesystem) {
  return {
    async setReplication({ src, replication }, call) {
      return ns.mutate('setReplication', `Cannot set replication for ${src}`, () => {
        checkAccess(ns, call, src, { self: 'WRITE' });
        return setReplication(ns, src, replication);
      });
    },
    async setPermission({ src, permission }, call) {
      await ns.mutate('setPermission', `Cannot set permission for ${src}`, () => {
        checkOwner(ns, call, src);
        ns.dir.existing(src, `cannot find ${src}`).mode = permission;
        ns.logEdit({ op: 'OP_SET_PERMISSIONS', path: src, mode: permission });
      });
      return null;
    },
    async setOwner({ src, owner, group }, call) {
      await ns.mutate('setOwner', `Cannot set owner for ${src}`, () => {
        checkOwner(ns, call, src);
        checkNewOwner(ns, call, owner, group);
        const op = { op: 'OP_SET_OWNER', path: src, owner, group } as const;
        applyOwner(ns.dir.existing(src, `cannot find ${src}`), op);
        ns.logEdit(op);
      });
      return null;
    },
    async setTimes({ src, modificationTime, accessTime }, call) {
      await ns.mutate('setTimes', `Cannot set times ${src}`, () => {
        checkAccess(ns, call, src, { self: 'WRITE' });
        setTimes(ns, src, modificationTime, accessTime);
      });
      return null;
    },
    async setQuota(params, call) {
      await ns.mutate('setQuota', `Cannot set quota on ${params.src}`, () => {
        checkSuperuser(ns, call);
        setQuota(ns, params);
      });
      return null;
    },
  } satisfies ClientMethods;
}

function setQuota(ns: Namesystem, { src, names, space }: ClientParams<'setQuota'>): void {
  const directory = ns.dir.directory(src);
  const old = directory.quota;
  const quota = {
    names: names === QUOTA_RESET ? initialQuota(directory).names : (names ?? old.names),
    space: space ?? old.space,
  };
  if (quota.names === old.names && quota.space === old.space) return;

  directory.quota = quota;
  ns.logEdit({ op: 'OP_SET_QUOTA', path: src, ...quota });
}

function createNamespaceHandlers(ns: Namesystem) {
  return {
    async rename({ src, dst }, call) {
      checkLength('rename', dst);
      return ns.mutateOnce(call, 'rename', `Cannot rename ${src}`, () =>
        rename(ns, call, src, dst),
      );
    },
    async truncate(params, call) {
      return ns.mutateOnce(call, 'truncate', `Cannot truncate for ${params.src}`, () =>
        truncate(ns, call, params),
      );
    },
    async delete({ src, recursive }, call) {
      return ns.mutateOnce(call, 'delete', `Cannot delete ${src}`, () =>
        remove(ns, call, src, recursive),
      );
    },
    async mkdirs({ src, createParent, ...modes }, call) {
      checkLength('mkdirs', src);
      return ns.mutate('mkdirs', `Cannot create directory ${src}`, () =>
        mkdirs(ns, call, src, modes, createParent),
      );
    },
  } satisfies ClientMethods;
}

function checkLength(method: string, path: string): void {
  if (isPathTooLong(path)) throw ioError(`${method}: ${PATH_TOO_LONG_MESSAGE}`);
}
