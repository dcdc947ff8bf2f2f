/** Follows a run for data that is not on an isolated disk, and that a power failure or a restart has therefore spared. */

import type { RunObserver } from '../../../core/timeline/observer.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import { withoutTraps } from '../../../core/workers/traps.ts';
import type { UsedPaths } from '../../machine/keeper/protocol.ts';
import type { IsolatedNetwork } from '../../machine/namespaces/isolated-network.ts';
import type { MemberStates } from '../members/member-states.ts';
import type { StartedCommands } from '../members/started-commands.ts';
import { findSparedFiles, type SparedFiles } from './layer-files.ts';
import { findOutsideFiles, type OutsideFile } from './outside-files.ts';
import { SharedFiles } from './shared-files.ts';
import { observeLayerFiles, observeSparedData } from './spared-data.ts';

/**
 * A restart may replay a file and then remove it, so a power cut looks for files at once. A long search would stall the
 * run, so the complete one waits for its end.
 */
const MAX_FILES_AT_POWER_CUT = 2_000;

interface Sources {
  readonly members: MemberStates;
  readonly commands: StartedCommands;
  readonly isolation: IsolatedNetwork | undefined;
  /** By host: what its processes were using at each signal and power failure. */
  readonly usedPaths: ReadonlyMap<string, readonly UsedPaths[]>;
}

export class OutsideData implements RunObserver {
  private readonly sharedFiles: SharedFiles;
  private readonly layerFiles: SparedFiles[] = [];
  private readonly outsideFiles = new Map<string, OutsideFile[]>();
  private sinceEpochMs = Date.now();

  constructor(
    private readonly timelineRun: TimelineRun,
    private readonly sources: Sources,
  ) {
    this.sharedFiles = new SharedFiles(timelineRun, sources.commands);
  }

  afterSetup(): void {
    if (this.timelineRun.scenario.cluster.disk.writeBack !== 'never')
      this.sinceEpochMs = Date.now();
    this.sharedFiles.watchStarts(this.sources.members);
  }

  /** Call when a host has lost its unsynced data, and has no processes. */
  onDataLoss(host: string): void {
    const { isolation } = this.sources;
    if (isolation)
      this.layerFiles.push(...findSparedFiles(this.launchesOn(host), this.sinceEpochMs, isolation));
    this.search(host, MAX_FILES_AT_POWER_CUT);
  }

  beforeRunEnd(): void {
    // The timeline can run while a simulated process waits for a promise, and so still counts as running.
    withoutTraps(() => this.observe());
  }

  private observe(): void {
    const { timelineRun, outsideFiles, sinceEpochMs } = this;
    const launches = this.sources.commands.allFirstLaunches;

    for (const files of this.layerFiles) observeLayerFiles(files, timelineRun);
    for (const host of outsideFiles.keys()) this.search(host, Infinity);
    observeSparedData({ launches, outsideFiles, sinceEpochMs }, timelineRun);
    this.sharedFiles.observe();
  }

  private search(host: string, maxFiles: number): void {
    const launches = this.launchesOn(host).map(({ launch }) => launch);
    const used = this.sources.usedPaths.get(host) ?? [];
    const files = findOutsideFiles(launches, used, this.sinceEpochMs, maxFiles);
    this.outsideFiles.set(host, [...(this.outsideFiles.get(host) ?? []), ...files]);
  }

  private launchesOn(host: string) {
    return this.sources.commands.allFirstLaunches.filter((launch) => launch.host === host);
  }
}
