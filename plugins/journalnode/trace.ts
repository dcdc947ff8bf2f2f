/** Typed access to the trace for this plugin's code. The types are derived from its declared events. */

import {
  type EventTable,
  type EventWithFields,
  eventReaders,
  eventWriter,
  type WithShortNames,
} from '../../core/plugin/internal.ts';
import type { events } from './events.ts';

export type JournalEvents = EventTable<'journalnode', typeof events>;
type Table = WithShortNames<JournalEvents>;

export type EventWith<Field extends string> = EventWithFields<Table, Field>;

export const traceOf = eventWriter<Table>;
export const { defineInvariant } = eventReaders<Table>();
