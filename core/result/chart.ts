/**
 * The data for the chart of a run over virtual time: the state of each role on each host, the faults,
 * and the terminal output. The web UI, reports and images render this data.
 */

import type { Translatable } from '../base/errors/message.ts';
import type { Standing } from '../plugin/declarations/role.ts';
import type { LinkRule } from '../simulator/host/network/links.ts';
import type { EventRef } from '../simulator/kernel/trace.ts';
import type { CauseLink } from './failure-facts.ts';
import type { ScreenPart } from './step.ts';

export type { Standing } from '../plugin/declarations/role.ts';

export interface RunChart {
  readonly endMs: number;
  readonly hosts: readonly HostChart[];
  readonly faults: readonly FaultBar[];
  /** The terminal output, in order of time. */
  readonly screens: readonly TimedScreen[];
  /** The network messages that programs reported with `sys.show`, sorted by send time. Missing in older reports. */
  readonly flights?: readonly Flight[];
  readonly holds?: readonly Hold[];
  /** The longest outage of each workload, if it lasted a second or more. */
  readonly outages?: readonly OutageBar[];
  /** Missing without workloads, and in older reports. */
  readonly operations?: readonly WorkloadOperations[];
  /** Set for display, by `withFailureMarks`. */
  readonly failedAtMs?: number;
}

export interface WorkloadOperations {
  readonly workload: string;
  readonly series: readonly OperationSeries[];
}

/** A workload's operations with the same outcome. */
export interface OperationSeries {
  /** The latency of an `open` operation is its age at the end of the chart. */
  readonly outcome: 'acknowledged' | 'failed' | 'unknown' | 'open';
  /** Set for operations that count for no metric, such as final reads. */
  readonly isHistoryOnly?: boolean;
  readonly count: number;
  /** In a long run there are fewer than `count`: the slowest operation stands for those with a similar start and latency. */
  readonly points: readonly (readonly [startMs: number, latencyMs: number])[];
}

export interface OutageBar extends ChartPeriod, Translatable {
  readonly host: string;
  readonly workload: string;
  /** The client, file or region that waited. */
  readonly subject: string;
}

/** A message in flight from one host to another, such as a vote. */
export interface Flight extends ChartPeriod, Translatable {
  readonly from: string;
  readonly to: string;
  readonly text: string;
}

/** A period in which a process holds a lock. A session's lock can outlast the process. */
export interface Hold extends ChartPeriod {
  readonly lock: string;
  readonly host: string;
  readonly role: string;
}

export interface HostChart {
  readonly name: string;
  readonly site?: string;
  readonly rack?: string;
  /** The periods in which the host was powered off. */
  readonly dark: readonly ChartPeriod[];
  readonly bands: readonly Band[];
  /** Set for display, by `withFailureMarks`. Hosts with a higher number are drawn first. */
  readonly relevance?: number;
}

export interface ChartPeriod {
  readonly fromMs: number;
  readonly toMs: number;
}

/** The chart row for one role on one host. A gap between spans means that no process was running. */
export interface Band {
  readonly role: string;
  readonly spans: readonly StateSpan[];
  /** In order of time. They are kept apart from the spans, each of which begins with a change of state. */
  readonly defects?: readonly DefectPeriod[];
  /** Set for display, by `withFailureMarks`, if the daemon was not working when the run failed. */
  readonly atFailure?: {
    readonly isRunning: boolean;
    readonly conditions: readonly ChartCondition[];
  };
}

export interface ChartCondition extends Translatable {
  /** Follows the name of the role: `is in safe mode`. */
  readonly message: string;
}

/** A period in which a daemon published a `defect`. */
export interface DefectPeriod extends ChartPeriod {
  readonly reason: string;
  readonly event: EventRef;
}

export interface StateSpan extends ChartPeriod {
  /** `starting` until the process reports a state. Empty for a role without states. */
  readonly state: string;
  readonly standing: Standing;
  /** Missing in older reports. */
  readonly pid?: number;
  /** The process was stopped with SIGSTOP. */
  readonly paused: boolean;
  /** The event that began this span. */
  readonly event: EventRef;
}

export interface FaultBar extends ChartPeriod, Translatable {
  readonly title: string;
  /** The affected hosts; empty for all. */
  readonly hosts: readonly string[];
  readonly event: EventRef;
  /** The fault's effects on the network, if any. */
  readonly links?: readonly LinkChange[];
}

/** A fault's effect on packets in one direction. Applies to all ports if `ports` is unset. */
export interface LinkChange extends Pick<LinkRule, 'from' | 'to' | 'ports'> {
  /** True if all packets are dropped. Otherwise they are delayed, or some are lost. */
  readonly isCut: boolean;
}

export interface TimedScreen {
  readonly timeMs: number;
  readonly host: string;
  /** `main`, or the name under which the terminal was opened. */
  readonly terminal: string;
  readonly part: ScreenPart;
}

/** A query for the events of one host in the period that a chart shows. */
export interface EventQuery extends ChartPeriod {
  /** The host name, or empty to query the events of the scenario's timeline. */
  readonly host: string;
  readonly role?: string;
  /** The maximum number of events to return. State changes are kept first; other events are sampled evenly. */
  readonly most: number;
}

export interface ChartEvent extends Translatable {
  readonly event: EventRef;
  readonly timeMs: number;
  readonly host: string;
  readonly role: string;
  readonly sentence: string;
}

/** An event that a sequence diagram shows on the lifeline of its process. */
export interface ProcessEvent extends ChartEvent {
  readonly pid: number;
}

/** One entry in a causal chain. `event` gives the entry's position on the chart. */
export interface ChainLink extends CauseLink {
  readonly event: EventRef;
}
