/**
 * `quorate/plugin`: the public API. A plugin imports only this and, where documented, other
 * plugins.
 */

import type {
  ExpectationDefinition,
  FaultDefinition,
  InvariantDefinition,
  Options,
} from './declarations/define.ts';
import type {
  Configuration,
  Events,
  Hooks,
  None,
  Plugin,
  PluginSpec,
  States,
} from './declarations/typed.ts';
import type { MeasureDefinition, WorkloadDefinition } from './declarations/workload.ts';

export type { SizeLimit } from '../base/errors/limits.ts';
export type { Truth } from '../base/util/truth.ts';
export { formatTime } from '../simulator/host/calendar.ts';
export { type Condition, publishCondition } from '../simulator/host/conditions.ts';
export type { DiskFault } from '../simulator/host/disk/faults.ts';
export { type FileContent, type FileTree, programHeader } from '../simulator/host/disk/image.ts';
export { readTicket, type Ticket, ticketPath } from '../simulator/host/kerberos/ticket-cache.ts';
export type { LinkRule } from '../simulator/host/network/links.ts';
export type { DamagedFile, FileInspection, Peer, Published } from '../simulator/host/published.ts';
export type { Caveat } from '../simulator/host/records/caveat.ts';
export type { Shown } from '../simulator/host/records/diagram.ts';
export type {
  Child,
  Clock,
  Connection,
  Disk,
  Errno,
  ExitStatus,
  FileHandle,
  FileStat,
  InputStream,
  Listener,
  Lock,
  Network,
  OutputStream,
  Pipe,
  ProcessInfo,
  Program,
  Random,
  Signal,
  SocketInfo,
  SpawnOptions,
  StreamSource,
  StreamTarget,
  SymbolicLink,
  System,
  Terminal,
  Thread,
  Timer,
  TraceValue,
  TypedLine,
} from '../simulator/host/system.ts';
export { ERRNO_TEXT, ProgramError, SystemError } from '../simulator/host/system.ts';
export type { PlainValue } from '../simulator/kernel/codec.ts';
export type { IncludeReader, XmlProperty } from '../stdlib/formats/hadoop-xml.ts';
export { type HttpMessage, MessageReader, writeMessage } from '../stdlib/http/message.ts';
export { JavaException } from '../stdlib/java/exception.ts';
export type * from './declarations/define.ts';
export type { EventHints } from './declarations/event-hints.ts';
export type * from './declarations/typed.ts';
export type {
  HistoryCall,
  MeasureDefinition,
  MeasureSpec,
  Operation,
  Operations,
  Period,
  WorkloadDefinition,
} from './declarations/workload.ts';
export type * from './keys/key-facts.ts';
export type { Holder } from './matchers/holder.ts';
export { describeMatcher, textOf } from './matchers/match.ts';
export type { Matcher } from './matchers/matcher.ts';
export { describeMeasure, type MeasureUnit, type MeasureValue } from './matchers/measurement.ts';
export type { RoleGroup } from './matchers/observed.ts';
export { describeSelector, type Selector } from './matchers/selector.ts';
// Types that the declaration files of a plugin package refer to.
export type * from './values/scalars.ts';
export type * from './values/type.ts';
export { type Form, t } from './values/types.ts';

// Internals of the built-in plugins, exported only for compatibility.

export {
  /** @deprecated */ pastLimit,
  /** @deprecated */ SIZE_LIMITS,
} from '../base/errors/limits.ts';
export {
  /** @deprecated */ javaProperties,
  /** @deprecated */ ownProperties,
} from '../simulator/host/process/java-properties.ts';
export {
  /** @deprecated */ Decoder,
  /** @deprecated */ Encoder,
} from '../simulator/kernel/codec.ts';
export {
  /** @deprecated */ readHadoopXml,
  /** @deprecated */ writeHadoopXml,
} from '../stdlib/formats/hadoop-xml.ts';
export {
  /** @deprecated */ remembered,
} from '../stdlib/formats/remembered.ts';
export {
  /** @deprecated */ encodeMessage,
} from '../stdlib/http/message.ts';
export {
  /** @deprecated */ isNamed,
  /** @deprecated */ namesOf,
} from './cluster-plan.ts';
export {
  /** @deprecated */ Absence,
} from './matchers/absence.ts';
export {
  /** @deprecated */ nearest as nearestName,
} from './values/names.ts';

/** Hadoop or HBase settings that override the configuration files of a client's host. */
export type SiteKeys = Readonly<Record<string, string | number | boolean>>;

/**
 * Declares a plugin and returns it unchanged. The declared states, hooks, events, configuration keys and
 * options determine the types in the plugin's code.
 */
export function definePlugin<
  const N extends string,
  const C extends Configuration = None,
  const E extends Events = None,
  S extends States = None,
  H extends Hooks = None,
  const F extends Readonly<Record<string, Options>> = None,
  const X extends Readonly<Record<string, Options>> = None,
  I extends Readonly<Record<string, unknown>> = None,
  const W extends Readonly<Record<string, Options>> = None,
  M extends Readonly<Record<string, unknown>> = None,
>(plugin: PluginSpec<N, C, E, S, H, F, X, I, W, M>): Plugin<N, E> {
  return plugin as unknown as Plugin<N, E>;
}

/** Declares a fault, so that `begin` and `end` get typed options. */
export function defineFault<const O extends Options>(
  fault: FaultDefinition<O>,
): FaultDefinition<O> {
  return fault;
}

/** Declares an expectation, so that `check` gets typed options. */
export function defineExpectation<const O extends Options>(
  expectation: ExpectationDefinition<O>,
): ExpectationDefinition<O> {
  return expectation;
}

/** Declares a workload, so that `main` gets typed options. */
export function defineWorkload<const O extends Options>(
  workload: WorkloadDefinition<O>,
): WorkloadDefinition<O> {
  return workload;
}

/** Declares a measure, so that its handlers get a typed state. */
export function defineMeasure<S>(measure: MeasureDefinition<S>): MeasureDefinition<S> {
  return measure;
}

/** Declares an invariant, so that its handlers get a typed state. */
export function defineInvariant<S>(invariant: InvariantDefinition<S>): InvariantDefinition<S> {
  return invariant;
}
export type { CallFault } from '../simulator/host/control/call-faults.ts';
export type {
  CallAttempt,
  CallOrigin,
  CallOutcome,
  RemoteCall,
  SourceLine,
} from '../simulator/host/system.ts';
export type { Holders, HoldersWorld } from './declarations/role.ts';
export type { RedundancyDefinition, RunningSystem, WritesDefinition } from './matchers/world.ts';
export { type ShellLine, type ShellWord, sh } from './values/shell-words.ts';
export { type ModelWorkload, modelWorkload, RefusedError } from './workload/model-workload.ts';
export type { BuiltInModel, OperationRequest } from './workload/operations.ts';
