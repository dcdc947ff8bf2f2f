/** Asks a run which tasks hold, when somebody sits down and after each typed step. */

import type { News, Place, Request, Visitor } from '../../../core/scenario/run/live/visitor.ts';
import type { Past } from '../../../core/scenario/run/past.ts';
import type { Check } from '../../../core/scenario/step-parts.ts';
import type { Task } from '../protocol.ts';

export interface TaskHooks {
  readonly onTasks: (tasks: readonly Task[]) => void;
  readonly onPlace: (place: Place) => void;
  readonly onPast: (past: () => Past) => void;
}

export class TaskVisitor implements Visitor {
  readonly stops: Visitor['stops'];
  private isDue: boolean;

  constructor(
    private readonly reader: Visitor,
    private readonly checks: readonly Check[],
    private readonly hooks: TaskHooks,
  ) {
    this.stops = reader.stops;
    this.isDue = checks.length > 0;
  }

  async ask(place: Place): Promise<Request> {
    this.hooks.onPlace(place);
    if (this.isDue) {
      this.isDue = false;
      return { kind: 'tasks', checks: this.checks };
    }
    const request = await this.reader.ask(place);
    this.isDue = request.kind === 'step' && this.checks.length > 0;
    return request;
  }

  tell(news: News): void {
    if (news.kind !== 'tasks') return this.reader.tell(news);
    this.hooks.onTasks(this.checks.map(({ title }, at) => ({ title, done: news.hold[at]! })));
  }

  sees(past: () => Past): void {
    this.hooks.onPast(past);
  }
}
