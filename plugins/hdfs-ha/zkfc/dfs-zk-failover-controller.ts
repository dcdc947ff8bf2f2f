/** `org.apache.hadoop.hdfs.tools.DFSZKFailoverController`: controls the local NameNode. */

import { hadoopIllegalArgument } from '../../../core/java/index.ts';
import {
  addressOf,
  type HAContext,
  type HAServiceTarget,
  type HealthState,
  hex,
  httpGet,
  JAVA,
  JavaException,
  type NetAddress,
  type RpcCall,
  runtimeException,
  socketAddressText,
  userOf,
  ZKFailoverController,
} from '../../hadoop-common/door.ts';
import { hdfsKeys } from '../keys/index.ts';
import {
  isHAEnabled,
  localOn,
  nameNodeHttpAddress,
  otherNameNodeIds,
  ownNameNodeId,
  ownNameserviceId,
} from '../nameservices.ts';
import {
  activeNodeInfoText,
  decodeActiveNodeInfo,
  encodeActiveNodeInfo,
} from './active-node-info.ts';
import { NNHAServiceTarget } from './nn-ha-service-target.ts';

export const ZKFC_LOGGER = 'tools.DFSZKFailoverController';

export class DFSZKFailoverController extends ZKFailoverController {
  protected readonly scope: string;
  protected readonly keySuffixes: readonly string[];

  private constructor(
    context: HAContext,
    private readonly local: NNHAServiceTarget,
  ) {
    super(context, local);
    this.scope = local.nameserviceId;
    this.keySuffixes = [local.nameserviceId, local.nameNodeId];
    context.log.info(ZKFC_LOGGER, `Failover controller configured for NameNode ${local}`);
  }

  /** @throws JavaException HadoopIllegalArgumentException if this host has no NameNode with HA */
  static create(context: HAContext): DFSZKFailoverController {
    const { conf, sys } = context;
    const isLocal = localOn(sys);
    const nameserviceId = ownNameserviceId(conf, isLocal);
    if (nameserviceId === undefined || !isHAEnabled(conf, nameserviceId)) {
      throw hadoopIllegalArgument('HA is not enabled for this namenode.');
    }
    const nameNodeId = ownNameNodeId(conf, nameserviceId, isLocal);
    if (nameNodeId === undefined) {
      throw hadoopIllegalArgument(
        'Could not get the namenode ID of this node. You may run zkfc on the node other than namenode.',
      );
    }
    return new DFSZKFailoverController(
      context,
      new NNHAServiceTarget(context, nameserviceId, nameNodeId),
    );
  }

  protected get bindAddress(): NetAddress {
    const { conf, sys } = this.context;
    const host =
      conf.read(hdfsKeys['dfs.namenode.servicerpc-bind-host'], ...this.keySuffixes) ||
      conf.read(hdfsKeys['dfs.namenode.rpc-bind-host'], ...this.keySuffixes) ||
      addressOf(sys, this.local.address.host);
    const port = conf.read(hdfsKeys['dfs.ha.zkfc.port'], ...this.keySuffixes);
    return { host: host ?? this.local.address.host, port };
  }

  protected targetToData(): Uint8Array {
    const { address, nameNodeId, nameserviceId, zkfcAddress } = this.local;
    return encodeActiveNodeInfo({
      nameserviceId,
      namenodeId: nameNodeId,
      hostname: address.host,
      port: address.port,
      zkfcPort: zkfcAddress.port,
    });
  }

  /** The stored address must match the configuration, or the wrong node could be fenced. */
  protected dataToTarget(data: Uint8Array): HAServiceTarget {
    const info = decodeActiveNodeInfo(data);
    if (!info) throw runtimeException(`Invalid data in ZK: ${hex(data)}`);
    const target = new NNHAServiceTarget(this.context, info.nameserviceId, info.namenodeId);
    const { sys } = this.context;
    const stored = socketAddressText(sys, { host: info.hostname, port: info.port });
    const ours = socketAddressText(sys, target.address);
    if (stored !== ours) {
      const text = activeNodeInfoText(info);
      throw runtimeException(
        `Mismatched address stored in ZK for ${target}: Stored protobuf was ${text}, address from our own configuration for this NameNode was ${ours}`,
      );
    }
    target.setZkfcPort(info.zkfcPort);
    return target;
  }

  protected allOtherNodes(): readonly HAServiceTarget[] {
    const { nameNodeId, nameserviceId } = this.local;
    const ids = otherNameNodeIds(this.context.conf, nameserviceId, nameNodeId);
    return ids.map((id) => new NNHAServiceTarget(this.context, nameserviceId, id));
  }

  protected checkRpcAdminAccess({ user, address }: RpcCall): void {
    const { log, sys } = this.context;
    const caller = `${user} (auth:SIMPLE) at ${address}`;
    if (user === userOf(sys)) {
      log.info(ZKFC_LOGGER, `Allowed RPC access from ${caller}`);
      return;
    }
    const refusal = `Disallowed RPC access from ${caller}. Not listed in dfs.cluster.administrators`;
    log.warn(ZKFC_LOGGER, refusal);
    throw new JavaException(JAVA.accessControl, refusal);
  }

  /** `getLocalNNThreadDump`: logs a thread dump of an unhealthy NameNode. */
  protected async healthChanged(state: HealthState): Promise<void> {
    if (state !== 'SERVICE_NOT_RESPONDING' && state !== 'SERVICE_UNHEALTHY') return;
    const { conf, log, sys } = this.context;
    const key = hdfsKeys['dfs.ha.zkfc.nn.http.timeout.ms'];
    const timeoutMs = conf.read(key, ...this.keySuffixes);
    if (timeoutMs === 0) return;
    const { nameNodeId, nameserviceId } = this.local;
    const { host, port } = nameNodeHttpAddress(conf, nameserviceId, nameNodeId);
    try {
      const { body } = await httpGet(sys, `http://${host}:${port}/stacks`, {
        connectTimeoutMs: timeoutMs,
        readTimeoutMs: timeoutMs,
        timeoutKey: key.name,
      });
      const dump = new TextDecoder().decode(body);
      log.info(ZKFC_LOGGER, `-- Local NN thread dump -- \n${dump}\n -- Local NN thread dump -- `);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      log.warn(ZKFC_LOGGER, `Can't get local NN thread dump due to ${error.message}`);
    }
  }
}
