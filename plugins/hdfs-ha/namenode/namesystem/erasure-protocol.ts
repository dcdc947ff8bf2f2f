/** `FSDirErasureCodingOp`: the erasure coding methods of `ClientProtocol`. */

import { hadoopIllegalArgument, ioError } from '../../../../core/stdlib/java/index.ts';
import { JavaException, type RpcCall } from '../../../hadoop-common/api.ts';
import {
  DEFAULT_EC_POLICY,
  ERASURE_CODING_POLICIES,
  type ErasureCodingPolicy,
  ecPolicyById,
  ecPolicyNames,
  REPLICATION,
} from '../../erasure/policies.ts';
import { hexOfText } from '../../protocols/xattr.ts';
import type { INode } from '../blocks/block-info.ts';
import { withoutXAttr, withXAttrs } from '../xattrs/xattr-protocol.ts';
import { rpcIds } from './directory-operations.ts';
import { HDFS_EXCEPTION } from './exceptions.ts';
import { EC_POLICY_XATTR, ecPolicyId } from './inode.ts';
import type { ClientMethods, ClientParams, Namesystem } from './namesystem.ts';
import { checkAccess, checkSuperuser } from './permission-checker.ts';

const ON_FILE = {
  set: 'Attempt to set an erasure coding policy for a file',
  unset: 'Cannot unset an erasure coding policy on a file',
};

export function serveErasureCoding(ns: Namesystem) {
  return {
    async getErasureCodingPolicies() {
      ns.checkOperation('READ');
      return ERASURE_CODING_POLICIES.map((policy) => ({
        ...policy,
        isEnabled: ns.ecPolicies.has(policy.id),
      }));
    },
    async getErasureCodingPolicy({ src }, call) {
      return ns.read(call, 'getErasureCodingPolicy', () => {
        checkAccess(ns, call, src, { self: 'READ' });
        const inode = ns.dir.existing(src, `Path not found: ${src}`);
        return ecPolicyById(inode.kind === 'file' ? inode.ecPolicy : ecPolicyId(inode)) ?? null;
      });
    },
    async setErasureCodingPolicy(params, call) {
      const refusal = `Cannot set erasure coding policy on ${params.src}`;
      return ns.mutateOnce(call, 'setErasureCodingPolicy', refusal, () =>
        setPolicy(ns, call, params),
      );
    },
    async unsetErasureCodingPolicy({ src }, call) {
      const refusal = `Cannot unset erasure coding policy on ${src}`;
      return ns.mutateOnce(call, 'unsetErasureCodingPolicy', refusal, () =>
        unsetPolicy(ns, call, src),
      );
    },
    async removeErasureCodingPolicy({ policy }, call) {
      return ns.mutate('removeErasureCodingPolicy', `Cannot remove policy ${policy}`, () => {
        checkSuperuser(ns, call);
        const why = `System erasure coding policy ${ecPolicyByName(policy).name} cannot be removed`;
        throw hadoopIllegalArgument(why);
      });
    },
    enableErasureCodingPolicy: async ({ policy }, call) => toggle(ns, call, 'enable', policy),
    disableErasureCodingPolicy: async ({ policy }, call) => toggle(ns, call, 'disable', policy),
  } satisfies ClientMethods;
}

function setPolicy(
  ns: Namesystem,
  call: RpcCall,
  { src, policy }: ClientParams<'setErasureCodingPolicy'>,
): null {
  const directory = writableDirectory(ns, call, 'set', src);
  const name = policy ?? ecPolicyById(DEFAULT_EC_POLICY)!.name;
  if (name !== REPLICATION) checkEnabled(ns, name);

  const xattrs = [{ name: EC_POLICY_XATTR, value: encodePolicyName(name) }];
  directory.xattrs = withXAttrs(directory, xattrs);
  ns.logEdit({ op: 'OP_SET_XATTR', path: src, xattrs, ...rpcIds(call) });
  return null;
}

/** In hexadecimal: the length in four bytes, and then the name. */
function encodePolicyName(name: string): string {
  const hex = hexOfText(name);
  return (hex.length / 2).toString(16).padStart(8, '0') + hex;
}

function unsetPolicy(ns: Namesystem, call: RpcCall, src: string): null {
  const directory = writableDirectory(ns, call, 'unset', src);
  const xattr = directory.xattrs?.find(({ name }) => name === EC_POLICY_XATTR);
  if (!xattr) {
    const text = `No erasure coding policy explicitly set on ${src}`;
    throw new JavaException(HDFS_EXCEPTION.noEcPolicySet, text);
  }

  directory.xattrs = withoutXAttr(directory, EC_POLICY_XATTR);
  ns.logEdit({ op: 'OP_REMOVE_XATTR', path: src, xattrs: [xattr], ...rpcIds(call) });
  return null;
}

function writableDirectory(
  ns: Namesystem,
  call: RpcCall,
  verb: 'set' | 'unset',
  src: string,
): INode {
  checkAccess(ns, call, src, { self: 'WRITE' });
  const inode = ns.dir.existing(src, `Path not found: ${src}`);
  if (inode.kind === 'file') throw ioError(`${ON_FILE[verb]} ${src}`);
  return inode;
}

function toggle(ns: Namesystem, call: RpcCall, verb: 'enable' | 'disable', policy: string) {
  const refusal = `Cannot ${verb} erasure coding policy ${policy}`;
  const isEnabled = verb === 'enable';

  return ns.mutateOnce(call, `${verb}ErasureCodingPolicy`, refusal, () => {
    checkSuperuser(ns, call);
    const { id } = ecPolicyByName(policy);
    if (ns.ecPolicies.has(id) === isEnabled) return null;

    if (isEnabled) ns.ecPolicies.add(id);
    else ns.ecPolicies.delete(id);

    const op = isEnabled ? 'OP_ENABLE_ERASURE_CODING_POLICY' : 'OP_DISABLE_ERASURE_CODING_POLICY';
    ns.logEdit({ op, policy, ...rpcIds(call) });
    return null;
  });
}

/** @throws HadoopIllegalArgumentException */
export function ecPolicyByName(policy: string): ErasureCodingPolicy {
  const found = ERASURE_CODING_POLICIES.find(({ name }) => name === policy);
  if (found) return found;
  throw hadoopIllegalArgument(`The policy name ${policy} does not exist`);
}

function checkEnabled({ ecPolicies }: Namesystem, policy: string): void {
  const names = ecPolicyNames(ecPolicies);
  if (names.includes(policy)) return;
  const hint = 'An erasure coding policy can be enabled by enableErasureCodingPolicy API.';
  throw hadoopIllegalArgument(
    `Policy '${policy}' does not match any enabled erasure coding policies: [${names.join(', ')}]. ${hint}`,
  );
}
