/** `hdfs-ha/reads`: a read-only client, which keeps using a NameNode for as long as it answers. */

import { defineWorkload, t } from '../../../core/plugin/index.ts';
import { Configuration, exceptionOf } from '../../hadoop-common/api.ts';
import { DistributedFileSystem } from '../client/distributed-file-system.ts';
import { HDFS_FILES } from '../keys/index.ts';
import { fileSystemOf, orHdfsUri } from '../path-option.ts';
import { logInWorkload } from './workload-login.ts';

export const reads = defineWorkload({
  summary: 'A client polls the status of a path; `hdfs-ha.stale-reads` counts stale responses',
  options: {
    path: orHdfsUri(t.path({ about: 'the path or URI of the file or directory', default: '/' })),
    every: t.duration({ about: 'average interval between reads', positive: true, default: '1s' }),
  },
  example: { workload: 'hdfs-ha/reads', host: 'm3', every: '1s' },
  countsLosses: false,
  isWrite: () => false,
  async main(sys, { path, every }, operations) {
    await logInWorkload(sys);
    const conf = Configuration.load(sys, ...HDFS_FILES);
    const fs = DistributedFileSystem.of(sys, conf, fileSystemOf(path));
    while (await operations.pause(every)) {
      const operation = operations.begin(`stat ${path}`);
      const error = await exceptionOf(() => fs.status(fs.pathOf(path)));
      if (error) operation.failed(error.message);
      else operation.acknowledged();
    }
  },
});
