/** The ZooKeeper engine, its formats and its protocol, for the built-in plugins only. These exports may change. */

export { javaDate } from '../stdlib/java/dates.ts';
export { hex, hexId } from '../stdlib/java/numbers.ts';
export { ZOOKEEPER_METHODS } from '../zookeeper/client/calls.ts';
export type { ClientLogger } from '../zookeeper/client/client-log.ts';
export { keeperExceptionClass } from '../zookeeper/client/keeper-exception.ts';
export type { ServerChange } from '../zookeeper/client/operations.ts';
export { parseConnectString } from '../zookeeper/client/paths.ts';
export { RealClientRelay } from '../zookeeper/client/real-client-relay.ts';
export { type FieldType, ZOOKEEPER_EVENT_FIELDS, ZOOKEEPER_EVENTS } from '../zookeeper/events.ts';
export { KNOWN_BUGS } from '../zookeeper/known-bugs.ts';
export { PERCENTILES } from '../zookeeper/metrics/names.ts';
export { FrameAssembler } from '../zookeeper/protocol/frame.ts';
export {
  decodeUtf8,
  JuteError,
  JuteReader,
  JuteUnderflow,
  JuteWriter,
} from '../zookeeper/protocol/jute.ts';
export { fieldLimit, propertyInt } from '../zookeeper/protocol/jute-limits.ts';
export { type MultiOperation, MultiRequest, MultiResponse } from '../zookeeper/protocol/multi.ts';
export { CreateMode, OP_NAMES, Op, Perm, Xid } from '../zookeeper/protocol/opcodes.ts';
export {
  ConnectRequest,
  ConnectResponse,
  ReplyHeader,
  StatPersisted,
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
export { publishedMembership } from '../zookeeper/quorum/published-membership.ts';
export { countVotes } from '../zookeeper/quorum/vote-count.ts';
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
export type { Certificate } from '../zookeeper/tls/certificate.ts';
export { connectSecurely, fetchChain } from '../zookeeper/tls/connect.ts';
export { DerError, partsOf as derParts } from '../zookeeper/tls/der.ts';
export { encodeName } from '../zookeeper/tls/distinguished-name.ts';
export {
  type Entry,
  pemOf,
  readKeyStore,
  readPem,
  StoreError,
  writeKeyStore,
} from '../zookeeper/tls/key-store.ts';
export { simulatedCertificate, simulatedKeys } from '../zookeeper/tls/simulated-keys.ts';
export { TlsSettings } from '../zookeeper/tls/tls-settings.ts';
export { refusalOf } from '../zookeeper/tls/trust.ts';
export type { ZooKeeperEvents } from '../zookeeper/trace.ts';
export { digestId } from '../zookeeper/tree/acl.ts';
export { adler32, crc32 } from '../zookeeper/tree/checksum.ts';
export { DataTree } from '../zookeeper/tree/data-tree.ts';
export { limitsPath, QUOTA_LIMITS, QUOTA_ROOT, statsPath } from '../zookeeper/tree/quota.ts';
export { noteIfNewer, UNMODELLED_DIFFERENCES } from '../zookeeper/unmodelled-differences.ts';
export { isNotedProperty } from '../zookeeper/unmodelled-properties.ts';
export { BEHAVIOURS, BUILD_DATE, FULL_VERSION, VERSION } from '../zookeeper/version.ts';
export { hoursOfInterval } from '../zookeeper/zoo-cfg/key-reader.ts';
export type { ZooKeyName } from '../zookeeper/zoo-cfg/keys.ts';
export { ZOO_KEYS, type ZooKey } from '../zookeeper/zoo-cfg/keys.ts';
export { type ConfigFailure, parseZooCfg } from '../zookeeper/zoo-cfg/parse.ts';
export type { QuorumConfig } from '../zookeeper/zoo-cfg/quorum-config.ts';
export { ZOO_SAMPLE_CFG } from '../zookeeper/zoo-cfg/sample.ts';
export {
  isSwitchOn,
  misreadSwitch,
  strictBoolean,
  switchWords,
} from '../zookeeper/zoo-cfg/switches.ts';
