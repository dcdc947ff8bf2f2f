/** `StoragePolicyAdmin` (`hdfs storagepolicies`): lists, gets and sets storage policies. */

import { helpTable } from '../../../hadoop-common/api.ts';
import { describeStoragePolicy, policyById } from '../../protocols/storage-policy.ts';
import { adminTool } from './admin-tool.ts';

const PATH_TO_SET = 'Please specify the path for setting the storage policy.';

export const storagePolicies = adminTool({
  name: 'storagepolicies',
  summary: 'Shows and sets the storage policies of files',
  help: helpTable({
    '[-listPolicies]': 'Lists the policies.',
    '[-setStoragePolicy -path <path> -policy <policy>]':
      'Sets the policy of a path. Blocks that exist stay where they are.',
    '[-getStoragePolicy -path <path>]': 'Shows the policy of a path.',
    '[-unsetStoragePolicy -path <path>]': 'Lets a path inherit its policy again.',
    '[-satisfyStoragePolicy -path <path>]':
      'Needs the satisfier, which is off here. `hdfs mover` moves the blocks.',
  }),
  commands: {
    '-listPolicies': (call) =>
      call.onNameNode('/', async (namenode) => {
        const policies = await namenode.getStoragePolicies({});
        call.sys.print('Block Storage Policies:');
        for (const policy of policies) call.sys.print(`\t${describeStoragePolicy(policy)}`);
      }),

    '-setStoragePolicy'(call) {
      const path = call.required('-path', PATH_TO_SET);
      const policy = call.required('-policy', 'Please specify the policy name.');
      return call.onNameNode(path, async (namenode, src) => {
        await namenode.setStoragePolicy({ src, policy });
        call.sys.print(`Set storage policy ${policy} on ${path}`);
      });
    },

    '-getStoragePolicy'(call) {
      const path = call.required('-path', 'Please specify the path with -path.');
      return call.onNameNode(path, async (namenode, src) => {
        const status = await namenode.getFileInfo({ src });
        if (!status) return call.sys.fail(2, `File/Directory does not exist: ${path}`);
        const policy = policyById(status.storagePolicy ?? 0);
        const text = policy ? `:\n${describeStoragePolicy(policy)}` : ' is unspecified';
        call.sys.print(`The storage policy of ${path}${text}`);
      });
    },

    '-unsetStoragePolicy'(call) {
      const missing = 'Please specify the path from which the storage policy will be unset.';
      const path = call.required('-path', missing);
      return call.onNameNode(path, async (namenode, src) => {
        await namenode.unsetStoragePolicy({ src });
        call.sys.print(`Unset storage policy from ${path}`);
      });
    },

    '-satisfyStoragePolicy'(call) {
      const path = call.required('-path', PATH_TO_SET);
      return call.onNameNode(path, async (namenode, src) => {
        await namenode.satisfyStoragePolicy({ src });
        call.sys.print(`Scheduled blocks to move based on the current storage policy on ${path}`);
      });
    },
  },
});
