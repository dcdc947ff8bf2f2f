/**
 * The server processes that are running. A process loads its data before it binds its ports, so one
 * that starts beside another may be about to exit. It counts only once it votes or serves.
 */

import type { TraceEvent } from '../../../core/plugin/index.ts';
import type { EventOf } from '../trace.ts';
import { processKey } from './history.ts';

export class ServerProcesses {
  /** By process: its first `recovered` event. A peer emits another whenever its role ends. */
  private readonly starts = new Map<number, EventOf<'recovered'>>();
  private readonly pending = new Set<number>();

  /** @returns whether this is the first `recovered` event of its process */
  recordRecovery(event: EventOf<'recovered'>): boolean {
    const process = processKey(event);
    if (this.starts.has(process)) return false;
    this.starts.set(process, event);
    if (this.neighbours(event).length > 0) this.pending.add(process);
    return true;
  }

  recordExit(event: TraceEvent): void {
    this.starts.delete(processKey(event));
    this.pending.delete(processKey(event));
  }

  isPending(event: TraceEvent): boolean {
    return this.pending.has(processKey(event));
  }

  /** The process has bound its ports. @returns its start, if it did not count until now */
  admit(event: TraceEvent): EventOf<'recovered'> | undefined {
    const process = processKey(event);
    return this.pending.delete(process) ? this.starts.get(process) : undefined;
  }

  /** Whether another process on the host already runs under this server id. */
  isDuplicate(start: EventOf<'recovered'>): boolean {
    return this.neighbours(start).some(
      (other) => other.data.server === start.data.server && !this.isPending(other),
    );
  }

  private neighbours({ host, pid }: TraceEvent): EventOf<'recovered'>[] {
    return [...this.starts.values()].filter((other) => other.host === host && other.pid !== pid);
  }
}
