/** `NameNode.initializeGenericKeys`, `FSNamesystem.getNamespaceDirs`: settings of this NameNode and its peers. */

import type { System } from '../../../../core/plugin/index.ts';
import { illegalArgument, illegalState } from '../../../../core/stdlib/java/index.ts';
import {
  type Configuration,
  commonKeys,
  type NetAddress,
  parseAddress,
  socketAddressText,
} from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import {
  fileSystemAddress,
  httpBindAddress,
  isHAEnabled,
  isLocalToHost,
  nameNodeHttpAddress,
  nameNodeIds,
  nameNodeRpcAddress,
  nameNodeServiceAddress,
  otherNameNodeIds,
  ownNameNodeId,
  ownNameserviceId,
  TWO_NAME_NODES,
} from '../../nameservices.ts';

/** `RemoteNameNodeInfo`: another NameNode of the same nameservice. */
export interface RemoteNameNode {
  readonly id: string;
  readonly ipc: NetAddress;
  readonly http: NetAddress;
}

export interface NodeConf {
  readonly conf: Configuration;
  readonly nameserviceId: string | undefined;
  readonly nameNodeId: string | undefined;
  readonly haEnabled: boolean;
  readonly autoFailover: boolean;
  readonly rpc: NetAddress;
  readonly rpcBind: string | undefined;
  /** The separate service RPC address for DataNodes and ZKFCs. */
  readonly serviceRpc: NetAddress | undefined;
  readonly serviceRpcBind: string | undefined;
  /** The separate address for health checks and the lifelines of DataNodes. */
  readonly lifelineRpc: NetAddress | undefined;
  readonly lifelineRpcBind: string | undefined;
  readonly http: NetAddress;
  readonly httpBind: string;
  readonly nameDirs: readonly string[];
  readonly editsDirs: readonly string[];
  readonly requiredEditsDirs: readonly string[];
  /** `qjournal://m1:8485;m2:8485;m3:8485/hdfs-cluster` */
  readonly sharedEdits: string | undefined;
  readonly others: readonly RemoteNameNode[];
}

/** @throws JavaException if the configuration is ambiguous */
export function readNodeConf(sys: System, conf: Configuration): NodeConf {
  const isLocal = isLocalToHost(sys);
  const nameserviceId = ownNameserviceId(conf, isLocal);
  const haEnabled = isHAEnabled(conf, nameserviceId);
  const nameNodeId =
    haEnabled && nameserviceId !== undefined
      ? ownNameNodeId(conf, nameserviceId, isLocal)
      : undefined;
  const ids = [nameserviceId, nameNodeId].filter((id) => id !== undefined);

  const others =
    nameserviceId !== undefined && nameNodeId !== undefined
      ? otherNameNodeIds(conf, nameserviceId, nameNodeId)
      : [];
  if (others.length > 1 && sys.release.behaviours.includes(TWO_NAME_NODES)) {
    const all = nameNodeIds(conf, nameserviceId);
    throw illegalArgument(
      `Expected exactly 2 NameNodes in namespace '${nameserviceId}'. Instead, got only ${all.length} (NN ids were '${all.join("','")}'`,
    );
  }

  const nameDirs = pathsOf(conf.read(hdfsKeys['dfs.namenode.name.dir'], ...ids));
  const service = conf.read(hdfsKeys['dfs.namenode.servicerpc-address'], ...ids);
  const lifeline = conf.read(hdfsKeys['dfs.namenode.lifeline.rpc-address'], ...ids);

  return {
    conf,
    nameserviceId,
    nameNodeId,
    haEnabled,
    autoFailover: conf.read(hdfsKeys['dfs.ha.automatic-failover.enabled'], ...ids),
    rpc:
      nameNodeRpcAddress(conf, nameserviceId, nameNodeId) ??
      fileSystemAddress(conf.read(commonKeys['fs.defaultFS'])) ??
      noAddress(conf),
    rpcBind: conf.read(hdfsKeys['dfs.namenode.rpc-bind-host'], ...ids),
    serviceRpc: service === undefined ? undefined : parseAddress(service),
    serviceRpcBind: conf.read(hdfsKeys['dfs.namenode.servicerpc-bind-host'], ...ids),
    lifelineRpc: lifeline ? parseAddress(lifeline) : undefined,
    lifelineRpcBind: conf.read(hdfsKeys['dfs.namenode.lifeline.rpc-bind-host'], ...ids),
    http: nameNodeHttpAddress(conf, nameserviceId, nameNodeId),
    httpBind:
      conf.read(hdfsKeys['dfs.namenode.http-bind-host'], ...ids) ??
      httpBindAddress(conf, nameserviceId, nameNodeId).host,
    nameDirs,
    editsDirs: editsDirsOf(conf, ids, nameDirs),
    requiredEditsDirs: pathsOf(conf.read(hdfsKeys['dfs.namenode.edits.dir.required'], ...ids)),
    sharedEdits: conf.read(hdfsKeys['dfs.namenode.shared.edits.dir'], ...ids) || undefined,
    others: others.map((id) => ({
      id,
      ipc: nameNodeServiceAddress(conf, nameserviceId, id) ?? noAddress(conf),
      http: nameNodeHttpAddress(conf, nameserviceId, id),
    })),
  };
}

/** Checks that this host has a NameNode id, which work with other NameNodes needs. @throws JavaException */
export function checkOwnId({ nameserviceId, nameNodeId }: NodeConf): void {
  if (nameNodeId !== undefined) return;
  throw illegalState(
    `Could not determine own NN ID in namespace '${nameserviceId}'. Please ensure that this node is one of the machines listed as an NN RPC address, or configure dfs.ha.namenode.id`,
  );
}

/** A scheme names the class of a journal, and a drive such as `C:` is read as one. @throws JavaException */
export function checkJournalSchemes({ conf, editsDirs }: NodeConf): void {
  for (const dir of editsDirs) {
    const [, scheme] = /^([a-z][\w+.-]*):/i.exec(dir) ?? [];
    if (scheme && scheme !== 'qjournal' && !conf.get(`dfs.namenode.edits.journal-plugin.${scheme}`))
      throw illegalArgument(`No class configured for ${scheme}`);
  }
}

function noAddress(conf: Configuration): never {
  throw illegalArgument(
    `Invalid URI for NameNode address (check fs.defaultFS): ${conf.read(commonKeys['fs.defaultFS'])} has no authority.`,
  );
}

/** `dfs.namenode.edits.dir`, by default `dfs.namenode.name.dir`. */
function editsDirsOf(
  conf: Configuration,
  ids: readonly string[],
  nameDirs: readonly string[],
): readonly string[] {
  const names = [ids.length, 1, 0].map((count) =>
    ['dfs.namenode.edits.dir', ...ids.slice(0, count)].join('.'),
  );
  const isSet = names.some((name) => conf.get(name) !== undefined);
  const dirs = pathsOf(conf.read(hdfsKeys['dfs.namenode.edits.dir'], ...ids));
  return isSet && dirs.length > 0 ? dirs : nameDirs;
}

/** `Util.stringCollectionAsURIs`: converts entries, with or without `file://`, to distinct paths. */
export function pathsOf(uris: readonly string[]): readonly string[] {
  const paths = uris.map((uri) => uri.replace(/^file:(?:\/\/)?/, '').replace(/\/+$/, ''));
  return [...new Set(paths)];
}

/** `RemoteNameNodeInfo.toString` */
export function describePeer(sys: System, { id, ipc, http }: RemoteNameNode): string {
  return `RemoteNameNodeInfo [nnId=${id}, ipcAddress=${socketAddressText(sys, ipc)}, httpAddress=http://${http.host}:${http.port}]`;
}
