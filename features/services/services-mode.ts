/**
 * The mode of a run in which some roles are real processes on this machine. In every other mode, `prepare` rejects
 * such a cluster.
 */

import { asShownOnTerminal } from '../../core/base/util/terminal-escapes.ts';
import { servingDeclaration } from '../../core/plugin/loading/served-role.ts';
import { type RunMode, SIMULATED_MODE } from '../../core/runner/modes/run-mode.ts';
import { clientPorts } from '../../core/runner/modes/served-controller.ts';
import { withOutsideLanes } from '../../core/runner/modes/served-mode.ts';
import { observeIdleDiskFaults } from './disk/idle-faults.ts';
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

export function servicesMode(
  processes: RealProcesses,
  members: MemberStates,
  kept?: KeptOutput,
  optionalSteps: readonly string[] = [],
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
    withOwnLanes: (hosts, spec) =>
      withOutsideLanes(hosts, spec, (lane) => gateway.createGate(lane, [])),
    attach({ runner, histories }) {
      if (kept) kept.histories = histories;
      processes.servers = clientPorts(runner);
      gateway.serving = servingDeclaration(runner.registry);
      members.attach(runner);
      processes.faults.attach(runner, members, processes.disks);

      runner.judge.register(SERVICES_RULES);
      const exits = new MemberExits(runner, members);
      observeUnusableClients(runner);
      const starts = failOnExitAtStart(runner, exits);
      const stepTimes = stalls.attach(runner);

      let setupEndUs = 0;
      let sinceEpochMs = 0;

      const spared: SparedFiles[] = [];
      if (processes.disks)
        processes.disks.onDataLoss = (host) => {
          const launches = processes.commands.allFirstLaunches.filter(
            (launch) => launch.host === host,
          );
          spared.push(...findSparedFiles(launches, sinceEpochMs));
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
          setupEndUs = runner.timeline.now;
          sinceEpochMs = Date.now();
          stalls.beginTimeline();
          processes.disks?.beginTimeline();
        },
        async afterFinalChecks() {
          stalls.endTimeline();
          for (const files of spared) observeLayerFiles(files, runner);
          observeSparedData(
            { launches: processes.commands.allFirstLaunches, sinceEpochMs },
            runner,
          );
          if (processes.disks) observeIdleDiskFaults(processes.disks, runner);
          await starts.afterFinalChecks?.();
          if (members.lastStartUs > setupEndUs) watchRestartedMembers(runner, members.lastStartUs);
        },
      };
    },
  };
}
