/** The result of `quorate assess`, as plain data. `--reporter json` writes it, with `null` for `undefined`. */

import type { SubstitutedRelease } from '../../core/plugin/declarations/releases.ts';
import type { StatementData } from '../../core/plugin/declarations/statement.ts';
import type { OutageResult } from '../../core/result/outage.ts';
import type { UnconfirmedRelease } from '../../core/result/unconfirmed-release.ts';
import type { ConfEdit } from '../../core/stdlib/formats/conf-edit.ts';
import type { SourceRecord } from '../changes/source-record.ts';
import type { IdentifiedAssumption, SourceFile } from '../import/index.ts';
import type { Diagnostic } from '../trials/diagnostic.ts';
import type { TrialDoubt } from '../trials/doubts.ts';
import type { Harm } from '../trials/harm.ts';
import type { TrialDaemon } from '../trials/measurements.ts';
import type { SessionResult } from '../trials/sessions.ts';
import type { DetectedCluster } from '../trials/target.ts';
import type { IgnoredKeys } from '../trials/user-keys.ts';
import type { OtherHarm } from '../trials/verdict.ts';
import type { BrokenService } from '../trials/working-services.ts';

export const ASSESSMENT_SCHEMA = 'quorate-assessment/2';

export interface Assessment extends DetectedCluster {
  readonly passed: boolean;
  /** Absent in the reports of earlier releases. */
  readonly account?: PriorAccount;
  /** The weaknesses that the files alone show, worst first. Absent in reports up to 0.1.9. */
  readonly findings?: readonly Finding[];
  /** The import's assumptions, with their identifiers. Absent in the reports of earlier releases. */
  readonly assumed?: readonly IdentifiedAssumption[];
  /** A signal stopped the run, so rows are missing. */
  readonly interrupted: boolean;
  readonly seed: number;
  /** The range of the uptimes before a fault. Older reports lack it, and their runs had no uptime. */
  readonly uptime?: { readonly minMs: number; readonly maxMs: number };
  /** Set if the runs had the default restart times, which those of reports up to 0.1.10 did not. */
  readonly hasDefaultRestartTimes?: true;
  /** The longest outage that is allowed. */
  readonly limitMs: number;
  /** The limits that single services have in place of `limitMs`. */
  readonly serviceLimitsMs?: Readonly<Record<string, number>>;
  /** The reasons that the configuration file gives for limits. */
  readonly limitReasons?: readonly StatedLimit[];
  /** How long after a fault the clients may take to recover without an operator. */
  readonly waitMs: number;
  /** The columns: services that work without a fault. */
  readonly services: readonly string[];
  readonly broken: readonly BrokenService[];
  /** Undefined if no service works. */
  readonly withoutFault: Row | undefined;
  /** Set if a failure without any fault may come from an assumption of the import. Says what to supply. */
  readonly unknownWithoutFault?: string;
  /** Worst first. */
  readonly rows: readonly Row[];
  /** The configuration changes that improved the result when tested. */
  readonly changes: readonly AdvisedChange[];
  /** Why the rows fail, the most harmful cause first. Absent in reports up to 0.1.7. */
  readonly causes?: readonly FailureCause[];
  /** Tested fixes that need more than a property, and so are not in the patch. */
  readonly structuralChanges?: readonly StructuralChange[];
  /** Property changes that help only after the structural ones. They are not in the patch, and their numbers follow those of `changes`. */
  readonly followUpChanges?: readonly AdvisedChange[];
  /** Changes that improved a single run, but were not yet confirmed on whole rows when the search was interrupted. */
  readonly provisionalChanges?: readonly ProvisionalChange[];
  /** True with `--quick`, which leaves failed rows partial, and tests neither unsafe changes nor newer releases. */
  readonly isQuick?: boolean;
  readonly ignoredKeys: IgnoredKeys;
  /** Other warnings about the files, each with its source location. */
  readonly warnings: readonly string[];
  /** Each of `warnings` with its code and facts. Absent in reports up to 0.1.6. */
  readonly codedWarnings?: readonly Diagnostic[];
  /** The `--only` filter, and the number of failures that it skipped. */
  readonly only?: { readonly text: string; readonly skipped: number };
  /** Services of the cluster that have no column, because they are broken or have no clients. */
  readonly notRun?: readonly string[];
  /** True if the search for changes was interrupted. A row that lists no fix may then still have one. */
  readonly isAdviceIncomplete?: boolean;
  /** Changes that help but weaken safety. They are not in `changes`, in `after` or in the patch. */
  readonly decisions?: readonly AdviceDecision[];
  /** For each service that misses its limit even with the changes, a limit that it meets with them. */
  readonly proposedLimitsMs?: Readonly<Record<string, number>>;
  /** The highest of `proposedLimitsMs`. */
  readonly bestLimitMs?: number;
  /** The pauses, fsync delays and packet loss that each role tolerates without the changes. Set by `--margins`. */
  readonly margins?: readonly Margin[];
  /** Harm in any run that no row shows. */
  readonly otherHarms?: readonly OtherHarm[];
  /** Describes runs that the simulator aborted. If there are any, the assessment does not pass. */
  readonly unfinishedRuns?: readonly string[];
  /** What the simulation leaves out, although it can change the result. Each prevents a pass, unless it is waived. */
  readonly doubts?: readonly TrialDoubt[];
  /** Bugs of the simulated releases that these failures can meet. They lose no data, and fail no row. */
  readonly risks?: readonly BugRisk[];
  /** The keys of the simulated cluster, without secrets, as `FILE KEY`. Values that differ by host are joined. */
  readonly settings?: Readonly<Record<string, string>>;
  /** The data about the source files that `--against` needs in addition to `settings`. */
  readonly sources?: SourceRecord;
  /** True with `--no-advice`. */
  readonly isAdviceSkipped?: boolean;
  /** The simulated release of each product that the cluster runs. */
  readonly releases?: readonly SimulatedRelease[];
  /** The running releases whose simulation no real run has confirmed. Absent if none. */
  readonly unconfirmedReleases?: readonly UnconfirmedRelease[];
  /** The running releases of which only another patch release was confirmed. Absent if none. */
  readonly unconfirmedPatches?: readonly SubstitutedRelease[];
}

/** What is known before any run, besides the hosts and their daemons. */
export interface PriorAccount {
  readonly files: readonly SourceFile[];
  readonly notTried: readonly UntriedFailure[];
}

export interface Finding {
  readonly kind: 'lost-folder' | 'single-point' | 'even-quorum' | 'failure-mode';
  /** The id of its failure mode, which is also that of its cause and its fix. */
  readonly id?: string;
  /** `none`: the weakness harms no client in a single failure. */
  readonly harm: 'data-loss' | 'outage' | 'none';
  readonly why: string;
  /** Labelled facts, such as where the property is set. */
  readonly details: readonly (readonly [label: string, text: string])[];
  /** Absent if `why` says what to add. */
  readonly fix?: string;
  /** The safe values to set. */
  readonly set?: readonly ChangedKey[];
  /** Their drawback. */
  readonly cost?: string | undefined;
  /** `unconfirmed`: the runs neither show nor contradict it. `withdrawn`: every failure that should show it is survived. */
  readonly status: 'untested' | 'confirmed' | 'unconfirmed' | 'withdrawn';
  /** The names of the rows on which the status rests. */
  readonly rows: readonly string[];
}

/** A kind of failure that has no row. */
export interface UntriedFailure {
  readonly kind: 'rack' | 'site' | 'machine' | 'host' | 'probe' | 'worker' | 'unselected' | 'other';
  /** "the loss of a rack" */
  readonly what: string;
  readonly why: string;
  /** True if the configuration makes this failure relevant, so that the assessment cannot pass without it. */
  readonly isNeeded?: boolean;
}

/** The part of an assessment that is known before the advice. */
export type FailureTable = Pick<
  Assessment,
  'rows' | 'withoutFault' | 'services' | 'notRun' | 'limitMs' | 'causes'
>;

export interface FailureCause {
  /** The id of its failure mode, which is also that of its change, structural change or decision. */
  readonly id?: string;
  /** `blocker`: no timeout helps until it is fixed. `delay`: a known wait or loss. `unexplained`: no failure mode matches. */
  readonly kind: 'single-point' | 'blocker' | 'delay' | 'unexplained';
  /** For a single point of failure, this also says what to add. Absent if it is unexplained. */
  readonly why?: string;
  /** The safe remedy, in one sentence. It was tested only if a change has the same id. */
  readonly fix?: string;
  /** True if only a log line points to it. */
  readonly isSuspected?: boolean;
  /** The names of the rows that it explains, worst first. Each failed row has exactly one cause, its main one. */
  readonly rows: readonly string[];
  readonly services: readonly string[];
}

export interface StructuralChange {
  /** The id of its failure mode. */
  readonly id: string;
  readonly why: string;
  /** What to do, in one sentence. */
  readonly fix: string;
  /** How the change was modelled in the simulation, as a noun phrase. */
  readonly testedAs: string;
  readonly cost?: string;
  /** The names of the rows that need it, including those in which another fix uncovered its cause. */
  readonly rows: readonly string[];
  /** The run that first showed its effect, with the structural changes before it. */
  readonly firstTest: FixTest;
}

export interface StatedLimit {
  /** Undefined for the limit of all other services. */
  readonly service?: string;
  readonly limitMs: number;
  readonly reason?: string;
}

export interface Acceptance {
  readonly reason: string;
  /** Undefined for all services. */
  readonly service?: string;
  /** The longest outage that is accepted. Undefined if the entry states none. */
  readonly limitMs?: number;
  /** The entry says `limit: none`: the service need not recover without an operator. */
  readonly isUnlimited?: boolean;
}

export interface BugRisk {
  /** `ZOOKEEPER-2332` */
  readonly bug: string;
  readonly service: string;
  readonly what: string;
  /** The names of the rows. */
  readonly rows: readonly string[];
}

export interface SimulatedRelease {
  /** The product's key under `software:`. */
  readonly product: string;
  readonly title: string;
  readonly version: string;
  /** The nearest supported version, if Quorate does not model `version` itself. */
  readonly simulatedAs?: string;
  /** True if neither the files nor `--software` specify the version. */
  readonly isAssumed: boolean;
  /** Client libraries bundled with this release whose version differs from the cluster's servers. */
  readonly clients: readonly { readonly title: string; readonly version: string }[];
}

/** The default of a key in a newer release than the simulated one. */
export interface NewerDefault extends Pick<SimulatedRelease, 'product' | 'title' | 'version'> {
  readonly key: string;
  readonly value: string;
  /** True if the default comes from a bundled client library. It then applies only if the user names the release. */
  readonly isOfBundledClient?: boolean;
}

export interface Row extends RowOutcome {
  /** "m1 loses power" */
  readonly name: string;
  /** Equivalent hosts or racks that this row also covers. */
  readonly alike: readonly string[];
  /** Single points of failure. Each text names a master without a standby, and says what to add. */
  readonly singlePoints: readonly string[];
  /** The user's reason to accept this row's outages. The row then does not fail the verdict. */
  readonly accepted?: string;
  /** The configured accepted risks for this row, if it fails. They cover the row only if `accepted` is set. */
  readonly acceptances?: readonly Acceptance[];
  /** The row has failed, but its worst case, the full length of its outages and its data were not measured. */
  readonly isPartial?: boolean;
  /**
   * Timeouts whose default differs in a newer release, where that release changed the outcome of this row's worst run.
   */
  readonly newerDefaults?: readonly NewerDefault[];
  /** The outcome of this failure with all of {@link Assessment.changes} applied. Undefined if it was not rerun. */
  readonly after?: RowOutcome & {
    /** The 1-based numbers of the changes that address this row. */
    readonly changes: readonly number[];
  };
  /** Like `after`, with {@link Assessment.structuralChanges} and their follow-up changes too. Set only if there are some. */
  readonly afterAll?: RowOutcome & { readonly changes: readonly number[] };
}

/** Identifies a problem. Two problems are the same if these facts are equal, ignoring host names. */
export interface ProblemFacts {
  readonly kind: Harm['kind'] | 'session' | 'failure' | 'known-bug';
  /** The invariant, measure, program, session, failed check or bug. */
  readonly of: string;
  /** Unset for a problem that arose after the fault and before any repair. */
  readonly phase?: 'before-fault' | 'repair';
}

/** The worst result of all runs of one failure. */
export interface RowOutcome {
  readonly holds: boolean;
  readonly cells: readonly Cell[];
  /** A violated invariant, or why a run has no result. */
  readonly problems: readonly string[];
  /** What each of `problems` is, by its text. Reports of earlier versions lack it. */
  readonly problemFacts?: Readonly<Record<string, ProblemFacts>>;
  readonly notes: readonly string[];
  /** Each of `notes` with its code and facts. Absent in reports up to 0.1.6. */
  readonly codedNotes?: readonly Diagnostic[];
  /** The keys and options that `notes` name as not modelled. */
  readonly notModelled?: readonly string[];
  /** The scenario files of the runs. */
  readonly scenarios: readonly string[];
  /** One for each `--session`. */
  readonly sessions?: readonly SessionResult[];
  /** Daemons that exited as a side effect of the fault, and stay down until an operator starts them. */
  readonly down?: readonly TrialDaemon[];
  /** The harm that `cells` and `problems` describe. */
  readonly harms?: readonly Harm[];
  /** The simulator aborted a run, so the figures may be too low. */
  readonly isUnfinished?: boolean;
  /** All runs passed, but none hit the leader that the failure is about. The outcome is unknown. */
  readonly isUnplayed?: boolean;
}

export interface Cell {
  readonly service: string;
  readonly holds: boolean;
  /** The longest time that any client, file or region was unavailable. Undefined if nothing was measured. */
  readonly outageMs: number | undefined;
  /** If the fault hit a leader of the service: the time until another host took over, in the run of `outageMs`. */
  readonly takeover?: { readonly role: string; readonly afterMs: number };
  /** The longest time in which no client at all was served, in that run. */
  readonly gapMs?: number;
  /** Set if the service has a limit of its own. */
  readonly limitMs?: number;
  /** The clients had not recovered when the run ended, so `outageMs` is a lower bound. */
  readonly needsOperator: boolean;
  /** The run was stopped soon after the limit, so `outageMs` is a lower bound, and the need for an operator is unknown. */
  readonly isCutShort?: boolean;
  /** Counts of lost or wrong results by measure, omitting zeros. Undefined if the data could not be verified. */
  readonly lost: Readonly<Record<string, number>> | undefined;
  /** The breakdown of the outage, if the run failed. */
  readonly outage: OutageResult | undefined;
  /** The scenario file of the run with this outage. */
  readonly scenario: string;
  /** The fault that caused this outage, such as "m2 loses power". The row's name may mention a different host. */
  readonly fault?: string;
  /** The shortest outage among the runs with that fault, and the number of runs. `outageMs` is the longest. */
  readonly range?: { readonly minMs: number; readonly runs: number };
  /** Set if the result is inconclusive (`holds` is false). Says which fact is missing and how to supply it. */
  readonly unknown?: string;
  /** The reasons in `unknown`. Absent in the reports of earlier releases. */
  readonly doubts?: readonly UnknownReason[];
  /** The entries of {@link Row.singlePoints} that stop this service. */
  readonly singlePoints?: readonly string[];
  /** Why the servers did not recover, if no timeout is to blame. */
  readonly stoppedBy?: readonly string[];
  /** The known failure modes that explain this cell. */
  readonly modes?: readonly { readonly id: string; readonly why: string; readonly fix: string }[];
}

export interface AdvisedChange {
  readonly set: readonly ChangedKey[];
  readonly price: string;
  /** What happens without this change. */
  readonly why?: string;
  /** The names of the rows that need it. Absent in a decision, and in reports up to 0.1.8. */
  readonly neededBy?: readonly string[];
  /** The longest wait that this change shortens, across the table's runs and the search for fixes. */
  readonly shortens?: {
    readonly service: string;
    readonly fault: string;
    readonly ms: number;
    /** True if no run waited for the changed keys. `ms` is then the whole outage that the change addresses. */
    readonly isWholeOutage?: boolean;
  };
  /** The id of its failure mode: `hdfs-ha/slow-health-check`. */
  readonly id?: string;
  /** The longest pause that each affected role tolerates, without and with all changes. */
  readonly pauses?: readonly {
    readonly role: string;
    readonly before: Tolerance;
    readonly after: Tolerance;
  }[];
}

export interface ProvisionalChange extends AdvisedChange {
  /** The latest run of each row that it improved. These runs had all changes that the search had tried by then. */
  readonly tests: readonly FixTest[];
}

/** One run of a row with a fix. */
export interface FixTest {
  readonly row: string;
  readonly cells: readonly Cell[];
}

export interface ChangedKey extends ConfEdit {
  readonly before: string | undefined;
  /** True if the value, such as a path, fits only the simulated hosts, and the user must replace it. */
  readonly isPlaceholder?: boolean;
  readonly readers?: 'clients' | 'daemons' | 'both';
  /** The roles that must restart to apply the change. */
  readonly restart?: readonly string[];
  /** The lowest sensible value. */
  readonly floor?: { readonly value: string; readonly reason: string; readonly source: string };
}

export interface AdviceDecision extends AdvisedChange {
  /** A safe alternative to this change. */
  readonly alternative: string;
  /** The rows that this change helps, with their outcome when it is added to {@link Assessment.changes}. */
  readonly rows: readonly { readonly name: string; readonly after: RowOutcome }[];
}

/** The largest disturbance that caused no failover, abort or lost work. */
export interface Tolerance {
  readonly value: number;
  readonly unit: 'ms' | 'percent';
  /** True if `value` is the largest value tried, so the real tolerance may be higher. */
  readonly isLowerBound: boolean;
}

export interface Margin {
  readonly role: string;
  readonly pause: Tolerance;
  /** Only measured for masters. */
  readonly fsync?: Tolerance;
  readonly packetLoss?: Tolerance;
}

export interface UnknownReason extends StatementData {
  /** For an assumption of the import, its identifier for `settled`. */
  readonly id: string;
}
