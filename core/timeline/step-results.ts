/** The results of a run's steps. */

import { english } from '../base/errors/message.ts';
import type { InterruptedStep } from '../result/failure.ts';
import type { StepResult } from '../result/step.ts';
import type { Step } from '../scenario/model.ts';
import type { StepOutcome } from './outcome.ts';
import type { StepScope } from './step-scope.ts';
import type { TimelineHost } from './timeline.ts';

export interface BegunStep {
  readonly step: Step;
  readonly scope: StepScope;
  readonly startedUs: number;
}

export class StepResults {
  readonly all: StepResult[] = [];
  /** Each is called when a step ends, and adds to its result. */
  readonly details: (() => Partial<StepResult>)[] = [];
  /** The steps that have no result yet, by path. */
  private readonly running = new Map<string, BegunStep>();

  constructor(private readonly timeline: TimelineHost) {}

  begin(begun: BegunStep): void {
    this.running.set(begun.scope.path, begun);
  }

  /** Undefined unless the step is running. */
  begunAt(path: string): BegunStep | undefined {
    return this.running.get(path);
  }

  add(begun: BegunStep, outcome: StepOutcome, { passed }: Pick<StepResult, 'passed'>): StepResult {
    const result = this.resultOf(begun, outcome, { passed });
    for (const details of this.details) Object.assign(result, details());

    this.running.delete(begun.scope.path);
    this.all.push(result);
    return result;
  }

  /** The steps that a failure would interrupt now. */
  get interrupted(): InterruptedStep[] {
    return [...this.running.values()].map((begun) => ({
      ...this.resultOf(begun, {}, { passed: false }),
      at: begun.step.at,
    }));
  }

  private resultOf(
    { step, scope, startedUs }: BegunStep,
    outcome: StepOutcome,
    { passed }: Pick<StepResult, 'passed'>,
  ): StepResult {
    const heldForUs = passed && step.verb === 'expect' ? step.throughout : undefined;
    const editsFiles = step.verb === 'write' || step.verb === 'configure';

    return {
      path: scope.path,
      depth: scope.depth,
      verb: step.verb,
      title: step.title,
      ...(step.subject !== undefined && { subject: step.subject }),
      name: step.name,
      note: step.note,
      setup: scope.setup,
      byHand: scope.byHand ?? false,
      file: step.at.file,
      line: step.at.line,
      startMs: startedUs / 1_000,
      endMs: this.timeline.now / 1_000,
      passed,
      skipped: step.skip ?? (outcome.skipped && english(outcome.skipped)),
      ...(outcome.heldAfterUs !== undefined && { heldAfterMs: outcome.heldAfterUs / 1_000 }),
      ...(heldForUs && { heldForMs: heldForUs / 1_000 }),
      ...(step.drawnUs !== undefined && { drawnMs: step.drawnUs / 1_000 }),
      ...(step.messages && { messages: step.messages }),
      commands: outcome.commands ?? [],
      ...(editsFiles && outcome.hosts && { hosts: outcome.hosts }),
      ...(outcome.hit?.length ? { hit: outcome.hit } : {}),
    };
  }
}
