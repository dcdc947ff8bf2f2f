/** Typed access to the trace for this plugin's code. The types are derived from its declared events. */

import type { TraceEvent } from '../../core/plugin/index.ts';
import {
  type EventTable,
  eventReaders,
  eventWriter,
  type WithShortNames,
} from '../../core/plugin/internal.ts';
import type { events } from './events.ts';

type YarnEvents = EventTable<'yarn-ha', typeof events>;
type Table = WithShortNames<YarnEvents>;

export type EventOf<Kind extends keyof Table> = TraceEvent<Table[Kind]>;

export const traceOf = eventWriter<Table>;
export const { defineInvariant, defineMeasure, defineMembership, traceIn } = eventReaders<Table>();
