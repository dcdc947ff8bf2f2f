/** `quorate/plugin/yarn`: clients for submitting YARN applications and for writing an ApplicationMaster. */

import type { SiteKeys, System } from '../../../core/plugin/index.ts';
import { HadoopProcess } from '../../hadoop-common/api.ts';
import { HDFS_SITE } from '../../hdfs-ha/api.ts';
import { MasterClient } from '../client/master-client.ts';
import { YarnClient } from '../client/yarn-client.ts';
import { YARN_SITE } from '../keys/index.ts';
import type { ApplicationMaster, MasterAddress, Yarn } from './types.ts';

export type * from './types.ts';

/** Returns a client configured by this host's `yarn-site.xml`. It connects on its first call. */
export function connectYarn(sys: System, keys: SiteKeys = {}): Yarn {
  return new YarnClient(processOf(sys, keys));
}

/**
 * Registers this process as the ApplicationMaster of the application for which YARN started it. @throws JavaException
 */
export async function registerMaster<T>(
  sys: System,
  address: MasterAddress = {},
  keys: SiteKeys = {},
): Promise<ApplicationMaster<T>> {
  const master = new MasterClient<T>(processOf(sys, keys), address);
  await master.register();
  return master;
}

function processOf(sys: System, keys: SiteKeys): HadoopProcess {
  return new HadoopProcess(sys, HDFS_SITE, YARN_SITE).with(keys);
}
