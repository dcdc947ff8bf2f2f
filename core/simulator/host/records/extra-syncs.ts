/**
 * Files that a simulated program syncs although the real software does not. If the power fails before the real file
 * would have been written back, the run gets the program's caveat.
 */

import type { Lane } from '../../kernel/lane.ts';
import type { Process } from '../process/process.ts';
import type { Caveat } from './caveat.ts';

interface ExtraSync {
  readonly process: Process;
  readonly caveat: Caveat;
  /** When the file is on the disk even without the sync. */
  readonly dueUs: number;
}

export class ExtraSyncs {
  private recent: readonly ExtraSync[] = [];

  constructor(private readonly lane: Lane) {}

  add(sync: ExtraSync): void {
    this.recent = [...this.notYetDue(), sync];
  }

  /** Returns the syncs that have protected a file from a power failure at this time. */
  takeAtPowerFailure(): ExtraSync[] {
    const protecting = this.notYetDue();
    this.clear();
    return protecting;
  }

  /** Call when everything is written back. */
  clear(): void {
    this.recent = [];
  }

  private notYetDue(): ExtraSync[] {
    return this.recent.filter(({ dueUs }) => dueUs > this.lane.now);
  }
}
