/** Helpers for the invariants: the journal of an event, and its copy on one host. */

import type { TraceEvent } from '../../../core/plugin/index.ts';
import { msg, type Text } from '../../../core/plugin/internal.ts';

export type Fail = (why: Text) => void;

export const journalOf = (event: TraceEvent): string => event.data.journal as string;

export const journalCopyKey = (event: TraceEvent): string =>
  `${event.hostIndex} ${journalOf(event)}`;

export const numberField = (event: TraceEvent, field: string): number =>
  event.data[field] as number;

/** `1 to 42` */
export const describeTxRange = (event: TraceEvent): Text =>
  msg`[range] ${numberField(event, 'first')} to ${numberField(event, 'last')}`;
