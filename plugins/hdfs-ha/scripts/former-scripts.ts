/** Scripts of Hadoop 2 for daemons of HDFS. */

import { formerScript } from '../../hadoop-common/api.ts';

const HDFS = { now: 'hdfs', daemons: 'HDFS daemons' };

export const formerScripts = {
  'hadoop-daemon.sh': formerScript({ ...HDFS, name: 'hadoop-daemon.sh' }),
  'hadoop-daemons.sh': formerScript({ ...HDFS, name: 'hadoop-daemons.sh', onWorkers: true }),
};
