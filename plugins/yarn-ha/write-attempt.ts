/** The client that decides `cluster: serving`: it submits an application, and waits until its master is launched. */

import type { System, Truth, Verdict } from '../../core/plugin/index.ts';
import { ioError } from '../../core/stdlib/java/index.ts';
import { HadoopProcess, hadoopSite } from '../hadoop-common/api.ts';
import { asHadoopClient, HDFS_SITE } from '../hdfs-ha/api.ts';
import { hasEnded, YarnClient } from './client/yarn-client.ts';
import { YARN_SITE } from './keys/index.ts';

const POLL_MS = 500;
/** The master has the size of a MapReduce job's. That plugin depends on this one, so its declarations are out of reach. */
const MAPRED_SITE = hadoopSite('mapred-site.xml', {}, { keys: {}, renamed: {} });
const MASTER_MEMORY = { key: 'yarn.app.mapreduce.am.resource.mb', defaultMb: 1_536 };

export function attempt(sys: System): Promise<Verdict<Truth>> {
  return asHadoopClient(sys, async () => {
    const process = new HadoopProcess(sys, HDFS_SITE, MAPRED_SITE, YARN_SITE);
    const yarn = new YarnClient(process);
    const [queue = 'default'] = await yarn.runningQueues();
    const memoryMb = Number(process.conf.get(MASTER_MEMORY.key)) || MASTER_MEMORY.defaultMb;
    const { applicationId } = await yarn.submit({
      name: 'serving',
      command: 'sleep 600',
      queue,
      memoryMb,
    });

    while (!(await yarn.attempts(applicationId)).some(({ state }) => state === 'LAUNCHED')) {
      const report = await yarn.status(applicationId);
      if (report && hasEnded(report)) throw ioError(report.diagnostics);
      await sys.sleep(POLL_MS);
    }
  });
}
