/** The methods of `NameNodeRpcServer` for clients and administrators. */

import { ioError } from '../../../../core/java/index.ts';
import type { Served } from '../../../hadoop-common/api.ts';
import { blockName } from '../../protocols/block-names.ts';
import type { ClientProtocol } from '../../protocols/client-protocol.ts';
import { serveAcls } from '../acls/acl-protocol.ts';
import { serveTokens } from '../security/token-protocol.ts';
import { serveSnapshots } from '../snapshots/snapshot-protocol.ts';
import { serveStoragePolicies } from '../storage-policies/storage-policy-protocol.ts';
import { serveXAttrs } from '../xattrs/xattr-protocol.ts';
import { serveAdministrators } from './admin-protocol.ts';
import {
  mkdirs,
  remove,
  rename,
  setQuota,
  setReplication,
  setTimes,
} from './directory-operations.ts';
import { serveErasureCoding } from './erasure-protocol.ts';
import { applyOwner } from './file-changes.ts';
import { append, create, truncate } from './file-operations.ts';
import {
  abandonBlock,
  addBlock,
  additionalDatanode,
  bumpStamp,
  complete,
  fsync,
  updatePipeline,
} from './file-writing.ts';
import { recoverLease } from './lease-recovery.ts';
import type { Namesystem } from './namesystem.ts';
import { TOO_LONG, tooLong } from './path.ts';
import { checkAccess, checkNewOwner, checkOwner, checkSuperuser } from './permission-checker.ts';
import { serveReaders } from './reads.ts';

export function serveClients(ns: Namesystem): Served<ClientProtocol> {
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
    async addBlock(params, call) {
      return ns.mutate('addBlock', `Cannot add block to ${params.src}`, () =>
        addBlock(ns, call, params),
      );
    },
    async abandonBlock(params) {
      const refusal = `Cannot abandon block ${blockName(params.block)} for file${params.src}`;
      await ns.mutate('abandonBlock', refusal, () => abandonBlock(ns, params));
      return null;
    },
    async getAdditionalDatanode(params) {
      const refusal = `Cannot add datanode; src=${params.src}, blk=${blockName(params.block)}`;
      return ns.mutate('getAdditionalDatanode', refusal, () => additionalDatanode(ns, params));
    },
    async complete(params) {
      return ns.mutate('complete', `Cannot complete file ${params.src}`, () =>
        complete(ns, params),
      );
    },
    async fsync(params) {
      await ns.mutate('fsync', `Cannot fsync file ${params.src}`, () => fsync(ns, params));
      return null;
    },
    async updateBlockForPipeline(params) {
      const refusal = `Cannot get a new generation stamp and an access token for block ${blockName(params.block)}`;
      return ns.mutate('updateBlockForPipeline', refusal, () => bumpStamp(ns, params));
    },
    async updatePipeline(params, call) {
      await ns.mutateOnce(call, 'updatePipeline', 'Pipeline not updated', () =>
        updatePipeline(ns, call, params),
      );
      return null;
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
    async setQuota({ src, names, space }, call) {
      await ns.mutate('setQuota', `Cannot set quota on ${src}`, () => {
        checkSuperuser(ns, call);
        setQuota(ns, src, { names, space });
      });
      return null;
    },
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
    ...serveReaders(ns),
    ...serveAdministrators(ns),
    ...serveSnapshots(ns),
    ...serveTokens(ns),
    ...serveAcls(ns),
    ...serveXAttrs(ns),
    ...serveErasureCoding(ns),
    ...serveStoragePolicies(ns),
  };
}

function checkLength(method: string, path: string): void {
  if (tooLong(path)) throw ioError(`${method}: ${TOO_LONG}`);
}
