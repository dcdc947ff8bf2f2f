/** Exports for the built-in plugins only. Unlike the public API in `index.ts`, these exports may change. */

export { pastLimit, SIZE_LIMITS, type SizeLimit } from '../base/errors/limits.ts';
export {
  concat,
  english,
  type Facts,
  joinTexts,
  messageAt,
  msg,
  render,
  type Text,
  term,
  withRemark,
} from '../base/errors/message.ts';
export type { Observation } from '../base/observation.ts';
export { lazy } from '../base/util/lazy.ts';
export { groupBy, removeItem, uniqueBy } from '../base/util/lists.ts';
export { memoize, setOf } from '../base/util/maps.ts';
export { every, some } from '../base/util/truth.ts';
export type { CallFault } from '../simulator/host/control/call-faults.ts';
export { EXAMINER_TERMINAL, MAIN_TERMINAL } from '../simulator/host/control/control.ts';
export { immutable } from '../simulator/host/control/view-answers.ts';
export {
  type FileContent,
  OPTIONAL_FILE_MARK,
  parseProgramHeader,
} from '../simulator/host/disk/image.ts';
export { eventWriter } from '../simulator/host/event-writer.ts';
export type { Ticket } from '../simulator/host/kerberos/ticket-cache.ts';
export { hasMutant } from '../simulator/host/mutant-hooks.ts';
export { DNS_CACHE_PROPERTIES } from '../simulator/host/network/java-dns-cache.ts';
export {
  blocksNewConnections,
  isHeavyLoss,
  type LinkRule,
} from '../simulator/host/network/links.ts';
export type { FileLock, LockMode } from '../simulator/host/process/file-lock.ts';
export { javaProperties, ownProperties } from '../simulator/host/process/java-properties.ts';
export {
  type LaunchContext,
  PLAIN_LAUNCH,
  type ResourceLimit,
} from '../simulator/host/process/launch-context.ts';
export type { DescriptorOptions } from '../simulator/host/process/process-streams.ts';
export type { OpenFile } from '../simulator/host/process/streams.ts';
export { joinBytes } from '../simulator/host/process/streams.ts';
export type { DamagedFile, Peer } from '../simulator/host/published.ts';
export { assumeBackport, assumeLaterValues, unitIn } from '../simulator/host/records/backports.ts';
export { type Caveat, recordRefusal, refuse } from '../simulator/host/records/caveat.ts';
export {
  hasDifference,
  movedPortCaveat,
  noteDifference,
  type UnmodelledDifference,
} from '../simulator/host/records/release-difference.ts';
export {
  compareVersions,
  isVersionInRange,
  MODELLED_RELEASE,
  type Release,
  type VersionRange,
} from '../simulator/host/release.ts';
export type { TimerOrigin } from '../simulator/host/system.ts';
export {
  type CallAttempt,
  type CallOrigin,
  type Errno,
  type ExitStatus,
  type FileHandle,
  OutputError,
  type Pipe,
  type ProcessInfo,
  type RemoteCall,
  type Signal,
  type SocketInfo,
  type StreamSource,
  type StreamTarget,
  type Terminal,
  type TypedLine,
} from '../simulator/host/system.ts';
export { allocateBytes } from '../simulator/kernel/byte-pool.ts';
export { Encoder } from '../simulator/kernel/codec.ts';
export { Decoder } from '../simulator/kernel/decoder.ts';
export type { ByteSource } from '../simulator/kernel/page-store.ts';
export type { PlainValue } from '../simulator/kernel/plain-value.ts';
export { RandomStream } from '../simulator/kernel/random.ts';
export { formatPlainSeconds } from '../simulator/kernel/time.ts';
export { decodeFieldName, decodeUtf8, encodeUtf8 } from '../simulator/kernel/utf8.ts';
export { immutableCopy, isZeros } from '../simulator/kernel/zeros.ts';
export { Crc } from '../stdlib/formats/crc.ts';
export {
  elementsNamed,
  type IncludeReader,
  readHadoopXml,
  readXmlRoot,
  writeHadoopXml,
} from '../stdlib/formats/hadoop-xml.ts';
export { lastOfEach, readProperties } from '../stdlib/formats/properties.ts';
export { joinRawBytes, splitIntoBytes, withRawBytes } from '../stdlib/formats/raw-bytes.ts';
export { remembered } from '../stdlib/formats/remembered.ts';
export {
  type ExpandedEscapes,
  expandEscapes,
  readAnsiString,
  readEscape,
} from '../stdlib/formats/shell-escapes.ts';
export { encodeMessage, type HttpMessage } from '../stdlib/http/message.ts';
export { javaDate, logDate, mediumDate, shortDate } from '../stdlib/java/dates.ts';
export { hashMapOrder } from '../stdlib/java/hash-order.ts';
export { hex, hexOf, javaInt, notANumber } from '../stdlib/java/numbers.ts';
export { packagedWasm } from '../workers/packaged-wasm.ts';
export { clockErrorMs } from './clock-error.ts';
export { findNamed, hostPlan, isNamed, namesOf } from './cluster-plan.ts';
export type { Advice, AdvicePlace } from './declarations/advice.ts';
export { type Assumption, equivalent, stated, weighedAsGuess } from './declarations/assumption.ts';
export type { KeyInRelease } from './declarations/configuration-file.ts';
export {
  type EventTable,
  type EventWithFields,
  eventReaders,
  type InvariantHandlers,
  type WithShortNames,
} from './declarations/event-table.ts';
export type { Foresight, KeyFloor } from './declarations/failure-mode.ts';
export type {
  Container,
  DataFolder,
  DraftCluster,
  DraftHost,
  ImageKey,
  ImageLayout,
  ImageVolume,
  ImportHints,
  ImportSource,
  MissingConf,
  NamedFile,
  NamedHost,
  Placement,
  RackedHost,
  Topology,
} from './declarations/importing.ts';
export { recordLack } from './declarations/lacks.ts';
export type {
  ChangeJudgement,
  ConfFolder,
  JavaLaunch,
  Logging,
  Prerequisite,
  SettingEdit,
} from './declarations/procedure.ts';
export type * from './declarations/published.ts';
export {
  distributionRange,
  type Product,
  type ReleaseDifference,
  type ReleaseTable,
  releaseLine,
  unmodelledRow,
  type Versions,
} from './declarations/releases.ts';
export type {
  Holders,
  HoldersWorld,
  Membership,
  Quorum,
  QuorumWorld,
  ReplDefinition,
  RoleServing,
  RoleTls,
} from './declarations/role.ts';
export type { HandOver, Vote } from './declarations/service.ts';
export { defineStatements, type Statement } from './declarations/statement.ts';
export type { Events } from './declarations/typed.ts';
export type { KeyConflict } from './declarations/wiring.ts';
export { NO_REPLICAS, NO_WRITES } from './declarations/writes.ts';
export * from './descriptors.ts';
export {
  DISRUPTIVE_COMMANDS,
  disruptionOf,
  disruptionOfRefused,
  faultsInstead,
  SYSRQ_TRIGGER,
} from './disruptive-commands.ts';
export {
  changeTimeOf,
  closeFileLock,
  diskAccessOf,
  openFileLock,
  setModifiedTime,
  tryFileLock,
  untilUnlocked,
} from './file-state.ts';
export * from './held-output.ts';
export { combinedLimit, MAX_FACTOR } from './keys/amounts.ts';
export * from './keys/change-rules.ts';
export { isMissingClass } from './keys/class-names.ts';
export { matchesNamePattern, UNUSED_VALUE } from './keys/configuration-keys.ts';
export type { KeyFolder, KeyUpdate } from './keys/key-facts.ts';
export { fileThatSets, type LoadedFile } from './keys/loaded-files.ts';
export {
  addScenarioVariable,
  changeLaunchContext,
  dieOfSignal,
  failuresOf,
  hasKeyboardInput,
  inLaunchContext,
  inputIdentityOf,
  isReplacedProcess,
  launchContextOf,
  processIdentityOf,
  reportGap,
  reportMissingRemotely,
  reportRejection,
  reportSimplification,
  reportUnseen,
  reportUnseenFile,
  reportUsageError,
  trapBrokenPipe,
  watchCommand,
} from './launches.ts';
export { REPLACEABLE } from './loading/reserved.ts';
export { Absence } from './matchers/absence.ts';
export { doubtOf } from './matchers/doubt.ts';
export type { Holder } from './matchers/holder.ts';
export { isMasterRole, missingMaster, successorOf, whyNotJoined } from './matchers/joined.ts';
export { matcherToMessage, testMatcher } from './matchers/match.ts';
export { matchedLines } from './matchers/matched-lines.ts';
export { type Measurement, measureToMessage } from './matchers/measurement.ts';
export { MAX_SHOWN_LINES, NearestLine, requiredParts } from './matchers/nearest-line.ts';
export type { RoleGroup } from './matchers/observed.ts';
export { preferringRoles } from './matchers/process-selector.ts';
export { withEvidence } from './matchers/verdict.ts';
export type { Doubt, RunningSystem, Violation } from './matchers/world.ts';
export { deriveOwnAddress, isLocal } from './own-addresses.ts';
export { ALWAYS_A_QUERY, type Queries, withQueries } from './queries.ts';
export { asAccount } from './service-accounts.ts';
export * from './substitutions.ts';
export {
  rejectUnmodelledOptions,
  reportIgnoredOptions,
  splitList,
  type UnmodelledOptions,
} from './unmodelled-options.ts';
export { nearest as nearestName, nearestStrictly } from './values/names.ts';
export { ShellLine, singleQuoted } from './values/shell-words.ts';
