/** Faults stored on a host in advance, so that they fire exactly at the nth system call or event of a process. */

import type { Process } from '../process/process.ts';
import type { TraceData } from '../system.ts';
import type { ArmedFault } from './control.ts';

export class ArmedFaults {
  private traps: { trap: ArmedFault; left: number }[] = [];

  constructor(
    private readonly fire: (trap: ArmedFault, process: Process, place: string | undefined) => void,
    private readonly passes: (filter: string, data: TraceData) => boolean,
  ) {}

  get hasTraps(): boolean {
    return this.traps.length > 0;
  }

  arm(trap: ArmedFault): void {
    this.traps.push({ trap, left: trap.nth });
  }

  disarm(id: string): void {
    this.traps = this.traps.filter(({ trap }) => trap.id !== id);
  }

  /** @param place the line of a call that is no longer on the stack */
  onCheckpoint(
    process: Process,
    when: 'before' | 'after',
    subject: string,
    data?: TraceData,
    place?: string,
  ): void {
    if (!this.hasTraps) return;

    for (const armed of [...this.traps]) {
      const { trap } = armed;
      if (trap.when !== when || trap.subject !== subject) continue;
      if (trap.pid !== undefined && trap.pid !== process.pid) continue;
      if (trap.filter !== undefined && !this.passes(trap.filter, data ?? {})) continue;
      armed.left--;
      if (armed.left > 0) continue;
      this.disarm(trap.id);
      this.fire(trap, process, place ?? process.program.callOrigin?.().place);
    }
  }
}
