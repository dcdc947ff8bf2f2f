/** Validates submitted steps against the run's current state, and starts them in order of arrival. */

import { stringify } from 'yaml';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { SourceNode } from '../../../core/plugin/values/source.ts';
import type { StepAnswer } from '../../../core/runner/modes/served-controller.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import type { ControlledRun } from './controlled-run.ts';
import { readSentStep, type StepSource, WrongStep } from './step-request.ts';

/** The name of the scenario with the steps that have passed, unless the user gives another. */
export const SENT_SCENARIO_FILE = 'sent-steps.yaml';

export interface StepTarget {
  readonly served: ControlledRun;
  readonly cluster: ClusterModel;
  readonly registry: Registry;
}

export interface PassedStep {
  readonly node: SourceNode;
  readonly startMs: number;
  readonly endMs: number;
}

export class StepQueue {
  /** In the order in which they ended. */
  readonly passed: PassedStep[] = [];
  /** Why steps were invalid or have failed, and how often. */
  readonly failures = new Map<string, number>();
  /** The text of each valid step, by the file name in its places. */
  readonly sources = new Map<string, string>();
  #count = 0;
  /** Resolves when the last step has been sent. */
  #last: Promise<void> = Promise.resolve();

  constructor(private readonly target: StepTarget) {}

  /** Runs a step. The next step waits for this step to start, not to end. @throws WrongStep */
  async submit(source: StepSource): Promise<StepAnswer> {
    const { served, cluster, registry } = this.target;
    const before = this.#last;
    const { promise, resolve: release } = Promise.withResolvers<void>();
    this.#last = promise;

    try {
      await before;
      const place = await served.query('place');
      const file = `(sent step ${++this.#count})`;
      const { node, step } = await readSentStep(file, source, { cluster, registry, place });
      this.sources.set(file, typeof source === 'string' ? source : stringify(source));
      const pending = served.step(step);
      release();

      const answer = await pending;
      const { startMs = place.timeMs, endMs = startMs } = answer.step ?? {};
      if (answer.failure) this.countFailure(`${step.title}: ${answer.failure.message}`);
      else this.passed.push({ node, startMs, endMs });
      return answer;
    } catch (error) {
      if (error instanceof WrongStep) this.countFailure(error.message);
      throw error;
    } finally {
      release();
    }
  }

  countFailure(why: string): void {
    this.failures.set(why, (this.failures.get(why) ?? 0) + 1);
  }
}
