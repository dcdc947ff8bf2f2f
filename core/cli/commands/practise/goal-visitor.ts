/** Asks after each typed step whether the goal of the exercise is reached. */

import type { News, Place, Request, Stops, Visitor } from '../../../scenario/run/live/visitor.ts';

export class GoalVisitor implements Visitor {
  readonly stops: Stops;
  private isDue = false;

  constructor(
    private readonly learner: Visitor,
    private readonly onReached: () => void,
  ) {
    this.stops = learner.stops;
  }

  async ask(place: Place): Promise<Request> {
    if (this.isDue) {
      this.isDue = false;
      return { kind: 'goal' };
    }
    const request = await this.learner.ask(place);
    this.isDue = request.kind === 'step';
    return request;
  }

  tell(news: News): void {
    if (news.kind !== 'goal') this.learner.tell(news);
    else if (news.holds) this.onReached();
  }
}
