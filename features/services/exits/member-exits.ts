/**
 * The members that have exited although no step has stopped them and no policy restarts them, and whether a check has
 * expected it. The stand-in (core/simulator/host/outside/stand-ins.ts) tells such an exit from one that a signal has asked for.
 */

import { unique } from '../../../core/base/util/lists.ts';
import type { Step } from '../../../core/scenario/model.ts';
import { type CommandProgram, commandPrograms } from '../../../core/scenario/real-members.ts';
import type { Check } from '../../../core/scenario/step-parts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import type { RunObserver } from '../../../core/timeline/observer.ts';
import type { StepScope } from '../../../core/timeline/step-scope.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import type { StepView } from '../../../core/timeline/view/step-view.ts';
import { type MemberStates, processOf } from '../members/member-states.ts';
import type { MemberExit } from '../rules/member-exited.ts';
import { type Cause, causeBeganUs, type ExitedMember, findExpected } from './expected-exits.ts';

interface Exit extends ExitedMember {
  readonly program: CommandProgram;
  readonly status: string;
  readonly timeUs: number;
  expected: MemberExit['expected'];
}

export class MemberExits implements RunObserver {
  /** By lane and pid. */
  private readonly unexpected = new Map<string, Exit>();
  private readonly expected = new Map<string, Exit>();
  /** The faults that a shell or a test has sent. A run without a watch has no other record of them. */
  private readonly sentFaults: Cause[] = [];

  constructor(
    private readonly timelineRun: TimelineRun,
    members: MemberStates,
  ) {
    const { timeline, view } = timelineRun;
    timeline.on('node/quit', (record) => this.onQuit(record));
    timeline.on(EVENT_KIND.exited, (record) => {
      const hasQuit = this.unexpected.has(processOf(record)) || this.isExpected(record);
      if (hasQuit || !members.has(record)) return;
      this.markEndedAnyway(
        ({ program, host }) => program === record.data.program && host !== view.hostOf(record.lane),
      );
    });
    timeline.on(EVENT_KIND.poweredOff, ({ lane }) =>
      this.markEndedAnyway(({ host }) => host === view.hostOf(lane)),
    );
  }

  /** `record` is an event of the process. */
  isExpected(record: TraceRecord): boolean {
    return this.expected.has(processOf(record));
  }

  onStepPass({ verb }: Step, { byHand }: StepScope, beganUs: number): void {
    if (verb !== 'fault' || !byHand) return;
    const endedUs = this.timelineRun.timeline.now;
    this.sentFaults.push({ beganUs, endedUs, isHeal: false, isQuery: false });
  }

  onChecksPassed(checks: readonly Check[], world: StepView, sinceUs: number | undefined): void {
    const { runWatch, timeline } = this.timelineRun;
    const expectedExits = findExpected(this.timelineRun, checks, world, [
      ...this.unexpected.values(),
    ]);
    if (expectedExits.length === 0) return;

    const actions = [...(runWatch?.record.actions ?? []), ...this.sentFaults];
    const causeUs = causeBeganUs(
      actions.sort((a, b) => a.beganUs - b.beganUs),
      sinceUs ?? timeline.now,
    );
    for (const [id, exit] of this.unexpected) {
      if (!expectedExits.includes(exit)) continue;
      exit.expected = exit.timeUs < causeUs ? 'later' : 'yes';
      this.unexpected.delete(id);
      this.expected.set(id, exit);
      this.observeExits(exit.program);
    }
  }

  /**
   * Marks the exited members that a later stop or power failure might have ended anyway, so that a check of their
   * absence no longer makes their exit expected. After `fault: stop, process: each Etcd`, a check that all are gone
   * says nothing about one that had crashed before.
   */
  private markEndedAnyway(isAffected: (process: Exit['process']) => boolean): void {
    for (const exit of this.unexpected.values())
      if (isAffected(exit.process)) exit.possibleStates = [];
  }

  private onQuit(record: TraceRecord): void {
    const { scenario, view, supervisor } = this.timelineRun;
    const program = commandPrograms(scenario.cluster).find(
      ({ name }) => name === record.data.role,
    )!;
    if (
      supervisor.memberRestarts.covers(
        view.hostOf(record.lane),
        program.name,
        Number(record.data.status),
      )
    )
      return;

    const process = view
      .running(program.name, view.hostOf(record.lane))
      .find(({ pid }) => pid === record.pid)!;
    this.unexpected.set(processOf(record), {
      program,
      process,
      possibleStates: unique([process.state, ...Object.keys(program.states ?? {})]),
      status: String(record.data.status),
      timeUs: record.time,
      expected: 'no',
    });
    this.observeExits(program);
  }

  private observeExits({ name, command }: CommandProgram): void {
    const exits = [...this.unexpected.values(), ...this.expected.values()]
      .filter(({ program }) => program.name === name)
      .map(({ process, status, expected }) => ({ host: process.host, status, expected }));
    this.timelineRun.observe(
      { kind: 'member-exits', role: name, exits },
      { title: 'command', at: command.at },
    );
  }
}
