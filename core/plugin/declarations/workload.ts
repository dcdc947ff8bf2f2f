/**
 * Workloads are programs that run during the timeline and report their operations. Metrics are
 * numbers that checks compare (`writer.p99`). A metric is standard, defined by a workload, or computed
 * from the trace by a plugin.
 */

import type { Text } from '../../base/errors/message.ts';
import type { System } from '../../simulator/host/system.ts';
import type { ClusterPlan } from '../cluster-plan.ts';
import type { CollectionModel, CollectionName } from '../history/collections/types.ts';
import type { Model } from '../history/model.ts';
import type { ModelName } from '../history/models.ts';
import type { MeasureUnit, MeasureValue } from '../matchers/measurement.ts';
import type { CheckWorld, EventPlace, TraceEvent } from '../matchers/world.ts';
import type { Options, Values } from '../values/type.ts';

/** The description and unit of a workload's own metric. */
export interface MeasureSpec {
  /** One sentence without a full stop. */
  readonly about: string;
  /** The unit for checks and reports. */
  readonly unit: MeasureUnit;
  /** Whether the metric counts wrong results. If so, `quorate assess` and `quorate explore` require 0. */
  readonly isHarm?: boolean;
}

/** The metrics of every workload. Durations are in microseconds. */
export const STANDARD_MEASURES = {
  ops: { about: 'the number of operations started', unit: 'count' },
  acknowledged: { about: 'successful operations', unit: 'count' },
  'acknowledged-writes': {
    about:
      'successful operations that change data. Use it to check a recovery, since reads often work earlier',
    unit: 'count',
  },
  errors: { about: 'operations that did not succeed: `failed` and `unknown`', unit: 'count' },
  'error-rate': {
    about: '`errors` as a share of the operations that have ended. Checks take a percentage',
    unit: 'ppm',
  },
  failed: { about: 'operations that were rejected without being executed', unit: 'count' },
  unknown: {
    about: 'operations without a response, which may or may not have been executed',
    unit: 'count',
  },
  lost: {
    about: 'acknowledged operations whose result was missing at the end',
    unit: 'count',
    isHarm: true,
  },
  p50: { about: 'the median latency of acknowledged operations', unit: 'duration' },
  p90: { about: 'the 90th percentile latency of acknowledged operations', unit: 'duration' },
  p99: { about: 'the 99th percentile latency of acknowledged operations', unit: 'duration' },
  max: { about: 'the maximum latency', unit: 'duration' },
  'longest-gap': { about: 'the longest time without an acknowledgement', unit: 'duration' },
  'longest-outage': {
    about:
      'the longest time that any client, file or region waited for a successful operation, including a wait that is still in progress',
    unit: 'duration',
  },
  unserved: { about: 'clients, files or regions without any successful operation', unit: 'count' },
  rate: { about: 'acknowledged operations per second', unit: 'per second' },
} as const satisfies Readonly<Record<string, MeasureSpec>>;

/** The metric of a workload that has `countsTimeouts`. */
export const TIMED_OUT = 'timed-out';

/** Whether Quorate computes this metric. */
export function isStandardMeasure(name: string): name is keyof typeof STANDARD_MEASURES {
  return name in STANDARD_MEASURES;
}

/** Whether a metric, such as `writer.p99`, is the latency of one of a workload's operations. */
export function isLatencyMeasure(fullName: string): boolean {
  return /\.(p50|p90|p99|max)$/.test(fullName);
}

export interface WorkloadDefinition<O extends Options = Options> {
  /** One sentence without a full stop. */
  readonly summary: string;
  /** The options that an entry of `workloads:` can set alongside `workload:` and `host:`. */
  readonly options: O;
  /** An example entry of `workloads:`, with `workload` first. */
  readonly example: Readonly<Record<string, unknown>>;
  /** Custom metrics, in addition to `STANDARD_MEASURES`. Reported with {@link Operations.measure}. */
  readonly measures?: Readonly<Record<string, MeasureSpec>>;
  /**
   * The [consistency model](docs/reference/histories.md#models): the name of a built-in one, a custom model, or a function from
   * options to a model. The run fails unless the operations that record their input satisfy it.
   */
  readonly model?: ModelName | CollectionName | CollectionModel | Model | ModelOf<O>['modelOf'];
  /** The role that answers the operations of the history. Default: any role of the `server` that an operation names. */
  readonly serverRole?: string;
  /** False if the workload never reads its results back. Reports then have no `lost`, and a check of it gets a note. */
  readonly countsLosses?: boolean;
  /** True if Quorate computes the metric `timed-out`, which `measures` must declare. It needs `serverRole`, and each operation's `server`. */
  readonly countsTimeouts?: boolean;
  /** Whether an operation that began with this `what` changes data. `acknowledged-writes` needs it, unless the model knows. */
  isWrite?(what: string): boolean;
  /** Derives omitted options from the cluster. */
  fromCluster?(options: Values<O>, cluster: ClusterPlan): Partial<Values<O>>;
  /**
   * Names the place where this host's process stores its keys, such as its table. Only processes that share a place get
   * an {@link Operations.keySuffix}. Default: all processes share one place.
   */
  placeOfKeys?(options: Values<O>, host: string, cluster: ClusterPlan): string;
  /** Runs before `main`, in the same process. The timeline waits for it, and its duration counts toward no metric. */
  prepare?(sys: System): Promise<void>;
  /**
   * Runs the client until it is asked to stop. It may then verify its results. The client is a normal process, so it
   * can be killed, paused or partitioned. Durations in options are in milliseconds.
   */
  main(
    sys: System,
    options: Values<O>,
    operations: Operations,
  ): Promise<number | undefined | void> | number | undefined | void;
}

/** Declared as a method, so that workloads with different options are assignable. */
interface ModelOf<O extends Options> {
  modelOf(
    options: Values<O>,
  ): ModelName | CollectionName | CollectionModel | Model | Promise<Model>;
}

/** What the history records about a request. */
export interface HistoryCall {
  /** The client that sends it. */
  readonly client: string | number;
  /** The request, as JSON data. */
  readonly input: unknown;
  /** The name of the host that is asked. */
  readonly server?: unknown;
  /** Marks a read of the final state, without which `set` and `append` cannot pass. */
  readonly isFinal?: boolean | undefined;
}

/** Reports the operations of a workload. */
export interface Operations {
  /**
   * A suffix that keeps this process's keys distinct from those of other processes running the same kind of workload:
   * empty for the first, then `_2`, `_3`. With a `model`, all hosts in a workload get the same suffix, because they
   * share one history.
   */
  readonly keySuffix: string;
  /** True when the timeline has ended and the workload must stop. */
  readonly stopping: boolean;
  /** Resolves when the workload is asked to stop. */
  readonly stopped: Promise<void>;
  /**
   * Waits for 0.5 to 1.5 times `everyMs`, chosen by the seed, or longer while the workload is slowed.
   * Returns false, without waiting further, once the workload must stop.
   */
  pause(everyMs: number): Promise<boolean>;
  /**
   * Starts an operation. `subject` names its client, file or region, so that one subject's outage is not hidden
   * by successes on other subjects. With `call`, the operation joins the history that `model` checks; its input
   * must be JSON data.
   */
  begin(what: string, subject?: Text, call?: HistoryCall): Operation;
  /**
   * Starts an operation that is recorded in the history, but does not count toward outages, errors or latency. Use it
   * for a client that is pinned to one server, which may legitimately reject it.
   */
  beginForHistory(what: string, call?: HistoryCall): Operation;
  /** Returns a number that is unique across the workload's hosts, so that `model` can match a read to its write. */
  uniqueValue(): number;
  /** Says that only `beginForHistory` is used from now on, so that the remaining time does not lengthen an open outage. */
  beginVerification?(): void;
  /**
   * Reports how many acknowledged results are missing. Call it after the last operation, unless the workload has a
   * `model` or sets `countsLosses: false`.
   */
  verified(lost: number): void;
  /** Sets one of the workload's custom metrics, replacing any earlier value. */
  measure(name: string, value: number): void;
}

/** An operation in progress. End it by calling exactly one of `acknowledged`, `failed` and `unknown`. */
export interface Operation {
  /** The operation succeeded. `output` is for the history, and must be JSON data. */
  acknowledged(output?: unknown): void;
  /** The operation was rejected and had no effect. `isTimeout` says that the client gave up waiting. */
  failed(why: string, isTimeout?: boolean): void;
  /** There was no response. The operation may have succeeded. `isTimeout` says that the client gave up waiting. */
  unknown(why: string, isTimeout?: boolean): void;
  /**
   * Attributes this operation to the `lost` metric or to a custom metric, so that failure reports can show the
   * operation and, for `lost`, the events whose `value` is its last word. Call this before `verified` or `measure`. It does not change the metric's value.
   */
  countsAs(measure: string): void;
}

/** A period of the run, in microseconds. */
export interface Period {
  /** Its start. */
  readonly from: number;
  /** Its end. */
  readonly to: number;
}

/** A failover of a role from one host to another. The period is the time during which no host held the role. */
export interface Takeover extends Period {
  /** The host that held the role. */
  readonly before: string;
  /** The host that took it over. */
  readonly after: string;
}

/** A number that a plugin computes from the trace: `zookeeper.without-leader`. */
export interface MeasureDefinition<S = unknown> extends MeasureSpec {
  /** Returns the initial state, before the first event. Called for each run. */
  start(): S;
  /** Maps each event kind (this plugin's own, or prefixed with its plugin) to a handler that updates the state. */
  readonly on: Readonly<Record<string, MeasureHandler<NoInfer<S>>['handle']>>;
  /** Called after each change to a daemon, and after each fault and heal. `time` is when the change occurred. */
  onChange?(state: S, world: CheckWorld, time: number): void;
  /** If true, `onChange` is called only after a change to the data that it has read from `world`. */
  readonly tracked?: boolean;
  /** Returns the value over these periods, which are in order, do not overlap, and end by `now`. */
  value(state: S, periods: readonly Period[], now: number): MeasureValue;
  /** Returns the events that produced the value in these periods. A failure report explains the last event. */
  evidence?(state: S, periods: readonly Period[]): readonly EventPlace[];
  /** Adds the last takeover to reports. `of` names the role, such as `active NameNode`. */
  readonly takeover?: { readonly of: string; last(state: S): Takeover | undefined };
}

/** Declared as a method, so that definitions with different state types are assignable. */
interface MeasureHandler<S> {
  handle(state: S, event: TraceEvent): void;
}
