/** The view of a run that checks and faults get. Faults can also change the hosts and network. */

import type { Text, Translatable } from '../../base/errors/message.ts';
import type { Observation } from '../../base/observation.ts';
import type { Truth } from '../../base/util/truth.ts';
import type { CallFault } from '../../simulator/host/control/call-faults.ts';
import type { DiskFault } from '../../simulator/host/disk/faults.ts';
import type { LinkRule } from '../../simulator/host/network/links.ts';
import type { System, TraceValue } from '../../simulator/host/system.ts';
import type { ClusterPlan, HostPlan } from '../cluster-plan.ts';
import type { RoleDefinition } from '../declarations/role.ts';
import type { Options, Type } from '../values/type.ts';
import type { Matcher } from './matcher.ts';
import type { Measurement } from './measurement.ts';
import type { EventPlace, ProcessView, RoleGroup, TraceEvent } from './observed.ts';
import type { Selector } from './selector.ts';

export type { EventPlace, Probe, ProcessView, TraceEvent } from './observed.ts';

/** A process on which a fault can act. */
export interface ProcessHandle extends ProcessView {
  hook(name: string, open: boolean): void;
}

/** The events so far. A kind without a prefix belongs to the calling plugin. */
export interface Trace {
  /** Returns the newest event of this kind, optionally filtered by `which`. */
  last(kind: string, which?: (event: TraceEvent) => boolean): TraceEvent | undefined;
  /** Whether there is such an event. */
  any(kind: string, which?: (event: TraceEvent) => boolean): boolean;
  /** Returns all such events, oldest first. */
  all(kind: string, which?: (event: TraceEvent) => boolean): readonly TraceEvent[];
  /** Returns a failed verdict for a check whose subject does not exist. `text` describes what was observed. */
  saw(text: Text): Verdict;
  /** Returns a verdict that holds if all verdicts hold, and otherwise describes the failed ones. */
  both<H extends Truth = boolean>(...verdicts: readonly Verdict<H>[]): Verdict<H | boolean>;
}

/** What a check can read: the trace, and a model of the world derived only from the trace. */
export interface CheckWorld extends Trace {
  /** Virtual time in microseconds. */
  readonly now: number;
  /** The start of the check's time window, in microseconds. A check that counts events ignores earlier events. */
  readonly windowStart: number;
  /** All hosts, with their configuration and roles. */
  readonly cluster: ClusterPlan;
  /** The roles of all loaded plugins, by name. */
  readonly roles: ReadonlyMap<string, RoleDefinition>;
  /** The plugins that have a role running in the cluster, with dependencies first. */
  readonly systems: readonly RunningSystem[];
  /** Running processes, ordered by host and pid: all, or those of one role or command. */
  processes(program?: string): readonly ProcessView[];
  /** The running processes of one role or command on one host, ordered by pid. */
  processesOn(host: string, program: string): readonly ProcessView[];
  /**
   * Returns a role's groups, each of which needs a leader. These are the groups that the role's daemons have published,
   * or else the groups from the role's `group` function.
   */
  groupsOf(role: string): readonly RoleGroup[];
  /** Returns the latest start, state change or exit of a program, on the given host or on any host. */
  lastChange(program: string, host?: string): EventPlace | undefined;
  /**
   * Returns the roles that should currently run on a host, including those that have joined and excluding
   * decommissioned ones.
   */
  daemonsOn(host: HostPlan): readonly string[];
  /** Whether the host has power. */
  isPowered(host: string): boolean;
  /** Returns the current address of the host. `cluster` has only the initial address. */
  addressOf(host: string): string;
  /** False while a fault makes the host's name unresolvable. */
  isResolvable(host: string): boolean;
  /** The active link rules: partitions, delays and packet loss. */
  linkRules(): readonly LinkRule[];
  /**
   * Whether packets pass in both directions between two hosts. Without `port`, rules that block individual ports are
   * ignored.
   */
  reaches(from: string, to: string, port?: number): boolean;
  /** Whether the process is in a leader state, is not paused, and can reach its quorum. */
  leads(process: ProcessView): boolean;
  /** Whether this master process has reported a live member of the role on that host, with `sys.reportMember`. */
  countsAsLive?(master: ProcessView, role: string, host: string): boolean;
  /** Like `countsAsLive`, but also true if that process no longer counts it. */
  hasCounted?(master: ProcessView, role: string, host: string): boolean;
  /** Returns the host's clock error. */
  clockOf(host: string): { readonly offsetMs: number; readonly ratePpm: number };
  /**
   * Returns the hosts that the selector matched when the check's time window opened. @throws SelectionError if the
   * selector cannot be satisfied
   */
  hosts(selector: Selector): readonly string[];
  /**
   * Whether a host is in the selector's rack, site or group, and currently holds the selector's subject (the part after
   * `of`).
   */
  isAmong(selector: Selector, host: string): boolean;
  /** Returns one group of hosts per selector. `rest` selects the remaining hosts. */
  groups(selectors: readonly Selector[]): readonly (readonly string[])[];
  /** Returns the selected processes, optionally on certain hosts. @throws SelectionError */
  targets(process: Selector, host?: Selector): readonly ProcessView[];
  /** Returns the number of running processes or powered hosts that match now. Never throws. */
  count(selector: Selector): number;
  /** Returns a measure such as `writer.p99`: over the timeline, during or outside a fault, or since a step. */
  measure(
    name: string,
    within: { readonly [K in 'during' | 'outside' | 'since']?: string | undefined },
  ): Measurement;
  /** Tests a value against a matcher, after expanding the matcher's `${{ … }}` placeholders. */
  test(matcher: Matcher, seen: TraceValue): boolean;
  /** Compares several values of one object, so that all captures come from the same match. */
  testAll(pairs: readonly (readonly [Matcher, TraceValue])[]): boolean;
  /**
   * Returns the time at which the step with this handle ended, or its fault began, in microseconds. Returns infinity if
   * that has not happened.
   */
  endOf(handle: string): number;
  /** Returns the current disk fault of the host or of this directory, if any. */
  diskFault(host: string, directory?: string): DiskFault | undefined;
  /** Returns the current disk faults of the host and of all its directories. */
  diskFaults(host: string): readonly DiskFault[];
  /** Returns the events since the scenario's start, oldest first. A check can read only the `kinds` that it lists. */
  events(kind: string): readonly TraceEvent[];
  /** Like `events`, but also includes events from the setup stage before the timeline. */
  eventsOfRun(kind: string): readonly TraceEvent[];
}

/** How a plugin evaluates `cluster: serving`. */
export interface WritesDefinition {
  /** The event kinds that `check` reads, prefixed with their plugin. */
  readonly kinds?: readonly string[];
  /** A view to request from this role's daemons. */
  readonly asks?: { readonly role: string; readonly view: string };
  /**
   * Whether the servers are ready for a write from this host. If so, `attempt` decides the result. Must have no side
   * effects.
   */
  check(
    world: CheckWorld,
    client: string,
    answerOf: (daemon: ProcessView) => TraceValue,
  ): Verdict<Truth>;
  /** Returns what `attempt` needs to know about the cluster, as JSON data: addresses or table names, for example. */
  target?(world: CheckWorld): TraceValue;
  /**
   * Performs one write with the real client. It runs as a process on a client host, in a replay of the run. The check
   * is false if the client reports an error or there is no result within five minutes. Return `unknown` if the client
   * is not permitted to write.
   */
  attempt?(sys: System, target: TraceValue): Promise<Verdict<Truth>>;
}

/** A plugin's part of `cluster: redundant`. */
export interface RedundancyDefinition {
  /** The event kinds that `check` reads, prefixed with their plugin. */
  readonly kinds?: readonly string[];
  /** A view to request from this role's daemons. */
  readonly asks?: { readonly role: string; readonly view: string };
  /** Views that `check` needs only now, as after damage. It gets their answers from `furtherAnswerOf`. */
  asksFurther?(
    world: CheckWorld,
  ): readonly { daemon: ProcessView; view: string; argument: string }[];
  /**
   * Whether all members, standbys and replicas are in sync. Called only while `cluster: whole` holds. Must have no side
   * effects. `except` has the files and directories that need no second copy.
   */
  check(
    world: CheckWorld,
    answerOf: (daemon: ProcessView) => TraceValue,
    furtherAnswerOf?: (daemon: ProcessView, view: string) => TraceValue,
    except?: readonly string[],
  ): Verdict<Truth>;
}

/** A plugin that has a role running in the cluster. */
export interface RunningSystem {
  /** The name of the plugin. */
  readonly name: string;
  /** Undefined if the plugin cannot determine whether its clients could write. */
  readonly writes: WritesDefinition | undefined;
  /** Undefined if the plugin cannot determine whether its daemons are in sync. */
  readonly redundancy?: RedundancyDefinition | undefined;
}

/** What a check is about. A strict run uses it to tell whether a later check expects the change of an earlier one. */
export interface CheckSubject {
  /** The kind of thing. The built-in checks of processes use `process`, with the program as the name. */
  readonly kind: string;
  readonly name: string;
  /** Where it is, if it is on particular hosts. */
  readonly hosts?: readonly string[];
  /** Set if the check reads something other than its state, such as the number of leaders. */
  readonly aspect?: string;
}

/** The result of a check. A check that cannot always observe its subject returns a `Verdict<Truth>`. */
export interface Verdict<H extends Truth = boolean> extends Translatable {
  /** `'unknown'` if the result cannot be determined now, for example because the host is powered off. */
  readonly holds: H;
  /** Set if `holds` is literally correct, but probably not what the check's author meant. @internal */
  readonly doubt?: Doubt | undefined;
  /**
   * For a check on several hosts: the hosts on which it holds. Each host that joins this list opens a `whenever`
   * window.
   */
  readonly holdsOn?: readonly string[] | undefined;
  /** True if the check does not hold and never will, for example because a count is already too high. */
  readonly isFinal?: boolean | undefined;
  /** True if the observed state ends by itself, as a running task does. A strict run does not require it to last. */
  readonly isTransient?: boolean | undefined;
  /** True if the observed state is not the normal end of a transient one, as for a job that has failed. */
  readonly isSetback?: boolean | undefined;
  /**
   * True while routine work that ends within seconds, such as the move of a region, may distort the result. A strict
   * run overlooks a check that is untrue only then.
   */
  readonly isRoutine?: boolean | undefined;
  /** For a `writes.attempt` that has succeeded: what it could not test. The check gets an informational note. */
  readonly untestedPart?: string | undefined;
  /** Describes the observed value, for the report. */
  readonly saw: string;
  /**
   * Set if the subject did not exist (`no QuorumPeerMain ran`). If it never exists, the check is
   * reported as vacuous.
   */
  readonly absent?: string | undefined;
  /** The event that contains the observed value, if any. */
  readonly about?: TraceEvent<unknown> | undefined;
  /** The events that led to this result, oldest first. The last one explains a failure. */
  readonly evidence?: readonly EventPlace[] | undefined;
  /** The reasons for a failure as typed data, for tools such as `assess`. */
  readonly violations?: readonly Violation[] | undefined;
}

/** If a scenario passes only because `holds` differs from `meant`, the rules judge the observation. */
export interface Doubt {
  readonly meant: Truth;
  readonly observation: Observation;
}

/** One reason why a check or a run failed. */
export type Violation =
  | {
      readonly kind: 'measure';
      readonly measure: string;
      /** Undefined if nothing was measured. */
      readonly value: number | undefined;
      readonly mustBeZero: boolean;
      /** The inclusive bound that `value` is beyond, in the same unit. Its `text` is the check's `is`, as written. */
      readonly limit?: { readonly value: number; readonly text: string };
      /** The part of the run that was measured, such as `outside cut`. Absent for the whole timeline. */
      readonly part?: string;
    }
  | {
      readonly kind: 'daemon';
      readonly role: string;
      readonly host: string;
      readonly state: string;
    }
  | { readonly kind: 'no-leader'; readonly role: string; readonly state: string }
  | { readonly kind: 'two-leaders'; readonly role: string; readonly hosts: readonly string[] }
  | { readonly kind: 'stuck-workload'; readonly workload: string };

/** A matcher in an option, with the step's `${{ … }}` resolved. */
export type BoundMatcher = Matcher & {
  /** Compares a value. The verdict contains the observed value and its event. */
  test(seen: TraceValue, about?: TraceEvent<unknown>): Verdict;
};

/** The options passed to checks and faults. Their matchers have a `test` method. */
export type BoundValues<O extends Options> = {
  readonly [K in keyof O]: O[K] extends Type<infer T> ? Bound<T> : never;
};

type Bound<T> = [T] extends [Matcher | undefined] ? BoundMatcher | Extract<T, undefined> : T;

/** The methods that a fault uses to change hosts. A call takes effect after the minimum network delay. */
export interface FaultWorld extends CheckWorld {
  /** Unique for this fault in the run. Used to name its link rules. */
  readonly id: string;
  /**
   * Sends a signal, like `kill`. If several faults have stopped a process, it resumes when the last of them sends
   * `CONT`.
   */
  signal(process: ProcessView, signal: 'TERM' | 'KILL' | 'STOP' | 'CONT' | 'INT' | 'HUP'): void;
  /** Sends SIGTERM, and SIGKILL after the timeout, which is 90 s by default. The step waits for the exit. */
  stop(process: ProcessView, timeoutUs?: number): void;
  /** Stops a daemon as `stop` does, and then starts it again. */
  restart(process: ProcessView): void;
  /**
   * Switches a host's power on or off. With `tears`, the power fails partway through each file's last unsynced
   * append. Otherwise, with `dropsUnsynced`, no unsynced write survives. If several faults have switched the host off,
   * it comes back when the last of them switches it on.
   */
  power(host: string, on: boolean, tears?: boolean, dropsUnsynced?: boolean): void;
  /**
   * Stops a host's processes gracefully, syncs its disk and powers it off. The step waits until this is done. Unless the
   * step sets `for`, the fault ends a minute later. The fault's `end` method must power the host on.
   */
  reboot(host: string): void;
  /** Immediately writes all of a host's unsynced data to disk, unless the disk is hung or failing. */
  writeBack(host: string): void;
  /** Powers off a host and changes its address. The default is an address that was never used. */
  setAddress(host: string, address?: string): void;
  /** Makes the host's names unresolvable for all other hosts, or reverts this fault's change. */
  setResolvable(host: string, isResolvable: boolean): void;
  /** Adds a link rule, which applies until `unlink` removes it. */
  link(rule: LinkRule): void;
  /** Removes the rule with this ID. */
  unlink(id: string): void;
  /**
   * Sets a disk fault on a host or on one of its directories; `undefined` clears it. Disk faults set by other faults
   * are unaffected.
   */
  disk(host: string, fault: DiskFault | undefined, directory?: string): void;
  /** Changes the offset or rate of a host's clock. */
  clock(host: string, change: { offsetMs?: number; ratePpm?: number }): void;
  /** Returns the single process of a role on the selected host. @throws SelectionError */
  process(role: string, host: Selector): ProcessHandle;
  /** Enables or disables a fault injection hook in one process. */
  hook(process: ProcessView, name: string, open: boolean): void;
  /** Enables or disables a role's fault injection hook on all hosts, including in processes that start later. */
  hookRole(role: string, name: string, open: boolean): void;
  /** Makes a host wait for a matching remote call and disrupt it. Available only to faults with `isAtCall`. */
  interceptCall(host: string, fault: CallFault): void;
  /** Releases the call that this fault is holding. */
  releaseCall(): void;
  /** Sends a command to a handler registered with `sys.onCommand`, e.g. to expire a session. */
  command(process: ProcessView, verb: string, argument: TraceValue): void;
}
