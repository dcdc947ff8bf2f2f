/** Suggests `--executor inline` after a slow run with the default executor. */

import type { ScenarioReport } from '../../../report/reporter.ts';
import type { RunFlags } from '../../flags/run-flags.ts';

const SLOW_MS = 5_000;

export function slowRunNote(
  reports: readonly Pick<ScenarioReport, 'executor' | 'wallTimeMs' | 'failure' | 'interrupted'>[],
  flags: Pick<RunFlags, 'executor' | 'verifyDeterminism' | 'break' | 'pause'>,
): string | undefined {
  if (flags.executor || flags.verifyDeterminism || flags.break || flags.pause) return undefined;

  // A run that was stopped, or hung in a plugin, would not have been faster.
  const threadedMs = reports
    .filter(
      ({ executor, failure, interrupted }) =>
        executor === 'threads' && !interrupted && failure?.exit !== 3,
    )
    .reduce((sum, { wallTimeMs }) => sum + wallTimeMs, 0);
  if (threadedMs < SLOW_MS) return undefined;
  return '`--executor inline` is usually faster than one thread per host, and gives the same results';
}
