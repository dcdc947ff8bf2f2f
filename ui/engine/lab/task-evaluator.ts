/** Evaluates the tasks of an interactive session when the user takes over, and after each step. */

import type {
  InteractiveClient,
  InteractiveEvent,
  InteractiveRequest,
  PauseState,
} from '../../../core/runner/modes/interactive-client.ts';
import type { TraceReader } from '../../../core/trace/trace-reader.ts';

/** A generator that yields `tasks` and `bind` requests, and is resumed with the result of each. */
export type TaskEvaluation<Result = void> = Generator<
  InteractiveRequest,
  Result,
  readonly boolean[]
>;

export interface TaskEvaluatorHooks {
  /** `typed`: the index of the step that the user has just typed, if any. */
  readonly review: (typed: number | undefined) => TaskEvaluation;
  readonly onPlace: (place: PauseState) => void;
  readonly onReader: (reader: () => TraceReader) => void;
}

/**
 * Sits between the paused run and the user's client. While a review (one evaluation of the tasks) is in progress, `ask`
 * returns its requests instead of the user's. The result of a `tasks` request arrives through `notify`, and the next
 * `ask` resumes the review with it. A user's request that advances the run starts a new review.
 */
export class TaskEvaluator implements InteractiveClient {
  readonly stops: InteractiveClient['stops'];
  private review: TaskEvaluation | undefined;
  private answer: readonly boolean[] = [];
  private typed = 0;

  constructor(
    private readonly client: InteractiveClient,
    private readonly hooks: TaskEvaluatorHooks,
  ) {
    this.stops = client.stops;
    this.review = hooks.review(undefined);
  }

  async ask(place: PauseState): Promise<InteractiveRequest> {
    this.hooks.onPlace(place);
    const question = this.review?.next(this.answer).value;
    if (question) return question;
    const request = await this.client.ask(place);
    const { kind } = request;
    if (kind === 'step') this.review = this.hooks.review(this.typed++);
    else if (kind === 'next' || kind === 'continue') this.review = this.hooks.review(undefined);
    return request;
  }

  notify(news: InteractiveEvent): void {
    if (news.kind === 'tasks') this.answer = news.hold;
    else this.client.notify(news);
  }

  attachTrace(reader: () => TraceReader): void {
    this.hooks.onReader(reader);
  }
}
