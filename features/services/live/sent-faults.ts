/** Looks after the faults that a shell or a test sends, which no check before the run has seen. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { Step } from '../../../core/scenario/model.ts';
import {
  failOnUntriggeredFault,
  observeTriggerEnd,
} from '../../../core/timeline/assertions/final-checks.ts';
import { StepFailure } from '../../../core/timeline/failure-draft.ts';
import type { Dispatch, RunObserver } from '../../../core/timeline/observer.ts';
import type { StepScope } from '../../../core/timeline/step-scope.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import type { DiskObstacle } from '../../machine/disk/requirements.ts';
import { needsDisks } from '../faults/disks-on-demand.ts';

const WEAKER_TEST = 'A power cut with `synced: true` needs no such disk, and loses no data.';

export class SentFaults implements RunObserver {
  /** @param diskObstacle why the run has no isolated disks, although its cluster would have them on demand */
  constructor(
    private readonly timelineRun: TimelineRun,
    private readonly diskObstacle: DiskObstacle | undefined,
  ) {}

  aroundStep(step: Step, { byHand }: StepScope, dispatch: Dispatch): ReturnType<Dispatch> {
    const changesFaults = step.verb === 'fault' || step.verb === 'heal';
    return byHand && changesFaults ? this.runUntilInForce(step, dispatch) : dispatch(step);
  }

  /** The timeline of a served run has looked for faults that never fired before these were sent. */
  beforeRunEnd(): void {
    if (!this.timelineRun.mode.endsWithTimeline) failOnUntriggeredFault(this.timelineRun);
  }

  /**
   * A step ends once the simulated hosts have its commands. These reach the real processes one hop later, which is early
   * enough for the next step, but not for a client outside.
   */
  private async runUntilInForce(step: Step, dispatch: Dispatch): ReturnType<Dispatch> {
    const { timeline, scenario, armed, observe } = this.timelineRun;
    if (this.diskObstacle && step.verb === 'fault' && needsDisks(step, scenario.cluster)) {
      const error = new QuorateError('real/no-disk', this.diskObstacle);
      throw new StepFailure(`${error.message}. ${this.diskObstacle.remedy} ${WEAKER_TEST}`);
    }

    const waiting = step.verb === 'heal' ? [...armed] : [];
    const outcome = await dispatch(step);
    for (const [id, fault] of waiting) {
      const isDisarmed = !armed.has(id) && fault.handle.beganAt === undefined;
      if (isDisarmed) observeTriggerEnd(observe, fault.step, { hasFired: false });
    }

    await timeline.sleepUntil(timeline.now + timeline.roundTripUs);
    return outcome;
  }
}
