/**
 * Connects a run to an interactive visitor. At a stop, the timeline pauses and asks for the next
 * action. Typed steps produce the same events as those of a file.
 */

import type { PlainValue } from '../../../kernel/codec.ts';
import type { Executor } from '../../../kernel/executor.ts';
import { KIND } from '../../../machine/kinds.ts';
import { blankStep } from '../../blank.ts';
import type { Step } from '../../model.ts';
import type { ScreenPart } from '../../result.ts';
import type { Check } from '../../step-parts.ts';
import { checkGoal } from '../checks/last-demands.ts';
import { StepFailure, type StepOutcome, type StepScope } from '../outcome.ts';
import type { Past } from '../past.ts';
import { playExpect } from '../steps/expect.ts';
import type { StepContext } from '../steps/step-context.ts';
import { SelectionError } from '../view/selection.ts';
import { RunInspector } from './run-inspector.ts';
import type { Mishap, News, Place, Request, StepRef, Visitor } from './visitor.ts';

export type NextPath = () => string;

export class Visit {
  private readonly inspector: RunInspector;
  private stepwise = false;
  /** Settles when the visitor who came at a moment has gone. */
  private sitting: Promise<void> | undefined;

  constructor(
    private readonly context: StepContext,
    private readonly visitor: Visitor,
    past: () => Past,
    private readonly executor: Executor,
  ) {
    this.inspector = new RunInspector(context, past);
    visitor.sees?.(past);
    const { timeMs } = visitor.stops;
    if (timeMs !== undefined) {
      context.timeline.lane.at(Math.round(timeMs * 1_000), () => {
        this.sitting = this.atMoment();
      });
    }
    context.timeline.on(KIND.output, ({ lane, data }) => {
      const { terminal, ...part } = data as unknown as { terminal: string } & ScreenPart;
      this.visitor.tell({ kind: 'output', host: this.inspector.hostOf(lane), terminal, part });
    });
  }

  /** `path`: of the step in its file. What was typed before it has paths, too. */
  async before(step: Step, scope: StepScope, nextPath: NextPath, path: string): Promise<void> {
    if (!scope.byHand) await this.sitting;
    if (scope.setup || scope.beside || step.skip !== undefined) return;
    if (!this.stopsAt(step, path)) return;
    this.stepwise = false;
    await this.serve('step', step, scope, nextPath);
  }

  async atEnd(scope: StepScope, nextPath: NextPath): Promise<void> {
    await this.sitting;
    if (this.visitor.stops.end) await this.serve('end', undefined, scope, nextPath);
  }

  /** Called when a step of the file has failed. The run ends afterwards. */
  async atFailure(step: Step, scope: StepScope, failure: Error): Promise<void> {
    if (!this.visitor.stops.failure || scope.setup || scope.byHand || scope.beside) return;
    await this.serve('failure', step, scope, typedPaths(scope.path), mishap(failure));
  }

  private async atMoment(): Promise<void> {
    const scope = { names: this.context.names, path: '', depth: 0, setup: false };
    await this.serve('moment', undefined, scope, typedPaths(''));
  }

  begins(step: Step, scope: StepScope): void {
    if (scope.setup || scope.byHand) return;
    this.visitor.tell({ kind: 'begins', step: refOf(step, scope) });
  }

  private stopsAt(step: Step, path: string): boolean {
    const { at, every, path: wanted } = this.visitor.stops;
    if (wanted === path) return true;
    if (step.verb === 'parallel' && wanted?.startsWith(`${path}.`)) return true;
    const { file, line, column } = step.at;
    if (at && at.file === file && at.line === line && at.column === column) return true;
    // For a group, the stop is at its first step.
    return (this.stepwise || every === true) && step.verb !== 'steps';
  }

  private async serve(
    why: Place['why'],
    step: Step | undefined,
    scope: StepScope,
    nextPath: NextPath,
    failure?: Mishap,
  ): Promise<void> {
    const { timeline } = this.context;
    const arrivedAt = timeline.now;
    for (;;) {
      // A monitor or invariant has ended the run at this event.
      if (timeline.endedAt !== undefined) return new Promise(() => {});
      const place = { ...this.place(why, step, scope), failure };
      const request = await timeline.lane.hold(this.visitor.ask(place));
      if (request.kind === 'continue') return;
      if (request.kind === 'next') {
        this.stepwise = true;
        return;
      }
      // The run ends before its next window, so this promise never settles.
      if (request.kind === 'leave') return new Promise(() => {});
      if (request.kind === 'step') await this.play(request.step, { ...scope, path: nextPath() });
      else if (request.kind === 'look') await this.seen(request);
      else if (request.kind === 'goals') await this.checkGoals(step, arrivedAt);
      else if (request.kind === 'tasks') {
        const hold: boolean[] = [];
        for (const check of request.checks) hold.push(await this.holds(check, scope));
        this.visitor.tell({ kind: 'tasks', hold });
      } else this.visitor.tell(this.look(request));
    }
  }

  private async play(step: Step, scope: StepScope): Promise<void> {
    try {
      const outcome = await this.context.playOne(step, { ...scope, byHand: true });
      this.visitor.tell({ kind: 'done', exit: exitOf(outcome) });
    } catch (error) {
      if (!(error instanceof StepFailure || error instanceof SelectionError)) throw error;
      const why = error instanceof StepFailure ? error.draft.kind : undefined;
      this.visitor.tell({ kind: 'failed', why, ...mishap(error) });
    }
  }

  /** The visitor has acted in place of `step`, so `since` with its handle counts from their arrival. */
  private async checkGoals(step: Step | undefined, arrivedAt: number): Promise<void> {
    if (step?.as !== undefined) this.context.names.setHandle(step.as, { endedAt: arrivedAt });
    for (const goal of this.context.scenario.eventually) {
      const holds = await passes(() => checkGoal(this.context, goal, true));
      this.visitor.tell({ kind: 'goal', holds });
    }
  }

  private holds(check: Check, scope: StepScope): Promise<boolean> {
    const once = { checks: [check], within: undefined, throughout: undefined };
    const step: Step<'expect'> = { ...blankStep(check.at, check.title), verb: 'expect', ...once };
    return passes(() => playExpect({ context: this.context, step, scope }));
  }

  private async seen({ host, probe }: Extract<Request, { kind: 'look' }>): Promise<void> {
    const { hosts } = this.context.scenario.cluster;
    const lane = hosts.find(({ name }) => name === host)?.index;
    const question = probe as unknown as PlainValue;
    const answer = lane === undefined ? null : this.executor.look?.(lane, question);
    const { timeline } = this.context;
    this.visitor.tell({
      kind: 'seen',
      answer: answer instanceof Promise ? await timeline.lane.hold(answer) : (answer ?? null),
    });
  }

  private look(request: Extract<Request, { kind: 'roles' | 'why' | 'trace' }>): News {
    const { inspector } = this;
    if (request.kind === 'roles') return { kind: 'roles', hosts: inspector.hosts() };
    if (request.kind === 'why') return { kind: 'why', links: inspector.why(request.host) };
    return { kind: 'trace', links: inspector.lastEvents(request.host, request.count) };
  }

  private place(why: Place['why'], step: Step | undefined, scope: StepScope): Place {
    const seen = this.inspector.place(scope.names);
    return { ...seen, why, step: step && refOf(step, scope), failure: undefined };
  }
}

async function passes(check: () => Promise<void>): Promise<boolean> {
  try {
    await check();
    return true;
  } catch (error) {
    if (!(error instanceof StepFailure || error instanceof SelectionError)) throw error;
    return false;
  }
}

/** Steps typed after a failure or at a moment, which are beside the steps of the file. */
function typedPaths(path: string): NextPath {
  let typed = 0;
  return () => `${path}+${++typed}`;
}

export function mishap(error: Error): Mishap {
  const { expected, actual } = error instanceof StepFailure ? error.draft : {};
  return { message: error.message, expected, actual };
}

function refOf({ verb, title, name, note, at }: Step, { path, depth }: StepScope): StepRef {
  return { path, depth, verb, title, name, note, file: at.file, line: at.line };
}

function exitOf({ commands }: StepOutcome): number | undefined {
  return commands?.at(-1)?.exit;
}
