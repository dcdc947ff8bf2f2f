/** Settings of the embedded elector, and the ZooKeeper servers of the ResourceManager. */

import { create, toBinary } from '@bufbuild/protobuf';
import { hadoopIllegalArgument } from '../../../core/stdlib/java/index.ts';
import {
  type Configuration,
  commonKeys,
  type ElectorSettings,
  JAVA,
  JavaException,
  parseAcls,
  parseAuths,
} from '../../hadoop-common/api.ts';
import { yarnKeys } from '../keys/index.ts';
import { ActiveRMInfoSchema } from '../proto/election_pb.ts';

/** @throws JavaException IOException */
export function requiredQuorum(conf: Configuration): string {
  const quorum = conf.read(yarnKeys['hadoop.zk.address']);
  if (quorum !== undefined) return quorum;
  throw new JavaException(JAVA.io, 'hadoop.zk.address is not configured.');
}

/** @throws JavaException */
export function requiredClusterId(conf: Configuration): string {
  const id = conf.read(yarnKeys['yarn.resourcemanager.cluster-id']);
  if (id !== undefined) return id;
  const message = "Configuration doesn't specify yarn.resourcemanager.cluster-id";
  throw hadoopIllegalArgument(message);
}

export function electionSettings(conf: Configuration): ElectorSettings {
  const base = conf.read(yarnKeys['yarn.resourcemanager.ha.automatic-failover.zk-base-path']);
  return {
    quorum: requiredQuorum(conf),
    sessionTimeoutMs: conf.read(yarnKeys['hadoop.zk.timeout-ms']),
    sessionTimeoutKey: 'hadoop.zk.timeout-ms',
    parentZnode: `${base}/${requiredClusterId(conf)}`,
    acl: parseAcls(conf.read(yarnKeys['hadoop.zk.acl'])),
    auth: parseAuths(conf.read(yarnKeys['hadoop.zk.auth']) ?? ''),
    maxRetries: conf.read(
      commonKeys['ha.failover-controller.active-standby-elector.zk.op.retries'],
    ),
  };
}

/** The data of the election's lock znode and breadcrumb znode. */
export function activeRMInfo(conf: Configuration, rmId: string): Uint8Array {
  const info = create(ActiveRMInfoSchema, { clusterId: requiredClusterId(conf), rmId });
  return toBinary(ActiveRMInfoSchema, info);
}
