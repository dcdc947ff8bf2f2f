/** Records which steps may have changed the cluster, for the report of a failure. */

import type { Registry } from '../../plugin/loading/registry.ts';
import { isQuery } from '../../plugin/queries.ts';
import type { StepResult } from '../../result/step.ts';
import type { Step } from '../../scenario/model.ts';
import { ENVIRONMENT_CHANGED, EVENT_KIND } from '../../simulator/host/kinds.ts';
import { changesCluster } from '../assertions/step-order.ts';
import type { RunObserver } from '../observer.ts';
import type { StepScope } from '../step-scope.ts';
import type { TimelineHost } from '../timeline.ts';
import type { BackgroundJobs } from './background-jobs.ts';

const COMMAND_VERBS: readonly Step['verb'][] = ['run', 'transcript'];

export class ChangingSteps implements RunObserver {
  /** Every fault, heal and edit, and each command line unless all its programs declare that they only read. */
  readonly paths = new Set<string>();
  private readonly runningCommands = new Set<string>();

  constructor(timeline: TimelineHost, jobs: BackgroundJobs, registry: Registry) {
    jobs.changeListener = {
      onStart: (program, args) => {
        if (this.runningCommands.size > 0 && !isQuery(registry, program, args)) this.noteChange();
      },
      onChange: () => this.noteChange(),
    };
    timeline.on(EVENT_KIND.lineEnded, ({ awaits }) => {
      if (awaits.includes(ENVIRONMENT_CHANGED)) this.noteChange();
    });
  }

  onStepBegin(step: Step, { path, setup }: StepScope): void {
    if (setup || !changesCluster(step) || step.verb === 'accept-loss') return;

    if (COMMAND_VERBS.includes(step.verb)) this.runningCommands.add(path);
    else this.paths.add(path);
  }

  onStepResult({ path, skipped }: StepResult): void {
    this.runningCommands.delete(path);
    if (skipped) this.paths.delete(path);
  }

  /** A program does not know its step, so a change counts for all commands that run in parallel. */
  private noteChange(): void {
    for (const path of this.runningCommands) this.paths.add(path);
    this.runningCommands.clear();
  }
}
