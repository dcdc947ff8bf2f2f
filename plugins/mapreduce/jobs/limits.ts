/** Limits of jobs, so that a run ends in seconds. */

import { pastLimit, type SizeLimit, type System } from '../../../core/plugin/index.ts';
import { refuse } from '../../../core/plugin/internal.ts';

/** Ends the command if a job is too large. */
export function checkJobLimit(sys: System, what: SizeLimit, count: number): void {
  const past = pastLimit(what, count);
  if (past) sys.exit(refuse(sys, 'yarn jar', past));
}
