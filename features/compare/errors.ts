/** Chooses the real daemons whose errors are shown with a difference. */

import type { DaemonErrors } from '../../core/result/result.ts';
import { type ComparedOutcome, statesAfter } from './outcome.ts';

const RANK = { ended: 0, errors: 1, warnings: 2 };

/**
 * Returns the daemons that logged a warning or an error, the most concerned first: those that ended on the real side
 * only, then those with errors, and last those with warnings. Within each group, the latest entry comes first.
 */
export function errorsByConcern(simulated: ComparedOutcome, real: ComparedOutcome): DaemonErrors[] {
  const statesOfProgram = (outcome: ComparedOutcome, program: string) =>
    statesAfter(outcome)
      .map(parseStateLine)
      .filter((state) => state.program === program);
  // A daemon ended on the real side only if fewer of its program run there, and none on its host. The two sides are
  // compared by count rather than by host, since the winners of elections vary.
  const endedOnlyInRealRun = ({ host, program }: DaemonErrors) =>
    statesOfProgram(real, program).length < statesOfProgram(simulated, program).length &&
    !statesOfProgram(real, program).some((state) => state.host === host);

  const rankOf = (daemon: DaemonErrors) => {
    if (endedOnlyInRealRun(daemon)) return RANK.ended;
    return daemon.entries.some(({ level }) => level !== 'WARN') ? RANK.errors : RANK.warnings;
  };

  const lastMs = ({ entries }: DaemonErrors) => entries.at(-1)?.atMs ?? 0;
  return (real.errors ?? []).toSorted((a, b) => rankOf(a) - rankOf(b) || lastMs(b) - lastMs(a));
}

function parseStateLine(line: string) {
  const [host, program] = line.split(' ');
  return { host, program };
}
