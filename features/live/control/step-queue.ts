/** Validates submitted steps against the run's current state, and starts them in order of arrival. */

import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { StepAnswer } from '../../../core/runner/modes/served-controller.ts';
import type { ClusterModel, Step } from '../../../core/scenario/model.ts';
import type { StandaloneStepContext } from '../../../core/scenario/validate/standalone-step.ts';
import type { ControlledRun } from './controlled-run.ts';

export interface StepTarget {
  readonly served: ControlledRun;
  readonly cluster: ClusterModel;
  readonly registry: Registry;
}

export class StepQueue {
  /** Resolves when the last step has been sent. */
  #last: Promise<void> = Promise.resolve();

  constructor(private readonly target: StepTarget) {}

  /** Runs the step that `read` returns. The next step waits for this step to start, not to end. */
  async submit(read: (context: StandaloneStepContext) => Promise<Step>): Promise<StepAnswer> {
    const { served, cluster, registry } = this.target;
    const before = this.#last;

    let release = () => {};
    this.#last = new Promise((resolve) => {
      release = resolve;
    });

    let result: Promise<StepAnswer>;
    try {
      await before;
      const place = await served.query('place');
      // Awaited, not chained, so that the stack trace of an error includes the caller.
      result = served.step(await read({ cluster, registry, place }));
    } finally {
      release();
    }

    return result;
  }
}
