/** Typed access to the trace for this plugin's code. The types are derived from its declared events. */

import { type EventTable, eventWriter, type WithShortNames } from '../../core/plugin/internal.ts';
import type { events } from './events.ts';

export type LinuxEvents = EventTable<'linux', typeof events>;
type Table = WithShortNames<LinuxEvents>;

export const traceOf = eventWriter<Table>;
