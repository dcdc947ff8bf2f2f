/** The members that have exited although no step has stopped them, and whether a check has expected it. */

import { unique } from '../../core/base/util/lists.ts';
import type { ProcessView } from '../../core/plugin/declarations/define.ts';
import { type CommandProgram, commandPrograms } from '../../core/scenario/real-members.ts';
import type { Check } from '../../core/scenario/step-parts.ts';
import type { TraceRecord } from '../../core/simulator/kernel/trace.ts';
import type { TimelineRunner } from '../../core/timeline/timeline-runner.ts';
import type { StepView } from '../../core/timeline/view/step-view.ts';
import { findExpected } from './expected-exits.ts';
import { processOf } from './member-states.ts';

interface Exit {
  readonly program: CommandProgram;
  readonly process: ProcessView;
  readonly status: string;
}

export class MemberExits {
  /** By lane and pid. */
  private readonly unexpected = new Map<string, Exit>();
  private readonly expected = new Map<string, Exit>();

  constructor(private readonly runner: TimelineRunner) {
    runner.timeline.on('node/quit', (record) => this.onQuit(record));
  }

  /** `record` is an event of the process. */
  isExpected(record: TraceRecord): boolean {
    return this.expected.has(processOf(record));
  }

  onChecksPassed(checks: readonly Check[], world: StepView): void {
    const exited = [...this.unexpected.values()].map(({ process }) => process);
    const found = findExpected(this.runner, checks, world, exited);
    for (const [id, exit] of this.unexpected) {
      if (!found.includes(exit.process)) continue;
      this.unexpected.delete(id);
      this.expected.set(id, exit);
      this.updateNote(exit.program);
    }
  }

  private onQuit(record: TraceRecord): void {
    const { scenario, view } = this.runner;
    const program = commandPrograms(scenario.cluster).find(
      ({ name }) => name === record.data.role,
    )!;
    const last = view
      .running(program.name, view.hostOf(record.lane))
      .find(({ pid }) => pid === record.pid)!;
    // Nobody knows which of several states it would be in, had it lived. As a leader, it would spoil a count of leaders.
    const process =
      Object.keys(program.states ?? {}).length > 1 ? { ...last, state: undefined } : last;
    this.unexpected.set(processOf(record), {
      program,
      process,
      status: String(record.data.status),
    });
    this.updateNote(program);
  }

  /** The note is about the unexpected exits. If there are none, it informs about the expected ones. */
  private updateNote({ name, command }: CommandProgram): void {
    const { notes } = this.runner;
    const ofProgram = (all: ReadonlyMap<string, Exit>) =>
      [...all.values()].filter(({ program }) => program.name === name);
    const isMinor = ofProgram(this.unexpected).length === 0;
    const exits = ofProgram(isMinor ? this.expected : this.unexpected)
      .map(({ process, status }) => ({ host: process.host, status }))
      .sort((a, b) => a.host.localeCompare(b.host, 'en', { numeric: true }));
    const list = (field: 'host' | 'status') => unique(exits.map((exit) => exit[field])).join(', ');
    notes.remove('check/member-exited', command.at);
    const facts = { role: name, host: list('host'), status: list('status') };
    notes.add('check/member-exited', facts, { title: 'command', at: command.at }, [], { isMinor });
  }
}
