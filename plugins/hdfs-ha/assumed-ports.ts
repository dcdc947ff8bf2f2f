/** The privileged ports that an import assumes for secure DataNodes if it has only a client's files. */

import { assumedKeytabPath, type Configuration } from '../hadoop-common/api.ts';
import { hdfsKeys } from './keys/index.ts';

export const ASSUMED_SECURE_ADDRESSES = {
  'dfs.datanode.address': '0.0.0.0:1004',
  'dfs.datanode.http.address': '0.0.0.0:1006',
};

/** Many real clusters use these ports too, so they count as assumed only together with the assumed keytab. */
export function hasAssumedPorts(conf: Configuration): boolean {
  const keytab = hdfsKeys['dfs.datanode.keytab.file'];
  if (conf.read(keytab) !== assumedKeytabPath(keytab.name)) return false;

  return Object.entries(ASSUMED_SECURE_ADDRESSES).every(([key, value]) => conf.get(key) === value);
}
