/**
 * Notices the members that cannot start or do not survive a restart, and the clients that cannot run.
 *
 * A member is a real process that runs as a role of a host. A client is one that a step or a workload starts.
 */

import { msg, type Text } from '../../../core/base/errors/message.ts';
import { mainWorkloadOwner } from '../../../core/plugin/declarations/programs.ts';
import { isWaivedEverywhere } from '../../../core/rules/waiver.ts';
import type { RunOptions } from '../../../core/runner/options.ts';
import type { Step } from '../../../core/scenario/model.ts';
import { isPluginSpan } from '../../../core/scenario/plugin-span.ts';
import {
  type CommandProgram,
  commandPrograms,
  hasImage,
} from '../../../core/scenario/real-members.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { CANNOT_RUN } from '../../../core/simulator/host/records/gaps.ts';
import type { RecordOf, TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { isAction } from '../../../core/timeline/assertions/step-order.ts';
import type { FailureReason } from '../../../core/timeline/failure-draft.ts';
import type { RunObserver } from '../../../core/timeline/observer.ts';
import type { StepScope } from '../../../core/timeline/step-scope.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import { SHORT_WATCH_US } from '../../../core/timeline/watch/durations.ts';
import type { ClusterImages } from '../members/containers/cluster-images.ts';
import { type MemberStates, processOf } from '../members/member-states.ts';
import { memberExited } from '../rules/member-exited.ts';
import { mayExpectExits } from './expected-exits.ts';
import type { MemberExits } from './member-exits.ts';
import { DOCKER_STABLE_US } from './restarts.ts';

/** A member without `states` never says that it is ready, so it has started once it has survived this long. */
const PROBATION_US = 2_000_000;
/** The words with which tools fail to change their user, or the owner of a file. */
const USER_ERROR =
  /chown|ownership|set(res?|e)?[ug]id|(set|init)groups|gosu|su-exec|setpriv|switch(ing)? to/i;

/** Observes each client whose command the shell cannot find or execute. */
export function observeUnusableClients({ timeline, scenario, view, observe }: TimelineRun): void {
  const exitedMembers = new Set<string>();
  timeline.on('node/quit', (record) => exitedMembers.add(processOf(record)));
  timeline.on(EVENT_KIND.exited, (record) => {
    const status = Number(record.data.code);
    const isMember = exitedMembers.delete(processOf(record));
    if (isMember || !CANNOT_RUN.includes(status)) return;

    const program = commandPrograms(scenario.cluster).find(
      ({ name }) => name === record.data.program,
    );
    if (!program) return;

    const client = { program: program.name, host: view.hostOf(record.lane), status };
    observe({ kind: 'client-cannot-run', ...client }, { title: 'command', at: program.command.at });
  });
}

/** Extends the run's watch to the members that the timeline has restarted, and says what the run then waits for. */
export function restartObserver(
  timelineRun: TimelineRun,
  members: MemberStates,
  onNotice: RunOptions['onNotice'],
): RunObserver {
  return {
    beforeRunEnd() {
      const { runWatch, timeline, mode, startedAt: setupEndUs } = timelineRun;
      const { lastStartUs } = members;
      const watchUs = lastStartUs > setupEndUs ? restartWatchUs(timelineRun) : 0;
      const untilUs = lastStartUs + watchUs;
      const memberWatchMs = timeline.now < untilUs ? watchUs / 1_000 : undefined;

      if (watchUs > 0) runWatch?.continueUntil(untilUs);
      // A served run has no overtime, so it waits here.
      const waitsHere = memberWatchMs !== undefined && !mode.endsWithTimeline;
      if (waitsHere || runWatch?.needsOvertime)
        onNotice?.({ kind: 'watches', check: runWatch?.unfinishedCheck?.title, memberWatchMs });
      return waitsHere ? timeline.sleepUntil(untilUs) : undefined;
    },
  };
}

/** How long the run goes on after the last start of a member, so that a crash soon after a restart is noticed. */
function restartWatchUs({ scenario, mode }: TimelineRun): number {
  if (isWaivedEverywhere(scenario, memberExited.code)) return 0;
  if (scenario.watchProfile?.hasShortWatch) return SHORT_WATCH_US;
  return mode.endsWithTimeline ? 0 : DOCKER_STABLE_US;
}

/**
 * Fails the run if a member cannot start. The run would otherwise wait for a timeout, or pass without that member.
 *
 * A start has failed if the member exits during a plugin's setup step. A member without `states` is also watched
 * afterwards: a crash counts if the shell could not run the command, or if it comes within `PROBATION_US` and before
 * any other step has acted. A run that would end sooner is extended to the end of the probation.
 *
 * If a later check may expect the exit of a member without states, the failure waits until the run would otherwise
 * pass, or a step fails.
 */
export function failOnExitAtStart(
  timelineRun: TimelineRun,
  exits: MemberExits,
  images: ClusterImages,
): RunObserver {
  const monitor = new StartMonitor(timelineRun, exits, images);

  timelineRun.timeline.on(EVENT_KIND.state, (record) => monitor.onState(record));
  timelineRun.timeline.on('node/quit', (record) => monitor.onQuit(record));
  timelineRun.timeline.on(EVENT_KIND.exited, (record) => monitor.onExit(record));
  timelineRun.timeline.on('node/crashed', (record) => monitor.onCrash(record));

  return {
    afterSetup: () => monitor.afterSetup(),
    onStepBegin: (step, scope) => monitor.onStepBegin(step, scope),
    onStepFailure: () => monitor.failIfUnexpected(),
    beforeRunEnd: () => monitor.awaitProbations(),
  };
}

class StartMonitor {
  /** When the probation of each process ends. */
  private readonly probationEndsUs = new Map<string, number>();
  private readonly postponed: { readonly exit: TraceRecord; readonly reason: FailureReason }[] = [];
  /** The path of the current step if it is a plugin's setup step, and undefined during any other step. */
  private startingStep: string | undefined;
  /** The processes that a restart policy starts again. */
  private readonly restarted = new Set<string>();
  private readonly quitMembers = new Set<string>();
  /** The last error line of each process that has crashed. */
  private readonly errorLines = new Map<string, string>();
  private isInSetup = false;
  private hasActed = false;

  constructor(
    private readonly timelineRun: TimelineRun,
    private readonly exits: MemberExits,
    private readonly images: ClusterImages,
  ) {}

  /** In a served run, the next step may be long in coming. */
  afterSetup(): void {
    this.isInSetup = false;
    this.startingStep = undefined;
  }

  onStepBegin(step: Step, { setup, path }: StepScope): void {
    this.isInSetup = Boolean(setup);
    this.startingStep = setup && isPluginSpan(step.at) ? path : undefined;
    this.hasActed ||= this.startingStep === undefined && isAction(step);
  }

  onState(record: RecordOf<typeof EVENT_KIND.state>): void {
    const mayExit = isWaivedEverywhere(this.timelineRun.scenario, memberExited.code);
    if (this.startingStep === undefined || mayExit) return;

    const program = this.programNamed(record.data.role);
    if (program && !program.states)
      this.probationEndsUs.set(processOf(record), record.time + PROBATION_US);
  }

  /** A command that cannot be run would only be restarted until the setup times out. */
  onQuit(record: RecordOf<'node/quit'>): void {
    const { supervisor, view } = this.timelineRun;
    const [role, status] = [String(record.data.role), Number(record.data.status)];
    const host = view.hostOf(record.lane);
    this.quitMembers.add(processOf(record));

    if (supervisor.memberRestarts.covers(host, role, status) && !CANNOT_RUN.includes(status))
      this.restarted.add(processOf(record));
  }

  onExit(record: RecordOf<typeof EVENT_KIND.exited>): void {
    const { scenario, view } = this.timelineRun;
    const program = this.programNamed(record.data.program);
    const isComposed = program?.command.image?.compose !== undefined;
    const hasFinished =
      isComposed && record.data.code === 0 && this.quitMembers.has(processOf(record));
    if (!program || (this.startingStep === undefined && !(this.isInSetup && hasFinished))) return;

    // Skip a workload's adapter, since the workload itself reports the adapter's exit and output.
    const adapter = mainWorkloadOwner(scenario.cluster.programs)?.workload?.adapter;
    if (program.name === adapter) return;

    const { code } = record.data;
    const message = msg`[member-exited-at-start] ${program.name} on ${view.hostOf(record.lane)} exited with status ${String(code)} before the timeline began`;
    const hint = isComposed
      ? msg`[declare-job] If it is a one-shot job, give it \`job: true\` under \`services\` in the cluster file.`
      : msg`[command-stays-in-foreground] The command must keep running in the foreground.`;
    this.failOrPostpone(program, record, message, code === 0 ? hint : undefined);
  }

  onCrash(record: RecordOf<'node/crashed'>): void {
    this.errorLines.set(processOf(record), String(record.data.error));
    if (this.startingStep !== undefined || !this.isFailedStart(record)) return;

    const { role, status } = record.data;
    const { view } = this.timelineRun;
    const message = msg`[member-did-not-start] ${String(role)} on ${view.hostOf(record.lane)} exited with status ${String(status)} instead of starting`;
    this.failOrPostpone(this.programNamed(role)!, record, message);
  }

  private isFailedStart(crash: RecordOf<'node/crashed'>): boolean {
    const { role, status } = crash.data;
    // The steps that start containers in the order of their dependencies are no plugin's.
    if (this.isInSetup && this.programNamed(role)?.command.image) return true;

    const endUs = this.probationEndsUs.get(processOf(crash));
    if (endUs === undefined) return false;
    // After a step has acted, an exit may be the very reaction that the scenario tests.
    const isOnProbation = !this.hasActed && crash.time <= endUs;
    return isOnProbation || CANNOT_RUN.includes(Number(status));
  }

  async awaitProbations(): Promise<void> {
    const { timeline, failure } = this.timelineRun;
    const lastEndUs = Math.max(...this.probationEndsUs.values());
    if (!failure && lastEndUs > timeline.now) await timeline.sleepUntil(lastEndUs);

    this.failIfUnexpected();
  }

  failIfUnexpected(): void {
    const unexpected = this.postponed.find(({ exit }) => !this.exits.isExpected(exit));
    if (unexpected && !this.timelineRun.failure) this.timelineRun.fail(unexpected.reason);
  }

  private failOrPostpone(
    program: CommandProgram,
    exit: TraceRecord,
    message: Text,
    hint?: Text,
  ): void {
    if (this.restarted.has(processOf(exit))) return;

    const { command, states } = program;
    const reason = {
      kind: 'expectation',
      message,
      at: command.at,
      step: this.startingStep,
      about: exit,
      hint: hint ?? this.userHint(program, exit),
    };

    const hasRun = !CANNOT_RUN.includes(Number(exit.data.status ?? exit.data.code));
    const mayBeExpected =
      hasRun && !states && !command.image?.compose && mayExpectExits(this.timelineRun.scenario);
    if (mayBeExpected) this.postponed.push({ exit, reason });
    else this.timelineRun.fail(reason);
  }

  private userHint(program: CommandProgram, exit: TraceRecord): Text | undefined {
    const error = this.errorLines.get(processOf(exit)) ?? '';
    if (!hasImage(program) || !USER_ERROR.test(error)) return undefined;

    const host = this.timelineRun.view.hostOf(exit.lane);
    const { hasSeveralUsers, service } = this.images.onHost(program, host);
    if (hasSeveralUsers) return undefined;
    return service
      ? msg`[get-subordinate-ids] Its image needs several users, and you have no subordinate ids. Install \`uidmap\`, and run \`sudo usermod --add-subuids 100000-165535 --add-subgids 100000-165535 $USER\`. Or set \`user\` to the user that runs the service.`
      : msg`[one-user-in-image] If it failed to change its user or a file's owner, set \`user\` to the user that runs the service: a container has only one here.`;
  }

  private programNamed(name: unknown): CommandProgram | undefined {
    return commandPrograms(this.timelineRun.scenario.cluster).find(
      (program) => program.name === name,
    );
  }
}
