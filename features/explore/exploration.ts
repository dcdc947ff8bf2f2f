/** The result of `quorate explore`, as plain data. `--reporter json` writes it, and `merge-reports` joins it. */

import type { SubstitutedRelease } from '../../core/plugin/declarations/releases.ts';
import type { ShownOperation } from '../../core/result/failure.ts';
import type { ProgramImage } from '../../core/result/result.ts';
import type { UnconfirmedRelease } from '../../core/result/unconfirmed-release.ts';
import type { ConfEdit } from '../../core/stdlib/formats/conf-edit.ts';
import type { Shard } from '../../report/reporter.ts';
import type { Diagnostic } from '../trials/diagnostic.ts';
import type { Harm } from '../trials/harm.ts';
import type { OtherHarm } from '../trials/verdict.ts';

export const EXPLORATION_SCHEMA = 'quorate-exploration/2';

/** The code of a note that reports a waiver. */
export const WAIVED = 'waived';

export interface Exploration {
  /** The file that was explored. */
  readonly path: string;
  /** The name of its cluster. */
  readonly cluster?: string | undefined;
  /** The folder of the findings. */
  readonly folder: string;
  readonly seed: number;
  readonly shard?: Shard | undefined;
  /** Identifies the exploration. All of its shards have the same id. */
  readonly id: string;
  readonly passed: boolean;
  readonly interrupted: boolean;
  /** Set if nothing was tested, or an essential part was not, with the reason. Such an exploration does not pass. */
  readonly untested?: string | undefined;
  /** Set if the search ended before its opening did. Such an exploration does not pass. */
  readonly unfinishedOpening?: UnfinishedOpening | undefined;
  /** Set with `--no-opening`. */
  readonly skipsOpening?: boolean;
  /** Set if the storms ran real processes. Absent in reports up to 0.1.8. */
  readonly hasRealProcesses?: boolean;
  readonly storms: number;
  readonly failed: number;
  /** The runs that proved nothing, each with a note. With any, the exploration does not pass. */
  readonly inconclusive?: number;
  readonly wallTimeMs: number;
  /** In the order in which they were found. */
  readonly findings: readonly StormFinding[];
  /** Harm in any run that no finding stands for. Set only if no finding is open. */
  readonly otherHarms?: readonly OtherHarm[];
  readonly coverage: Coverage;
  /** The longest time from a fault until it was healed, or its daemon restarted. Absent in reports up to 0.1.6. */
  readonly longestFaultMs?: number | undefined;
  readonly longestTimeout?: ConfiguredTimeout | undefined;
  /** The selected releases for which another one was simulated. Absent if none. */
  readonly substitutedReleases?: readonly SubstitutedRelease[];
  /** The running releases whose simulation no real run has confirmed. Absent if none. */
  readonly unconfirmedReleases?: readonly UnconfirmedRelease[];
  /** The running releases of which only another patch release was confirmed. Absent if none. */
  readonly unconfirmedPatches?: readonly SubstitutedRelease[];
  /** What was not tried or checked, and where the real software may differ. */
  readonly notes: readonly string[];
  /** Each of `notes` with its code and facts. Absent in reports up to 0.1.6. */
  readonly codedNotes?: readonly Diagnostic[];
}

export interface UnfinishedOpening {
  /** How many cases of `coverage.opening` no storm has attempted, out of `total`. A shard counts only its share. */
  readonly untried: number;
  readonly total: number;
  /** The fraction that was attempted. In a merged report, that of the shard that is furthest behind. */
  readonly progress: number;
}

export interface ConfiguredTimeout {
  /** The property, option or environment variable that determines it. */
  readonly key: string;
  readonly ms: number;
}

export interface StormFinding {
  /** The name under which `nemesis.accept` can list this finding, such as `hdfs-ha/stale-read`. */
  readonly cause: string;
  /** A one-line description of the failure. */
  readonly title: string;
  /** The number of storms that failed this way. `first` is the first such storm, or 0 for the fault-free run. */
  readonly storms: number;
  readonly first: number;
  /** The steps needed to reproduce the failure. */
  readonly faults: readonly string[];
  /** False if shrinking was cut short, so that some of `faults` may not be needed. */
  readonly isMinimal?: boolean | undefined;
  /** With real processes: how often `scenario` failed again. */
  readonly reproduction?: Reproduction | undefined;
  /** With real processes: the directory with the summary, logs, histories and data of a run that failed. */
  readonly logs?: string | undefined;
  /** The HTML page of that run. */
  readonly page?: string | undefined;
  /** Why `logs` could not be saved. */
  readonly logsError?: string | undefined;
  /** What each fault did in that run, with its victims and its times of day. */
  readonly realFaults?: readonly string[] | undefined;
  /** The container images of that run. */
  readonly images?: readonly ProgramImage[] | undefined;
  /** If the service did not return during a fault: the roles that the fault hit, and why each could lose a daemon. */
  readonly spares?: readonly RoleWithSpare[] | undefined;
  /** The lines of the failure report that explain it. */
  readonly reasons: readonly string[];
  /** The largest harm of each kind in its storms. */
  readonly harms?: readonly Harm[];
  /** If a history is not linearizable: the operations that prove it. */
  readonly history?: readonly ShownOperation[] | undefined;
  /** The explanation and the fix, if the cause is a known failure mode. */
  readonly why?: string | undefined;
  readonly fix?: string | undefined;
  /** The configuration changes that fix the failure. */
  readonly set?: readonly ConfEdit[] | undefined;
  /** A safer alternative. Present only if the changes in `set` weaken safety. */
  readonly saferFix?: string | undefined;
  /** Whether the scenario passes with the changes in `set` applied. */
  readonly isCured?: boolean | undefined;
  /** The user's reason for accepting this finding, if `nemesis.accept` lists it. */
  readonly accepted?: string | undefined;
  /** The scenario that reproduces the finding. Absent for accepted findings. */
  readonly scenario?: {
    readonly file: string;
    readonly text: string;
    readonly steps: number;
    /** True if `text` has placeholders for the passwords in the saved file. */
    readonly isMasked?: boolean;
  };
}

export interface Reproduction {
  readonly reruns: number;
  /** How many of them failed in the same way. */
  readonly failed: number;
}

export interface RoleWithSpare {
  readonly role: string;
  readonly daemons: number;
  readonly needs: 'one' | 'majority';
  /** True if the user's plugin does not declare how many daemons it needs. */
  readonly isAssumed: boolean;
  /** True if the role is one of the cluster's `programs`. */
  readonly isProgram?: boolean;
}

/** Each count is the number of storms that reached the item. */
export interface Coverage {
  /** Counts by role, then by state. */
  readonly states: Readonly<Record<string, Counts>>;
  /** Counts by role, then by transition, such as `standby → active`. */
  readonly transitions: Readonly<Record<string, Counts>>;
  /** Counts by kind of fault or command. */
  readonly kinds: Counts;
  /** Counts by pair of fault and the state it was injected in. Pairs that never occurred are absent. */
  readonly pairs: Counts;
  /** By role, then by point: in how many storms that passed it was seen, and in how many a fault fired at it. */
  readonly points?: Readonly<Record<string, Readonly<Record<string, PointCounts>>>>;
  /** Counts by known combination of fault and point, such as `kill at fsync of leader Broker`. 0 means untried. */
  readonly combinations?: Counts;
  /** Counts by storm of the opening, such as `pause of follower Broker`. 0 means that it did not run, or injected no fault. */
  readonly opening?: Counts;
  /** By event of the user's plugins. Empty for real processes, and absent in reports up to 0.1.10. */
  readonly events?: Readonly<Record<string, EventCounts>>;
  /** Counts by what `torn` did to unsynced writes: `torn`, or a reason why not, such as `divides-sector`. */
  readonly tears?: Counts;
  /** For a matrix with real processes: counts by the number of the scenario, from 1. */
  readonly scenarios?: Counts;
}

export interface PointCounts {
  readonly seen: number;
  readonly hit: number;
}

export interface EventCounts {
  readonly seen: number;
  /** The storms in which a daemon emitted the event, and not only a client. */
  readonly seenInDaemon: number;
  /** The storms in which a kill or a power failure struck the daemon at the event. */
  readonly crashed: number;
}

export type Counts = Readonly<Record<string, number>>;
