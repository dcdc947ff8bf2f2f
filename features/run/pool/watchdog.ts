/** Terminates a run's thread if a simulated process or a plugin's function takes too much wall-clock time to return. */

import type { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { didNotReturnError } from '../../../core/runner/aborted-run.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { type LanePosition, ProgressBoard } from '../../../core/workers/progress-board.ts';
import { userFramesOf } from './thread-stack.ts';

const CHECKS_PER_TIMEOUT = 8;
const MAX_CHECK_INTERVAL_MS = 500;
/** How long one call may delay a run that has been interrupted. */
const INTERRUPTED_TIMEOUT_MS = 2_000;

export class Watchdog {
  readonly board: ProgressBoard;
  /** Aborting this controller terminates the run's thread. */
  readonly abort = new AbortController();
  /** Set once a process has been found to hang. */
  error: QuorateError | undefined;
  /** Set if the thread was terminated because it did not heed an interruption. */
  hasForcedStop = false;
  /** For each lane: the event that it is handling, and when the watchdog first saw that event. */
  private readonly since = new Map<number, { readonly event: number; readonly at: number }>();
  private readonly timer: NodeJS.Timeout;

  constructor(
    private readonly scenario: ScenarioModel,
    private readonly seconds: number,
    private readonly isInterrupted: () => boolean = () => false,
  ) {
    this.board = ProgressBoard.forLanes(scenario.cluster.hosts.length + 1);
    const intervalMs = Math.min(MAX_CHECK_INTERVAL_MS, (seconds * 1_000) / CHECKS_PER_TIMEOUT);
    this.timer = setInterval(() => this.check(performance.now()), intervalMs).unref();
  }

  stop(): void {
    clearInterval(this.timer);
  }

  private check(now: number): void {
    const inside = this.board.positions();
    for (const lane of this.since.keys()) {
      if (!inside.some((position) => position.lane === lane)) this.since.delete(lane);
    }

    for (const position of inside) {
      const lastSeen = this.since.get(position.lane);
      if (lastSeen?.event !== position.event) {
        this.since.set(position.lane, { event: position.event, at: now });
      } else if (now - lastSeen.at >= this.seconds * 1_000) {
        return void this.endHungRun(position);
      } else if (now - lastSeen.at >= INTERRUPTED_TIMEOUT_MS && this.isInterrupted()) {
        this.stop();
        this.hasForcedStop = true;
        return this.abort.abort();
      }
    }
  }

  private async endHungRun(position: LanePosition): Promise<void> {
    this.stop();
    const frames = await userFramesOf(position.threadId);
    this.error = didNotReturnError(this.scenario, position, this.seconds, frames);
    this.abort.abort();
  }
}
