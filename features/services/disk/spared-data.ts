/** Notes the data of real processes that a power failure has spared, because they are not on an isolated disk. */

import { lstatSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';
import { msg } from '../../../core/base/errors/message.ts';
import { unique, uniqueBy } from '../../../core/base/util/lists.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import type { TimelineRunner } from '../../../core/timeline/timeline-runner.ts';
import type { SparedFiles } from '../image/layer-files.ts';
import type { MemberLaunch } from '../started-commands.ts';

const MAX_NAMED_FILES = 5;

interface RealWriters {
  /** The first launch of each member and client, with its time. */
  readonly launches: readonly (MemberLaunch & { readonly atMs: number })[];
  /** When the timeline began, by the machine's clock. */
  readonly sinceEpochMs: number;
}

export function noteSparedData(
  { launches, sinceEpochMs }: RealWriters,
  runner: TimelineRunner,
): void {
  const { scenario, notes } = runner;

  for (const { step, host, atMs } of unsyncedPowerFailures(runner)) {
    const earlier = launches.filter((launch) => launch.host === host && launch.atMs < atMs);

    if (scenario.cluster.disk.isolated) {
      const [file] = earlier.flatMap((launch) => changedScratchFiles(launch, sinceEpochMs));
      if (file !== undefined) notes.add('check/data-outside-disk', { host, file }, step, []);
    } else if (earlier.some(usesDataDirectory) && !hasMember(host, runner)) {
      const outcome = msg`[client-keeps-data] has used the data directory, which loses no unsynced data`;
      const fix = msg`[add-synced] Add \`disk: { isolated: true }\` to the cluster. If the check does not depend on such a loss, add \`synced: true\` instead.`;
      notes.add('check/real-disk:in-step', { host, outcome, fix }, step, []);
    }
  }
}

/** The note stands at the program's `image`, so that the files of one program cannot hide those of another. */
export function noteLayerFiles(
  { host, program, paths }: SparedFiles,
  { scenario, notes }: TimelineRunner,
): void {
  // One file from each directory comes first, since a crowd of logs could hide the data.
  const files = formatList(unique([...uniqueBy(paths, dirname), ...paths]), 'and', MAX_NAMED_FILES);
  const wording = {
    message: msg`[data-in-layer] a container on ${host} has written ${files} outside its volumes, where a power failure loses nothing`,
    hint: msg`[add-volume] If a file holds the service's data, add its directory to \`volumes\`.`,
  };
  const { at } = commandPrograms(scenario.cluster).find(({ name }) => name === program)!.command;
  notes.add('check/data-outside-disk', {}, { title: program, at }, [], { wording });
}

function unsyncedPowerFailures({ faultState, stepTracker }: TimelineRunner) {
  return [...faultState.powerVictimsOf].flatMap(([id, hosts]) => {
    const { path = '', times } = faultState.injected.get(id) ?? {};
    const step = stepTracker.stepAt(path);
    if (step?.verb !== 'fault' || step.options.synced || times?.beganAt === undefined) return [];

    const atMs = times.beganAt / 1_000;
    return hosts.map((host) => ({ step, host, atMs }));
  });
}

/** A power failure of such a host gets its note when it is injected. */
function hasMember(host: string, { scenario: { cluster } }: TimelineRunner): boolean {
  const { roles } = cluster.hosts.find(({ name }) => name === host)!;
  return commandPrograms(cluster).some(({ name }) => roles.includes(name));
}

function usesDataDirectory({ launch }: MemberLaunch): boolean {
  const { command, args, env, files, dataDirectory, container } = launch;
  const volumes = container?.mounts.map(({ source }) => source) ?? [];
  const texts = [command, ...args, ...Object.values(env), ...Object.values(files), ...volumes];
  return texts.some((text) => text?.includes(dataDirectory));
}

/** Leaves out the program's `files`, which Quorate itself writes at each start. */
function changedScratchFiles({ launch }: MemberLaunch, sinceEpochMs: number): string[] {
  const { directory, files } = launch;
  const modifiedMs = (path: string) =>
    lstatSync(join(directory, path), { throwIfNoEntry: false })?.mtimeMs ?? 0;

  return globSync('**', { cwd: directory, dot: true, followSymbolicLinks: false })
    .filter((path) => !Object.hasOwn(files, path) && modifiedMs(path) >= sinceEpochMs)
    .sort();
}
