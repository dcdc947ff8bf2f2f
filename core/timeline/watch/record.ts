/**
 * What a strict run or a replay has observed for the watch, which tests whether checks stay true after they have
 * passed. "Kill the lock's owner, expect that the lock exists" passes, but only because the session has yet to expire.
 *
 * `recorder/` writes this record during the run, in replays, and in overtime: the time for which the cluster runs on
 * after the final checks. The record is plain data and contains no decision. Those are made by `judge/judge.ts`, under
 * one of the profiles in core/scenario/watch-profiles.ts. Both sides use these terms:
 *
 * - An action is a step that acts on the cluster. It is a disruption if it begins a fault, or ends or pauses a daemon.
 * - Damage is a change that no daemon shows at once, such as deleted data or a killed client.
 * - An impairment is an active fault, a daemon that is down or paused, or damage. Clients need not notice it.
 * - A fall is the falling edge of a check's signal: the moment at which a check that has passed stops being true.
 * - A check is early if it has not reacted to the last disruption, and so may have passed before the disruption took
 *   effect.
 * - The short watch requires a check to stay true for 30 s, in the timeline as it is written.
 * - The long watch requires an early check to stay true for 16 minutes, if the timeline stops right after it.
 * - A query is a command line that only reads. If a timeline ends with one, it is watched like a check. The watch of
 *   any other query can only doubt.
 * - An experiment is a replay that stops the timeline at some step, and may omit actions (experiment.ts).
 */

import type { Text } from '../../base/errors/message.ts';
import type { CheckSubject } from '../../plugin/matchers/world.ts';
import type { Span } from '../../plugin/values/source.ts';
import type { Transient } from '../../simulator/host/system.ts';
import type { ClientAnswer } from '../assertions/client-evidence.ts';
import type { Sample } from '../temporal/signal.ts';

/** The position of a step among all steps of the scenario. Each round of a loop has its own. */
export type StepId = number;

/** The end of something that had not ended when the record did. */
export const NEVER = Number.POSITIVE_INFINITY;

export interface WatchRecord {
  /** The checks that have passed, in that order. */
  readonly checks: readonly RecordedCheck[];
  /** In the order in which they began. */
  readonly actions: readonly Action[];
  /** When a fault ended, or its trigger fired. */
  readonly faultChangesUs: readonly number[];
  /** The exits of daemons that no signal has caused. */
  readonly crashes: readonly DaemonExit[];
  readonly daemonStartsUs: readonly number[];
  readonly steps: Readonly<Record<StepId, RecordedStep>>;
  /** When the last step of `timeline` ended. `eventually` comes after that. */
  readonly timelineEnd: { readonly timeUs: number; readonly actionCount: number };
  /** Whether the scenario has workloads. They run until `timelineEnd`. */
  readonly hasWorkloads: boolean;
  /** What clients have found in the run, so that its replays need not ask again. */
  readonly clientAnswers?: readonly ClientAnswer[] | undefined;
}

export interface RecordedStep {
  readonly beganUs: number;
  readonly endedUs: number;
  /** Whether the step has `within`, but waits for something other than a check, such as the output of a command. */
  readonly awaitsOutput: boolean;
}

/** A step that does something to the cluster: a fault, a heal, a command or an edit. */
export interface Action {
  readonly step: StepId;
  readonly beganUs: number;
  readonly endedUs: number;
  readonly isFault: boolean;
  readonly isHeal: boolean;
  /**
   * When it last caused a disruption: a fault began, or a daemon ended or paused while it ran. Undefined if it caused
   * none.
   */
  readonly disruptedUs: number | undefined;
  readonly hosts: readonly string[];
  /** The daemons that a signal ended or paused while it ran. */
  readonly stopped: readonly DaemonExit[];
  /** It is a command line whose programs have all only read. */
  readonly isQuery: boolean;
  /** What its programs have shown that may end by itself. */
  readonly shown?: readonly Transient[];
  /** One of its programs has submitted a job, perhaps after the step had ended. */
  readonly startsJob?: boolean;
  /** The programs for which its command line has waited, in the order in which they ended. */
  readonly programs: readonly ProgramRun[];
}

export interface ProgramRun {
  readonly beganUs: number;
  readonly endedUs: number;
  readonly isSleep: boolean;
}

export interface DaemonExit {
  readonly timeUs: number;
  readonly role: string;
  readonly host: string;
}

/** Something that was wrong with the cluster when a check passed. */
export interface Impairment {
  /** `damage` is what no daemon shows at once: a command has changed a daemon's data, or a step has signalled a client. */
  readonly kind: 'fault' | 'daemon' | 'damage';
  /** For a fault: its step. */
  readonly step?: StepId | undefined;
  /** For damage: when it was last done. */
  readonly damagedUs?: number;
  readonly endedUs: number;
}

export interface CheckSample extends Sample {
  readonly saw: Text;
  /** The check, or the event that changed it, shows a failure, as opposed to the normal end of a transient state. */
  readonly isSetback: boolean;
  /** The number of actions that had begun, since one may begin at the same instant. Absent if the check's step saw it. */
  readonly actionCount?: number;
  /** A query is only sampled, so it has changed at some time between this one and `time`. */
  readonly lastTrueUs?: number;
  /** For a query: a job was going on when it changed, and has succeeded. */
  readonly hasJobSucceeded?: boolean;
}

export interface CheckSignal {
  /** The changes of the check's value. Before the first sample, it was true. */
  readonly samples: readonly CheckSample[];
  readonly until: number;
}

/** What the scenario and the check's plugin say about a check. */
export interface DeclaredCheck {
  /** Its position among the scenario's watchable checks. */
  readonly id: number;
  readonly title: string;
  readonly at: Span;
  /** Where its step is. The scenario's `always` and `never` have none. */
  readonly stepAt: Span | undefined;
  /** `group` and `scenario` stand for their `always` and `never`, and `query` for the expected result of a `run`. */
  readonly owner: 'expect' | 'wait' | 'group' | 'scenario' | 'query';
  /** The `for` of its step. */
  readonly forUs: number | undefined;
  /** It is `not`, `any` or `all`. */
  readonly isCombined: boolean;
  readonly readsMeasure: boolean;
  /**
   * Whether the check reads the cluster's current state, so that by staying true it shows that a fault was survived.
   */
  readonly claimsSurvival: boolean;
  /** Whether it waits for something new, so that having been true all along proves nothing. */
  readonly claimsChange: boolean;
}

export interface RecordedSubject extends CheckSubject {
  /** Set if the check has declared no subject, so that this one was derived from its options: the check's name. */
  readonly derivedFor?: string;
}

export interface RecordedCheck extends DeclaredCheck {
  readonly subjects: readonly RecordedSubject[];
  /** With `since`, this can be before its step began. */
  readonly passedUs: number;
  readonly stepEndedUs: number;
  /** The number of actions that had begun when its step ended. */
  readonly actionCount: number;
  /** Whether the check came after the last step of `timeline`, and uses only names that were bound by then. */
  readonly isFinal: boolean;
  /** It passed on a state that ends by itself, such as an election. */
  readonly isTransient: boolean;
  /** For a check of the cluster's health: the end of its step's `within`. */
  readonly healthyByUs?: number | undefined;
  /** If its step has `within` and no `for`: when that window opened. */
  readonly awaitedFromUs?: number | undefined;
  /** It had held in time, as `since` allows, but no longer did when its step ended. */
  readonly hasLapsed: boolean;
  /** The signal until it passed. Nothing is known of the time before the first sample. */
  readonly past: readonly Sample[];
  /** The signal since it passed. Undefined if it was not recorded. */
  readonly after: CheckSignal | undefined;
  readonly cluster: ClusterAtCheck;
  /** It is a query whose step has `expect` or `exit`. */
  readonly statesResult?: boolean;
}

/** The state of the cluster when a check passed. A time is minus infinity if there was no such event. */
export interface ClusterAtCheck {
  readonly impairments: readonly Impairment[];
  /** A daemon is not ready or has not joined, or a fault is waiting for its trigger. */
  readonly isUnsettled: boolean;
  readonly lastDamageUs: number;
  readonly lastTriggerUs: number;
  /** When a `wait`, `at`, `for` or `sleep` last ended. */
  readonly lastWaitUs: number;
}
