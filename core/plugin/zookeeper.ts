/**
 * `quorate/plugin/zookeeper`: core's ZooKeeper support for plugins. The client is for roles that
 * store data in ZooKeeper. The engine and the `zoo.cfg` parser are for the plugin that runs ZooKeeper
 * servers; their use by other plugins is deprecated.
 */

export * from '../zookeeper/client/index.ts';
export type { FieldType } from '../zookeeper/events.ts';
export type { MultiOperation } from '../zookeeper/protocol/multi.ts';
export { Stat, type StatPersisted } from '../zookeeper/protocol/records.ts';
export type { Txn } from '../zookeeper/protocol/txn.ts';
export type { Change } from '../zookeeper/server/contents.ts';
export type { LogHeader } from '../zookeeper/storage/log-records.ts';
export type { Snapshot } from '../zookeeper/storage/snapshot.ts';
export type { Certificate } from '../zookeeper/tls/certificate.ts';
export type { Entry } from '../zookeeper/tls/key-store.ts';
export type { DataTree } from '../zookeeper/tree/data-tree.ts';
export type { ZooKey } from '../zookeeper/zoo-cfg/keys.ts';
export type { ConfigFailure } from '../zookeeper/zoo-cfg/parse.ts';
export type { QuorumConfig } from '../zookeeper/zoo-cfg/quorum-config.ts';

// Internals of the built-in plugins, exported only for compatibility.

export {
  /** @deprecated */ lastOfEach,
  /** @deprecated */ readProperties,
} from '../stdlib/formats/properties.ts';
export {
  /** @deprecated */ hashMapOrder,
  /** @deprecated */ hex,
  /** @deprecated */ hexId,
  /** @deprecated */ hexOf,
  /** @deprecated */ javaDate,
  /** @deprecated */ javaInt,
  /** @deprecated */ logDate,
  /** @deprecated */ mediumDate,
  /** @deprecated */ notANumber,
  /** @deprecated */ shortDate,
} from '../stdlib/java/index.ts';
export {
  /** @deprecated */ ZOOKEEPER_EVENT_FIELDS,
  /** @deprecated */ ZOOKEEPER_EVENTS,
} from '../zookeeper/events.ts';
export {
  /** @deprecated */ FrameAssembler,
} from '../zookeeper/protocol/frame.ts';
export {
  /** @deprecated */ decodeUtf8,
  /** @deprecated */ JuteError,
  /** @deprecated */ JuteReader,
  /** @deprecated */ JuteUnderflow,
  /** @deprecated */ JuteWriter,
} from '../zookeeper/protocol/jute.ts';
export {
  /** @deprecated */ fieldLimit,
} from '../zookeeper/protocol/jute-limits.ts';
export {
  /** @deprecated */ MultiRequest,
  /** @deprecated */ MultiResponse,
} from '../zookeeper/protocol/multi.ts';
export {
  /** @deprecated */ CreateMode,
  /** @deprecated */ OP_NAMES,
  /** @deprecated */ Op,
  /** @deprecated */ Xid,
} from '../zookeeper/protocol/opcodes.ts';
export {
  /** @deprecated */ ConnectRequest,
  /** @deprecated */ ConnectResponse,
  /** @deprecated */ ReplyHeader,
} from '../zookeeper/protocol/records.ts';
export {
  /** @deprecated */ AuthPacket,
  /** @deprecated */ Create2Response,
  /** @deprecated */ CreateRequest,
  /** @deprecated */ CreateTtlRequest,
  /** @deprecated */ GetAclResponse,
  /** @deprecated */ GetChildren2Response,
  /** @deprecated */ GetDataResponse,
  /** @deprecated */ PathRecord,
  /** @deprecated */ PathTypeRequest,
  /** @deprecated */ PathVersionRequest,
  /** @deprecated */ PathWatchRequest,
  /** @deprecated */ SetAclRequest,
  /** @deprecated */ SetDataRequest,
  /** @deprecated */ SetWatches,
  /** @deprecated */ SetWatches2,
} from '../zookeeper/protocol/requests.ts';
export {
  /** @deprecated */ readInnerRecords,
  /** @deprecated */ readTxn,
  /** @deprecated */ TxnHeader,
} from '../zookeeper/protocol/txn.ts';
export {
  /** @deprecated */ verifierFromText,
} from '../zookeeper/quorum-verifier.ts';
export {
  /** @deprecated */ factoryProblem,
  /** @deprecated */ NETTY_FACTORY,
} from '../zookeeper/server/connection-factory.ts';
export {
  /** @deprecated */ aclTexts,
  /** @deprecated */ CONTENTS_HOOK,
  /** @deprecated */ dataDigest,
  /** @deprecated */ limitsText,
} from '../zookeeper/server/contents.ts';
export {
  /** @deprecated */ Logger,
} from '../zookeeper/server/logger.ts';
export {
  /** @deprecated */ isMissingClass,
} from '../zookeeper/start-checks.ts';
export {
  /** @deprecated */ startQuorumPeer,
} from '../zookeeper/start-quorum-peer.ts';
export {
  /** @deprecated */ SNAPSHOT_PREFIX,
} from '../zookeeper/storage/files.ts';
export {
  /** @deprecated */ isSound,
  /** @deprecated */ LOG_MAGIC,
  /** @deprecated */ readEndOfRecord,
  /** @deprecated */ readLogHeader,
  /** @deprecated */ readRecord,
  /** @deprecated */ writeLogHeader,
  /** @deprecated */ writeRecord,
} from '../zookeeper/storage/log-records.ts';
export {
  /** @deprecated */ purgeTxnLog,
} from '../zookeeper/storage/purge-task.ts';
export {
  /** @deprecated */ readUnsealed,
} from '../zookeeper/storage/snapshot.ts';
export {
  /** @deprecated */ connectSecurely,
  /** @deprecated */ fetchChain,
} from '../zookeeper/tls/connect.ts';
export {
  /** @deprecated */ DerError,
  /** @deprecated */ partsOf as derParts,
} from '../zookeeper/tls/der.ts';
export {
  /** @deprecated */ commonName,
  /** @deprecated */ encodeName,
} from '../zookeeper/tls/distinguished-name.ts';
export {
  /** @deprecated */ isKeyStore,
  /** @deprecated */ pemOf,
  /** @deprecated */ readKeyStore,
  /** @deprecated */ readPem,
  /** @deprecated */ StoreError,
  /** @deprecated */ writeKeyStore,
} from '../zookeeper/tls/key-store.ts';
export {
  /** @deprecated */ simulatedCertificate,
  /** @deprecated */ simulatedKeys,
} from '../zookeeper/tls/simulated-keys.ts';
export {
  /** @deprecated */ TlsSettings,
} from '../zookeeper/tls/tls-settings.ts';
export {
  /** @deprecated */ refusalOf,
} from '../zookeeper/tls/trust.ts';
export {
  /** @deprecated */ digestId,
} from '../zookeeper/tree/acl.ts';
export {
  /** @deprecated */ adler32,
  /** @deprecated */ crc32,
} from '../zookeeper/tree/checksum.ts';
export {
  /** @deprecated */ limitsPath,
  /** @deprecated */ QUOTA_LIMITS,
  /** @deprecated */ QUOTA_ROOT,
  /** @deprecated */ statsPath,
} from '../zookeeper/tree/quota.ts';
export {
  /** @deprecated */ BUILD_DATE,
  /** @deprecated */ FULL_VERSION,
  /** @deprecated */ VERSION,
} from '../zookeeper/version.ts';
export {
  /** @deprecated */ ZOO_KEYS,
} from '../zookeeper/zoo-cfg/keys.ts';
export {
  /** @deprecated */ parseZooCfg,
} from '../zookeeper/zoo-cfg/parse.ts';
export {
  /** @deprecated */ ZOO_SAMPLE_CFG,
} from '../zookeeper/zoo-cfg/sample.ts';
