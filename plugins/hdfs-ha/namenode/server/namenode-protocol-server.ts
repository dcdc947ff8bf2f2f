/** `NamenodeProtocol` as served to other NameNodes and to the balancer. */

import { JavaException, type RpcImplementation } from '../../../hadoop-common/api.ts';
import { remoteEditLogs } from '../../../journalnode/api.ts';
import type { NamenodeProtocol } from '../../protocols/namenode-protocol.ts';
import { blocksWithLocations } from '../blocks/blocks-with-locations.ts';
import type { HAContext } from '../ha/ha-context.ts';
import { traceNamespaceDigest } from '../image/list-files.ts';
import { versionInfo } from '../namesystem/datanode-protocol.ts';
import { HDFS_EXCEPTION } from '../namesystem/exceptions.ts';
import { type OperationCategory, standbyException } from '../namesystem/namesystem.ts';
import { checkSuperuser } from '../namesystem/permission-checker.ts';
import { NNStorage } from '../storage/nn-storage.ts';
import type { NameNodeCore } from './core.ts';

export function serveNameNodes(
  core: NameNodeCore,
  context: HAContext,
): RpcImplementation<NamenodeProtocol> {
  const { sys, log, node, image, namesystem } = core;
  const { editLog, storage } = image;
  const checkActive = (category: OperationCategory) => {
    if (context.state !== 'active') throw standbyException(category, context.state);
  };

  return {
    versionRequest: () => versionInfo(namesystem),
    isUpgradeFinalized: () => true,
    getTransactionId: () => image.lastAppliedOrWritten(namesystem),
    getMostRecentCheckpointTxId: () => storage.mostRecentCheckpoint.txid,
    getBlocks(params, call) {
      checkSuperuser(namesystem, call);
      namesystem.checkSafeMode('Cannot execute getBlocks');
      namesystem.checkOperation('READ');
      return namesystem.locked(() => blocksWithLocations(namesystem.blocks, params));
    },
    getBlockKeys(_, call) {
      checkSuperuser(namesystem, call);
      return null;
    },
    async rollEditLog(_, { address }) {
      checkActive('JOURNAL');
      if (namesystem.inSafeMode) {
        const text = `Log not rolled. Name node is in safe mode.\n${namesystem.safeMode.tip}`;
        throw new JavaException(HDFS_EXCEPTION.safeMode, text);
      }

      log.info('namenode.FSNamesystem', `Roll Edit Log from ${address}`);
      const curSegmentTxId = await context.rollEditLog();
      const isUnchanged = editLog.lastWrittenTxId === curSegmentTxId;
      if (isUnchanged && !node.haEnabled) {
        traceNamespaceDigest(namesystem, storage.namespaceInfo.namespaceId, curSegmentTxId - 1);
      }

      const mostRecentCheckpointTxId = storage.mostRecentCheckpoint.txid;
      return { ...storage.namespaceInfo, mostRecentCheckpointTxId, curSegmentTxId };
    },
    getEditLogManifest({ sinceTxId }) {
      checkActive('READ');
      const logs = remoteEditLogs(sys, NNStorage.current(node.editsDirs[0]!), 0, false);
      return logs.filter(({ endTxId }) => endTxId >= sinceTxId);
    },
  };
}
