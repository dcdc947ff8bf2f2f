/** Processes in the order of their hosts and pids. A change of one needs no pass over the others. */

interface Placed {
  readonly lane: number;
  readonly pid: number;
}

export class ProcessList<P extends Placed> {
  private readonly processes: P[] = [];
  private copy: readonly P[] | undefined;

  /** Later changes leave the result as it is. */
  get all(): readonly P[] {
    this.copy ??= this.processes.slice();
    return this.copy;
  }

  /** Adds the process, or replaces the one with its lane and pid. */
  put(process: P): void {
    const at = this.placeOf(process);
    const occupant = this.processes[at];
    if (occupant?.lane === process.lane && occupant.pid === process.pid)
      this.processes[at] = process;
    else this.processes.splice(at, 0, process);
    this.copy = undefined;
  }

  /** The list must have the process. */
  remove(process: P): void {
    this.processes.splice(this.placeOf(process), 1);
    this.copy = undefined;
  }

  private placeOf({ lane, pid }: Placed): number {
    let [low, high] = [0, this.processes.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      const pivot = this.processes[middle]!;
      if ((pivot.lane - lane || pivot.pid - pid) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
