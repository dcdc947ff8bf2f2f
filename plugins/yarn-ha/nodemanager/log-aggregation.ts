/** `LogAggregationService`: copies the logs of a node to HDFS when their application has ended. */

import { exceptionOf, type HadoopProcess, JavaException } from '../../hadoop-common/api.ts';
import { yarnKeys } from '../keys/index.ts';
import type { ContainerLog } from '../records/container-log.ts';
import { openRemoteLogs } from './remote-logs.ts';
import type { UploadReports } from './upload-reports.ts';

const LOGGER = 'logaggregation.AppLogAggregatorImpl';
const SERVICE_LOGGER = 'logaggregation.LogAggregationService';
const ROOT_PERMISSION = 0o1777;
const FOLDER_PERMISSION = 0o770;
const FILE_PERMISSION = 0o640;

/** What happens to an application's local logs when it ends. */
export type LogAction = 'upload' | 'delete' | 'keep';

export interface LogUploader {
  /** Creates the application's directory in HDFS. If that fails, the node neither tries again nor reports. */
  prepare(applicationId: string, user: string): Promise<LogAction>;
  upload(applicationId: string, user: string): Promise<void>;
}

/** Undefined if `yarn.log-aggregation-enable` is off. @param logDirs the local folders of all logs */
export function logUploader(
  { conf, log, sys }: HadoopProcess,
  nodeId: string,
  logDirs: readonly string[],
  reports: UploadReports,
): LogUploader | undefined {
  if (!conf.read(yarnKeys['yarn.log-aggregation-enable'])) return undefined;

  const ensureRoot = async (applicationId: string, user: string) => {
    const { fs, root } = openRemoteLogs(sys, conf, user, applicationId);
    if (await fs.status(root)) return;

    await fs.mkdirs(root, ROOT_PERMISSION);
    await fs.setPermission(root, ROOT_PERMISSION);
  };

  const openAsOwner = (applicationId: string, user: string) =>
    openRemoteLogs(sys, conf, user, applicationId, user);

  const prepare: LogUploader['prepare'] = async (applicationId, user) => {
    let hasRoot = false;
    const error = await exceptionOf(async () => {
      await ensureRoot(applicationId, user);
      hasRoot = true;

      const { fs, folder } = openAsOwner(applicationId, user);
      // In safe mode, `mkdirs` fails even for a directory that exists.
      if (!(await fs.status(folder))) await fs.mkdirs(folder, FOLDER_PERMISSION);
    });
    if (!error) return 'upload';

    log.warn(SERVICE_LOGGER, 'Application failed to init aggregation', error);
    // Without the root directory, the real node never starts the aggregator, which would clean up.
    return hasRoot ? 'delete' : 'keep';
  };

  const upload: LogUploader['upload'] = async (applicationId, user) => {
    const locals = logDirs
      .map((dir) => `${dir}/${applicationId}`)
      .filter((path) => sys.disk.exists(path));
    if (locals.length === 0) return reports.add({ applicationId, result: 'SUCCEEDED' });

    log.info(LOGGER, `Application just finished : ${applicationId}`);
    const node = nodeId.replace(':', '_');
    const containers = locals.flatMap((local) =>
      sys.disk
        .list(local)
        .map((containerId) => ({ containerId, folder: `${local}/${containerId}` })),
    );
    const logs = containers.flatMap(({ containerId, folder }): ContainerLog[] => {
      const line = `Uploading logs for container ${containerId}. Current good log dirs are ${logDirs.join(',')}`;
      log.info(LOGGER, line);
      return sys.disk.list(folder).map((name) => {
        const text = sys.disk.readText(`${folder}/${name}`);
        const { modifiedMs } = sys.disk.stat(`${folder}/${name}`);
        return { containerId, nodeId: node, name, modifiedMs, text };
      });
    });

    try {
      const { fs, folder } = openAsOwner(applicationId, user);
      const file = await fs.create(`${folder}/${node}`, { overwrite: true });
      await file.write(new TextEncoder().encode(JSON.stringify(logs)));
      await file.close();
      await fs.setPermission(`${folder}/${node}`, FILE_PERMISSION);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      reports.add({ applicationId, result: 'FAILED' });
      const text = `Cannot create writer for app ${applicationId}. Skip log upload this time. `;
      return log.error(LOGGER, text, error);
    }

    reports.add({ applicationId, result: 'SUCCEEDED' });
    for (const local of locals) sys.disk.remove(local, { recursive: true });
  };

  return { prepare, upload };
}
