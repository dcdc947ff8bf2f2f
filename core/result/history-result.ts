/** What a result says about the history of a workload with the model `set` or `append`. */

import type {
  Allowance,
  CollectionName,
  ReadAnomaly,
} from '../plugin/history/collections/types.ts';

export interface CollectionSummary {
  readonly model: CollectionName;
  /** A closed set, so `dirty-reads` is reported as `allowsDirtyReads`. */
  readonly allow: readonly Allowance[];
  readonly allowsDirtyReads?: boolean;
  /** The number of values that were read but never acknowledged, and that a final read lacks. Unset if 0 or allowed. */
  readonly dirtyValues?: number;
  /** True if every acknowledged write was read back, and `wrongReads` counts nothing. */
  readonly valid: boolean;
  readonly acknowledgedWrites: number;
  /** When the last write was acknowledged. */
  readonly lastWriteMs?: number | undefined;
  /** 1 for a set. */
  readonly keys: number;
  /** The servers that were asked for the final state. */
  readonly finalReads: readonly { readonly server: string; readonly answeredKeys: number }[];
  /** The first 1,000 lost values. The metric `lost` gives the total. */
  readonly lost: readonly LostValue[];
  /** The number of reads with each anomaly that is not allowed. `order` counts at most one for each key. */
  readonly wrongReads: Readonly<Record<ReadAnomaly['kind'], number>>;
}

export interface LostValue {
  readonly key?: unknown;
  readonly value: unknown;
  /** When the client sent it. Absent in reports up to 0.1.9. */
  readonly sentMs?: number;
  readonly acknowledgedMs: number;
  /** The server that acknowledged it. */
  readonly server?: string | undefined;
  /** The titles of the faults that were in force at that time. */
  readonly faults: readonly string[];
  /** The servers whose final read lacks it. */
  readonly missingOn: readonly string[];
}
