/** Observes the data of real processes that a power failure has spared, because they are not on an isolated disk. */

import { relative } from 'node:path';
import type { Subject } from '../../../core/rules/judge.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import type { MemberLaunch } from '../members/started-commands.ts';
import type { SparedFiles } from './layer-files.ts';
import { isMarkerOfOtherHost, mayHoldData, type OutsideFile } from './outside-files.ts';

interface RealWriters {
  /** The first launch of each member and client, with its time. */
  readonly launches: readonly (MemberLaunch & { readonly atMs: number })[];
  /** By host: what its power failures have spared. */
  readonly outsideFiles: ReadonlyMap<string, readonly OutsideFile[]>;
  /** Since when writes are at risk, by the machine's clock. */
  readonly sinceEpochMs: number;
}

interface PowerFailure {
  readonly subject: Subject;
  readonly host: string;
  readonly atMs: number;
  /** A command has caused it. Unlike a fault, that is not known before the run, so it cannot demand isolated disks. */
  readonly isFencing: boolean;
}

export function observeSparedData(
  { launches, outsideFiles, sinceEpochMs }: RealWriters,
  timelineRun: TimelineRun,
): void {
  const { scenario, observe } = timelineRun;

  for (const { subject, host, atMs, isFencing } of unsyncedPowerFailures(timelineRun)) {
    const earlier = launches.filter((launch) => launch.host === host && launch.atMs < atMs);

    if (scenario.cluster.disk.isolated) {
      const files = (outsideFiles.get(host) ?? []).filter(
        (file) => !isMarkerOfOtherHost(file, host, launches) && mayHoldData(file, sinceEpochMs),
      );
      const paths = files.map(({ path }) => displayName(path, earlier)).sort();
      observe({ kind: 'files-spared', host, paths, isInContainer: false }, subject);
    } else if (isFencing) {
      if (earlier.length > 0) observe({ kind: 'fenced-data-spared', host }, subject);
    } else if (earlier.some(usesDataDirectory) && !hasMember(host, timelineRun)) {
      observe({ kind: 'client-data-spared', host }, subject);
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

function unsyncedPowerFailures({
  faultState,
  shutdowns,
  stepTracker,
}: TimelineRun): PowerFailure[] {
  const ofFencing = shutdowns.powerCuts.map(({ host, atUs, at }) => ({
    subject: { title: 'quorate-cut-power', at },
    host,
    atMs: atUs / 1_000,
    isFencing: true,
  }));

  const ofFaults = [...faultState.powerVictimsOf].flatMap(([id, hosts]) => {
    const { path = '', times } = faultState.injected.get(id) ?? {};
    const step = stepTracker.stepAt(path);
    if (step?.verb !== 'fault' || step.options.synced || times?.beganAt === undefined) return [];

    const atMs = times.beganAt / 1_000;
    return hosts.map((host) => ({ subject: step, host, atMs, isFencing: false }));
  });

  return [...ofFaults, ...ofFencing];
}

/** The path of a scratch directory differs in each run, so a file in it gets its relative name. */
function displayName(path: string, launches: readonly MemberLaunch[]): string {
  const owner = launches.find(({ launch }) => path.startsWith(`${launch.directory}/`));
  return owner ? relative(owner.launch.directory, path) : path;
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
