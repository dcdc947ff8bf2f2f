/** Observes a disruptive command of the timeline that was refused, whatever became of its exit code. */

import {
  type CommandDisruption,
  DISRUPTIVE_COMMANDS,
  faultsInstead,
  possibleDisruptionOf,
} from '../../plugin/disruptive-commands.ts';
import { acceptsRefusal } from '../../scenario/disruptive-steps.ts';
import type { Step } from '../../scenario/model.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { RecordOf } from '../../simulator/kernel/trace.ts';
import { SUPERVISOR_TERMINAL } from '../actions/supervisor.ts';
import type { Observe, RunObserver } from '../observer.ts';
import type { StepScope } from '../step-scope.ts';
import type { TimelineHost } from '../timeline.ts';
import { TYPING_VERBS } from './step-order.ts';

/** The step during which a process or its ancestor started, or `daemon` if a daemon started it. */
type Origin = Step | 'daemon';

/** A refusal that is observed only after the host's next program has started, which may do the same thing. */
interface PendingRefusal {
  readonly fallbacks: readonly string[];
  observe(hasFallback: boolean): void;
}

export class RefusedDisruptions implements RunObserver {
  /** By lane and pid. */
  private readonly origins = new Map<string, Origin>();
  /** By lane and pid. */
  private readonly possibleDisruptions = new Map<string, CommandDisruption>();
  /** The steps of the timeline that have typed something, oldest first. */
  private readonly typingSteps: {
    readonly step: Step;
    readonly path: string;
    readonly text: string;
    isRunning: boolean;
  }[] = [];
  /** By lane. */
  private readonly pending = new Map<number, PendingRefusal>();

  constructor(timeline: TimelineHost, observe: Observe) {
    timeline.on(EVENT_KIND.started, (record) => this.recordOrigin(record));
    timeline.on(EVENT_KIND.started, ({ lane, pid, data }) => {
      const disruption = possibleDisruptionOf(data.program, data.argv.slice(1));
      if (disruption) this.possibleDisruptions.set(processKey(lane, pid), disruption);
      if (data.program !== 'sudo') this.settle(lane, data.program);
    });

    timeline.on(EVENT_KIND.exited, ({ lane, pid }) => {
      this.origins.delete(processKey(lane, pid));
      this.possibleDisruptions.delete(processKey(lane, pid));
    });
    timeline.on(EVENT_KIND.refused, ({ lane, pid, data }) => {
      const command =
        data.harm ?? this.possibleDisruptions.get(processKey(lane, pid))?.command ?? '';
      const disruption = DISRUPTIVE_COMMANDS.find(({ names }) => names.includes(command));
      if (!disruption) return;

      const origin = this.origins.get(processKey(lane, pid));
      const step = this.stepBehind(command, String(data.terminal), origin);
      if (!step) return;

      const isExpected = acceptsRefusal(step);
      const refusal = {
        command,
        instead: faultsInstead(disruption),
        isExpected,
      };
      const observeRefusal = (hasFallback: boolean) =>
        observe({ kind: 'disruption-refused', ...refusal, hasFallback }, step);
      if (isExpected) return observeRefusal(false);

      this.settle(lane);
      const { fallbacks } = disruption;
      if (fallbacks && this.typingSteps.some(({ isRunning }) => isRunning))
        this.pending.set(lane, { fallbacks, observe: observeRefusal });
      else observeRefusal(false);
    });
  }

  onStepBegin(step: Step, { path, setup }: StepScope): void {
    if (setup || !TYPING_VERBS.includes(step.verb)) return;

    const text = 'text' in step ? step.text : step.title;
    this.typingSteps.push({ step, path, text, isRunning: true });
  }

  onStepEnd({ path }: StepScope): void {
    const ended = this.typingSteps.findLast((typing) => typing.isRunning && typing.path === path);
    if (!ended) return;

    ended.isRunning = false;
    for (const lane of this.pending.keys()) this.settle(lane);
  }

  /** Observes a host's pending refusal. In `fallocate … || dd …`, the next program is a fallback. */
  private settle(lane: number, nextProgram = ''): void {
    const refusal = this.pending.get(lane);
    this.pending.delete(lane);
    refusal?.observe(refusal.fallbacks.includes(nextProgram));
  }

  private recordOrigin({ lane, pid, data }: RecordOf<'process/started'>): void {
    // sshd outlives the step that starts it, and also lets fencers in.
    if (data.program === 'sshd') return;
    const parentOrigin = this.origins.get(processKey(lane, data.ppid));
    const running = this.typingSteps.findLast(({ isRunning }) => isRunning)?.step;
    const origin = data.role === true ? 'daemon' : (parentOrigin ?? running);
    if (origin) this.origins.set(processKey(lane, pid), origin);
  }

  /**
   * Finds the step that is responsible for a refused command. There is none for a daemon's command, such as a fencing
   * script. `terminal` is empty for a command that came through ssh.
   *
   * The candidates are, in order: the latest step whose text contains the command, among the running steps if there are
   * any; the latest running step; and finally the process's origin for ssh, or else the last step that typed.
   */
  private stepBehind(command: string, terminal: string, origin?: Origin): Step | undefined {
    if (terminal === SUPERVISOR_TERMINAL || origin === 'daemon') return undefined;
    const running = this.typingSteps.filter(({ isRunning }) => isRunning);
    const withCommand = (running.length > 0 ? running : this.typingSteps).findLast(({ text }) =>
      text.includes(command),
    );
    const responsible = withCommand ?? running.at(-1);
    return responsible?.step ?? (terminal === '' ? origin : this.typingSteps.at(-1)?.step);
  }
}

function processKey(lane: number, pid: number): string {
  return `${lane} ${pid}`;
}
