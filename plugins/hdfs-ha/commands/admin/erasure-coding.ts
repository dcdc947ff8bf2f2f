/** `ECAdmin` (`hdfs ec`): manages erasure coding policies. */

import { refuse } from '../../../../core/plugin/internal.ts';
import { helpTable, isJava, JavaException } from '../../../hadoop-common/api.ts';
import { resolvePath } from '../../../zookeeper/api.ts';
import { describeEcPolicy, REPLICATION } from '../../erasure/policies.ts';
import { type TopologyResult, verifyTopology } from '../../erasure/topology.ts';
import { HDFS_EXCEPTION } from '../../namenode/namesystem/exceptions.ts';
import { parsePath } from '../fs/path.ts';
import { takeOption } from '../hdfs-tool.ts';
import { type AdminCall, adminTool, type NameNode } from './admin-tool.ts';

const REPLICATE_HINT =
  "Use '-setPolicy -path <PATH> -replicate' to enforce default replication policy irrespective of EC policy defined on parent.";
const NOT_CONVERTED = 'on a non-empty directory will not automatically convert existing files to';

const onPolicy =
  (body: (namenode: NameNode, policy: string, call: AdminCall) => Promise<void>) =>
  (call: AdminCall) => {
    const policy = call.required('-policy', 'Please specify the policy name.');
    call.refuseRest();
    return call.onNameNode('/', (namenode) => body(namenode, policy, call));
  };

/** Checks that the topology supports the named policies, or all enabled policies if `names` is empty. */
async function checkCluster(namenode: NameNode, names: readonly string[]): Promise<TopologyResult> {
  const known = await namenode.getErasureCodingPolicies({});
  for (const name of names) {
    if (known.some((policy) => policy.name === name)) continue;
    const text = `The given erasure coding policy ${name} does not exist.`;
    throw new JavaException(HDFS_EXCEPTION.illegalArgument, text);
  }
  const nodes = await namenode.getDatanodeReport({ type: 'ALL' });
  const isMeant = ({ name, isEnabled }: (typeof known)[number]) =>
    names.length > 0 ? names.includes(name) : isEnabled;
  return verifyTopology(nodes, known.filter(isMeant));
}

async function isEmpty(namenode: NameNode, src: string): Promise<boolean> {
  const page = await namenode.getListing({ src, startAfter: '' });
  return !page || page.entries.length === 0;
}

export const erasureCoding = adminTool({
  name: 'ec',
  summary: 'Shows and sets erasure coding policies',
  help: helpTable({
    '[-listPolicies]': 'Lists the policies, and whether each is enabled.',
    '[-addPolicies -policyFile <file>]': 'Adds the policies of an XML file.',
    '[-getPolicy -path <path>]': 'Shows the policy of a path.',
    '[-removePolicy -policy <policy>]': 'Removes a policy that a user has added.',
    '[-setPolicy -path <path> [-policy <policy>] [-replicate]]':
      'Sets the policy for new files below a directory. -replicate chooses replicas instead.',
    '[-unsetPolicy -path <path>]': 'Lets a directory inherit its policy again.',
    '[-listCodecs]': 'Lists the codecs with their coders.',
    '[-enablePolicy -policy <policy>]': 'Lets directories use a policy.',
    '[-disablePolicy -policy <policy>]': 'Lets no more directories use a policy.',
    '[-verifyClusterSetup [-policy <policy>...<policy>]]':
      'Tells whether there are enough DataNodes and racks for policies.',
  }),
  commands: {
    '-listPolicies'(call) {
      call.refuseRest();
      return call.onNameNode('/', async (namenode) => {
        const policies = await namenode.getErasureCodingPolicies({});
        call.sys.print('Erasure Coding Policies:');
        for (const policy of policies) {
          const state = policy.isEnabled ? 'ENABLED' : 'DISABLED';
          call.sys.print(`${describeEcPolicy(policy)}, State=${state}`);
        }
      });
    },

    '-addPolicies'(call) {
      const file = call.required('-policyFile', 'Please specify the path with -policyFile.');
      call.refuseRest();
      if (call.sys.disk.exists(resolvePath(call.sys.cwd, parsePath(file).path))) {
        return refuse(call.sys, 'ec', 'policies of your own');
      }
      call.sys.print(`No EC policy parsed out from ${file}`);
      return 0;
    },

    '-getPolicy'(call) {
      const path = call.required('-path', 'Please specify the path with -path.');
      call.refuseRest();
      return call.onNameNode(path, async (namenode, src) => {
        const policy = await namenode.getErasureCodingPolicy({ src });
        call.sys.print(policy?.name ?? `The erasure coding policy of ${path} is unspecified`);
      });
    },

    '-removePolicy': onPolicy(async (namenode, policy) => {
      await namenode.removeErasureCodingPolicy({ policy });
    }),

    '-setPolicy': setPolicy,
    '-unsetPolicy': unsetPolicy,

    '-listCodecs'(call) {
      call.refuseRest();
      call.sys.print('Erasure Coding Codecs: Codec [Coder List]');
      call.sys.print('\tRS [RS_NATIVE, RS_JAVA]');
      call.sys.print('\tRS-LEGACY [RS-LEGACY_JAVA]');
      call.sys.print('\tXOR [XOR_NATIVE, XOR_JAVA]');
      return 0;
    },

    '-enablePolicy': onPolicy(async (namenode, policy, { sys }) => {
      await namenode.enableErasureCodingPolicy({ policy });
      sys.print(`Erasure coding policy ${policy} is enabled`);
      const { isSupported, message } = await checkCluster(namenode, [policy]);
      if (isSupported) return;
      const warning = `Warning: The cluster setup does not support EC policy ${policy}.`;
      sys.stderr.write(`${warning} Reason: ${message}\n`);
    }),

    '-disablePolicy': onPolicy(async (namenode, policy, { sys }) => {
      await namenode.disableErasureCodingPolicy({ policy });
      sys.print(`Erasure coding policy ${policy} is disabled`);
    }),

    '-verifyClusterSetup'(call) {
      if (!call.has('-policy')) call.refuseRest();
      return call.onNameNode('/', async (namenode) => {
        const { isSupported, message } = await checkCluster(namenode, call.rest);
        call.sys.print(message);
        return isSupported ? 0 : 2;
      });
    },
  },
});

async function setPolicy(call: AdminCall): Promise<number> {
  const path = call.required('-path', 'Please specify the path for setting the EC policy.');
  const policy = takeOption('-policy', call.rest);
  const isReplicated = call.has('-replicate');
  call.refuseRest();

  if (policy !== undefined && isReplicated) {
    const why = '-replicate and -policy cannot been used at the same time';
    return call.sys.fail(2, `-setPolicy: ${why}`);
  }

  const set = async (namenode: NameNode, src: string) => {
    const name = isReplicated ? REPLICATION : (policy ?? null);
    await namenode.setErasureCodingPolicy({ src, policy: name });
    const what = isReplicated ? 'replication' : (policy ?? 'default');
    call.sys.print(`Set ${what} erasure coding policy on ${path}`);
    if (await isEmpty(namenode, src)) return;
    const warning = `setting erasure coding policy ${NOT_CONVERTED} ${what}`;
    call.sys.print(`Warning: ${warning} erasure coding policy`);
  };

  return call.onNameNode(path, set, 3);
}

function unsetPolicy(call: AdminCall): Promise<number> {
  const path = call.required('-path', 'Please specify a path.');
  call.refuseRest();

  return call.onNameNode(path, async (namenode, src) => {
    try {
      await namenode.unsetErasureCodingPolicy({ src });
    } catch (error) {
      if (!isJava(error, HDFS_EXCEPTION.noEcPolicySet)) throw error;
      return call.sys.fail(2, `NoECPolicySetException: ${error.message}\n${REPLICATE_HINT}`);
    }

    call.sys.print(`Unset erasure coding policy from ${path}`);
    if (await isEmpty(namenode, src)) return;

    call.sys.print(`Warning: unsetting erasure coding policy ${NOT_CONVERTED} replicated data.`);
  });
}
