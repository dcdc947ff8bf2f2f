/** The interface of the module that builds a thread's hosts. That module exports a `MachineFactory` named `hostFactory`. */

import type { Machine } from '../simulator/host/machine.ts';

export interface MachineFactory {
  build(specification: unknown, lanes: readonly number[]): Promise<Machine[]>;
  /** Whether a later run would find the calling thread as good as new. */
  isThreadReusable(): boolean;
}
