/** Observes the data of real processes that a power failure has spared, because they are not on an isolated disk. */

import { lstatSync, readFileSync, rmSync, type Stats, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import { isHarmlessFile, type SparedFiles } from '../image/layer-files.ts';
import type { MemberLaunch } from '../started-commands.ts';

const LOG_NAME = /\.(log|out|err)$/;

interface RealWriters {
  /** The first launch of each member and client, with its time. */
  readonly launches: readonly (MemberLaunch & { readonly atMs: number })[];
  /** When the timeline began, by the machine's clock. */
  readonly sinceEpochMs: number;
}

export function observeSparedData(
  { launches, sinceEpochMs }: RealWriters,
  timelineRun: TimelineRun,
): void {
  const { scenario, observe } = timelineRun;

  for (const { step, host, atMs } of unsyncedPowerFailures(timelineRun)) {
    const earlier = launches.filter((launch) => launch.host === host && launch.atMs < atMs);

    if (scenario.cluster.disk.isolated) {
      const paths = earlier.flatMap((launch) => changedScratchFiles(launch, sinceEpochMs));
      observe({ kind: 'files-spared', host, paths, isInContainer: false }, step);
    } else if (earlier.some(usesDataDirectory) && !hasMember(host, timelineRun)) {
      observe({ kind: 'client-data-spared', host }, step);
    }
  }
}

/** The note stands at the program's `image`, so that the files of one program cannot hide those of another. */
export function observeLayerFiles(
  { host, program, paths }: SparedFiles,
  { scenario, observe }: TimelineRun,
): void {
  const { at } = commandPrograms(scenario.cluster).find(({ name }) => name === program)!.command;
  observe({ kind: 'files-spared', host, paths, isInContainer: true }, { title: program, at });
}

function unsyncedPowerFailures({ faultState, stepTracker }: TimelineRun) {
  return [...faultState.powerVictimsOf].flatMap(([id, hosts]) => {
    const { path = '', times } = faultState.injected.get(id) ?? {};
    const step = stepTracker.stepAt(path);
    if (step?.verb !== 'fault' || step.options.synced || times?.beganAt === undefined) return [];

    const atMs = times.beganAt / 1_000;
    return hosts.map((host) => ({ step, host, atMs }));
  });
}

/** A power failure of such a host gets its note when it is injected. */
function hasMember(host: string, { scenario: { cluster } }: TimelineRun): boolean {
  const { roles } = cluster.hosts.find(({ name }) => name === host)!;
  return commandPrograms(cluster).some(({ name }) => roles.includes(name));
}

function usesDataDirectory({ launch }: MemberLaunch): boolean {
  const { command, args, env, files, dataDirectory, container } = launch;
  const volumes = container?.mounts.map(({ source }) => source) ?? [];
  const texts = [command, ...args, ...Object.values(env), ...Object.values(files), ...volumes];
  return texts.some((text) => text?.includes(dataDirectory));
}

/** Leaves out the program's `files`, which Quorate itself writes at each start, and what holds no data. */
function changedScratchFiles({ launch }: MemberLaunch, sinceEpochMs: number): string[] {
  const { directory, files } = launch;
  const paths = globSync('**', { cwd: directory, dot: true, followSymbolicLinks: false });

  const mayHoldData = (path: string) => {
    const status = lstatSync(join(directory, path), { throwIfNoEntry: false });
    if (!status || status.mtimeMs < sinceEpochMs) return false;
    return !isHarmlessFile(`/${path}`) && !isUnreadLog(path, status, directory);
  };
  return paths.filter((path) => !Object.hasOwn(files, path) && mayHoldData(path)).sort();
}

/** A name does not tell a write-ahead log from a diagnostic one. But a file that nobody has read has changed no check. */
function isUnreadLog(path: string, status: Stats, directory: string): boolean {
  const isUnread = status.isFile() && status.size > 0 && status.atimeMs <= status.birthtimeMs;
  return LOG_NAME.test(path) && isUnread && recordsReads(directory);
}

/** False on a file system that is mounted with `noatime`. */
function recordsReads(directory: string): boolean {
  const path = join(directory, '.quorate-read-test');
  try {
    writeFileSync(path, 'test');
    utimesSync(path, 0, 0);
    readFileSync(path);
    return lstatSync(path).atimeMs > 0;
  } catch {
    return false;
  } finally {
    rmSync(path, { force: true });
  }
}
