/** Runs tasks concurrently up to a limit, and hands out their results in order. */

import type { StepResult } from '../../../core/result/step.ts';

export interface TaskHooks {
  readonly onStep: (step: StepResult) => void;
  /** Aborted when the result of this task is no longer needed. */
  readonly signal: AbortSignal;
}

export class RunningTask<T> {
  readonly report: Promise<T>;
  private readonly bufferedSteps: StepResult[] = [];
  readonly controller = new AbortController();
  private listener: ((step: StepResult) => void) | undefined;

  constructor(begin: (hooks: TaskHooks) => Promise<T>) {
    const onStep = (step: StepResult) => {
      if (this.listener) this.listener(step);
      else this.bufferedSteps.push(step);
    };
    this.report = begin({ onStep, signal: this.controller.signal });
  }

  /** Calls the listener for all steps, including those that have already ended. */
  follow(listener: (step: StepResult) => void): void {
    for (const step of this.bufferedSteps.splice(0)) listener(step);
    this.listener = listener;
  }
}

export interface SchedulerOptions<T> {
  readonly count: number;
  readonly jobs: number;
  readonly begin: (index: number, hooks: TaskHooks) => Promise<T>;
  /** Returns true if this result makes all later tasks unnecessary. */
  readonly isLast?: (report: T) => boolean;
  /** Whether a task may start. If false, it is checked again at the next `fill`. Default: always true. */
  readonly isReady?: (index: number) => boolean;
}

export class OrderedScheduler<T> {
  /** Tasks that have started but have not been collected with `take` yet. */
  private readonly tasks = new Map<number, RunningTask<T>>();
  private nextIndex = 0;
  private runningCount = 0;
  private endIndex: number;

  constructor(private readonly options: SchedulerOptions<T>) {
    this.endIndex = options.count;
    this.fill();
  }

  /** Returns the task, or undefined if it will not start. Must be called in order. */
  take(index: number): RunningTask<T> | undefined {
    const task = this.tasks.get(index);
    this.tasks.delete(index);
    return task;
  }

  /** Prevents any more tasks from starting. */
  close(): void {
    this.endIndex = Math.min(this.endIndex, this.nextIndex);
  }

  /** Aborts the tasks that have not been taken, and returns them by their index. */
  abortRest(): ReadonlyMap<number, RunningTask<T>> {
    this.close();
    for (const task of this.tasks.values()) task.controller.abort();
    return this.tasks;
  }

  /** Starts tasks until the concurrency limit is reached. */
  fill(): void {
    const { jobs, isReady = () => true } = this.options;
    while (this.runningCount < jobs && this.nextIndex < this.endIndex && isReady(this.nextIndex))
      this.startNextTask();
  }

  private startNextTask(): void {
    const index = this.nextIndex++;
    const task = new RunningTask<T>((hooks) => this.options.begin(index, hooks));
    this.tasks.set(index, task);
    this.runningCount++;
    task.report.then(
      (report) => this.onTaskEnded(index, report),
      () => this.cancelTasksAfter(index),
    );
  }

  private onTaskEnded(index: number, report: T): void {
    this.runningCount--;
    if (this.options.isLast?.(report)) this.cancelTasksAfter(index);
    this.fill();
  }

  private cancelTasksAfter(index: number): void {
    this.endIndex = Math.min(this.endIndex, index + 1);
    for (const [at, task] of this.tasks) if (at >= this.endIndex) task.controller.abort();
  }
}
