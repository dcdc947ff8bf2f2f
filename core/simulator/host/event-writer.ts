/** Lets the compiler check a call of `sys.observe`, whose public signature accepts any kind and any data. */

import type { RuntimeEvents } from '../kernel/events.ts';
import type { System } from './system.ts';

/** `sys.observe`, restricted to a table that maps each kind to its data. */
export interface EventWriter<Table> {
  observe<K extends keyof Table & string>(
    kind: K,
    ...rest: keyof Table[K] extends never ? [] : [data: Table[K], awaits?: readonly string[]]
  ): void;
}

/** Returns `sys` itself. A wrapper would add a frame to the short stacks in which reports look for the user's line. */
export function eventWriter<Table>(sys: Pick<System, 'observe'>): EventWriter<Table> {
  return sys as EventWriter<Table>;
}

export const runtimeTrace = eventWriter<RuntimeEvents>;
