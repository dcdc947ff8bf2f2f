/** `hdfs namenode -format`: creates a file system in the directories and journals. */

import { type DaemonProcess, ioException } from '../../../hadoop-common/api.ts';
import type { NamespaceInfo } from '../../../journalnode/api.ts';
import { PRINTS_CLUSTER_ID } from '../../releases.ts';
import { sharedJournal } from '../edit-log/journals.ts';
import { createNameNodeParts, NAMENODE_LOGGER } from '../server/assemble.ts';
import { confirmFormat } from '../storage/confirm-format.ts';
import { newClusterId, observeStorageIds } from '../storage/storage-info.ts';
import type { NodeConf } from './node-conf.ts';
import type { StartupOption } from './startup-option.ts';

/** For storage that is not formatted yet. */
export const NO_NAMESPACE: NamespaceInfo = {
  layoutVersion: 0,
  namespaceId: 0,
  clusterId: '',
  blockPoolId: '',
  cTime: 0,
};

/** Returns the exit code. @throws JavaException if a journal is unavailable */
export async function format(
  daemon: DaemonProcess,
  node: NodeConf,
  option: StartupOption & { readonly name: 'format' },
): Promise<number> {
  const { core } = createNameNodeParts(daemon, node);
  const { sys, log, rpc, image, namesystem } = core;
  const clusterId = option.clusterId ?? newClusterId(sys);

  const announcement = `Formatting using clusterid: ${clusterId}`;
  if (sys.release.behaviours.includes(PRINTS_CLUSTER_ID)) sys.print(announcement);
  else log.info(NAMENODE_LOGGER, announcement);
  log.info('namenode.FSEditLog', 'Edit logging is async:true');

  try {
    const shared = sharedJournal({ sys, log, rpc, node, namespaceInfo: () => NO_NAMESPACE });
    const items = [...image.storage.formattables, ...(shared ? [shared] : [])];
    if (!(await confirmFormat(sys, items, option))) return 1;
    const info = await image.format(clusterId);
    sys.reportDeletion('hdfs', '/');
    // JournalNodes that hold data are formatted only with `-force`, even if the user has confirmed the prompt.
    await shared?.format(info, option.force);
    await image.saveImage(namesystem, 0);
    observeStorageIds(sys, info);
    return 0;
  } catch (error) {
    const thrown = ioException(error);
    log.warn(NAMENODE_LOGGER, 'Encountered exception during format', thrown);
    throw thrown;
  } finally {
    log.info('namenode.FSNamesystem', 'Stopping services started for active state');
    log.info('namenode.FSNamesystem', 'Stopping services started for standby state');
  }
}
