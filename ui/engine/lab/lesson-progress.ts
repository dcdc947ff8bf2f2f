/**
 * Tracks a student's progress in a lesson. Sections are completed in order, judged by the state of the
 * cluster, and stay completed. Check marks on lines only show progress: any commands that reach the state count.
 */

import type { LessonSection } from '../../../core/scenario/lesson.ts';
import type { Step } from '../../../core/scenario/model.ts';
import type { Check } from '../../../core/scenario/step-parts.ts';
import {
  collectBindings,
  type LessonLine,
  plainStepToLine,
  type StepLineContext,
  stepToLines,
} from '../../../features/interactive/lesson/lines.ts';
import type { TypedStepData } from '../../../features/interactive/shell/plain-step.ts';
import type { SectionState, Task } from '../protocol.ts';
import type { TaskEvaluation } from './task-evaluator.ts';

interface Entry {
  readonly step: Step;
  /** The index of this line within its step. */
  readonly index: number;
  readonly line: LessonLine;
}

export class LessonProgress {
  /** The first section that is not done. */
  private current = 0;
  /** Whether the student has typed anything in this section, other than the remaining lines of the previous one. */
  private isCurrentBegun = false;
  private tasks: readonly Task[] = [];
  private readonly ticked = new Map<Step, Set<number>>();
  private readonly boundSteps = new Set<Step>();

  /** @param source returns what is needed to expand the variables in a line to their current values */
  constructor(
    private readonly sections: readonly LessonSection[],
    private readonly source: () => StepLineContext,
  ) {}

  get state(): SectionState[] {
    return this.sections.map(({ name, text, zh, steps }, at) => ({
      en: { name, text },
      zh: { name: zh.name ?? name, text: zh.text ?? text },
      lines: this.entriesOf(steps).map((entry) => ({
        ...entry.line,
        isDone: this.isTicked(entry),
      })),
      isDone: at < this.current,
      tasks: at === this.current ? this.tasks : [],
    }));
  }

  /**
   * Updates the progress after a step, which can complete several sections at once. `typed` is undefined if the student
   * typed nothing. Each `yield` sends a request to the paused run (see task-evaluator.ts).
   */
  *review(typed: TypedStepData | undefined): TaskEvaluation {
    if (typed) this.tickTypedLine(typed);
    const previous = this.sections[this.current - 1];
    if (previous) yield* this.follow(previous, { isDone: true });
    for (const section of this.sections.slice(this.current)) {
      yield* this.follow(section, { isDone: false });
      if (!(yield* this.isDone(section))) return;
      yield* this.follow(section, { isDone: true });
      this.current++;
      this.isCurrentBegun = false;
    }
  }

  /** Ticks off the typed line. Also tries the previous section, which can complete before its last lines. */
  private tickTypedLine(typed: TypedStepData): void {
    const previous = this.entriesOf(this.sections[this.current - 1]?.steps ?? []);
    const current = this.entriesOf(this.sections[this.current]?.steps ?? []);
    const leftoverLines = previous.slice(
      previous.findLastIndex((entry) => this.isTicked(entry)) + 1,
    );
    const line = plainStepToLine(typed);
    // Both sections can contain the same line, such as `jps`. Prefer the current section once it has begun.
    const candidates = this.isCurrentBegun
      ? [...current, ...leftoverLines]
      : [...leftoverLines, ...current];
    const entry = candidates.find((entry) => !this.isTicked(entry) && isSameLine(entry.line, line));
    this.isCurrentBegun ||= !entry || !leftoverLines.includes(entry);
    if (entry && (typed.exit === undefined || mayFail(entry.step))) this.tick(entry);
  }

  /** Binds the variables of the steps that the student has reached, and ticks off `expect` steps that hold. */
  private *follow({ steps }: LessonSection, { isDone }: { isDone: boolean }): TaskEvaluation {
    let isReached = true;
    for (const step of steps) {
      const bindings = collectBindings(step);
      if (bindings.length > 0 && (isReached || isDone) && !this.boundSteps.has(step)) {
        const [isBound] = yield { kind: 'bind', bindings };
        if (isBound) this.boundSteps.add(step);
      }

      const last = this.entriesOf([step]).at(-1);
      if (!last) continue;

      if (isReached && step.verb === 'expect' && !this.isTicked(last)) {
        const checkResults = yield { kind: 'tasks', checks: step.checks };
        if (checkResults.every(Boolean)) this.tick(last);
      }
      isReached = this.isTicked(last);
    }
  }

  /**
   * A section is done when its `done` checks hold. Without those, its trailing `expect` steps decide, and without
   * either, all its lines must be ticked off. Also stores the checks' results in `tasks`.
   */
  private *isDone({ done, steps }: LessonSection): TaskEvaluation<boolean> {
    const entries = this.entriesOf(steps);
    const checks = done.length > 0 ? done : finalChecks(steps);
    const checkResults = checks.length === 0 ? [] : yield { kind: 'tasks', checks };
    this.tasks = checks.map(({ title }, at) => ({ title, done: checkResults[at]! }));
    if (checks.length === 0) return entries.every((entry) => this.isTicked(entry));
    // Without `done`, the last `expect` may hold from the start, so the student must type something first.
    const mayEnd = done.length > 0 || this.isCurrentBegun || entries.length === 0;
    return mayEnd && checkResults.every(Boolean);
  }

  private entriesOf(steps: readonly Step[]): Entry[] {
    const source = this.source();
    return steps.flatMap((step) =>
      stepToLines(step, source).map((line, index) => ({ step, index, line })),
    );
  }

  private isTicked({ step, index }: Entry): boolean {
    return this.ticked.get(step)?.has(index) ?? false;
  }

  private tick({ step, index }: Entry): void {
    this.ticked.set(step, (this.ticked.get(step) ?? new Set<number>()).add(index));
  }
}

function finalChecks(steps: readonly Step[]): readonly Check[] {
  const from = steps.findLastIndex(({ verb }) => verb !== 'expect') + 1;
  return steps.slice(from).flatMap((step) => (step.verb === 'expect' ? step.checks : []));
}

function mayFail(step: Step): boolean {
  return step.verb !== 'run' || step.result.exit !== undefined;
}

/** Ignores white space, and the handle that the shell adds to a fault. */
function isSameLine(wanted: LessonLine, typed: LessonLine): boolean {
  const normalize = ({ text }: LessonLine) =>
    text
      .replace(/, as: \S+$/, '')
      .replace(/\s+/g, ' ')
      .trim();
  return normalize(wanted) === normalize(typed) && (typed.host ?? wanted.host) === wanted.host;
}
