/** Checks that each fault had an effect, by calling its `tookEffect` with the events since it began. */

import { english, msg } from '../../base/errors/message.ts';
import type { BoundValues, Options } from '../../plugin/declarations/define.ts';
import type { Step } from '../../scenario/model.ts';
import { StepFailure } from '../failure-draft.ts';
import type { RunContext } from '../run-context.ts';

interface Pending {
  readonly step: Step<'fault'>;
  readonly path: string;
  readonly beganAt: number;
  readonly options: BoundValues<Options>;
}

export class FaultEffectChecker {
  /** The faults whose effect is yet to be checked, by fault id. */
  private readonly pending = new Map<string, Pending>();

  constructor(private readonly context: RunContext) {}

  began(id: string, step: Step<'fault'>, path: string, options: BoundValues<Options>): void {
    const { registry, timeline } = this.context;
    if (!registry.faults.get(step.fault)!.definition.tookEffect) return;
    this.pending.set(id, { step, path, options, beganAt: timeline.now });
  }

  ended(id: string): void {
    const fault = this.pending.get(id);
    if (!fault) return;

    this.pending.delete(id);
    const { step, path, options, beganAt } = fault;
    const { registry, timeline } = this.context;
    const { plugin, definition } = registry.faults.get(step.fault)!;
    const trace = this.context.stepView(this.context, id).forPlugin(plugin, beganAt);
    if (definition.tookEffect!(trace, options)) return;

    const why = msg`[nothing-change-happened] nothing that it is to change happened before it ended`;
    if (step.orSkip) {
      this.context.missedFaults.add(step);
      timeline.lane.emitWorded('timeline/skipped', { fault: step.fault }, { why: english(why) });
      return;
    }

    const message = msg`[fault-had-no] the fault \`${step.fault}\` had no effect: ${why}`;
    this.context.failed(new StepFailure(message, { kind: 'fault' }), step.at, path);
  }

  allEnded(): void {
    for (const id of [...this.pending.keys()]) this.ended(id);
  }
}
