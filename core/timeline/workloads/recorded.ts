/** An operation of a workload's history, with the events that it comes from. */

import type { Message, Text } from '../../base/errors/message.ts';
import type { HistoryOperation } from '../../plugin/history/model.ts';
import { valueKey } from '../../plugin/history/value-key.ts';
import type { HistoryResult } from '../../result/result.ts';
import { truncate } from '../../scenario/validate/shape.ts';
import type { RecordOf } from '../../simulator/kernel/trace.ts';
import type { FailureDraft } from '../failure-draft.ts';

const MAX_VALUE_LENGTH = 60;

export interface RecordedOperation extends HistoryOperation {
  readonly server?: string | undefined;
  readonly begin: RecordOf<'workload/begun'>;
  /** Unset while the operation is open. Only an acknowledged operation also has `endMs`. */
  readonly end?: RecordOf<'workload/ended'>;
  readonly outcome?: 'acknowledged' | 'failed' | 'unknown';
  /** The host whose response acknowledged it. After a redirect, this differs from `server`. */
  readonly answeredBy?: string | undefined;
  /** The faults that were in force when it was acknowledged. */
  readonly faults?: readonly Text[];
}

/** What a model makes of a history. */
export interface HistoryVerdict {
  readonly result: HistoryResult;
  /** Without a `time`, it is at the end of the run. */
  readonly failure?: Omit<FailureDraft, 'at' | 'time'> & { readonly time?: number };
  /** The number of acknowledged writes that are missing, or why it is unknown. */
  readonly lost: number | Message;
  /** Lists the values of dirty reads that are not allowed, unless the history fails anyway. */
  readonly dirtyValues?: Text | undefined;
}

/** Leaves out the failed operations, which had no effect. */
export function effectiveOperations(history: readonly RecordedOperation[]): RecordedOperation[] {
  return history.filter(({ outcome }) => outcome !== 'failed');
}

export function formatValue(value: unknown): string {
  return truncate(valueKey(value), MAX_VALUE_LENGTH);
}
