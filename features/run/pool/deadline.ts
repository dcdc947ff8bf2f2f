/** Enforces `--timeout`, a run's wall-clock limit: first asks the run to stop, then terminates its thread. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { abortedFailure } from '../../../core/runner/aborted-run.ts';
import { conclude } from '../../../core/runner/verdict/verdict.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { humanDuration } from '../../../report/text/units.ts';

/** How long a run may take to report its state after the timeout. */
const GRACE_MS = 1_000;
/** The longest delay that `setTimeout` supports, about 24 days. Node fires longer timers immediately. */
const MAX_TIMER_MS = 2 ** 31 - 1;

export class RunDeadline {
  /** Set when the timeout has expired. */
  error: QuorateError | undefined;
  private readonly timers: NodeJS.Timeout[] = [];

  /** `timeoutMs`: `undefined` means no limit. */
  constructor(timeoutMs: number | undefined, terminate: () => void, requestStop = () => {}) {
    if (timeoutMs === undefined || timeoutMs + GRACE_MS > MAX_TIMER_MS) return;
    const onTimeout = () => {
      this.error = new QuorateError('executor/timed-out', { limit: humanDuration(timeoutMs) });
      requestStop();
    };
    this.timers.push(setTimeout(onTimeout, timeoutMs), setTimeout(terminate, timeoutMs + GRACE_MS));
  }

  stop(): void {
    for (const timer of this.timers) clearTimeout(timer);
  }

  /** Returns the result, as a failure if the run was stopped by the timeout. */
  applyTo(scenario: ScenarioModel, result: ScenarioResult): ScenarioResult {
    const { error } = this;
    if (!error || !result.interrupted) return result;
    const failure = abortedFailure(scenario, error, result, result.virtualTimeMs);
    return conclude(result, { interrupted: false, failure });
  }
}
