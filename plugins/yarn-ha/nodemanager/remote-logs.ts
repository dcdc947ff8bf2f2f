/** Where the logs of ended applications are in HDFS. */

import type { Configuration } from '../../hadoop-common/api.ts';
import { yarnKeys } from '../keys/index.ts';

/** The folder for the aggregated logs of an application, and the folder that older releases used. */
export function remoteLogFolders(conf: Configuration, user: string, applicationId: string) {
  const root = `${conf.read(yarnKeys['yarn.nodemanager.remote-app-log-dir'])}/${user}`;
  const suffix = `${conf.read(yarnKeys['yarn.nodemanager.remote-app-log-dir-suffix'])}-tfile`;
  return {
    current: `${root}/bucket-${suffix}/${applicationId.slice(-4)}/${applicationId}`,
    older: `${root}/${suffix}/${applicationId}`,
  };
}
