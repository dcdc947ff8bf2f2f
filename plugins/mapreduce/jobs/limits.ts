/** Limits of jobs, so that a run ends in seconds. */

import { pastLimit, type SizeLimit, type System } from '../../../core/plugin/index.ts';

const NOT_MODELLED = 2;

/** Ends the command if a job is too large. */
export function limit(sys: System, what: SizeLimit, count: number): void {
  const past = pastLimit(what, count);
  if (past) sys.exit(sys.fail(NOT_MODELLED, `yarn jar: not modelled: ${past}`));
}
