/** Scripts of Hadoop 2 for daemons of YARN. */

import { formerScript } from '../../hadoop-common/api.ts';

const YARN = { now: 'yarn', daemons: 'YARN daemons' } as const;

export const formerScripts = {
  'yarn-daemon.sh': formerScript({ ...YARN, name: 'yarn-daemon.sh' }),
  'yarn-daemons.sh': formerScript({ ...YARN, name: 'yarn-daemons.sh', onWorkers: true }),
};
