/**
 * `quorate/plugin/zookeeper`: core's ZooKeeper support for plugins. The client is for roles that
 * store data in ZooKeeper; the engine and the parser of `zoo.cfg` are for the plugin that runs
 * servers.
 */

export { lastOfEach, readProperties } from '../formats/properties.ts';
export {
  hashMapOrder,
  hex,
  hexId,
  javaDate,
  javaInt,
  logDate,
  mediumDate,
  notANumber,
  shortDate,
} from '../java/index.ts';
export * from '../zookeeper/client/index.ts';
export { type FieldType, ZOOKEEPER_EVENT_FIELDS, ZOOKEEPER_EVENTS } from '../zookeeper/events.ts';
export { FrameAssembler } from '../zookeeper/protocol/frame.ts';
export {
  decodeUtf8,
  JuteError,
  JuteReader,
  JuteUnderflow,
  JuteWriter,
} from '../zookeeper/protocol/jute.ts';
export { fieldLimit } from '../zookeeper/protocol/jute-limits.ts';
export { type MultiOperation, MultiRequest, MultiResponse } from '../zookeeper/protocol/multi.ts';
export { CreateMode, OP_NAMES, Op, Xid } from '../zookeeper/protocol/opcodes.ts';
export {
  ConnectRequest,
  ConnectResponse,
  ReplyHeader,
  Stat,
  type StatPersisted,
} from '../zookeeper/protocol/records.ts';
export {
  AuthPacket,
  Create2Response,
  CreateRequest,
  CreateTtlRequest,
  GetAclResponse,
  GetChildren2Response,
  GetDataResponse,
  PathRecord,
  PathTypeRequest,
  PathVersionRequest,
  PathWatchRequest,
  SetAclRequest,
  SetDataRequest,
  SetWatches,
  SetWatches2,
} from '../zookeeper/protocol/requests.ts';
export { readInnerRecords, readTxn, type Txn, TxnHeader } from '../zookeeper/protocol/txn.ts';
export { verifierFromText } from '../zookeeper/quorum-verifier.ts';
export { factoryProblem, NETTY_FACTORY } from '../zookeeper/server/connection-factory.ts';
export {
  aclTexts,
  type Change,
  CONTENTS_HOOK,
  dataDigest,
  limitsText,
} from '../zookeeper/server/contents.ts';
export { Logger } from '../zookeeper/server/logger.ts';
export { isMissingClass } from '../zookeeper/start-checks.ts';
export { startQuorumPeer } from '../zookeeper/start-quorum-peer.ts';
export { SNAPSHOT_PREFIX } from '../zookeeper/storage/files.ts';
export {
  isSound,
  LOG_MAGIC,
  type LogHeader,
  readEndOfRecord,
  readLogHeader,
  readRecord,
  writeLogHeader,
  writeRecord,
} from '../zookeeper/storage/log-records.ts';
export { purgeTxnLog } from '../zookeeper/storage/purge-task.ts';
export { readUnsealed, type Snapshot } from '../zookeeper/storage/snapshot.ts';
export { type Certificate, hexOf } from '../zookeeper/tls/certificate.ts';
export { connectSecurely, fetchChain } from '../zookeeper/tls/connect.ts';
export { DerError, partsOf as derParts } from '../zookeeper/tls/der.ts';
export { commonName, encodeName } from '../zookeeper/tls/distinguished-name.ts';
export {
  type Entry,
  isKeyStore,
  pemOf,
  readKeyStore,
  readPem,
  StoreError,
  writeKeyStore,
} from '../zookeeper/tls/key-store.ts';
export { simulatedCertificate, simulatedKeys } from '../zookeeper/tls/simulated-keys.ts';
export { TlsSettings } from '../zookeeper/tls/tls-settings.ts';
export { refusalOf } from '../zookeeper/tls/trust.ts';
export { digestId } from '../zookeeper/tree/acl.ts';
export { adler32, crc32 } from '../zookeeper/tree/checksum.ts';
export type { DataTree } from '../zookeeper/tree/data-tree.ts';
export { limitsPath, QUOTA_LIMITS, QUOTA_ROOT, statsPath } from '../zookeeper/tree/quota.ts';
export { BUILD_DATE, FULL_VERSION, VERSION } from '../zookeeper/version.ts';
export { ZOO_KEYS, type ZooKey } from '../zookeeper/zoo-cfg/keys.ts';
export { type ConfigFailure, parseZooCfg } from '../zookeeper/zoo-cfg/parse.ts';
export type { QuorumConfig } from '../zookeeper/zoo-cfg/quorum-config.ts';
export { ZOO_SAMPLE_CFG } from '../zookeeper/zoo-cfg/sample.ts';
