/** An outage that is open at the end of the timeline has no length yet. Its clients go on until it has one. */

import type { Matcher } from '../../plugin/matchers/matcher.ts';
import { allSteps, type ScenarioModel } from '../../scenario/model.ts';
import { leaves } from '../../scenario/step-parts.ts';
import { checksOf } from '../assertions/check-needs.ts';
import type { TimelineHost } from '../timeline.ts';
import { MIN_OUTAGE_US, type OperationSubject } from './subject.ts';

/** The length beyond which an outage of this workload changes no verdict. Undefined if it has no limit. */
export function outageLimitUs(scenario: ScenarioModel, workload: string): number | undefined {
  const { always = [], never = [], eventually } = scenario;
  const goals = allSteps(eventually.flatMap(({ steps }) => steps));
  const checks = leaves([...always, ...never, ...goals.flatMap(checksOf)]);

  const bounds: number[] = [];
  for (const { expectation, options } of checks) {
    if (expectation !== 'measure' || options.measure !== `${workload}.longest-outage`) continue;
    const matcher = options.is as Matcher;
    if (matcher.kind === 'quantity' && options.during === undefined)
      bounds.push(Number.isFinite(matcher.max) ? matcher.max : matcher.min);
  }

  return bounds.length > 0 ? Math.max(...bounds) : undefined;
}

/** The outages of one workload that are open when the timeline ends. */
export class OpenOutages {
  /**
   * The subjects (clients, files or regions) that were waiting when the timeline ended: since when, and how many of
   * their operations had succeeded by then. One more success ends the outage.
   */
  private readonly waits = new Map<OperationSubject, { since: number; successes: number }>();

  /** `living` returns the subjects whose clients still run. */
  constructor(
    private readonly timeline: TimelineHost,
    private readonly living: () => readonly OperationSubject[],
    private readonly limitUs: number,
  ) {
    for (const subject of living()) {
      const { waitingSince: since, successes } = subject;
      if (since !== undefined) this.waits.set(subject, { since, successes });
    }
  }

  get needMoreTime(): boolean {
    return [...this.waits.keys()].some((subject) => subject.isInTrouble(this.timeline.now));
  }

  /** Resolves when all have ended, or one has passed the limit. */
  async decided(): Promise<void> {
    const oldestFirst = [...this.waits].sort(([, a], [, b]) => a.since - b.since);
    for (const [subject, { since }] of oldestFirst) {
      const isOver = () => this.isServed(subject) || !this.living().includes(subject) || undefined;
      // A little longer, so that a report does not round the outage down to its limit.
      const deadline = since + this.limitUs + MIN_OUTAGE_US;
      const endedInTime = await this.timeline.until(isOver, deadline);
      if (!endedInTime) return;
    }
  }

  /**
   * Call this when the clients are asked to stop. If a subject was being served, a failure due to the stop is no
   * outage.
   */
  close(): void {
    const { now, lane } = this.timeline;
    for (const subject of this.living())
      if (this.isServed(subject)) subject.servedUntil = now + lane.lookahead;
  }

  private isServed(subject: OperationSubject): boolean {
    return subject.successes > (this.waits.get(subject)?.successes ?? 0);
  }
}
