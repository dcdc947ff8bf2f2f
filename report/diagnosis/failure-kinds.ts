/** Classifies a failure, to decide which evidence can explain it. */

import type { Failure } from '../../core/result/failure.ts';

type Classified = Pick<Failure, 'kind' | 'exit'>;

/** Whether a check failed, as opposed to the run ending in an error. Most evidence is gathered only then. */
export function isFailedCheck({ exit }: Classified): boolean {
  return exit === 1;
}

/** Whether the run ended at a bug in code, or at a limit of the simulator. */
export function isDefect({ exit }: Classified): boolean {
  return exit === 3;
}

/** Whether a fault had no effect, or a `sometimes` never held. No error or call of a program explains that. */
export function isAboutScenario({ kind }: Classified): boolean {
  return kind === 'fault' || kind === 'sometimes';
}

export function isLivelock({ kind }: Classified): boolean {
  return kind === 'kernel/too-many-events' || kind === 'kernel/livelock';
}
