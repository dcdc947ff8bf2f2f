/** Helpers for the invariants: the journal of an event, and its copy on one host. */

import { msg, type Text } from '../../../core/plugin/internal.ts';
import type { EventWith } from '../trace.ts';

export type Fail = (why: Text) => void;

export const journalOf = (event: EventWith<'journal'>): string => event.data.journal;

export const journalCopyKey = (event: EventWith<'journal'>): string =>
  `${event.hostIndex} ${journalOf(event)}`;

/** `1 to 42` */
export const describeTxRange = (event: EventWith<'first' | 'last'>): Text =>
  msg`[range] ${event.data.first} to ${event.data.last}`;
