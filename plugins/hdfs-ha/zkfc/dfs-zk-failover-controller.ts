/** Adapts the local NameNode to the HA service interface that a failover controller manages. */

import { hadoopIllegalArgument } from '../../../core/stdlib/java/index.ts';
import {
  addressOf,
  type ControlledService,
  type HAContext,
  type HAServiceTarget,
  hex,
  httpGet,
  JAVA,
  JavaException,
  resultOrException,
  runtimeException,
  socketAddressText,
  userOf,
} from '../../hadoop-common/api.ts';
import { isAdministrator } from '../administrators.ts';
import { hdfsKeys } from '../keys/index.ts';
import {
  isHAEnabled,
  isLocalToHost,
  nameNodeHttpAddress,
  otherNameNodeIds,
  ownNameNodeId,
  ownNameserviceId,
} from '../nameservices.ts';
import { PATCH_BEHAVIOURS } from '../patch-differences.ts';
import {
  activeNodeInfoText,
  decodeActiveNodeInfo,
  encodeActiveNodeInfo,
} from './active-node-info.ts';
import { NNHAServiceTarget } from './nn-ha-service-target.ts';

export const ZKFC_LOGGER = 'tools.DFSZKFailoverController';

/** @throws JavaException HadoopIllegalArgumentException if this host has no NameNode with HA */
export function localNameNode(context: HAContext): ControlledService {
  const { conf, log, sys } = context;
  const scope = ownNameserviceId(conf, isLocalToHost(sys));
  if (scope === undefined || !isHAEnabled(conf, scope)) {
    throw hadoopIllegalArgument('HA is not enabled for this namenode.');
  }

  const id = ownNameNodeId(conf, scope, isLocalToHost(sys));
  if (id === undefined) {
    throw hadoopIllegalArgument(
      'Could not get the namenode ID of this node. You may run zkfc on the node other than namenode.',
    );
  }

  const target = new NNHAServiceTarget(context, scope, id);
  log.info(ZKFC_LOGGER, `Failover controller configured for NameNode ${target}`);

  const { host: hostname, port } = target.address;
  const zkfcPort = target.zkfcAddress.port;
  const configuredHost = sys.release.behaviours.includes(PATCH_BEHAVIOURS.zkfcIgnoresBindHost)
    ? undefined
    : conf.read(hdfsKeys['dfs.namenode.servicerpc-bind-host'], scope, id) ||
      conf.read(hdfsKeys['dfs.namenode.rpc-bind-host'], scope, id);
  const bindHost = configuredHost || addressOf(sys, hostname);

  return {
    target,
    scope,
    keySuffixes: [scope, id],
    bind: { host: bindHost ?? hostname, port: zkfcPort },
    name: encodeActiveNodeInfo({ nameserviceId: scope, namenodeId: id, hostname, port, zkfcPort }),
    named: (name) => nameNodeNamed(context, name),
    rivals: () =>
      otherNameNodeIds(conf, scope, id).map(
        (other) => new NNHAServiceTarget(context, scope, other),
      ),
    admit({ user, address }) {
      const access = `RPC access from ${user} (auth:SIMPLE) at ${address}`;
      const isAllowed = user === userOf(sys) || isAdministrator(sys, conf, user);
      if (isAllowed) return log.info(ZKFC_LOGGER, `Allowed ${access}`);
      const refusal = `Disallowed ${access}. Not listed in dfs.cluster.administrators`;
      log.warn(ZKFC_LOGGER, refusal);
      throw new JavaException(JAVA.accessControl, refusal);
    },
    healthChanged: async (health) =>
      health === 'SERVICE_HEALTHY' ? undefined : logThreads(context, target),
  };
}

/** Decodes a NameNode from znode data. Its address must match the configuration, to avoid fencing the wrong node. */
function nameNodeNamed(context: HAContext, name: Uint8Array): HAServiceTarget {
  const info = decodeActiveNodeInfo(name);
  if (!info) throw runtimeException(`Invalid data in ZK: ${hex(name)}`);
  const target = new NNHAServiceTarget(context, info.nameserviceId, info.namenodeId);
  target.zkfcPort = info.zkfcPort;
  const ours = socketAddressText(context.sys, target.address);
  if (ours === socketAddressText(context.sys, { host: info.hostname, port: info.port }))
    return target;
  throw runtimeException(
    `Mismatched address stored in ZK for ${target}: Stored protobuf was ${activeNodeInfoText(info)}, address from our own configuration for this NameNode was ${ours}`,
  );
}

/** Logs the NameNode's thread dump. If the NameNode hangs, this request delays the failover until it times out. */
async function logThreads({ conf, log, sys }: HAContext, target: NNHAServiceTarget): Promise<void> {
  const ids = [target.nameserviceId, target.nameNodeId] as const;
  const key = hdfsKeys['dfs.ha.zkfc.nn.http.timeout.ms'];
  const ms = conf.read(key, ...ids);
  if (ms === 0) return;
  const { host, port } = nameNodeHttpAddress(conf, ...ids);
  const limits = { connectTimeoutMs: ms, readTimeoutMs: ms, timeoutKey: key.name };
  const page = await resultOrException(() => httpGet(sys, `http://${host}:${port}/stacks`, limits));
  if (page instanceof JavaException) {
    return log.warn(ZKFC_LOGGER, `Can't get local NN thread dump due to ${page.message}`);
  }
  const dump = new TextDecoder().decode(page.body);
  log.info(ZKFC_LOGGER, `-- Local NN thread dump -- \n${dump}\n -- Local NN thread dump -- `);
}
