/** The result of a run, as plain data. `--reporter json` writes it unchanged. */

import type { Translatable } from '../base/errors/message.ts';
import type { SubstitutedRelease } from '../plugin/declarations/releases.ts';
import type { MeasureUnit } from '../plugin/matchers/measurement.ts';
import type { Span } from '../plugin/values/source.ts';
import type { CappedTime } from '../simulator/host/records/capped.ts';
import type { SyncEffect } from '../simulator/host/records/optional-syncs.ts';
import type { Failure } from './failure.ts';
import type { CollectionSummary } from './history-result.ts';
import type { Effect } from './note.ts';
import type { OutageResult, TimeSpent } from './outage.ts';
import type { StepResult } from './step.ts';
import type { UnconfirmedRelease } from './unconfirmed-release.ts';
import type { WallClock } from './wall-clock.ts';
import type { CheckWatch } from './watches.ts';

/** The result of one run. */
export interface ScenarioResult {
  readonly name: string;
  readonly file: string;
  readonly line: number;
  /** The stage at which the timeline began. */
  readonly start: string;
  /** Matrix name -> value; empty without `matrix`. */
  readonly cell: Readonly<Record<string, string>>;
  /** Parameters from the command line. */
  readonly params: Readonly<Record<string, string>>;
  readonly seed: number;
  /** How long the cluster idled before the timeline. Absent if the scenario has no `uptime`. */
  readonly uptimeMs?: number;
  /** The range from which the seed picked `uptimeMs`, as `--uptime` takes it: `1m..10m`. */
  readonly uptimeRange?: string;
  readonly executor: 'threads' | 'inline' | 'real';
  /** Set for a run against real daemons. */
  readonly real?: RealRunResult;
  /** Set if some roles were real processes, so that the run is not deterministic. `lagMs`: how far stalls of the machine set the timeline back. */
  readonly realProcesses?: {
    readonly lagMs: number;
    /** Set if a stall could have changed the verdict, and the run has shown nothing that a repetition could hide. */
    readonly isRepeatable?: boolean;
    /** Set if the run has failed only because something took too long, or came too early. */
    readonly hasFailedByTiming?: boolean;
    /** As they were at the failure, or else at the end. May be absent if the run passed. */
    readonly members?: readonly MemberResult[];
    /** Absent if no process started, and in reports up to 0.1.8. */
    readonly clock?: WallClock | undefined;
    /** Each member's command, again whenever it changed, and the first few of each client. Earliest first. */
    readonly commands?: readonly RealCommand[];
    /** Of the programs that declare a `version`. Absent if there are none. */
    readonly versions?: readonly ProgramVersion[];
    /** Of the programs that have an `image`. Absent if there are none. */
    readonly images?: readonly ProgramImage[];
    readonly faults?: readonly RealFault[];
    /** Only with an isolated disk. Earliest first. */
    readonly powerCuts?: readonly PowerCut[];
    /** The directory into which `--keep-logs` has saved the run. */
    readonly logs?: string;
    /** What is missing from `logs`. */
    readonly omitted?: readonly OmittedFile[];
  };
  readonly passed: boolean;
  /** The reason why the scenario was skipped. Skipped scenarios count as passed. */
  readonly skipped: string | undefined;
  /** True if the run was cancelled before it finished. */
  readonly interrupted: boolean;
  readonly steps: readonly StepResult[];
  readonly failure: Failure | undefined;
  /** The failure that the scenario's `fails` key expects, if it occurred as specified. */
  readonly expectedFailure?: Failure | undefined;
  /** Invariants that the scenario disables, with the reason. */
  readonly without: readonly { readonly invariant: string; readonly because: string }[];
  /** The scenario's `sometimes` checks, and whether each held in this run. */
  readonly sightings: readonly Sighting[];
  /** The notes of the run, such as a check that held only because there was no process or event to check. */
  readonly vacuous: readonly VacuousCheck[];
  /** The notes that `without` accepts. They are not in `vacuous`. Absent if none. */
  readonly waived?: readonly WaivedNote[];
  /** In a matrix or a sweep: the notes that this run withdraws for all runs of its file, as `CODE FILE:LINE:COLUMN`. */
  readonly exercised?: readonly string[];
  /** Only with `--verbose`, in a strict run whose steps have passed: the watch that each check got. */
  readonly watches?: readonly CheckWatch[];
  /** The sync properties that affected a file when a host lost power. Present only until the run is judged. */
  readonly syncEffects?: readonly SyncOfHost[];
  /** Points at which the real software may behave differently, earliest first. Absent if none. */
  readonly caveats?: readonly CaveatResult[];
  /** The guesses and substitutes of an imported cluster that are not settled. Absent if none. */
  readonly assumptions?: readonly RunAssumption[];
  /** The selected releases for which another one was simulated. Absent if none. */
  readonly substitutedReleases?: readonly SubstitutedRelease[];
  /** The running releases whose simulation no real run has confirmed. Absent if none. */
  readonly unconfirmedReleases?: readonly UnconfirmedRelease[];
  /** The running releases of which only another patch release was confirmed. Absent if none. */
  readonly unconfirmedPatches?: readonly SubstitutedRelease[];
  /** Times that programs asked for and did not get. Absent if none. */
  readonly capped?: readonly CappedResult[];
  /** The keys that have decided whether data survived a power failure, and with that the verdict. Absent if none. */
  readonly decisiveSyncs?: readonly DecisiveSync[];
  /** For a failure on a built-in cluster: the settings of its tuned variant with which the run passes. Absent if none. */
  readonly helpfulTuning?: readonly TunedSetting[];
  /** For a failed run of `assess` or `explore`: the last warnings and errors of all logs. */
  readonly warnings?: readonly string[];
  /** For a cell of a matrix, and a run of `assess`, `rehearse` or `explore`: the daemons that ended by themselves with an error. */
  readonly aborts?: readonly AbortResult[];
  readonly workloads: readonly WorkloadResult[];
  /** Measures that plugins define, such as `zookeeper.without-leader`. */
  readonly measures: Readonly<Record<string, MeasureResult>>;
  /** The measures that checks have read, and those that `over-seeds` limits. Absent if none. */
  readonly checkedMeasures?: readonly CheckedMeasure[];
  /** Each workload's longest outage, if it lasted a second or more, longest first. In a sweep, only for a matrix. */
  readonly outages?: readonly OutageResult[];
  /** The longest part of `outages`. For a cell of a matrix without any: the longest time-out that a step waited for. */
  readonly longestWait?: TimeSpent;
  /** The last failover of each role that a plugin's measure tracks, if it began during the timeline. */
  readonly takeovers?: readonly TakeoverResult[];
  /** With `-u`: the updates to write to the expected output in the scenario file. */
  readonly rewrites?: readonly Rewrite[] | undefined;
  readonly traceHash: string;
  readonly traceEvents: number;
  readonly virtualTimeMs: number;
  readonly wallTimeMs: number;
}

export interface ProgramVersion {
  readonly program: string;
  /** Such as `7.0.15`. */
  readonly version: string;
  /** The line of output that has the version. */
  readonly line: string;
}

export interface ProgramImage {
  readonly program: string;
  /** The name or path in the cluster file. */
  readonly image: string;
  /** The digest of the image's configuration, such as `sha256:4f1d…`. */
  readonly id: string;
}

export interface RealFault {
  /** The name of the fault, such as `kill`. */
  readonly kind: string;
  /** The hosts that it hit. For a fault of links, the side with fewer servers. */
  readonly hosts: readonly string[];
  /** What it did, such as `killed Redis on r1 with SIGKILL`. */
  readonly effect: string;
  readonly startMs: number;
  /** When it was healed, or its victims had all started again. Absent if neither happened. */
  readonly endMs?: number | undefined;
}

/** Whose rules say what a power failure may take from an isolated disk. */
export type FileSystemRules = 'ext4' | 'posix';

/** A power failure of a host with an isolated disk. */
export interface PowerCut {
  readonly host: string;
  readonly atMs: number;
  /** The most recently changed file comes first. */
  readonly losses: readonly FileLoss[];
  /** Absent if the disk follows the rules of the simulated one. */
  readonly fileSystem?: FileSystemRules;
  /** The latest change of names comes first, and truncations last. */
  readonly undone?: readonly UndoneChange[];
  readonly limits?: readonly DiskLimit[];
  /** Set if `torn` has met unsynced data, and happened to keep all of it. */
  readonly hasKeptAll?: true;
}

/** A change of names, or a truncation, that a power failure has undone. Its paths are relative to the root of the disk. */
export interface UndoneChange {
  readonly kind: 'creation' | 'link' | 'removal' | 'rename' | 'truncation';
  readonly path: string;
  /** For a rename. */
  readonly newPath?: string;
  /** Set if only the rules of POSIX lose it. */
  readonly isKeptByExt4?: true;
}

/** Why a power failure may have tested less than it should. */
export type DiskLimit =
  'names-survive' | 'kept-by-ext4' | 'early-write-back' | 'relies-on-syncfs' | 'no-rename';

export interface FileLoss {
  /** Relative to the root of the disk. */
  readonly path: string;
  /** How many bytes read differently, or are missing and were not zero. */
  readonly lostBytes: number;
  /** The pages of 4 KiB with those bytes, counted from 0. Absent under the rules of the simulated disk. */
  readonly pages?: readonly { readonly first: number; readonly last: number }[];
  /** Set if an fsync of the file had failed, which drops the data that it was to write. */
  readonly hasFailedSync?: true;
  /** Set if only the rules of POSIX lose them. */
  readonly isKeptByExt4?: true;
}

export interface OmittedFile {
  readonly path: string;
  readonly why: string;
  /** Set if it could not be written. Unset for the files of data directories. */
  readonly isError?: boolean;
}

export interface RealCommand {
  readonly host: string;
  readonly program: string;
  /** False for a client. */
  readonly isMember: boolean;
  /** The real IP address of the host. */
  readonly address: string;
  readonly atMs: number;
  /** Shell text, with its placeholders filled in and its secrets masked. It may have several lines. */
  readonly command: string;
}

/** The latest real process of a role on a host. */
export interface MemberResult {
  readonly host: string;
  readonly role: string;
  /** One of the role's states, or `starting`. A process that has exited keeps its last one. */
  readonly state: string;
  /** The output line behind the state, or the outcome and the answer of the poll. */
  readonly evidence?:
    | { readonly source: 'printed' | 'answered' | 'failed' | 'timeout'; readonly text: string }
    | undefined;
  readonly isPaused: boolean;
  /** `signal` has no `SIG`. It is `POWER` after a power failure, and empty if the process ended by itself. */
  readonly exit?: { readonly code: number; readonly signal: string };
  /** Its last lines, oldest first. */
  readonly output: readonly string[];
  /** Its first new error or warning after the latest fault, or else its first unusual line. */
  readonly complaint?: string;
}

export interface RealRunResult {
  /** The version of each product. */
  readonly versions: Readonly<Record<string, string>>;
  /** The time that was added to each limit. */
  readonly slackMs: number;
  readonly errors?: readonly DaemonErrors[];
  /** Only with an isolated disk. Earliest first. */
  readonly powerCuts?: readonly PowerCut[];
  /** The folder into which `--keep-logs` has copied the logs. */
  readonly logs?: string;
}

/** The last warnings and errors in the log of a real daemon, oldest first. */
export interface DaemonErrors {
  readonly host: string;
  readonly program: string;
  readonly entries: readonly LoggedError[];
}

export interface LoggedError {
  readonly atMs: number;
  readonly level: 'WARN' | 'ERROR' | 'FATAL';
  /** The message, and the first line of its exception. */
  readonly text: string;
}

export interface CappedResult extends CappedTime {
  readonly programs: readonly string[];
  /** The configuration property through which the programs request the time, if their plugin names it. */
  readonly key?: string;
  /** True if the requested time is a default, rather than a configured value. */
  readonly isDefault?: boolean;
}

export interface SyncOfHost {
  readonly key: string;
  readonly effect: SyncEffect;
  readonly host: string;
}

/** One thing that a tuned cluster sets: a configuration key, or the option `unreachable` of its network. */
export type TunedSetting =
  | { readonly file: string; readonly key: string; readonly value: string }
  | { readonly unreachable: 'silent' | 'neighbour' };

export interface DecisiveSync {
  /** A key that makes a program sync its files, such as `dfs.datanode.synconclose`. */
  readonly key: string;
  /** The property's value. With the opposite value, the run gets the opposite verdict. */
  readonly isSynced: boolean;
  /** The hosts that lose data without the sync. */
  readonly hosts: readonly string[];
}

export interface AbortResult {
  readonly host: string;
  readonly role: string;
  readonly atMs: number;
}

export interface RunAssumption {
  /** The identifier for `settled`. Absent in the reports of earlier releases. */
  readonly id?: string;
  /** A few words, such as `invented workers`. */
  readonly summary: string;
  readonly text: string;
}

/** The name of the caveat that a shutdown stopped the systems of a host one after another. */
export const STOP_ORDER = 'the stop order of a reboot';

/** A note that the run hit a known bug of the real software, or a feature that is not modelled. */
export interface CaveatResult extends Translatable {
  readonly kind: 'known-bug' | 'not-modelled';
  /** The bug id (`HDFS-16689`), or the unmodelled configuration key or option. Unique within a result. */
  readonly name: string;
  /** `Hadoop 3.3.6 would fail here (HDFS-16689): …`. Like `program` and `atMs`, describes the first affected host. */
  readonly text: string;
  /** For a known bug: true if the real release would certainly fail at this point, not just possibly. */
  readonly isCertain?: boolean;
  /** For an unmodelled feature: true if the difference can hide a failure, but does not explain one. */
  readonly isLenient?: boolean;
  /** For an unmodelled feature that leaves the run unknown: whether the configuration asks for it, or the run met it. */
  readonly doubt?: 'property' | 'behaviour';
  readonly program: string;
  readonly atMs: number;
  readonly hosts: readonly string[];
  /** `hosts`, grouped by the first program that was affected on each. Absent if that is `program` on all of them. */
  readonly programs?: readonly { readonly program: string; readonly hosts: readonly string[] }[];
}

/** An update for `-u`: replaces the expected output lines of a transcript with the actual output. */
export interface Rewrite {
  readonly file: string;
  /** The line number of the command. The expected output starts on the next line. */
  readonly line: number;
  readonly indent: number;
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/** A measured number. Durations are in microseconds. */
export interface MeasureResult extends Translatable {
  readonly value: number;
  readonly unit: MeasureUnit;
  /** The value is a lower bound: the length of an interval that had not ended. */
  readonly isOpen?: boolean;
  /** The formatted value, as in reports. */
  readonly text: string;
}

export interface CheckedMeasure {
  readonly measure: string;
  /** Set if the check is about a part of the run: `during cut`. */
  readonly part?: string;
  /** The value for that part when it was last checked, if it had one. */
  readonly ofPart?: MeasureResult;
}

/** A failover: no host had the role between `fromMs` and `toMs`. */
export interface TakeoverResult {
  /** The role: `active NameNode`. */
  readonly of: string;
  readonly before: string;
  readonly after: string;
  readonly fromMs: number;
  readonly toMs: number;
}

export interface WorkloadResult {
  readonly name: string;
  readonly workload: string;
  readonly hosts: readonly string[];
  /** Workload processes that exited before they were asked to stop, with the reason. */
  readonly early: readonly { readonly host: string; readonly how: string; readonly atMs: number }[];
  readonly measures: Readonly<Record<string, MeasureResult>>;
  /** A warning, set if a check used the overall `longest-gap` but one client, file or region waited much longer. */
  readonly gapHides?: string;
  /** Every outage of a second or more. Only with the collector `outages`. */
  readonly outages?: readonly Pick<OutageResult, 'fromMs' | 'toMs' | 'isOpen'>[];
  /** The result of the linearizability check. Set only if the workload declares a data model. */
  readonly history?: HistoryResult;
}

export interface HistoryResult {
  /** The number of operations checked: acknowledged operations, and operations without a response. */
  readonly operations: number;
  /** Undefined if the check ran out of budget. Never true with `collection`, whose checks are weaker. */
  readonly linearizable: boolean | undefined;
  /** Set for the models `set` and `append`. */
  readonly collection?: CollectionSummary;
}

/** The result of a `sometimes` check in one run. */
export interface Sighting extends Translatable {
  readonly check: string;
  readonly at: Span;
  /** When the check first held; undefined if it never did. */
  readonly seenMs: number | undefined;
  /** The last value that the check observed, if the check never held. */
  readonly saw: string;
}

export interface VacuousCheck extends Translatable {
  /** The check's source text, such as `never: …`, or the name of an invariant. */
  readonly check: string;
  /** The location; undefined for an invariant, which is defined in a plugin. */
  readonly at: Span | undefined;
  /** The reason: the subject or event that never occurred. */
  readonly why: string;
  /** The code of the rule. Absent if the subject merely had nothing to check. */
  readonly code?: string;
  /** With `code`. In a strict run, `refutes` gives FAIL and `doubts` gives UNKNOWN. */
  readonly effect?: Effect;
  /** What it describes may have caused the run's failure. */
  readonly mayCauseFailure?: boolean;
  /** With `code`: a better check. */
  readonly hint?: string | undefined;
}

export interface WaivedNote extends VacuousCheck {
  /** The reason that the user has given. */
  readonly because: string;
  /** The place of the entry that accepts the note. */
  readonly waivedAt: Span;
}
