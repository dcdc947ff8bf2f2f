/** The result of a run, as plain data. `--reporter json` writes it unchanged. */

import type { Translatable } from '../base/errors/message.ts';
import type { SubstitutedRelease } from '../plugin/declarations/releases.ts';
import type { MeasureUnit } from '../plugin/matchers/measurement.ts';
import type { Violation } from '../plugin/matchers/world.ts';
import type { Span } from '../plugin/values/source.ts';
import type { CappedTime } from '../simulator/host/records/capped.ts';
import type { HitCall } from '../simulator/host/records/hit-call.ts';
import type { SyncEffect } from '../simulator/host/records/optional-syncs.ts';
import type { FailingCall, RoleAwait } from './call-log.ts';
import type { EarlyCheck, FollowedCheck, WatchOutcome } from './deprecated-watches.ts';
import type { ExperimentResult, LeftOut, RaisedLimit } from './experiment-result.ts';
import type { CauseLink, HostCondition, StepRecord } from './failure-facts.ts';
import type { CollectionSummary } from './history-result.ts';
import type { CheckWatch } from './watches.ts';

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
  /** Set if some roles were real processes, so that the run is not deterministic. `lagMs`: how far the simulation fell behind them. */
  readonly realProcesses?: {
    readonly lagMs: number;
    /** As they were at the failure, or else at the end. May be absent if the run passed. */
    readonly members?: readonly MemberResult[];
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
  /** @deprecated Use `expectedFailure`, which has the same value. Older reports have only this field. */
  readonly brokeAsTold: Failure | undefined;
  /** Invariants that the scenario disables, with the reason. */
  readonly without: readonly { readonly invariant: string; readonly because: string }[];
  /** The scenario's `sometimes` checks, and whether each held in this run. */
  readonly sightings: readonly Sighting[];
  /** The notes of the run, such as a check that held only because there was no process or event to check. */
  readonly vacuous: readonly VacuousCheck[];
  /** In a matrix or a sweep: the notes that this run refutes for all runs of its file, as `CODE FILE:LINE:COLUMN`. */
  readonly exercised?: readonly string[];
  /** Only with `--verbose`, in a strict run whose steps have passed: the watch that each check got. */
  readonly watches?: readonly CheckWatch[];
  /** @deprecated Never set. */
  readonly earlyChecks?: readonly EarlyCheck[];
  /** @deprecated Never set. */
  readonly followedChecks?: readonly FollowedCheck[];
  /** The roles that take about the same time to restart with every seed. Present only until the sweep is judged. */
  readonly unvariedRestarts?: readonly string[];
  /** The sync properties that affected a file when a host lost power. Present only until the run is judged. */
  readonly syncEffects?: readonly SyncOfHost[];
  /** @deprecated Never set. */
  readonly watch?: WatchOutcome;
  /** Points at which the real software may behave differently, earliest first. Absent if none. */
  readonly caveats?: readonly CaveatResult[];
  /** The guesses and substitutes of an imported cluster that are not settled. Absent if none. */
  readonly assumptions?: readonly RunAssumption[];
  /** The selected releases for which another one was simulated. Absent if none. */
  readonly substitutedReleases?: readonly SubstitutedRelease[];
  /** Times that programs asked for and did not get. Absent if none. */
  readonly capped?: readonly CappedResult[];
  /** The keys that have decided whether data survived a power failure, and with that the verdict. Absent if none. */
  readonly decisiveSyncs?: readonly DecisiveSync[];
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
}

export interface RealRunResult {
  /** The version of each product. */
  readonly versions: Readonly<Record<string, string>>;
  /** The time that was added to each limit. */
  readonly slackMs: number;
  readonly errors?: readonly DaemonErrors[];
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
  readonly program: string;
  readonly atMs: number;
  readonly hosts: readonly string[];
  /** `hosts`, grouped by the first program that was affected on each. Absent if that is `program` on all of them. */
  readonly programs?: readonly { readonly program: string; readonly hosts: readonly string[] }[];
}

export type { EarlyCheck, WatchedCheck, WatchOutcome } from './deprecated-watches.ts';

/** An update for `-u`: replaces the expected output lines of a transcript with the actual output. */
export interface Rewrite {
  readonly file: string;
  /** The line number of the command. The expected output starts on the next line. */
  readonly line: number;
  readonly indent: number;
  readonly before: readonly string[];
  readonly after: readonly string[];
}

export interface StepResult extends Translatable {
  /** `1`, `2.3`: the position in the timeline. */
  readonly path: string;
  /** The nesting depth: 0 for a top-level step. */
  readonly depth: number;
  readonly verb: string;
  readonly title: string;
  /** What follows the verb in the title. Absent if the title does not start with the verb, as for a round of a loop. */
  readonly subject?: string | undefined;
  readonly name: string | undefined;
  readonly note: string | undefined;
  /** True for a setup step that leads to the `start` stage. Reports only summarize such steps. */
  readonly setup: boolean;
  /** Typed interactively while the run was paused, and not part of a file. */
  readonly byHand: boolean;
  readonly file: string;
  readonly line: number;
  /** Virtual milliseconds since the start of the run. */
  readonly startMs: number;
  readonly endMs: number;
  readonly passed: boolean;
  readonly skipped: string | undefined;
  /** For a step with `within` and `since`: how long after `since` it was satisfied. That may be before the step began. */
  readonly heldAfterMs?: number;
  /** For an `expect` with `for` that passed: how long its check stayed true. */
  readonly heldForMs?: number;
  /** For a range in `wait` or in a fault's `for`: the duration that the seed picked. */
  readonly drawnMs?: number;
  /** Commands and their output, in order; only for `run`. */
  readonly commands: readonly CommandResult[];
  /** The hosts on which the files were written; only for `write`. */
  readonly hosts?: readonly string[];
  /** The hosts that a `fault` hit. For a fault of links, the side with fewer servers. */
  readonly hit?: readonly string[];
  /** The call that triggered a `fault`. It is added when the run ends. */
  readonly hitCall?: HitCall;
  /** The time-outs that had to expire before it passed. Only with the collector `timeouts`. */
  readonly timeOuts?: readonly CauseLink[];
  /** The daemons after the step, as `m1 NameNode active`. Only with the collector `states`. */
  readonly states?: readonly string[];
  /** With `states`: a daemon runs as a new process after the step. */
  readonly restartsDaemon?: boolean;
}

export interface CommandResult {
  readonly host: string;
  /** The name of the terminal; undefined for the default terminal of the host. */
  readonly terminal: string | undefined;
  /** The shell prompt shown before the command, such as `root@m1:~# `. */
  readonly prompt: string;
  readonly text: string;
  /** The screen contents in order: typed commands and the output of both streams. */
  readonly output: readonly ScreenPart[];
  /** Undefined while the program is still running. */
  readonly exit: number | undefined;
  /** The names of the not-modelled `caveats` that made the command fail. Absent if none. */
  readonly notModelled?: readonly string[];
  readonly startMs: number;
  readonly endMs: number;
  /** The number of earlier attempts, if `within` made the step retry the command. */
  readonly attempts: number;
}

export type ScreenPart =
  | { readonly stream: 'stdout' | 'stderr'; readonly text: string }
  | { readonly stream: 'typed'; readonly prompt: string; readonly text: string };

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

/** An operation in a counterexample to linearizability, with its values formatted for display. */
export interface ShownOperation {
  readonly client: string;
  readonly what: string;
  readonly output: string | undefined;
  readonly startMs: number;
  /** Undefined if the operation got no response. */
  readonly endMs: number | undefined;
  /** The data model's state after the operation. Absent for the operation that cannot be linearized. */
  readonly state?: string;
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
  /** The code of the warning, if the check proved less than it seems to say. It fails a run from its strict level on. */
  readonly code?: string;
  /** The strict rule that gave the note: `code`, or `code:case`. Reports before 0.1.9 omit it if it equals `code`. */
  readonly rule?: string;
  /** The note only informs, at every strict level. */
  readonly isMinor?: boolean;
  /** With `code`: a better check. */
  readonly hint?: string | undefined;
}

/** The failure of a check or run. In the translatable `messages`, all lines of `state` count as one message. */
export interface Failure extends Translatable {
  /**
   * `expectation`, `selector`, `invariant`, `always`, `never`, `whenever`, `sometimes`, `fault` (no effect),
   * `strict`, `fails` (required failure missing), `undecided` (a served run was stopped too early), or a code of the error table.
   */
  readonly kind: string;
  /** The name that `fails: { by: … }` is matched against: the violated invariant, or else `kind`. */
  readonly by: string;
  /** One sentence. */
  readonly message: string;
  readonly at: Span;
  /** Path of the failed step, if any. */
  readonly step: string | undefined;
  /** For a failure of no step, such as an invariant's: the steps that were running, each group before its steps. */
  readonly during?: readonly InterruptedStep[];
  readonly expected: string | undefined;
  readonly actual: string | undefined;
  /** If a long `actual` lacks the text of a `contains`: its most similar line, which reports show instead. */
  readonly nearest?: string;
  /** If `actual` has a text that it must not have: the lines with that text, which reports show instead. */
  readonly matched?: string;
  /** Whether `expected` and `actual` can be compared line by line. */
  readonly comparable: boolean;
  /** How many times the check was evaluated or the command was run. */
  readonly attempts: number;
  readonly atMs: number;
  /** Summarizes the attempts, if the check or command ran more than once. */
  readonly looks?: LookSummary | undefined;
  /** The check cannot hold any more, as when a count is already too high. */
  readonly isFinal?: boolean;
  /** The check was true, but did not stay true for as long as `for` demands. */
  readonly hadHeld?: boolean;
  /** If a check of `eventually` failed: the later ones that failed too. */
  readonly otherFailures?: readonly OtherFailure[];
  /** What a second run with `within: limitMs` showed. Without `heldAfterMs`, the step failed there too. */
  readonly later?: {
    readonly limitMs: number;
    readonly hadLimit: boolean;
    readonly heldAfterMs?: number;
    /** How often the command was typed until it passed, if more than once. */
    readonly timesTyped?: number;
    /** The second run was stopped before its time was up, and `limitMs` is how far it got. */
    readonly wasStopped?: boolean;
    /** The time-outs that the step waited for, each at the time when it expired. */
    readonly timeOuts?: readonly CauseLink[];
  };
  /** A note shown after the marker in the source excerpt, such as "within 1s..6s since `stop`". */
  readonly remark?: string | undefined;
  /** The reasons for the failure as structured data, if the check provides them. */
  readonly violations?: readonly Violation[];
  /** The properties of the timeouts in `causes`, or else of those that broke a required service. */
  readonly timeouts?: readonly string[];
  /** Events that jointly caused the failure, oldest first, if there are several. */
  readonly evidence?: readonly CauseLink[];
  /** For a metric that missed its limit: the errors of the workload's operations, most frequent first. */
  readonly said?: readonly CauseLink[];
  /** If the scenario sets a limit on outages: each workload's longest outage, longest first. */
  readonly outages?: readonly OutageResult[];
  /** For a failed command: the timeouts that it waited for. */
  readonly waits?: readonly TimeSpent[];
  /** The timeouts of a minute or more that were still waiting for an unresponsive peer, longest first. */
  readonly pendingTimeouts?: readonly PendingTimeout[];
  /** The calls that bear on the failure, the one with the closest link to the failed check first. */
  readonly calls?: readonly FailingCall[];
  /** Where the user's roles are waiting, if the check waited for them in vain. */
  readonly awaits?: readonly RoleAwait[];
  /** For a check of a znode: what last changed it or its children. */
  readonly lastChange?: CauseLink;
  /** Errors and warnings that daemons logged during the timeline. Recent, repeated ones come first. */
  readonly daemonErrors?: readonly CauseLink[];
  /** For a non-linearizable history: a few operations in a valid order, then the operation that cannot follow. */
  readonly history?: readonly ShownOperation[];
  /** The causal chain from the failure back to a timeline step, most immediate cause first. */
  readonly causes: readonly CauseLink[];
  /** The latest faults that are not in `causes`, oldest first. */
  readonly faults?: readonly CauseLink[];
  /** If no error names its cause: the latest steps that edited a file, oldest first. */
  readonly suspects?: readonly CauseLink[];
  /** Commands whose failure was tolerated, and edited properties that daemons have not reread, latest first. */
  readonly actions?: readonly CauseLink[];
  /** If the cluster has roles of the user: the faults that fired, and their rare events and warnings, oldest first. */
  readonly ownEvents?: readonly OwnEvent[];
  /** The faults and other steps that have recorded effects, with their effects, oldest first. */
  readonly timeline?: readonly StepRecord[];
  /** The hosts whose addresses occur in this failure. */
  readonly addresses?: readonly { readonly host: string; readonly address: string }[];
  /** If the run went on after the failure: the time of `conditions`, `daemons` and `state`. */
  readonly stateAtMs?: number;
  /** Why daemons, jobs and regions are waiting at the end of the run, as they say themselves. */
  readonly conditions?: readonly HostCondition[];
  /** The daemons that do not work at the end of the run, and the number of those that do. */
  readonly daemons?: DaemonHealth;
  /** The last events of the affected hosts, oldest first. */
  readonly lastEvents: readonly CauseLink[];
  /** The last log messages of the process that exited on its own or is stuck. */
  readonly log?: LogQuote | undefined;
  /** If operations fail for good: the first errors of the last program that a daemon started and that failed. */
  readonly childLog?: LogQuote | undefined;
  /** `m1 QuorumPeerMain leader`: the state of the affected processes. */
  readonly state: readonly string[];
  /** The CLI's exit code for this failure: 1 for an ordinary failure, 3 for a defect in code. */
  readonly exit: 1 | 2 | 3;
  readonly cure: string | undefined;
  /** The warning about the cluster that is most closely linked to the failed daemon or client. */
  readonly warning?: ClusterWarning;
  /** A JavaScript stack, if a program threw. */
  readonly detail: string | undefined;
  /** The command line that repeats the run, up to the failure if possible. */
  readonly replay?: string;
  /** With `--why`: properties and steps. Omitting any one of them makes the failed check pass, with other seeds too. */
  readonly passesWithout?: readonly LeftOut[];
  /** With `--why`: raised limits, any one of which makes the failed check pass. */
  readonly passesWith?: readonly RaisedLimit[];
  readonly experiment?: ExperimentResult;
  /** The command line that finds `passesWithout`. Absent if that was done, or cannot be done. */
  readonly whyCommand?: string;
}

/** A finding of a plugin's advice, as `quorate validate` shows it. */
export interface ClusterWarning {
  readonly code: string;
  readonly facts?: Readonly<Record<string, string | number>>;
  readonly message: string;
  readonly hint?: string | undefined;
  /** The place in the user's files. Undefined for a value that an import has assumed. */
  readonly at?: Span | undefined;
}

/** A step that was still running when the run failed. `steps` lacks it, since it never ended. */
export interface InterruptedStep extends StepResult {
  readonly at: Span;
}

export interface OtherFailure extends Translatable {
  readonly title: string;
  readonly at: Span;
  readonly message: string;
  readonly expected: string | undefined;
  readonly actual: string | undefined;
}

export interface OwnEvent extends CauseLink {
  readonly kind: 'fault' | 'event' | 'warning';
}

export interface DaemonHealth {
  readonly broken: readonly BrokenDaemon[];
  readonly healthy: number;
  /** The number of daemons that have never run. */
  readonly unstarted: number;
}

export interface BrokenDaemon {
  readonly host: string;
  readonly role: string;
  /** `gone`, `powered off`, `paused`, `starting`, or a state of the role in which it does not serve. */
  readonly state: string;
  /** `state` is a defect that the daemon has published, such as `not formatted`. */
  readonly hasDefect?: boolean;
  /** The error that ended it, or that it still repeats. */
  readonly error?: string;
  /** For a daemon that is `gone`. */
  readonly ending?: DaemonEnding;
  /** Set if a supervisor is about to start it, or will do so when its host boots. */
  readonly nextStart?: 'pending' | 'at-boot';
}

export interface DaemonEnding {
  readonly code: number;
  /** The signal that killed it or made it shut down, such as `KILL`, or `POWER` for a power loss. */
  readonly signal?: string;
  readonly sender?: SignalSender;
}

/** Who sent a signal. It has only the fields that the trace proves. */
export interface SignalSender {
  /** The command line, if a command sent it. */
  readonly command?: string;
  /** The daemon that sent it, or that ran the command, perhaps over SSH. */
  readonly daemon?: { readonly host: string; readonly role: string };
  /** The fault that sent it, or the step that ran the command. */
  readonly step?: { readonly title: string; readonly file: string; readonly line: number };
}

export interface OutageResult {
  /** The name of the workload in the scenario. */
  readonly workload: string;
  /** The client, file or region that waited. */
  readonly subject: string;
  readonly fromMs: number;
  readonly toMs: number;
  /** The outage had not ended at `toMs`. */
  readonly isOpen: boolean;
  /** The time-outs that elapsed during the outage, in order. The remaining time was spent on retries and work. */
  readonly spent: readonly TimeSpent[];
  /** The most frequent error of the workload's operations. */
  readonly said: string | undefined;
  /** For an outage without an end: the further lines of that error. */
  readonly saidFurther?: readonly string[];
}

export interface TimeSpent {
  readonly ms: number;
  /** Describes which program waited, and for what. */
  readonly what: string;
  /** `ms` includes other waits with the same timeout, as for another peer. */
  readonly isMixed?: boolean;
  /** The two parts of `what`, if a program's timer was running. */
  readonly program?: string | undefined;
  readonly awaited?: string | undefined;
  /** The configuration property that sets the time-out. */
  readonly key: string | undefined;
  /** The configured length of the time-out, or 0 if the wait is unlimited. */
  readonly limitMs: number;
}

export interface PendingTimeout extends Omit<TimeSpent, 'ms'> {
  /** An upper bound on the time from the failure until it takes effect. */
  readonly remainingMs: number;
}

/** The last warnings and errors in a log. */
export interface LogQuote {
  readonly host: string;
  readonly process: string;
  readonly lines: readonly string[];
}

/** How often a command was retried (`typed`) or a check evaluated (`looked`), and whether the result changed. */
export interface LookSummary {
  readonly how: 'typed' | 'looked';
  readonly times: number;
  readonly firstMs: number;
  readonly lastMs: number;
  readonly same: boolean;
}

export type { CauseLink };
