/** An outage of a workload, and the time-outs that it was spent on. */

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
