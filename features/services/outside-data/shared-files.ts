/**
 * Observes data that members keep in their working directory. On real hosts each would have its own copy, so a member
 * that restarts here may load what another host or an earlier run has left, or what a step has failed to wipe.
 */

import { appendFileSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { unique } from '../../../core/base/util/lists.ts';
import { displayPath, isInside } from '../../../core/base/util/paths.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import { withoutTraps } from '../../../core/workers/traps.ts';
import { CACHE_DIRECTORY_MODE } from '../../../core/workers/user-cache.ts';
import { statusOf } from '../../machine/images/root-paths.ts';
import type { Launch } from '../../machine/keeper/protocol.ts';
import { cacheDirectory } from '../../machine/tools/cache.ts';
import type { MemberStates } from '../members/member-states.ts';
import type { StartedCommands } from '../members/started-commands.ts';
import {
  findSharedFiles,
  isMarkerOfOtherHost,
  mayHoldData,
  type OutsideFile,
} from './outside-files.ts';

/** A longer search would stall the run. */
const MAX_FILES_AT_START = 2_000;

export class SharedFiles {
  private readonly sinceEpochMs = Date.now();
  private readonly restartedHosts = new Set<string>();
  private readonly found = new Map<string, OutsideFile>();

  constructor(
    private readonly timelineRun: TimelineRun,
    private readonly commands: StartedCommands,
  ) {}

  /** Looks at each start from now on, since a member may load a file and then replace it. */
  watchStarts(members: MemberStates): void {
    this.timelineRun.timeline.on(EVENT_KIND.started, (record) => {
      if (!members.has(record)) return;

      this.restartedHosts.add(this.timelineRun.view.hostOf(record.lane));
      // A simulated process that is waiting for a promise still counts as running.
      withoutTraps(() => this.search(MAX_FILES_AT_START));
    });
  }

  /** Call at the end of the run. */
  observe(): void {
    if (this.restartedHosts.size > 0) this.search(Infinity);
    const used = [...this.found.values()].filter((file) => this.mayBeLoaded(file));
    const directories = this.launches.flatMap(({ container, cwd }) => (container ? [] : cwd));
    const [file] = unique(directories).flatMap((directory) => {
      const inside = used.flatMap(({ path }) => (isInside(path, directory) ? path : []));
      return [...inside, ...withLeftovers(directory, inside)];
    });
    if (file === undefined) return;

    const { scenario, observe } = this.timelineRun;
    const path = displayPath(process.cwd(), file);
    observe({ kind: 'file-shared', path }, { title: 'timeline', at: scenario.at });
  }

  private get launches(): Launch[] {
    return this.commands.firstLaunches.map(({ launch }) => launch);
  }

  private mayBeLoaded(file: OutsideFile): boolean {
    const concerns = (host: string) =>
      !isMarkerOfOtherHost(file, host, this.commands.allFirstLaunches);
    return this.restartedHosts.values().some(concerns) && mayHoldData(file, this.sinceEpochMs);
  }

  private search(maxFiles: number): void {
    for (const file of findSharedFiles(this.launches, this.sinceEpochMs, maxFiles))
      this.found.getOrInsert(file.path, file);
  }
}

/**
 * Remembers these files of a directory, and returns those of this and earlier runs that still exist. A later run may
 * only read such a file, and could then not tell it from the user's configuration.
 */
function withLeftovers(directory: string, paths: readonly string[]): string[] {
  const record = cacheDirectory('shared-files', directory);
  const identityOf = (path: string) => `${statusOf(path)?.birthtimeMs} ${path}`;
  try {
    if (paths.length > 0) {
      mkdirSync(dirname(record), { recursive: true, mode: CACHE_DIRECTORY_MODE });
      appendFileSync(record, paths.map((path) => `${identityOf(path)}\n`).join(''));
    }
    return readFileSync(record, 'utf8')
      .split('\n')
      .flatMap((line) => {
        const path = line.slice(line.indexOf(' ') + 1);
        return statusOf(path) && identityOf(path) === line ? path : [];
      });
  } catch {
    // Usually there is no record.
    return [];
  }
}
