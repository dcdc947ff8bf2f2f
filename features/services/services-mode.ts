/**
 * The mode of a run in which some roles are real processes on this machine. In every other mode, `prepare` rejects
 * such a cluster.
 */

import { asShownOnTerminal } from '../../core/base/util/terminal-escapes.ts';
import { servingDeclaration } from '../../core/plugin/loading/served-role.ts';
import { type RunMode, SIMULATED_MODE } from '../../core/runner/modes/run-mode.ts';
import { clientPorts } from '../../core/runner/modes/served-controller.ts';
import { withOutsideLanes } from '../../core/runner/modes/served-mode.ts';
import type { RunOptions } from '../../core/runner/options.ts';
import { withoutTraps } from '../../core/workers/traps.ts';
import { observeIdleDiskFaults } from './disk/idle-faults.ts';
import { findOutsideFiles, type OutsideFile } from './disk/outside-files.ts';
import { SharedFiles } from './disk/shared-files.ts';
import { observeLayerFiles, observeSparedData } from './disk/spared-data.ts';
import { earlyEndHooks } from './early-end.ts';
import { failOnExitAtStart, observeUnusableClients, watchRestartedMembers } from './exits.ts';
import { findSparedFiles, type SparedFiles } from './image/layer-files.ts';
import type { KeptOutput } from './kept-output.ts';
import { MemberExits } from './member-exits.ts';
import type { MemberStates } from './member-states.ts';
import type { RealProcesses } from './real-processes.ts';
import { SERVICES_RULES } from './rules/index.ts';

/** Long enough for a client that is about to give up to print why. */
const COMMAND_GRACE_US = 5_000_000;
/**
 * A restart may replay a file and then remove it, so a power cut looks for files at once. A long search would stall the
 * run, so the complete one waits for its end.
 */
const MAX_FILES_AT_POWER_CUT = 2_000;

interface ModeOptions {
  readonly kept: KeptOutput | undefined;
  readonly optionalSteps: readonly string[] | undefined;
  readonly onWatch: RunOptions['onWatch'];
}

export function servicesMode(
  processes: RealProcesses,
  members: MemberStates,
  { kept, optionalSteps = [], onWatch }: ModeOptions,
): RunMode {
  const { gateway, pace, stalls } = processes;
  return {
    ...SIMULATED_MODE,
    isReplayable: false,
    runsCommands: true,
    commandGraceUs: COMMAND_GRACE_US,
    onScreen: asShownOnTerminal,
    pace,
    neighbours: [],
    pageStore: processes.pageFile,
    withOwnLanes: (hosts, spec) =>
      withOutsideLanes(hosts, spec, (lane) => gateway.createGate(lane, [])),
    attach({ timelineRun, histories }) {
      if (kept) kept.histories = histories;
      processes.servers = clientPorts(timelineRun);
      gateway.serving = servingDeclaration(timelineRun.registry);
      members.attach(timelineRun);
      processes.faults.attach(timelineRun, members, processes.disks);

      timelineRun.judge.register(SERVICES_RULES);
      const exits = new MemberExits(timelineRun, members);
      observeUnusableClients(timelineRun);
      const starts = failOnExitAtStart(timelineRun, exits);
      const stepTimes = stalls.attach(timelineRun);

      const sharedFiles = new SharedFiles(timelineRun, processes.commands);

      let setupEndUs = 0;
      let sinceEpochMs = Date.now();

      const spared: SparedFiles[] = [];
      const outsideFiles = new Map<string, OutsideFile[]>();
      const searchOutsideDisk = (host: string, maxFiles: number) => {
        const launches = processes.commands.allFirstLaunches.flatMap((first) =>
          first.host === host ? first.launch : [],
        );
        const used = processes.usedPaths.get(host) ?? [];
        const files = findOutsideFiles(launches, used, sinceEpochMs, maxFiles);
        outsideFiles.set(host, [...(outsideFiles.get(host) ?? []), ...files]);
      };

      if (processes.disks)
        processes.disks.onDataLoss = (host) => {
          const launches = processes.commands.allFirstLaunches.filter(
            (launch) => launch.host === host,
          );
          spared.push(...findSparedFiles(launches, sinceEpochMs));
          searchOutsideDisk(host, MAX_FILES_AT_POWER_CUT);
        };

      const observeFilesOutsideDisk = () => {
        for (const files of spared) observeLayerFiles(files, timelineRun);
        for (const host of outsideFiles.keys()) searchOutsideDisk(host, Infinity);
        observeSparedData(
          { launches: processes.commands.allFirstLaunches, outsideFiles, sinceEpochMs },
          timelineRun,
        );
        sharedFiles.observe();
      };

      return {
        ...starts,
        ...earlyEndHooks(histories, optionalSteps),
        onStepBegin(step, scope) {
          starts.onStepBegin?.(step, scope);
          stepTimes.onStepBegin(step, scope);
        },
        onChecksPassed(checks, world, sinceUs) {
          exits.onChecksPassed(checks, world, sinceUs);
          stepTimes.onChecksPassed(checks);
        },
        afterSetup() {
          setupEndUs = timelineRun.timeline.now;
          if (timelineRun.scenario.cluster.disk.writeBack !== 'never') sinceEpochMs = Date.now();
          sharedFiles.watchStarts(members);
          stalls.beginTimeline();
          processes.disks?.beginTimeline();
        },
        async afterFinalChecks() {
          stalls.endTimeline();
          // The timeline can run while a simulated process waits for a promise, and so still counts as running.
          withoutTraps(observeFilesOutsideDisk);
          if (processes.disks) observeIdleDiskFaults(processes.disks, timelineRun);
          await starts.afterFinalChecks?.();

          const hasRestartedMember =
            members.lastStartUs > setupEndUs &&
            watchRestartedMembers(timelineRun, members.lastStartUs);
          const { runWatch } = timelineRun;
          if (runWatch?.needsOvertime)
            onWatch?.({ check: runWatch.unfinishedCheck?.title, hasRestartedMember });
        },
      };
    },
  };
}
