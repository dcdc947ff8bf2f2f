/** Typed access to the trace for this plugin's code. The types are derived from its declared events. */

import {
  type EventTable,
  eventReaders,
  eventWriter,
  type WithShortNames,
} from '../../core/plugin/internal.ts';
import type { haEvents } from './ha/events.ts';

type FailoverEvents = EventTable<'hadoop-common', typeof haEvents>;
type Table = WithShortNames<FailoverEvents>;

export const traceOf = eventWriter<Table>;
export const { defineInvariant } = eventReaders<Table>();
