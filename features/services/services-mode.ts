/**
 * The mode of a run in which some roles are real processes on this machine. In every other mode, `prepare` rejects
 * such a cluster.
 */

import { compact } from '../../core/base/util/lists.ts';
import { asShownOnTerminal } from '../../core/base/util/terminal-escapes.ts';
import { servingDeclaration } from '../../core/plugin/loading/served-role.ts';
import { type RunMode, SIMULATED_MODE } from '../../core/runner/modes/run-mode.ts';
import { clientPorts } from '../../core/runner/modes/served-controller.ts';
import { withOutsideLanes } from '../../core/runner/modes/served-mode.ts';
import type { RunOptions } from '../../core/runner/options.ts';
import type { RunObserver } from '../../core/timeline/observer.ts';
import type { TimelineRun } from '../../core/timeline/timeline-run.ts';
import type { DiskObstacle } from '../machine/disk/requirements.ts';
import {
  failOnExitAtStart,
  observeUnusableClients,
  restartObserver,
} from './exits/failed-starts.ts';
import { MemberExits } from './exits/member-exits.ts';
import { RestartWatch } from './exits/restarts.ts';
import { earlyEndObserver } from './faults/early-end.ts';
import { observeIdleDiskFaults } from './faults/idle-faults.ts';
import type { RealFaults } from './faults/real-faults.ts';
import { failOnUnhealthyDependency } from './health/dependencies.ts';
import { Recoveries } from './health/recoveries.ts';
import { PendingExits } from './live/pending-exits.ts';
import { SentFaults } from './live/sent-faults.ts';
import type { ClusterImages } from './members/containers/cluster-images.ts';
import { observeDoubtfulKeys } from './members/containers/doubtful-keys.ts';
import type { MemberDisks } from './members/member-disks.ts';
import type { MemberStates } from './members/member-states.ts';
import { RealProcesses } from './members/real-processes.ts';
import type { RunResources } from './members/resources.ts';
import type { StartedCommands } from './members/started-commands.ts';
import { OutsideData } from './outside-data/outside-data.ts';
import { ProgressNotices } from './progress-notices.ts';
import { SERVICES_RULES } from './rules/index.ts';
import type { KeptOutput } from './run-folder/kept-output.ts';
import type { StallJudge } from './stalls/judge.ts';

/** Long enough for a client that is about to give up to print why. */
const COMMAND_GRACE_US = 5_000_000;

/** What a run with real processes notes for its result. */
export interface RunRecords {
  readonly commands: StartedCommands;
  readonly members: MemberStates;
  readonly faults: RealFaults;
  readonly stalls: StallJudge;
}

interface ModeOptions {
  readonly images: ClusterImages;
  readonly kept: KeptOutput | undefined;
  readonly optionalSteps: readonly string[] | undefined;
  /** Why a live run lacks the disks that its cluster has on demand. */
  readonly diskObstacle: DiskObstacle | undefined;
  readonly onNotice: RunOptions['onNotice'];
}

export function servicesMode(
  resources: RunResources,
  { commands, members, faults, stalls }: RunRecords,
  { images, kept, optionalSteps = [], diskObstacle, onNotice }: ModeOptions,
): RunMode {
  const { gateway, pace, pageFile, disks, usedPaths, isolation } = resources;
  return {
    ...SIMULATED_MODE,
    isReplayable: false,
    runsCommands: true,
    commandGraceUs: COMMAND_GRACE_US,
    onScreen: asShownOnTerminal,
    pace,
    neighbours: [],
    pageStore: pageFile,
    withOwnLanes: (hosts, spec) =>
      withOutsideLanes(hosts, spec, (lane) => gateway.createGate(lane, [])),
    attach({ timelineRun, histories }) {
      const { cluster } = timelineRun.scenario;
      const servers = clientPorts(timelineRun);
      const processes = new RealProcesses(resources, { cluster, images, commands, servers });
      gateway.on('processRequest', (request, nowUs) => processes.onRequest(request, nowUs));
      gateway.serving = servingDeclaration(timelineRun.registry);

      if (kept) kept.histories = histories;
      members.attach(timelineRun);
      faults.attach(timelineRun, members, disks);

      timelineRun.judge.register(SERVICES_RULES);
      const exits = new MemberExits(timelineRun, members);
      observeUnusableClients(timelineRun);
      observeDoubtfulKeys(timelineRun, images);
      const starts = failOnExitAtStart(timelineRun, exits, images);
      const stallObservers = stalls.attach(timelineRun);

      const outsideData = new OutsideData(timelineRun, {
        members,
        commands,
        isolation,
        usedPaths: usedPaths.byHost,
      });
      disks?.on('dataLoss', (host) => outsideData.onDataLoss(host));

      return compact([
        onNotice && new ProgressNotices(timelineRun, onNotice),
        new PendingExits(timelineRun, resources),
        members,
        exits,
        ...stallObservers,
        outsideData,
        disks && diskObserver(disks, timelineRun),
        starts,
        failOnUnhealthyDependency(timelineRun),
        new Recoveries(timelineRun, members, faults),
        restartObserver(timelineRun, members, onNotice),
        new RestartWatch(timelineRun, faults, onNotice),
        earlyEndObserver(histories, optionalSteps),
        new SentFaults(timelineRun, diskObstacle),
      ]);
    },
  };
}

function diskObserver(disks: MemberDisks, timelineRun: TimelineRun): RunObserver {
  return {
    afterSetup: () => disks.beginTimeline(),
    beforeRunEnd: () => observeIdleDiskFaults(disks, timelineRun),
  };
}
