/** The mode of a run that a client, such as a shell, can pause and type steps into. */

import type { RunObserver } from '../../timeline/observer.ts';
import type { InteractiveClient } from './interactive-client.ts';
import { InteractiveSession } from './interactive-session.ts';
import { RunInspector } from './run-inspector.ts';
import type { RunMode } from './run-mode.ts';

/** Adds breakpoints to another mode. */
export function interactiveMode(base: RunMode, client: InteractiveClient): RunMode {
  return {
    ...base,
    isReplayable: false,
    attach(run) {
      const { timelineRun, coordinator, executor, explainer } = run;
      const readTrace = () => run.readTrace((wants) => coordinator.visibleRecords(wants));
      const inspector = new RunInspector(timelineRun, explainer, readTrace);
      client.attachTrace?.(readTrace);
      const session = new InteractiveSession(
        timelineRun,
        client,
        inspector,
        executor,
        base.runsCommands === true,
      );

      const breakpoints: RunObserver = {
        beforeStep: (step, scope, nextPath, path) => session.before(step, scope, nextPath, path),
        onStepBegin: (step, scope) => session.begins(step, scope),
        onStepFailure: (step, scope, error) => session.atFailure(step, scope, error),
        afterLastStep: (scope, nextPath) => session.atEnd(scope, nextPath),
        pause: () => session.pauseNow(),
      };
      return [...base.attach(run), breakpoints];
    },
  };
}
