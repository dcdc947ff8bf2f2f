/** Why a run failed, as plain data. */

import type { Translatable } from '../base/errors/message.ts';
import type { Violation } from '../plugin/matchers/world.ts';
import type { Span } from '../plugin/values/source.ts';
import type { FailingCall, RoleAwait } from './call-log.ts';
import type { ExperimentResult, LeftOut, RaisedLimit } from './experiment-result.ts';
import type {
  AddressMismatch,
  CauseLink,
  Drift,
  HostCondition,
  LeaderChange,
  OwnSetting,
  StepRecord,
  UnexpectedFailure,
} from './failure-facts.ts';
import type { OutageResult, TimeSpent } from './outage.ts';
import type { StepResult } from './step.ts';

/**
 * The failure of a check or run. In the translatable `messages`, all lines of `state` count as one message.
 *
 * A failure is flat, so it has the required fields of every group, with empty values where they do not
 * apply. An optional list is absent if nothing was found, or if the release that stored the result did not look for it.
 */
export interface Failure
  extends CommonFields,
    CheckFields,
    CommandFields,
    InvariantFields,
    DefectFields,
    DiagnosisFields,
    ExperimentFields {}

/** What failed, where and when. These apply to every kind of failure. */
interface CommonFields extends Translatable {
  /**
   * `expectation`, `selector`, `invariant`, `always`, `never`, `whenever`, `sometimes`, `fault` (no effect),
   * `strict` (a note), `fails` (required failure missing), `undecided` (a served run was stopped too early), or a code of the error table.
   */
  readonly kind: string;
  /** The name that `fails: { by: … }` is matched against: the violated invariant, or else `kind`. */
  readonly by: string;
  /** Set if the verdict is UNKNOWN: the run has not proved its claim, but nor has it refuted it. */
  readonly isUnknown?: boolean;
  /** One sentence. */
  readonly message: string;
  readonly at: Span;
  /** A note shown after the marker in the source excerpt, such as "within 1s..6s since `stop`". */
  readonly remark?: string | undefined;
  /** Path of the failed step, if any. */
  readonly step: string | undefined;
  readonly atMs: number;
  /** The CLI's exit code for this failure: 1 for an ordinary failure, 3 for a defect in code. */
  readonly exit: 1 | 2 | 3;
}

/** A failed check, which may also be that of a command's result. */
interface CheckFields {
  readonly expected: string | undefined;
  readonly actual: string | undefined;
  /** How many times the check was evaluated or the command was run. */
  readonly attempts: number;
  /** Summarizes the attempts, if the check or command ran more than once. */
  readonly looks?: LookSummary | undefined;
  /** The check cannot hold any more, as when a count is already too high. */
  readonly isFinal?: boolean;
  /** The check was true, but did not stay true for as long as `for` demands. */
  readonly hadHeld?: boolean;
  /** If a check of `eventually` failed: the later ones that failed too. */
  readonly otherFailures?: readonly OtherFailure[];
  /** The reasons for the failure as structured data, if the check provides them. */
  readonly violations?: readonly Violation[];
  /** Events that jointly caused the failure, oldest first, if there are several. */
  readonly evidence?: readonly CauseLink[];
  /** The last event that the check has counted, with its fields. */
  readonly checkEvents?: readonly CauseLink[];
  /** The events between a lost write and the read that missed it. */
  readonly lossEvents?: readonly CauseLink[];
  /** For a check of a znode: what last changed it or its children. */
  readonly lastChange?: CauseLink;
}

/** A command that gave the wrong result, or none. */
interface CommandFields {
  /** Whether `expected` and `actual` can be compared line by line. */
  readonly comparable: boolean;
  /** If a long `actual` lacks the text of a `contains`: its most similar line, which reports show instead. */
  readonly nearest?: string;
  /** If `actual` has a text that it must not have: the lines with that text, which reports show instead. */
  readonly matched?: string;
  /** For a failed command: the timeouts that it waited for. */
  readonly waits?: readonly TimeSpent[];
}

/** A broken invariant, or a history that is not linearizable. */
interface InvariantFields {
  /** For a failure of no step, such as an invariant's: the steps that were running, each group before its steps. */
  readonly during?: readonly InterruptedStep[];
  /** For a non-linearizable history: a few operations in a valid order, then the operation that cannot follow. */
  readonly history?: readonly ShownOperation[];
}

/** A bug in code, or a limit of the simulator. */
interface DefectFields {
  /** A JavaScript stack, if a program threw. */
  readonly detail: string | undefined;
}

/** What report/diagnosis found. */
interface DiagnosisFields extends NowFields, ErrorFields, TimelineFields, CauseFields {
  /** The commands that failed although no step expected it, and no script handled it, oldest first. */
  readonly failedCommands?: readonly UnexpectedFailure[];
  /** If the scenario sets a limit on outages: each workload's longest outage, longest first. */
  readonly outages?: readonly OutageResult[];
  /** The calls that bear on the failure, the one with the closest link to the failed check first. */
  readonly calls?: readonly FailingCall[];
  /** The hosts whose addresses occur in this failure. */
  readonly addresses?: readonly { readonly host: string; readonly address: string }[];
  /** The warning about the cluster that is most closely linked to the failed daemon or client. */
  readonly warning?: ClusterWarning;
  readonly hint: string | undefined;
}

/** The cluster at the end of the run. */
export interface NowFields {
  /** If the run went on after the failure: the time of `conditions`, `daemons` and `state`. */
  readonly stateAtMs?: number;
  /** Why daemons, jobs and regions are waiting at the end of the run, as they say themselves. */
  readonly conditions?: readonly HostCondition[];
  /** The daemons that listen on another address than their clients use, at the end of the run. */
  readonly addressMismatches?: readonly AddressMismatch[];
  /** What steps have left inconsistent between the hosts of a role, at the end of the run. */
  readonly drift?: readonly Drift[];
  /** The daemons that do not work at the end of the run, and the number of those that do. */
  readonly daemons?: DaemonHealth;
  /** The timeouts of a minute or more that were still waiting for an unresponsive peer, longest first. */
  readonly pendingTimeouts?: readonly PendingTimeout[];
  /** Where the user's roles are waiting, if the check waited for them in vain. */
  readonly awaits?: readonly RoleAwait[];
  /** `m1 QuorumPeerMain leader`: the state of the affected processes. */
  readonly state: readonly string[];
}

/** The errors that programs reported. */
export interface ErrorFields {
  /** For a metric that missed its limit: the errors of the workload's operations, most frequent first. */
  readonly said?: readonly CauseLink[];
  /** Errors and warnings that daemons logged during the timeline. Recent, repeated ones come first. */
  readonly daemonErrors?: readonly CauseLink[];
  /** The last log messages of the process that exited on its own or is stuck. */
  readonly log?: LogQuote | undefined;
  /** If operations fail for good: the first errors of the last program that a daemon started and that failed. */
  readonly childLog?: LogQuote | undefined;
}

/** What happened, whether or not it led to the failure. */
export interface TimelineFields {
  /** The properties that the scenario's own file sets in its cluster. */
  readonly ownSettings?: readonly OwnSetting[];
  /** The faults and other steps that changed something, with their effects, oldest first. */
  readonly timeline?: readonly StepRecord[];
  /** How many steps of a long run are missing from `timeline`. */
  readonly omittedStepCount?: number;
  /** The changes of leader since the timeline began, oldest first. */
  readonly leaderChanges?: readonly LeaderChange[];
  /** Commands whose failure was tolerated, and edited properties that daemons have not reread, latest first. */
  readonly actions?: readonly CauseLink[];
  /** If the cluster has roles of the user: the faults that fired, and their rare events and warnings, oldest first. */
  readonly ownEvents?: readonly OwnEvent[];
  /** The last events of the affected hosts, oldest first. */
  readonly lastEvents: readonly CauseLink[];
}

/** What led to the failure, and what else may have. */
export interface CauseFields {
  /** The causal chain from the failure back to a timeline step, most immediate cause first. */
  readonly causes: readonly CauseLink[];
  /** The properties of the timeouts in `causes`, or else of those that broke a required service. */
  readonly timeouts?: readonly string[];
  /** The latest faults that are not in `causes`, oldest first. */
  readonly faults?: readonly CauseLink[];
  /** If no error names its cause: the latest steps that edited a file, oldest first. */
  readonly suspects?: readonly CauseLink[];
}

/** What later runs showed, and the command lines that start such runs. */
interface ExperimentFields {
  /** The command line that repeats the run, up to the failure if possible. */
  readonly replay?: string;
  /** What a second run with `within: limitMs` showed. Without `heldAfterMs`, the step failed there too. */
  readonly later?: {
    readonly limitMs: number;
    readonly hadLimit: boolean;
    /** The step is a command that should fail, and its repetition may be why it did. */
    readonly expectsError?: boolean;
    readonly heldAfterMs?: number;
    /** How often the command was typed until it passed, if more than once. */
    readonly timesTyped?: number;
    /** The second run was stopped before its time was up, and `limitMs` is how far it got. */
    readonly wasStopped?: boolean;
    /** The time-outs that the step waited for, each at the time when it expired. */
    readonly timeOuts?: readonly CauseLink[];
  };
  /** The command line that finds `passesWithout`. Absent if that was done, or cannot be done. */
  readonly whyCommand?: string;
  /** With `--why`: properties and steps. Omitting any one of them makes the failed check pass, with other seeds too. */
  readonly passesWithout?: readonly LeftOut[];
  /** With `--why`: raised limits, any one of which makes the failed check pass. */
  readonly passesWith?: readonly RaisedLimit[];
  readonly experiment?: ExperimentResult;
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
  /** The last event that the check has counted, with its fields. */
  readonly checkEvents?: readonly CauseLink[];
}

export interface OwnEvent extends CauseLink {
  readonly kind: 'fault' | 'event' | 'warning';
}

export interface DaemonHealth {
  readonly broken: readonly BrokenDaemon[];
  readonly healthy: number;
  /** The number of daemons that have never run. */
  readonly unstarted: number;
  readonly unstartedDaemons?: readonly Pick<BrokenDaemon, 'host' | 'role'>[];
  /** If the check failed although all daemons work: the last changes of those that it looked at. Empty if the timeline saw none. */
  readonly recovery?: readonly CauseLink[];
  readonly outlastingTimeouts?: readonly OutlastingTimeout[];
  /** If all broken daemons have one role that needs a majority, and it still has one. */
  readonly quorum?: { readonly role: string; readonly working: number; readonly size: number };
}

/** A timeout that a fault would have set off, had it not ended first. */
export interface OutlastingTimeout {
  /** Who waited for what. */
  readonly what: string;
  readonly faultMs: number;
  readonly key: string;
  readonly limitMs: number;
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

export interface PendingTimeout extends Omit<TimeSpent, 'ms'> {
  /** An upper bound on the time from the failure until it takes effect. */
  readonly remainingMs: number;
  /** It belongs to another system than the one that the failed check names. */
  readonly isOfOtherSystem?: boolean;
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
