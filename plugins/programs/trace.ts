/** Typed access to the trace for this plugin's code. The types are derived from its declared events. */

import type { TraceEvent } from '../../core/plugin/index.ts';
import {
  type EventTable,
  type EventWithFields,
  eventReaders,
  eventWriter,
  type WithShortNames,
} from '../../core/plugin/internal.ts';
import type { events } from './events.ts';

type NodeEvents = EventTable<'node', typeof events>;
type Table = WithShortNames<NodeEvents>;

export type EventOf<Kind extends keyof Table> = TraceEvent<Table[Kind]>;
export type EventWith<Field extends string> = EventWithFields<Table, Field>;

export const traceOf = eventWriter<Table>;
export const { defineInvariant } = eventReaders<Table>();
