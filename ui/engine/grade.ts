/** Replays a student's steps in a separate run, to grade them. */

import type { InteractiveRunner } from '../../features/interactive/shell/live-options.ts';
import type { LabSetup } from './lab/setup.ts';
import { runInline } from './run-inline.ts';

export function createGradingRunner(
  { scenario, seed }: LabSetup,
  isStopped: () => boolean,
): InteractiveRunner {
  return async (client, signal) => {
    const interrupted = () => signal.aborted || isStopped();
    const options = { seed, client, interrupted, ofSweep: true };
    const { result } = await runInline(scenario, options);
    return { result, lines: [] };
  };
}
