/** Where a step runs: its place in the timeline, the names that it sees, and who has asked for it. */

import type { Step } from '../scenario/model.ts';
import type { BoundNames } from './view/names.ts';

/** The place of a step in its list. `outer` is the place of the group, if later steps see the group's names. */
export interface StepPosition {
  readonly steps: readonly Step[];
  readonly index: number;
  readonly outer: StepPosition | undefined;
}

export interface StepScope {
  readonly position?: StepPosition | undefined;
  readonly names: BoundNames;
  readonly path: string;
  readonly depth: number;
  readonly setup: boolean;
  /** True if the step runs concurrently with others: in a branch of `parallel`, or requested by an external client. */
  readonly beside?: boolean;
  /** True for a step that was entered interactively. The failure of such a step does not end the run. */
  readonly byHand?: boolean;
  /** The terminal for commands that name none. Default: the main terminal of the host. */
  readonly terminal?: string;
  /** The paths of the enclosing branches of `parallel`, if any. Their commands do not wait for a busy terminal. */
  readonly branches?: readonly string[];
  /** True if an external client requested the step. A fault without effect then does not fail the run. */
  readonly outside?: boolean;
}
