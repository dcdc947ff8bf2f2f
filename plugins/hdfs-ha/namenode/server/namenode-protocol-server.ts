/** `NamenodeProtocol` as served to other NameNodes and to the balancer. */

import {
  type HAServiceState,
  JAVA,
  JavaException,
  type RpcCall,
  type Served,
  VERSION,
} from '../../../hadoop-common/api.ts';
import type { NamespaceInfo, RemoteEditLog } from '../../../journalnode/api.ts';
import { listEditLogs } from '../../../journalnode/api.ts';
import type { CheckpointSignature, NamenodeProtocol } from '../../protocols/namenode-protocol.ts';
import { blocksWithLocations } from '../blocks/blocks-with-locations.ts';
import type { HAContext } from '../ha/ha-context.ts';
import { observeFiles } from '../image/list-files.ts';
import { checkSuperuser } from '../namesystem/permission-checker.ts';
import { NNStorage } from '../storage/nn-storage.ts';
import type { NameNodeCore } from './core.ts';

export class NamenodeProtocolServer implements Served<NamenodeProtocol> {
  constructor(
    private readonly core: NameNodeCore,
    private readonly context: HAContext,
  ) {}

  versionRequest(): NamespaceInfo & { softwareVersion: string; state: HAServiceState } {
    const info = this.core.image.storage.namespaceInfo;
    return { ...info, softwareVersion: VERSION, state: this.context.state };
  }

  getBlocks(params: Parameters<NamenodeProtocol['getBlocks']>[0], call: RpcCall) {
    const { namesystem } = this.core;
    checkSuperuser(namesystem, call);
    namesystem.checkSafeMode('Cannot execute getBlocks');
    namesystem.checkOperation('READ');
    return namesystem.locked(() => blocksWithLocations(namesystem.blocks, params));
  }

  getBlockKeys(_: Record<string, never>, call: RpcCall): null {
    checkSuperuser(this.core.namesystem, call);
    return null;
  }

  isUpgradeFinalized(): boolean {
    return true;
  }

  getTransactionId(): number {
    return this.core.image.lastAppliedOrWritten(this.core.namesystem);
  }

  getMostRecentCheckpointTxId(): number {
    return this.core.image.storage.mostRecentCheckpoint.txid;
  }

  async rollEditLog(
    _params: Record<string, never>,
    { address }: RpcCall,
  ): Promise<CheckpointSignature> {
    const { log, image, namesystem, node } = this.core;
    this.checkActive('JOURNAL');
    if (namesystem.inSafeMode) {
      throw new JavaException(
        'org.apache.hadoop.hdfs.server.namenode.SafeModeException',
        `Log not rolled. Name node is in safe mode.\n${namesystem.safeMode.tip}`,
      );
    }
    log.info('namenode.FSNamesystem', `Roll Edit Log from ${address}`);
    const curSegmentTxId = await this.context.rollEditLog();
    const isUnchanged = image.editLog.lastWrittenTxId === curSegmentTxId;
    if (isUnchanged && !node.haEnabled) {
      observeFiles(namesystem, image.storage.namespaceInfo.namespaceId, curSegmentTxId - 1);
    }
    return {
      ...image.storage.namespaceInfo,
      mostRecentCheckpointTxId: image.storage.mostRecentCheckpoint.txid,
      curSegmentTxId,
    };
  }

  getEditLogManifest({ sinceTxId }: { sinceTxId: number }): readonly RemoteEditLog[] {
    const { sys, node } = this.core;
    this.checkActive('READ');
    return listEditLogs(sys, NNStorage.current(node.editsDirs[0]!))
      .filter(({ inProgress, lastTxId }) => !inProgress && lastTxId >= sinceTxId)
      .map(({ firstTxId, lastTxId }) => ({
        startTxId: firstTxId,
        endTxId: lastTxId,
        isInProgress: false,
      }));
  }

  private checkActive(category: 'JOURNAL' | 'READ'): void {
    const { state } = this.context;
    if (state === 'active') return;
    throw new JavaException(
      JAVA.standby,
      `Operation category ${category} is not supported in state ${state}. Visit https://s.apache.org/sbnn-error`,
    );
  }
}
