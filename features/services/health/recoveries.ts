/** Makes sure that a container's recovery rests on evidence: a fresh healthcheck, an open port, or a declared state. */

import { hasHealth } from '../../../core/plugin/declarations/programs.ts';
import type { Step } from '../../../core/scenario/model.ts';
import { imagePrograms, programNamed } from '../../../core/scenario/real-members.ts';
import { type Check, type Leaf, leaves } from '../../../core/scenario/step-parts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import {
  type HealthRequest,
  RECHECK_COMMAND,
} from '../../../core/simulator/host/outside/stand-ins.ts';
import { checksOf } from '../../../core/timeline/assertions/check-needs.ts';
import type { RunObserver } from '../../../core/timeline/observer.ts';
import type { StepScope } from '../../../core/timeline/step-scope.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import type { RealFaults } from '../faults/real-faults.ts';
import type { MemberStates } from '../members/member-states.ts';

const POLL_US = 10_000;

export class Recoveries implements RunObserver {
  /** The members whose last report was `unchecked`. */
  private readonly unchecked = new Map<
    string,
    { role: string; host: string; missingPorts: string }
  >();
  private readonly restartedHosts = new Set<string>();
  /** From the first fault or restart of the timeline on. */
  private isDisturbed = false;

  constructor(
    private readonly timelineRun: TimelineRun,
    private readonly members: MemberStates,
    private readonly faults: RealFaults,
  ) {
    const { timeline, view, scenario } = timelineRun;
    timeline.on('node/health', ({ lane, pid, data }) => {
      const [host, role] = [view.hostOf(lane), String(data.role)];
      // A process that has just started has missed the earlier requests.
      if (this.isDisturbed) this.request({ host, pid }, 'watch');

      const hasEvidence =
        data.status !== 'unchecked' || programNamed(scenario.cluster, role).states;
      if (hasEvidence) this.unchecked.delete(`${host} ${role}`);
      else this.unchecked.set(`${host} ${role}`, { role, host, missingPorts: String(data.why) });
    });
  }

  afterSetup(): void {
    const { timeline, view } = this.timelineRun;
    timeline.on(EVENT_KIND.started, (record) => {
      if (!this.members.has(record)) return;
      this.restartedHosts.add(view.hostOf(record.lane));
      this.requestOfAll('recheck');
    });
  }

  onStepBegin({ verb }: Step): void {
    if (verb === 'fault' && !this.isDisturbed) this.requestOfAll('watch');
  }

  onHeal(): void {
    this.requestOfAll('recheck');
  }

  /** A step with `within` waits for the answers itself, so that their time counts. */
  prepareStep(step: Step, { byHand }: StepScope): Promise<void> | undefined {
    if (!leaves(checksOf(step)).some(asksForReadiness)) return undefined;
    // Whoever sends steps can also break a member with requests that the run does not see.
    if (byHand) this.isDisturbed = true;
    return this.refresh({ awaitsAnswers: step.verb === 'expect' && !step.within });
  }

  /** For `eventually`. */
  afterLastStep(): Promise<void> {
    return this.refresh({ awaitsAnswers: true });
  }

  onChecksPassed(checks: readonly Check[]): void {
    if (this.unchecked.size === 0 || !leaves(checks).some(asksForReadiness)) return;

    const { scenario, observe } = this.timelineRun;
    const hitHosts = this.faults.periods.flatMap(({ hosts }) => hosts);
    for (const member of this.unchecked.values()) {
      const { role, host, missingPorts } = member;
      const { at } = programNamed(scenario.cluster, role).command!;
      if (missingPorts || hitHosts.includes(host) || this.restartedHosts.has(host))
        observe({ kind: 'unchecked-recovery', ...member }, { title: role, at });
    }
  }

  /** Each answer comes within the timeout of its healthcheck. */
  private async refresh({ awaitsAnswers }: { awaitsAnswers: boolean }): Promise<void> {
    const { timeline } = this.timelineRun;
    if (!this.isDisturbed || this.containers.length === 0) return;

    this.requestOfAll('recheck');
    const isUnanswered = () =>
      this.containers.some(
        ({ published, stopped }) => published.isBeingChecked && !published.defect && !stopped,
      );
    do await timeline.sleepUntil(timeline.now + timeline.roundTripUs + POLL_US);
    while (awaitsAnswers && isUnanswered() && !this.timelineRun.failure);
  }

  private requestOfAll(request: HealthRequest): void {
    this.isDisturbed = true;
    for (const container of this.containers) this.request(container, request);
  }

  private request({ host, pid }: { host: string; pid: number }, argument: HealthRequest): void {
    this.timelineRun.timeline.deliver(host, {
      verb: 'command',
      pid,
      name: RECHECK_COMMAND,
      argument,
    });
  }

  private get containers() {
    const { view, scenario } = this.timelineRun;
    return imagePrograms(scenario.cluster)
      .filter(hasHealth)
      .flatMap(({ name }) => view.running(name));
  }
}

function asksForReadiness({ expectation, options }: Leaf): boolean {
  if (expectation === 'role') return options.ready === true;
  return expectation === 'cluster' && options.cluster !== 'led';
}
