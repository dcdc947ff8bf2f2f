/** The members that have exited although no step has stopped them, and whether a check has expected it. */

import { msg } from '../../core/base/errors/message.ts';
import { unique } from '../../core/base/util/lists.ts';
import { type CommandProgram, commandPrograms } from '../../core/scenario/real-members.ts';
import type { Check } from '../../core/scenario/step-parts.ts';
import { EVENT_KIND } from '../../core/simulator/host/kinds.ts';
import type { TraceRecord } from '../../core/simulator/kernel/trace.ts';
import type { TimelineRunner } from '../../core/timeline/timeline-runner.ts';
import type { StepView } from '../../core/timeline/view/step-view.ts';
import { causeBeganUs, type ExitedMember, findExpected } from './expected-exits.ts';
import { type MemberStates, processOf } from './member-states.ts';

interface Exit extends ExitedMember {
  readonly program: CommandProgram;
  readonly status: string;
  readonly timeUs: number;
  /** A check has expected the exit, but as the effect of a step that came only afterwards. */
  isBeforeCause?: boolean;
}

export class MemberExits {
  /** By lane and pid. */
  private readonly unexpected = new Map<string, Exit>();
  private readonly expected = new Map<string, Exit>();

  constructor(
    private readonly runner: TimelineRunner,
    members: MemberStates,
  ) {
    const { timeline, view } = runner;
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

  onChecksPassed(checks: readonly Check[], world: StepView, sinceUs: number | undefined): void {
    const { runWatch, timeline } = this.runner;
    const expectedExits = findExpected(this.runner, checks, world, [...this.unexpected.values()]);
    if (expectedExits.length === 0) return;

    const causeUs = causeBeganUs(runWatch?.record.actions ?? [], sinceUs ?? timeline.now);
    for (const [id, exit] of this.unexpected) {
      if (!expectedExits.includes(exit)) continue;
      exit.isBeforeCause = exit.timeUs < causeUs;
      this.unexpected.delete(id);
      this.expected.set(id, exit);
      this.updateNote(exit.program);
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
    const { scenario, view } = this.runner;
    const program = commandPrograms(scenario.cluster).find(
      ({ name }) => name === record.data.role,
    )!;
    const process = view
      .running(program.name, view.hostOf(record.lane))
      .find(({ pid }) => pid === record.pid)!;
    this.unexpected.set(processOf(record), {
      program,
      process,
      possibleStates: unique([process.state, ...Object.keys(program.states ?? {})]),
      status: String(record.data.status),
      timeUs: record.time,
    });
    this.updateNote(program);
  }

  /** The note is about the unexpected exits, or else those that came too early. Without either, it only informs. */
  private updateNote({ name, command }: CommandProgram): void {
    const { notes } = this.runner;
    const programExitsIn = (exits: ReadonlyMap<string, Exit>) =>
      [...exits.values()].filter(({ program }) => program.name === name);
    const [unexpected, expected] = [programExitsIn(this.unexpected), programExitsIn(this.expected)];
    const early = expected.filter(({ isBeforeCause }) => isBeforeCause);
    const noted = { title: 'command', at: command.at };

    notes.remove('check/member-exited', command.at);
    if (unexpected.length === 0 && early.length > 0) {
      const facts = factsOf(name, early);
      const wording = {
        message: msg`[exited-before-cause] ${name} on ${facts.host} had exited with status ${facts.status} before the step that a check expects to stop it`,
        hint: msg`[name-cause-with-since] Read its output with \`--keep-logs\`. If an earlier step was meant to stop it, name that one in the \`since\` of the check.`,
      };
      notes.add('check/member-exited:before-cause', facts, noted, [], { wording });
      return;
    }

    const isMinor = unexpected.length === 0;
    const facts = factsOf(name, isMinor ? expected : unexpected);
    notes.add('check/member-exited', facts, noted, [], { isMinor });
  }
}

function factsOf(role: string, exits: readonly Exit[]) {
  const sorted = exits
    .map(({ process, status }) => ({ host: process.host, status }))
    .sort((a, b) => a.host.localeCompare(b.host, 'en', { numeric: true }));
  const list = (field: 'host' | 'status') => unique(sorted.map((exit) => exit[field])).join(', ');
  return { role, host: list('host'), status: list('status') };
}
