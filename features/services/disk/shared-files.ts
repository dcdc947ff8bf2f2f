/**
 * Observes data that members keep in their working directory. On real hosts each would have its own copy, so a member
 * that restarts here may load what another host or an earlier run has left, or what a step has failed to wipe.
 */

import { displayPath } from '../../../core/base/util/paths.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import type { MemberStates } from '../member-states.ts';
import type { StartedCommands } from '../started-commands.ts';
import { findSharedFiles, mayHoldData, type OutsideFile } from './outside-files.ts';

/** A longer search would stall the run. */
const MAX_FILES_AT_START = 2_000;

export class SharedFiles {
  private readonly sinceEpochMs = Date.now();
  private readonly found = new Map<string, OutsideFile>();

  constructor(
    private readonly timelineRun: TimelineRun,
    private readonly commands: StartedCommands,
  ) {}

  /** Looks at each start from now on, since a member may load a file and then replace it. */
  watchStarts(members: MemberStates): void {
    this.timelineRun.timeline.on(EVENT_KIND.started, (record) => {
      if (!members.has(record)) return;

      const launches = this.commands.firstLaunches.map(({ launch }) => launch);
      for (const file of findSharedFiles(launches, this.sinceEpochMs, MAX_FILES_AT_START))
        this.found.getOrInsert(file.path, file);
    });
  }

  /** Call at the end of the run. */
  observe(): void {
    const { scenario, observe } = this.timelineRun;
    const file = this.found.values().find((found) => mayHoldData(found, this.sinceEpochMs));
    if (!file) return;

    const path = displayPath(process.cwd(), file.path);
    observe({ kind: 'file-shared', path }, { title: 'timeline', at: scenario.at });
  }
}
