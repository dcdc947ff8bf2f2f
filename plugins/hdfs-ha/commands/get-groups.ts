/** `org.apache.hadoop.hdfs.tools.GetGroups` (`hdfs groups`): the groups as the NameNode knows them. */

import { kerberosUserOf, userOf } from '../../hadoop-common/api.ts';
import { DistributedFileSystem } from '../client/distributed-file-system.ts';
import { hdfsTool } from './hdfs-tool.ts';

export const getGroups = hdfsTool({
  summary: 'Prints the groups that users belong to: hdfs groups',
  usage: 'hdfs groups [generic options] [username ...]',
  async run({ sys, conf }, names) {
    const { namenode } = DistributedFileSystem.of(sys, conf).client;
    for (const user of names.length > 0 ? names : [kerberosUserOf(sys)?.name ?? userOf(sys)]) {
      const groups = await namenode.getGroupsForUser({ user });
      sys.print([user, ':', ...groups].join(' '));
    }
    return 0;
  },
});
