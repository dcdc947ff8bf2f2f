/** The real runs that are active together. It decides whether another fits, and records what may have disturbed each. */

import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import { machineResources } from '../../run/pool/machine-resources.ts';
import { Capacity } from './capacity.ts';
import { DirectoryWatch } from './directory-watch.ts';
import { MAX_LOAD, startLoadMeter } from './machine-load.ts';
import { startUsageMeter, type Usage } from './usage.ts';

/** What a run has been exposed to while others were active. */
export interface Disturbances {
  /** A changed file that all of them could reach. */
  sharedPath?: string | undefined;
  /** The longest time for which the runs have kept the processors busy without a break. */
  overloadSeconds: number;
}

/** If the runs use less of a busy machine, other programs are the cause, and a run would be no better off alone. */
const MIN_OWN_SHARE = 0.4;

export class Company {
  /** Set once any run has used a path that the others can reach. */
  private sharedPath: string | undefined;
  private readonly runs = new Set<Disturbances>();
  /** Those that have overlapped with another. */
  private readonly accompanied = new WeakSet<Disturbances>();
  private readonly capacity = new Capacity();
  private readonly directories: DirectoryWatch;
  private stopMeter: (() => unknown) | undefined;
  private overloadSeconds = 0;
  /** Of all runs so far. */
  private readonly spent = { coreSeconds: 0, runSeconds: 0 };

  constructor(keptLogs: string | undefined) {
    this.directories = new DirectoryWatch(keptLogs);
  }

  get size(): number {
    return this.runs.size;
  }

  /** Whether a run may start now, beside the active ones if there are any. The first run must be admitted too. */
  admits({ cluster }: ScenarioModel): boolean {
    // A process in an image sees none of the user's directories.
    const onMachine = commandPrograms(cluster).filter(({ command }) => !command.image);
    if (!onMachine.every(({ command }) => this.directories.add(command.cwd))) return false;

    return this.findSharedPath() === undefined && this.capacity.admits(this.size);
  }

  /** Makes a run that was admitted. `disturbances` is undefined if it has met no other. */
  async include<T>(run: () => Promise<T>): Promise<{ outcome: T; disturbances?: Disturbances }> {
    const disturbances: Disturbances = { overloadSeconds: 0 };
    this.runs.add(disturbances);
    if (this.size === 1) this.startMeter();
    else for (const active of this.runs) this.accompanied.add(active);

    try {
      const outcome = await run();
      if (!this.accompanied.has(disturbances)) return { outcome };
      return { outcome, disturbances: { ...disturbances, sharedPath: this.findSharedPath() } };
    } finally {
      this.runs.delete(disturbances);
      if (this.size === 0) this.stopMeter!();
    }
  }

  close(): void {
    this.directories.close();
  }

  private findSharedPath(): string | undefined {
    this.sharedPath ??= this.directories.findSharedPath();
    return this.sharedPath;
  }

  private startMeter(): void {
    let readLoad = startLoadMeter();
    this.stopMeter = startUsageMeter((usage) => {
      this.addSecond(usage, readLoad());
      readLoad = startLoadMeter();
    });
  }

  private addSecond({ cores, memoryMb, outsideFile }: Usage, load: number): void {
    const { size, spent } = this;
    this.sharedPath ??= outsideFile;
    // One second would mislead: runs are nearly idle while a member is down, and busiest when it starts.
    spent.coreSeconds += cores;
    spent.runSeconds += size;
    const meanCores = spent.coreSeconds / spent.runSeconds;
    this.capacity.expect({ cores: Math.max(meanCores, cores / size), memoryMb: memoryMb / size });

    const isOverloaded =
      size > 1 && load > MAX_LOAD && cores / machineResources().cores >= MIN_OWN_SHARE;
    this.overloadSeconds = isOverloaded ? this.overloadSeconds + 1 : 0;
    for (const run of this.runs)
      run.overloadSeconds = Math.max(run.overloadSeconds, this.overloadSeconds);
  }
}
