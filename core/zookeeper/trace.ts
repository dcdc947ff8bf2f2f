/** The types of ZooKeeper's events, derived from their declarations in `events.ts`. */

import { eventWriter } from '../simulator/host/event-writer.ts';
import type { FieldType, ZOOKEEPER_EVENTS } from './events.ts';

type Declared = typeof ZOOKEEPER_EVENTS;

interface FieldValues {
  integer: number;
  long: bigint;
  text: string;
}

type ValuesOf<Fields> = { [Name in keyof Fields]: FieldValues[Fields[Name] & FieldType] };

export type ZooKeeperEvents = { [Kind in keyof Declared]: ValuesOf<Declared[Kind]['fields']> };

export const traceOf = eventWriter<ZooKeeperEvents>;
