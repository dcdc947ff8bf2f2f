/** Where the logs of ended applications are in HDFS. */

import type { System } from '../../../core/plugin/index.ts';
import type { Configuration } from '../../hadoop-common/api.ts';
import { DistributedFileSystem } from '../../hdfs-ha/api.ts';
import { yarnKeys } from '../keys/index.ts';

const URI_WITH_AUTHORITY = /^hdfs:\/\/[^/]/;

/**
 * Returns the file system of the logs, with the paths of their root and of an application's folder. The root may be
 * configured as a URI, even that of another nameservice.
 * @param actingUser by default, the user of the process
 */
export function openRemoteLogs(
  sys: System,
  conf: Configuration,
  user: string,
  applicationId: string,
  actingUser?: string,
) {
  const root = conf.read(yarnKeys['yarn.nodemanager.remote-app-log-dir']);
  const folder = remoteLogFolders(conf, user, applicationId).current;
  const uri = URI_WITH_AUTHORITY.test(root) ? root : undefined;
  const fs = DistributedFileSystem.of(sys, conf, uri, actingUser);

  // `pathOf` would refuse a `viewfs:` URI, even in a run that never reads a log.
  if (root.startsWith('viewfs:')) return { fs, root, folder };

  return { fs, root: fs.pathOf(root), folder: fs.pathOf(folder) };
}

/** The folder for the aggregated logs of an application, and the folder that older releases used. */
export function remoteLogFolders(conf: Configuration, user: string, applicationId: string) {
  const root = `${conf.read(yarnKeys['yarn.nodemanager.remote-app-log-dir'])}/${user}`;
  const suffix = `${conf.read(yarnKeys['yarn.nodemanager.remote-app-log-dir-suffix'])}-tfile`;
  return {
    current: `${root}/bucket-${suffix}/${applicationId.slice(-4)}/${applicationId}`,
    older: `${root}/${suffix}/${applicationId}`,
  };
}
