/**
 * The definition of a plugin: one object that provides types, checks, docs and behaviour. Roles and
 * commands run in host threads, everything else in the timeline's thread. A plugin must therefore
 * keep no state in its module. `typed.ts` contains the types of `definePlugin`.
 */

import type { Text } from '../../base/errors/message.ts';
import type { Observation } from '../../base/observation.ts';
import type { Truth } from '../../base/util/truth.ts';
import type { FileTree } from '../../simulator/host/disk/image.ts';
import type { NotModelled } from '../../simulator/host/records/caveat.ts';
import type { TraceValue } from '../../simulator/host/system.ts';
import type { ClusterPlan, HostPlan, WrittenKeys } from '../cluster-plan.ts';
import type { Selector } from '../matchers/selector.ts';
import type {
  BoundValues,
  CheckSubject,
  CheckWorld,
  FaultWorld,
  Probe,
  RedundancyDefinition,
  Trace,
  TraceEvent,
  Verdict,
  WritesDefinition,
} from '../matchers/world.ts';
import type { Options, Type, Values } from '../values/type.ts';
import type { AdviceDefinition } from './advice.ts';
import type { ConfigurationSpec } from './configuration-file.ts';
import type { EventHints } from './event-hints.ts';
import type { FailureMode } from './failure-mode.ts';
import type { ImportHints, ImportSource, MissingConf, NamedHost } from './importing.ts';
import type { Procedure } from './procedure.ts';
import type { ProgramPlan } from './programs.ts';
import type { ReleaseTable } from './releases.ts';
import type { CommandDefinition, RoleDefinition } from './role.ts';
import type { ServiceDefinition } from './service.ts';
import type { FaultRandom, StormsDefinition } from './storms.ts';
import type { Wiring } from './wiring.ts';
import type { MeasureDefinition, WorkloadDefinition } from './workload.ts';

export type * from '../cluster-plan.ts';
export type * from '../matchers/world.ts';
export type { Options } from '../values/type.ts';
export type * from './advice.ts';
export type * from './configuration-file.ts';
export type * from './failure-mode.ts';
export type * from './importing.ts';
export type * from './procedure.ts';
export type * from './role.ts';
export type { HandOver, KnownRisk, NeededDaemons, ServiceDefinition, Vote } from './service.ts';
export type * from './storms.ts';
export type * from './wiring.ts';

export interface PluginDefinition {
  /** Lower-case letters, digits and `-`. The name prefixes the plugin's faults, events and other definitions. */
  readonly name: string;
  /** One sentence without a full stop. */
  readonly summary: string;
  /** The plugin version, for `requires` in other plugins; default: `1.0.0`. */
  readonly version?: string;
  /** Maps plugin names (or `quorate`) to required semver ranges. The roles of the required plugins start first. */
  readonly requires?: Readonly<Record<string, string>>;
  /** Maps each configuration file name to the file's properties or its full declaration. */
  readonly configuration?: Readonly<Record<string, ConfigurationSpec>>;
  /** Returns the hosts that the plugin's configuration files mention, for [an import](docs/import.md). @internal */
  namedHosts?(host: HostPlan): readonly NamedHost[];
  /** Returns the settings that [an import](docs/import.md) must assume, because the files lack them. @internal */
  missingConf?(
    host: HostPlan,
    texts: ReadonlyMap<string, string>,
    source: ImportSource,
  ): readonly MissingConf[];
  /** Additional hints for importing: the plugin's daemon names, and its container images' environment variables. @internal */
  readonly importing?: ImportHints;
  /** How [other releases](docs/reference/releases.md) of the simulated software differ. @internal */
  readonly releases?: ReleaseTable;
  /** The trace events that the plugin's programs emit, declared with `t.event`. */
  readonly events?: Readonly<Record<string, EventDefinition>>;
  /** Daemons, by the name that `jps` prints. */
  readonly roles?: Readonly<Record<string, RoleDefinition>>;
  /** Turns a script listed under a cluster's `programs:` into a role. Only the `node` plugin implements this. @internal */
  roleOf?(program: ProgramPlan): RoleDefinition;
  /** Returns the workloads, invariants and service definition for these scripts. Only the `node` plugin implements this. @internal */
  serviceOf?(
    programs: readonly ProgramPlan[],
  ): Pick<PluginDefinition, 'workloads' | 'service' | 'storms' | 'invariants' | 'measures'>;
  /** Shell commands, by name. */
  readonly commands?: Readonly<Record<string, CommandDefinition>>;
  /**
   * Maps each protocol to the methods that [a fault at a call](docs/reference/calls.md) can name, such as
   * `{ rpc: ['put', 'get'] }`.
   */
  readonly calls?: Readonly<Record<string, readonly string[]>>;
  /** Faults for `fault:`. */
  readonly faults?: Readonly<Record<string, FaultDefinition>>;
  /** Checks for `expect:`. */
  readonly expectations?: Readonly<Record<string, ExpectationDefinition>>;
  /** Conditions that must never be violated. All are active unless disabled with `without`. */
  readonly invariants?: Readonly<Record<string, InvariantDefinition>>;
  /** Follows the trace of a run for unmodelled cases that no single process can see. @internal */
  watchCaveats?(
    on: (kind: string, handle: (event: TraceEvent) => void) => void,
    report: (caveat: NotModelled, event: TraceEvent) => void,
  ): void;
  /** The strict rules for what this plugin observes. @internal */
  readonly strictRules?: readonly object[];
  /** Clients that run during the timeline and are measured. */
  readonly workloads?: Readonly<Record<string, WorkloadDefinition>>;
  /** Numbers computed from the trace, for `measure: plugin.name`. */
  readonly measures?: Readonly<Record<string, MeasureDefinition>>;
  /** Describes the plugin's clients and master daemons to `quorate assess`. */
  readonly service?: ServiceDefinition;
  /**
   * Decides whether a client could write now, for `cluster: serving`. If omitted, the result of that check is unknown.
   */
  readonly writes?: WritesDefinition;
  /**
   * Decides whether the daemons are in sync, for `cluster: redundant`. If omitted, the result of that check is unknown.
   */
  readonly redundancy?: RedundancyDefinition;
  /** Adds clients, operator commands and settings to the storms that `quorate explore` generates. */
  readonly storms?: StormsDefinition;
  /**
   * Describes, for each role, how `quorate rehearse` restarts, adds and removes its daemons. Roles restart in this
   * order.
   */
  readonly procedures?: Readonly<Record<string, Procedure>>;
  /** The known ways in which the software fails, each with its fix. Their IDs have the form `plugin/key`. */
  readonly failureModes?: Readonly<Record<string, FailureMode>>;
  /** Rules that warn about configurations that are valid but probably wrong. Their IDs have the form `plugin/rule`. */
  readonly advice?: Readonly<Record<string, AdviceDefinition>>;
  /** Substrings of the warnings and errors that even a healthy cluster logs. Failure reports omit these entries. */
  readonly routineErrors?: readonly string[];
  /** Roles that every host runs from boot (`sshd`). */
  readonly services?: readonly string[];
  /** Maps each archive name (as `wget` fetches it) to the files that `tar -x` extracts. */
  readonly archives?: Readonly<Record<string, FileTree>>;
  /** Files on a host's disk at time zero, by stage. Later stages add to earlier ones. */
  readonly image?: {
    bare?(host: HostPlan, cluster: ClusterPlan): FileTree;
    configured?(host: HostPlan, cluster: ClusterPlan): FileTree;
  };
  /**
   * The default configuration, as a map from file name to properties or text, computed from `roles:` (`host.roles`, which may
   * be empty). Properties in the cluster file override the default properties, and a file given as text replaces the default file.
   */
  conf?(
    cluster: ClusterPlan,
    written: WrittenKeys,
  ): Readonly<Record<string, string | Readonly<Record<string, string>>>>;
  /**
   * Returns the configuration properties that connect the daemons to each other. Called if `roles:` includes one of this
   * plugin's roles. At that point, the hosts already have the files that the cluster and lower-level plugins provide.
   * Return undefined to use those files unchanged.
   */
  wiring?(cluster: ClusterPlan): Wiring | undefined;
  /** Returns the scenario steps that take a cluster from the `configured` stage to `formatted`. */
  formatted?(cluster: ClusterPlan): readonly unknown[];
  /** Returns the scenario steps that take a cluster from `formatted` to `running`. Default: starts each role. */
  running?(cluster: ClusterPlan): readonly unknown[];
}

// --- events ----------------------------------------------------------------------------------

/** The fields of a trace event, and its sentence in reports. */
export interface EventDefinition extends EventHints {
  /** The data fields, by name. */
  readonly fields: Readonly<Record<string, Type<unknown>>>;
  /** Formats the event for reports. */
  sentence(data: never, cluster?: ClusterPlan): string;
  /** Returns values that translations of `sentence` show instead of raw fields, such as a hostname for an ID. */
  facts?(data: never, cluster: ClusterPlan): Readonly<Record<string, string>>;
}

// --- faults ----------------------------------------------------------------------------------

/**
 * A fault. If it defines `end`, it lasts until its `for` duration has elapsed or a `heal` step ends it. Otherwise it is
 * instantaneous.
 */
export interface FaultDefinition<O extends Options = Options> {
  /** One sentence without a full stop. */
  readonly summary: string;
  /** The options that a step can set alongside `fault:`. */
  readonly options: O;
  /** An example step, with `fault` first. */
  readonly example: Readonly<Record<string, unknown>>;
  /** The event kinds that `tookEffect` reads. Default: all events from the fault's plugin. */
  readonly kinds?: readonly string[];
  /**
   * Returns why the fault would have no effect in the current state (host already down, nothing to cut), or
   * undefined. Must be deterministic.
   */
  noEffect?(world: FaultWorld, options: BoundValues<O>): Text | undefined;
  /** Returns the hosts on which the fault is to tear a write. Without a trigger, it waits for one. @internal */
  tornHosts?(world: FaultWorld, options: BoundValues<O>): readonly string[];
  /**
   * Returns the options that have no effect together with the others, each with the reason. They get a note, which makes
   * the verdict UNKNOWN unless it `isMinor`.
   */
  ignoredOptions?(
    options: BoundValues<O>,
  ): readonly { readonly option: string; readonly why: Text; readonly isMinor?: boolean }[];
  /**
   * Returns random options for a `quorate explore` storm, or undefined to exclude the fault from storms. Default: the
   * example's options, with random hosts, processes and choices.
   */
  draw?(random: FaultRandom): Readonly<Record<string, unknown>> | undefined;
  /**
   * True if `begin` uses `interceptCall`. The fault then takes the same options as `fail-call`, and starts when that
   * call is made.
   */
  readonly isAtCall?: boolean;
  /** Injects the fault. */
  begin(world: FaultWorld, options: BoundValues<O>): void;
  /** Heals the fault. Only lasting faults have this method. */
  end?(world: FaultWorld, options: BoundValues<O>): void;
  /** For a failure report: a sentence for each target, such as `m1 has been powered off`. The report adds since when. */
  describe?(world: FaultWorld, options: BoundValues<O>): readonly Text[];
  /**
   * Whether the fault changed anything, based on the trace since it started. Called when the fault or the scenario
   * ends. A fault that had no effect is an error.
   */
  tookEffect?(trace: Trace, options: BoundValues<O>): boolean;
}

/** Whether a fault supports `for` and `heal`. */
export function faultLasts(fault: FaultDefinition): boolean {
  return fault.end !== undefined;
}

// --- expectations and invariants -------------------------------------------------------------

/** Something that a check names, and that a typo would turn into something that is always absent. */
export interface NamedSubject {
  /** A noun, such as `table`. */
  readonly kind: Text;
  readonly name: string;
  readonly known: readonly string[];
}

export interface ExpectationDefinition<O extends Options = Options> {
  /** One sentence without a full stop. */
  readonly summary: string;
  /** The check's options. The option named after the expectation is the subject, and is written first. */
  readonly options: O;
  /** An example check, with its subject first. */
  readonly example: Readonly<Record<string, unknown>>;
  /**
   * Maps each question to the command that an operator would run to answer it. `<name>` is replaced by an option's
   * value.
   */
  readonly commands?: Readonly<Record<string, string>>;
  /** Explains, in full sentences, why no command is equivalent to the check or to part of it. */
  readonly noCommand?: string;
  /**
   * Declares that the check's functions depend only on their arguments. Quorate then calls them again only when the
   * data that they read changes.
   */
  readonly tracked?: boolean;
  /** Returns the event kinds that this check reads. Default: all events from the check's plugin. */
  kinds?(options: Values<O>): readonly string[];
  /**
   * Returns the reason why these options cannot be combined, if any. The scenario file is then rejected, so that no
   * option is silently ignored.
   */
  conflict?(options: Values<O>): Text | undefined;
  /**
   * Returns the host selectors to resolve when the check's time window opens. Other selectors are resolved on first
   * use.
   */
  selectors?(options: BoundValues<O>): readonly (Selector | undefined)[];
  /**
   * Returns what the check is about, once it has passed. Default: the value of its first option and of `host`, which
   * only the same check can share.
   */
  subjects?(options: BoundValues<O>, world: CheckWorld): readonly CheckSubject[];
  /**
   * Returns the name that the check asks about, and all names of that kind that have existed so far. Called when the run
   * ends. If the name is not among them, the check gets the note `check/unknown-subject`.
   */
  namedSubject?(options: BoundValues<O>, world: CheckWorld): NamedSubject | undefined;
  /** Returns the queries to send to hosts. Each query is repeated whenever its answer may have changed. */
  probes?(options: BoundValues<O>, world: CheckWorld): readonly Probe[];
  /**
   * Returns follow-up queries that depend on the answers to `probes`. `check` receives their answers after the
   * initial ones.
   */
  furtherProbes?(
    options: BoundValues<O>,
    world: CheckWorld,
    answers: readonly TraceValue[],
    probes?: readonly Probe[],
  ): readonly Probe[];
  /**
   * Returns whether the check holds now, and the observed value. Must have no side effects. `probes` are the initial
   * queries, as they were sent.
   */
  check(
    options: BoundValues<O>,
    world: CheckWorld,
    answers: readonly TraceValue[],
    probes?: readonly Probe[],
  ): Verdict<Truth>;
}

export interface InvariantDefinition<S = unknown> {
  /** The condition that always holds: one sentence without a full stop. */
  readonly summary: string;
  /** Returns the initial state, before the first event. Called for each run, with its cluster. */
  start(cluster?: ClusterPlan): S;
  /** Maps each event kind (this plugin's own, or prefixed with its plugin) to a handler that updates the state. */
  readonly on: Readonly<Record<string, InvariantHandler<NoInfer<S>>['handle']>>;
  /**
   * Like `on`, but these handlers are called first. Use it for events that only provide context and are not themselves
   * checked.
   */
  readonly background?: Readonly<Record<string, InvariantHandler<NoInfer<S>>['handle']>>;
  /**
   * The role whose data the invariant tracks. If set, `accept-loss` for any other role leaves the invariant's state
   * unchanged.
   */
  readonly dataOf?: string;
  /**
   * Removes these hosts' data from the state when `accept-loss` names one of the plugin's roles. Default: the state
   * is reset.
   */
  afterLoss?(state: NoInfer<S>, hosts: readonly string[]): void;
  /** Called at the end of a run. Returns a note if the invariant accepted a loss because a step asked it to. */
  excused?(state: NoInfer<S>): Text | undefined;
  /** Called at the end of a run. Returns what the invariant could not prove. @internal */
  notes?(state: NoInfer<S>): readonly Observation[];
}

/** Declared as a method, so that definitions with different state types are assignable. */
interface InvariantHandler<S> {
  handle(state: S, event: TraceEvent, fail: (why: Text, hint?: Text) => void): void;
}
