/** Runs a scenario whose cluster has programs with a `command`. The caller must have the user's permission. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { Note } from '../../core/result/note.ts';
import type { PowerCut } from '../../core/result/result.ts';
import { readNotes, withNotes } from '../../core/result/stored-notes.ts';
import type { WallClock } from '../../core/result/wall-clock.ts';
import { notesOn } from '../../core/rules/judge.ts';
import type { InteractiveEvent } from '../../core/runner/modes/interactive-client.ts';
import type { RunOptions } from '../../core/runner/options.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { OUTSIDE_HOST } from '../../core/scenario/real-members.ts';
import { SecretMask } from '../../report/redaction/secret-mask.ts';
import type { LiveSockets } from '../live/live-sockets.ts';
import { findDiskObstacle } from '../machine/disk/requirements.ts';
import { type RunReport, runScenario } from '../run/run.ts';
import { withDisksOnDemand } from './faults/disks-on-demand.ts';
import { RealFaults } from './faults/real-faults.ts';
import { findInputs } from './inputs/inputs.ts';
import { type LiveSettings, openMembers } from './live/open-members.ts';
import { RecentLogs } from './live/recent-logs.ts';
import { ClusterImages } from './members/containers/cluster-images.ts';
import type { MemberPowerCut } from './members/member-disks.ts';
import { MemberStates } from './members/member-states.ts';
import { openResources, type RunResources } from './members/resources.ts';
import { StartedCommands } from './members/started-commands.ts';
import { checkVersions } from './members/versions.ts';
import { SERVICES_RULES } from './rules/index.ts';
import { KeptOutput } from './run-folder/kept-output.ts';
import { reachData } from './run-folder/reach-data.ts';
import { scanNamedFiles } from './secrets/file-secrets.ts';
import { maskedReport, outsideSecrets, withoutSecrets } from './secrets/output-secrets.ts';
import { servicesMode } from './services-mode.ts';
import { StallJudge } from './stalls/judge.ts';

export interface RunnerSettings {
  readonly keepLogs?: string | undefined;
  /** The secrets in the user's files. Reporters mask them later, but kept files pass through no reporter. */
  readonly spellings?: readonly (readonly [spelling: string, secret: string])[];
  /** The paths of the steps to skip once a history looks wrong. */
  readonly optionalSteps?: readonly string[] | undefined;
  readonly live?: LiveSettings | undefined;
}

interface CommandOptions extends RunOptions {
  readonly areImagesChecked?: boolean;
  /** Set by `serve`. */
  readonly sockets?: LiveSockets;
}

interface RunExtras extends Pick<RunnerSettings, 'optionalSteps' | 'live'> {
  readonly keptOutput?: KeptOutput | undefined;
  /** For the logs of a live run. */
  readonly mask?: SecretMask;
}

/** For the command line, which has prepared the images, and whose own mask knows only the secrets in the user's files. */
export default async function runMasked(
  scenario: ScenarioModel,
  options: RunOptions,
  { keepLogs, spellings = [], optionalSteps, live }: RunnerSettings = {},
): Promise<RunReport> {
  const inputs = findInputs(scenario);
  const knownSecrets = new SecretMask(
    scenario,
    outsideSecrets(scenario, inputs),
    keepLogs === undefined ? undefined : scanNamedFiles(scenario, inputs).mask,
  );
  const onStep: RunOptions['onStep'] = (step) => options.onStep(withoutSecrets(step, knownSecrets));
  const onNotice: RunOptions['onNotice'] = (notice) =>
    options.onNotice?.(withoutSecrets(notice, knownSecrets));
  const allSecrets = new SecretMask(knownSecrets, SecretMask.of(spellings));
  const client = options.client && {
    ...options.client,
    notify: (event: InteractiveEvent) => options.client!.notify(withoutSecrets(event, allSecrets)),
  };
  const keptOutput =
    keepLogs === undefined ? undefined : new KeptOutput(keepLogs, scenario.file, allSecrets);

  const unmasked = await runWithCommands(
    scenario,
    { ...options, onStep, onNotice, client, areImagesChecked: true },
    { keptOutput, optionalSteps, live, mask: allSecrets },
  );
  const report = maskedReport(unmasked, knownSecrets);
  if (!keptOutput) return report;

  const { directory: logs, omitted } = keptOutput;
  const realProcesses = { ...report.result.realProcesses!, logs, omitted };
  return { ...report, result: { ...report.result, realProcesses } };
}

/** @throws QuorateError services/windows, services/keeper-ended, services/endless-output, real/no-disk, real/disk-lost */
export async function runWithCommands(
  written: ScenarioModel,
  { areImagesChecked, sockets, ...options }: CommandOptions,
  { keptOutput, optionalSteps, live, mask }: RunExtras = {},
): Promise<RunReport> {
  if (process.platform === 'win32') throw new QuorateError('services/windows', {});

  // Any fault may be sent to a live run, so it has the disks if the machine allows.
  const diskObstacle = live && written.cluster.disk.isOnDemand && findDiskObstacle();
  const scenario = live && !diskObstacle ? written : withDisksOnDemand(written);
  // Ctrl-C also ends a `version` command, which is in Quorate's process group.
  const versions = await checkVersions(scenario.cluster).catch((error) =>
    options.interrupted?.() ? [] : Promise.reject(error),
  );
  const images = await ClusterImages.load(scenario.cluster, { isChecked: areImagesChecked });

  const commands = new StartedCommands();
  const recentLogs = live && new RecentLogs(scenario.cluster);
  await using resources = await openResources(scenario, options.seed, {
    sockets,
    relayHost: live?.ports.length ? OUTSIDE_HOST : undefined,
    onLines(source, lines) {
      keptOutput?.logs.append(source, lines, commands.all);
      recentLogs?.append(source, lines);
    },
  });
  const { pace, disks, isolation } = resources;
  if (isolation) await images.prepareOwners(isolation);

  const readLog = (host: string, from: number) =>
    withoutSecrets(recentLogs!.read(host, from), new SecretMask(mask, commands.all));
  using _opened =
    live && (await openMembers(live, { cluster: scenario.cluster, resources, readLog }));

  const members = new MemberStates();
  const faults = new RealFaults();
  const stalls = new StallJudge(pace.meter, pace.throttling);
  const mode = servicesMode(
    resources,
    { commands, members, faults, stalls },
    { images, kept: keptOutput, optionalSteps, diskObstacle, onNotice: options.onNotice },
  );

  let mayFail = true;
  try {
    // Real processes cannot skip ahead, so an uptime would take as long as it says.
    const { result, ...collected } = await runScenario(
      { ...scenario, uptime: undefined },
      { ...options, executor: 'inline', mode },
    );

    // The members have met errors that no fault has caused.
    if (disks?.mounts.lossError) throw disks.mounts.lossError;

    const { noisySource } = resources.output;
    const stalled = stalls.judge({ result, faults: faults.periods, noisySource });
    const notes = [
      ...readNotes(result),
      ...stalled.notes,
      ...notesOnDrops(scenario, resources.network.delayDrops),
      ...(disks?.mounts.notesOnUnsupportedCalls(scenario) ?? []),
    ];

    // The members' states and data are for the report of a failure. Notes and strict rules can still fail a run that passed,
    // and so can the user's own tests.
    const isJudgedLater = scenario.watchProfile !== undefined || live !== undefined;
    mayFail = !result.passed || notes.length > 0 || isJudgedLater;
    const realProcesses = {
      lagMs: stalls.lagMs,
      ...(stalled.isRepeatable && { isRepeatable: true }),
      ...(stalls.hasFailedByTiming(result) && { hasFailedByTiming: true }),
      clock: wallClockOf(resources),
      commands: commands.all,
      ...(versions.length > 0 && { versions }),
      ...(images.results.length > 0 && { images: images.results }),
      faults: faults.results,
      ...(disks && { powerCuts: disks.powerCuts.map(toResult) }),
      ...(mayFail && { members: members.results }),
    };
    return { ...collected, result: { ...withNotes(result, notes), realProcesses } };
  } finally {
    if (keptOutput) {
      const ended = { commands, faults: faults.results, clock: wallClockOf(resources) };
      await resources.stopProcesses();
      keptOutput.save({
        ...ended,
        keepsData: mayFail,
        reach: (path) => reachData(resources, path),
      });
    }
  }
}

function wallClockOf({ clock: { wallClock }, pace }: RunResources): WallClock | undefined {
  return wallClock && { ...wallClock, holds: pace.meter.holds };
}

function toResult(cut: MemberPowerCut): PowerCut {
  const {
    isSynced: _synced,
    hasWritten: _written,
    tearingFault: _fault,
    tears: _tears,
    ...result
  } = cut;
  return result;
}

function notesOnDrops({ at, waivers }: ScenarioModel, droppedPackets: number): Note[] {
  const settings = { waivers, rules: SERVICES_RULES };
  return notesOn({ kind: 'delay-ended', droppedPackets }, { title: 'timeline', at }, settings);
}
