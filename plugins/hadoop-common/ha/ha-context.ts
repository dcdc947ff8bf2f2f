/** Context shared by the parts of a failover controller or of `haadmin`. */

import type { HadoopProcess } from '../daemon/hadoop-process.ts';

export type HAContext = Pick<HadoopProcess, 'sys' | 'conf' | 'rpc' | 'log'>;
