/** The result of `quorate rehearse`, as plain data. `--reporter json` writes it as `quorate-rehearsal/2`. */

import type { SubstitutedRelease } from '../../core/plugin/declarations/releases.ts';
import type { UnconfirmedRelease } from '../../core/result/unconfirmed-release.ts';
import type { Status } from '../../report/document/document.ts';
import type {
  ChangedSetting,
  Changes,
  ConfigDifference,
  DifferenceJudgement,
} from '../changes/judgement.ts';
import type { IdentifiedAssumption } from '../import/index.ts';
import type { Diagnostic } from '../trials/diagnostic.ts';
import type { TrialDoubt } from '../trials/doubts.ts';
import type { Harm } from '../trials/harm.ts';
import type { SessionResult } from '../trials/sessions.ts';
import type { OtherHarm } from '../trials/verdict.ts';
import type { BrokenService } from '../trials/working-services.ts';
import type { Plain } from '../trials/yaml-text.ts';
import type { NotReadBack, OperatorLine, TrialDaemon } from './plan/plan.ts';

export type { ChangedSetting, Changes, ConfigDifference, DifferenceJudgement };

export interface Rehearsal {
  readonly status: Status;
  readonly interrupted: boolean;
  /** The paths of the old and the new cluster, as given on the command line. */
  readonly old: string;
  readonly new: string | undefined;
  readonly plan: string | undefined;
  /** The seeds of the fault-free runs. */
  readonly seeds: readonly number[];
  readonly limitMs: number;
  /** One for each `--session`: the worst of the plan's own runs. */
  readonly sessions?: readonly SessionResult[];
  /** The services, such as HDFS, that had a client workload during the runs. */
  readonly services: readonly string[];
  /** Services that already fail before the first step. If there are any, nothing was rehearsed. */
  readonly broken: readonly BrokenService[];
  readonly changes: Changes;
  readonly steps: readonly StepReport[];
  /** The scenario file that reproduces a run without injected faults. A failed run is preferred. */
  readonly scenario: string | undefined;
  /** The reasons why the plan is unsafe, earliest first. */
  readonly problems: readonly RehearsalProblem[];
  /** The changed setting that causes the first problem. */
  readonly culprit: ChangedSetting | undefined;
  /** The simulated rollback from the step that fails or, if none does, from the last step. */
  readonly simulatedRollback: RollbackResult | undefined;
  /** Undefined for a user's plan, and for a rolling restart, which leaves nothing to undo. */
  readonly rollbacks: Rollbacks | undefined;
  /** What the operator does before the first step. */
  readonly preparations: readonly string[];
  /** The lines of the block that the operator pastes into each shell first. Absent for a user's plan. */
  readonly helpers?: readonly string[] | undefined;
  readonly notReadBack?: readonly NotReadBack[] | undefined;
  /** Undefined if no faults were injected. */
  readonly faults: readonly FaultResult[] | undefined;
  readonly failovers: readonly FailoverResult[];
  /** Harm in any run that the other fields do not show. */
  readonly otherHarms?: readonly OtherHarm[];
  /** The reasons why the result is inconclusive. */
  readonly unknowns: readonly string[];
  /** What the simulation leaves out, although it can change the result. Each prevents a pass, unless it is waived. */
  readonly doubts?: readonly TrialDoubt[];
  readonly warnings: readonly string[];
  /** Each of `warnings` with its code and facts. */
  readonly codedWarnings?: readonly Diagnostic[];
  readonly assumptions: readonly string[];
  /** The import's assumptions, with their identifiers. */
  readonly assumed?: readonly IdentifiedAssumption[];
  /** The selected releases for which another one was simulated. Absent if none. */
  readonly substitutedReleases?: readonly SubstitutedRelease[];
  /** The running releases whose simulation no real run has confirmed. Absent if none. */
  readonly unconfirmedReleases?: readonly UnconfirmedRelease[];
  /** The running releases of which only another patch release was confirmed. Absent if none. */
  readonly unconfirmedPatches?: readonly SubstitutedRelease[];
}

export interface ServiceOutage {
  readonly service: string;
  readonly ms: number;
  /** True if a client was still waiting when the run ended. */
  readonly isOpen: boolean;
}

export interface StepReport {
  /** Starts at 1. */
  readonly number: number;
  readonly title: string;
  readonly why: string | undefined;
  /** The step's commands, as scenario steps. */
  readonly commands: readonly Plain[];
  /** The same commands as the runbook prints them. Undefined in a user's plan. */
  readonly typed: readonly OperatorLine[] | undefined;
  /** The work that the step destroys, such as running containers. */
  readonly losses: readonly string[];
  /** Undefined if no run reached this step. */
  readonly durationMs: number | undefined;
  /** For each service, the longest outage that began in this step, over all seeds. */
  readonly outages: readonly ServiceOutage[];
}

export interface RehearsalProblem {
  /** The step in which the problem appears. Undefined if it appears only after the last step. */
  readonly step: number | undefined;
  readonly kind:
    | 'command'
    | 'crash'
    | 'outage'
    | 'session'
    | 'loss'
    | 'invariant'
    | 'known-bug'
    | 'unfinished'
    | 'clients'
    | 'difference'
    | 'failover';
  /** The ID of a known bug, or the requested and the granted timeout of a session in milliseconds, as in `2000/4000`. */
  readonly of?: string;
  /** One sentence, in lower case and without a full stop. */
  readonly reason: string;
  /** Lines of a daemon's log, a command's output, or a client's error. */
  readonly log: readonly string[];
  /** The harm that `reason` describes. */
  readonly harms?: readonly Harm[];
}

export interface RollbackResult {
  readonly steps: readonly StepReport[];
  /**
   * The longest outage of each service, from the start of the plan to the end of the rollback. With `rollbacks`, it
   * covers all successful rollbacks.
   */
  readonly outages: readonly ServiceOutage[];
  /** Empty if the rollback succeeds. */
  readonly problems: readonly RehearsalProblem[];
  readonly scenario: string;
}

export interface Rollbacks {
  /** The steps of all rollbacks. Each rollback uses a subset, in this order. */
  readonly steps: readonly StepReport[];
  /** One entry for each step of the plan. */
  readonly from: readonly Rollback[];
}

export interface Rollback {
  /** The numbers in `rollbacks.steps` to follow once the step is done. */
  readonly after: readonly number[];
  /** The numbers to follow if the daemon that the step restarts does not come back. */
  readonly ifDown: readonly number[] | undefined;
  /** Why this step cannot be rolled back. If `ifDown` is set, only that rollback fails. */
  readonly blocked: string | undefined;
  /**
   * The scenario of the run that tested this rollback, or of the run that failed. Undefined if there is no rollback.
   */
  readonly scenario: string | undefined;
}

/** The result of one fault injected into an intermediate state. The plan halts at that state. */
export interface FaultResult {
  readonly step: number;
  /** The daemon that the step had stopped when the fault hit. Undefined if the fault hit after the step. */
  readonly down: TrialDaemon | undefined;
  readonly lost: TrialDaemon;
  /** False if only the daemon was killed, because the old cluster does not survive the loss of its host either. */
  readonly isWholeHost: boolean;
  /** True if the fault cost the role its quorum. */
  readonly endsQuorum: boolean;
  readonly outages: readonly ServiceOutage[];
  /** The services whose outage exceeded the limit. */
  readonly stopped: readonly string[];
  /** True if the services recovered once the host and the daemons were back. */
  readonly recovers: boolean;
  /** Lost data, or a broken invariant. */
  readonly harm: RehearsalProblem | undefined;
  readonly scenario: string;
}

/** The result of killing each daemon of a master role once, after the plan. */
export interface FailoverResult {
  readonly role: string;
  readonly hosts: readonly string[];
  readonly outages: readonly ServiceOutage[];
  readonly problem: RehearsalProblem | undefined;
  /** True if the old cluster has each problem too, at least as badly. The plan is then not blamed. */
  readonly failsBefore: boolean;
  readonly scenario: string;
}
