/** Scripts of Hadoop 2 for daemons of HDFS. */

import { deprecatedScript } from '../../hadoop-common/api.ts';

const HDFS = { now: 'hdfs', daemons: 'HDFS daemons' };

export const formerScripts = {
  'hadoop-daemon.sh': deprecatedScript({ ...HDFS, name: 'hadoop-daemon.sh' }),
  'hadoop-daemons.sh': deprecatedScript({ ...HDFS, name: 'hadoop-daemons.sh', onWorkers: true }),
};
