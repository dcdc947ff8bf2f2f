/** The module that creates the hosts of a thread from plain data. It exports a `MachineFactory` as `world`. */

import type { Machine } from '../machine/machine.ts';

export interface MachineFactory {
  build(specification: unknown, lanes: readonly number[]): Promise<Machine[]>;
}
