/**
 * The data of each event that the runtime emits or acts on. Emitters and readers are checked against this one table.
 * `plugins/linux/events.ts` describes many of these events to users, and a type test keeps the two in agreement.
 */

import type { ErrorParameters } from '../../base/errors/quorate-error.ts';
import type { ErrorCode } from '../../base/errors/table.ts';
import type { Truth } from '../../base/util/truth.ts';
import type { PlainValue } from './plain-value.ts';

export type RecordData = Readonly<Record<string, PlainValue>>;

/** A value that a user's plugin passes in. Nothing checks its type, so readers convert it. */
type Unchecked = PlainValue;

type NoFields = Record<never, never>;

/** `id` is the number of the line that was typed last. */
type TerminalLine = { terminal: string; id: number };

export type TerminalOutput =
  { stream: 'stdout' | 'stderr'; text: string } | { stream: 'typed'; text: string; prompt: string };

export type OperationEnd = 'acknowledged' | 'failed' | 'unknown';

interface HostEvents {
  /** The host is powered on and its disk is mounted. No process runs yet. */
  'host/booted': NoFields;
  /** A power loss. The exit events of the processes precede it. */
  'host/powered-off': NoFields;
  /** `terminal` is empty, except for a terminal's shell. */
  'process/started': {
    program: string;
    role: boolean;
    jvm: boolean;
    ppid: number;
    argv: readonly string[];
    terminal: string;
  };
  /** `code` is what `main` returned. `signal` is empty if there was none, and `POWER` after a power loss. */
  'process/exited': { program: string; code: Unchecked; signal: string };
  /** Its restart policy has started a member again after this exit status, or has used up its retries. */
  'process/restarted': { program: string; status: number };
  'process/given-up': { program: string; status: number };
  'process/stopped': { program: string };
  'process/continued': { program: string };
  /** Its cause is the event that armed the timeout. An `ms` of 0 means no limit. */
  'process/timed-out': { label: string; key: Unchecked; ms: Unchecked };
  /** A program rejected an unmodelled feature. `terminal` is empty for a daemon. */
  'process/refused': { name: string; terminal: string; harm?: string };
  /** A JavaScript plugin may pass a number as its `state`, so charts and coverage convert it. */
  'role/state': { role: string; state: string; rank: number };
  'terminal/output': TerminalLine & TerminalOutput;
  /** A program is blocked waiting for keyboard input. */
  'terminal/waits': TerminalLine & { program: string };
  /** `prompt` is empty unless the shell still runs. */
  'terminal/line-ended': TerminalLine & { code: number; prompt: string };
  /** A file was saved in an editor, if `error` is empty. */
  'file/edited': { id: number; path: string; error: string };
  /** A probe returned its first answer, or a changed answer. */
  'probe/answered': { id: number; answer: PlainValue };
  /** An armed fault fired. */
  'fault/fired': { id: string };
  'kernel/failed': { code: ErrorCode; parameters: ErrorParameters };
}

/** These reach the timeline like events, but are not part of the trace. */
interface DaemonReports {
  'process/member': { role: string; host: string; id: string; isLive: boolean };
  'process/published': { role: string; published: PlainValue };
}

/** The connections of external programs. `from` is the source port. */
interface OutsideEvents {
  'outside/connected': { connection: number; host: string; port: number; from: number };
  /** A simulated host connected to an external program. */
  'outside/reached': { connection: number; port: number; from: number };
  /** `sent` and `received` count bytes, and `sum` is a checksum of the received data. */
  'outside/closed': {
    connection: number;
    how: string;
    sent: number;
    received: number;
    sum: number;
  };
}

interface TimelineEvents {
  'timeline/step': { path: string; title: string; round?: number };
  'timeline/passed': { path: string };
  'timeline/skipped': { why: string; path?: string; fault?: string };
  'timeline/failed': { kind: string; by: string; step: string; message: string };
  'timeline/fault': { id: string; fault: string; lasts: boolean };
  'timeline/healed': { id: string; fault: string };
  'timeline/resolved': { selector: string; hosts: readonly string[] };
  'timeline/workloads-stop': NoFields;
}

interface WorkloadEvents {
  'workload/started': { workload: string };
  /** A workload with a data model adds `client`, and `input` as JSON. */
  'workload/begun': {
    workload: string;
    id: number;
    what: Unchecked;
    client?: string;
    input?: string;
  };
  /** A workload with a data model adds `output`, as JSON. */
  'workload/ended': {
    workload: string;
    id: number;
    end: OperationEnd;
    why: Unchecked;
    output?: string;
  };
  /** The workload has been asked to stop. */
  'workload/stopping': { workload: string };
  /** Its clients have ended, and it only reads their results back. */
  'workload/verifying': { workload: string };
  /** The id of the first lost operation is attached as a note. */
  'workload/verified': { workload: string; lost: number };
  /** The id of the first counted operation is attached as a note. */
  'workload/measured': { workload: string; measure: string; value: Unchecked };
}

/** Only a replay that tests whether a client can write has these events. */
interface ClientEvents {
  /** `servers` is the number of candidates. */
  'client/server-chosen': { system: string; servers: number };
  'client/attempt-ended': { system: string; holds: Truth; saw: string; untested?: string };
}

/** What commands ask the timeline to do. */
interface CommandRequests {
  'linux/shutdown-asked': { action: string; ms: Unchecked; force: boolean };
  'linux/power-cut-asked': { address: string };
  'linux/unit-controlled': { role: string; action: string };
}

export interface RuntimeEvents
  extends HostEvents,
    DaemonReports,
    OutsideEvents,
    TimelineEvents,
    WorkloadEvents,
    ClientEvents,
    CommandRequests {}

export type RuntimeKind = keyof RuntimeEvents;

/**
 * Stands for the kind of any plugin's event. TypeScript cannot express "every other string", and with `string` no test
 * of `kind` would narrow the union. ZooKeeper is listed because diagnosis reads its events.
 */
export type PluginKind = `${'zookeeper' | '<plugin>'}/${string}`;

/** The data of an event of kind `K`. It is untyped unless `K` is a kind of the runtime. */
export type DataOf<K extends string> = K extends RuntimeKind
  ? Readonly<RuntimeEvents[K]>
  : RecordData;

/** A union with one member for each kind, so that testing `kind` types `data`. */
export type KindAndData<K extends string = RuntimeKind | PluginKind> = K extends unknown
  ? { readonly kind: K; readonly data: DataOf<K> & RecordData }
  : never;
