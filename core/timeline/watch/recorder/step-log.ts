/** Records the actions and the waits of a timeline. */

import { unique } from '../../../base/util/lists.ts';
import { isDaemonRole } from '../../../plugin/loading/registry.ts';
import { isQuery } from '../../../plugin/queries.ts';
import type { Span } from '../../../plugin/values/source.ts';
import { allSteps, type Step } from '../../../scenario/model.ts';
import { EVENT_KIND } from '../../../simulator/host/kinds.ts';
import type { Transient } from '../../../simulator/host/system.ts';
import type { RecordOf } from '../../../simulator/kernel/trace.ts';
import { isSignalEvent } from '../../assertions/signal-events.ts';
import { changesCluster, stepsAfterSetup } from '../../assertions/step-order.ts';
import type { StepOutcome } from '../../outcome.ts';
import {
  type Action,
  type DaemonExit,
  NEVER,
  type ProgramRun,
  type RecordedStep,
  type StepId,
} from '../record.ts';
import type { WatchContext } from './watch-context.ts';

type OpenAction = { -readonly [K in keyof Action]: Action[K] } & {
  stopped: DaemonExit[];
  programs: ProgramRun[];
};

export class StepLog {
  readonly actions: Action[] = [];
  readonly ended: Record<StepId, RecordedStep> = {};
  /** Lacks the steps of the setup, and those that a user types. */
  readonly ids: ReadonlyMap<Step, StepId>;
  readonly idsByPath = new Map<string, StepId>();
  /** Includes the repetitions of queries, which are no actions. */
  readonly lastShownUs = new Map<Transient, number>();
  lastWaitUs = Number.NEGATIVE_INFINITY;
  /** Of the running actions that have started a program or made a change: whether they have only read so far. */
  private readonly haveOnlyRead = new Map<Action, boolean>();
  private readonly running = new Map<Step, OpenAction>();
  private readonly lastActionAt = new Map<Span, OpenAction>();

  constructor(private readonly context: WatchContext) {
    const { scenario, timeline, registry, jobs } = context;
    this.ids = new Map(allSteps(stepsAfterSetup(scenario)).map((step, id) => [step, id]));
    timeline.on(EVENT_KIND.exited, (event) => this.onExitOrPause(event));
    timeline.on(EVENT_KIND.stopped, (event) => this.onExitOrPause(event));
    jobs.foregroundListener = {
      onStart: (program, args) => this.noteAccess(isQuery(registry, program, args)),
      onCommandEnd: (program, beganUs) => this.onCommandEnd(program, beganUs),
      onChange: () => this.noteAccess(false),
      onTransient: (shown) => this.noteShown(shown),
      onJobSubmit: (at) => this.noteJob(at),
    };
  }

  get isActing(): boolean {
    return this.running.size > 0;
  }

  /** A line of builtins alone, such as `cd`, changes nothing in the cluster, but reads nothing from it either. */
  wasQuery(step: Step): boolean {
    const action = this.actionOf(step);
    return action?.isQuery === true && action.programs.length > 0;
  }

  actionOf(step: Step): Action | undefined {
    const id = this.ids.get(step);
    return this.actions.findLast((candidate) => candidate.step === id);
  }

  begins(step: Step, path: string): void {
    const id = this.ids.get(step);
    if (id === undefined) return;

    this.idsByPath.set(path, id);
    if (step.notBefore !== undefined) this.waited();
    if (!changesCluster(step)) return;

    const { now } = this.context.timeline;
    const isFault = step.verb === 'fault';
    const disruptedUs = isFault ? now : undefined;
    const action = {
      step: id,
      beganUs: now,
      endedUs: NEVER,
      isFault,
      isHeal: step.verb === 'heal',
      disruptedUs,
      hosts: [],
      stopped: [],
      isQuery: false,
      programs: [],
    };
    this.actions.push(action);
    this.running.set(step, action);
    this.lastActionAt.set(step.at, action);
  }

  ends(step: Step, beganUs: number, { hit, passed, commands = [] }: StepOutcome): void {
    const id = this.ids.get(step);
    if (id === undefined) return;

    const { now } = this.context.timeline;
    const hasWithin = 'within' in step && step.within !== undefined;
    this.ended[id] = {
      beganUs,
      endedUs: now,
      awaitsOutput: hasWithin && !passed,
    };
    if (statesDuration(step)) this.waited();

    const action = this.running.get(step);
    if (!action) return;

    this.running.delete(step);
    action.endedUs = now;
    action.hosts = hit ?? commands.map(({ host }) => host);
    action.isQuery = step.verb === 'run' && this.haveOnlyRead.get(action) !== false;
    this.haveOnlyRead.delete(action);
  }

  /** A program does not know its step, so a change counts for all steps that run in parallel. */
  private noteAccess(isRead: boolean): void {
    for (const action of this.running.values())
      this.haveOnlyRead.set(action, isRead && this.haveOnlyRead.get(action) !== false);
  }

  private noteJob(at: Span): void {
    const action = this.lastActionAt.get(at);
    if (action) action.startsJob = true;
  }

  private noteShown(shown: Transient): void {
    this.lastShownUs.set(shown, this.context.timeline.now);
    for (const action of this.running.values())
      action.shown = unique([...(action.shown ?? []), shown]);
  }

  private onCommandEnd(program: string, beganUs: number): void {
    const isSleep = program === 'sleep';
    if (isSleep) this.waited();

    const endedUs = this.context.timeline.now;
    for (const { programs } of this.running.values()) programs.push({ beganUs, endedUs, isSleep });
  }

  private onExitOrPause(event: RecordOf<'process/exited' | 'process/stopped'>): void {
    const { timeline, registry, view } = this.context;
    const role = event.data.program ?? view.event(event).process;
    if (!isDaemonRole(registry, role)) return;
    for (const action of this.running.values()) {
      action.disruptedUs = timeline.now;
      if (isSignalEvent(event))
        action.stopped.push({ timeUs: timeline.now, role, host: view.hostOf(event.lane) });
    }
  }

  private waited(): void {
    this.lastWaitUs = this.context.timeline.now;
  }
}

function statesDuration(step: Step): boolean {
  if (step.verb === 'expect') return step.throughout !== undefined;
  return step.verb === 'wait' && 'duration' in step.until;
}
