/** Scripts of Hadoop 2 for daemons of YARN. */

import { deprecatedScript } from '../../hadoop-common/api.ts';

const YARN = { now: 'yarn', daemons: 'YARN daemons' } as const;

export const formerScripts = {
  'yarn-daemon.sh': deprecatedScript({ ...YARN, name: 'yarn-daemon.sh' }),
  'yarn-daemons.sh': deprecatedScript({ ...YARN, name: 'yarn-daemons.sh', onWorkers: true }),
};
