/** `FSDirAttrOp.setStoragePolicy` and related methods of `ClientProtocol`. */

import { hadoopIllegalArgument } from '../../../../core/stdlib/java/index.ts';
import { JavaException, type RpcCall } from '../../../hadoop-common/api.ts';
import {
  describeStoragePolicy,
  policyById,
  STORAGE_POLICIES,
  type StoragePolicy,
} from '../../protocols/storage-policy.ts';
import type { INode } from '../blocks/block-info.ts';
import { HDFS_EXCEPTION } from '../namesystem/exceptions.ts';
import { storagePolicyOf } from '../namesystem/inode.ts';
import type { ClientMethods, Namesystem } from '../namesystem/namesystem.ts';
import { checkAccess } from '../namesystem/permission-checker.ts';

const LAZY_PERSIST = 15;

export function serveStoragePolicies(ns: Namesystem) {
  const change = async (verb: 'set' | 'unset', src: string, call: RpcCall, policy: number) => {
    await ns.mutate(`${verb}StoragePolicy`, `Cannot ${verb} storage policy for ${src}`, () => {
      checkAccess(ns, call, src, { self: 'WRITE' });
      const inode = ns.dir.existing(src);
      if (inode.kind === 'file' && policy !== 0) checkChangeable(inode, policyById(policy)!);
      setStoragePolicy(inode, policy);
      ns.logEdit({ op: 'OP_SET_STORAGE_POLICY', path: src, policy });
    });
    return null;
  };

  return {
    async getStoragePolicies() {
      ns.checkOperation('READ');
      return STORAGE_POLICIES;
    },
    async getStoragePolicy({ src }, call) {
      return ns.read(call, 'getStoragePolicy', () => {
        checkAccess(ns, call, src, { self: 'READ' });
        return storagePolicyOf(ns.dir.existing(src));
      });
    },
    async setStoragePolicy({ src, policy: name }, call) {
      const policy = STORAGE_POLICIES.find((candidate) => candidate.name === name.toUpperCase());
      if (policy) return change('set', src, call, policy.id);
      throw hadoopIllegalArgument(`Cannot find a block policy with the name ${name}`);
    },
    unsetStoragePolicy: ({ src }, call) => change('unset', src, call, 0),
    async satisfyStoragePolicy() {
      ns.checkOperation('WRITE');
      const why =
        'Cannot request to satisfy storage policy when storage policy satisfier feature has been disabled by admin.';
      const hint = 'Seek for an admin help to enable it or use Mover tool.';
      throw new JavaException(HDFS_EXCEPTION.unsupportedAction, `${why} ${hint}`);
    },
  } satisfies ClientMethods;
}

/** @param policy 0 for none */
export function setStoragePolicy(inode: INode, policy: number): void {
  inode.storagePolicy = policy === 0 ? undefined : policy;
}

/** `LAZY_PERSIST` takes effect only while a file is first written. @throws HadoopIllegalArgumentException */
function checkChangeable(inode: INode, policy: StoragePolicy): void {
  if (policy.id === LAZY_PERSIST) {
    throw hadoopIllegalArgument(
      `Policy ${describeStoragePolicy(policy)} cannot be set after file creation.`,
    );
  }
  if (inode.storagePolicy !== LAZY_PERSIST) return;
  throw hadoopIllegalArgument(
    'Existing policy LAZY_PERSIST cannot be changed after file creation.',
  );
}
