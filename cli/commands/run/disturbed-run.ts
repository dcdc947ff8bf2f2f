/**
 * Decides whether the verdict of a run beside others counts. Only evidence of a disturbance discards it, since a
 * repetition of every failure would hide rare defects. Strong evidence discards a pass too.
 */

import { msg, type Text } from '../../../core/base/errors/message.ts';
import { displayPath } from '../../../core/base/util/paths.ts';
import type { Note } from '../../../core/result/note.ts';
import { machineTooSlow } from '../../../core/rules/real-processes/machine-too-slow.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { dataOutsideDisk } from '../../../features/services/rules/data-outside-disk.ts';
import type { Disturbances } from '../../../features/services/sharing/company.ts';
import { hasWrongHistory } from '../../../features/services/stalls/failed.ts';
import type { ScenarioReport } from '../../../report/reporter.ts';
import { describeDiscarded, hasOtherFinding } from './retry-stalled.ts';
import type { RunSettings } from './settings.ts';

/**
 * A few slow seconds can make a member miss a timeout. To hide a failure, they must delay it beyond the end of the run,
 * and the start of a database alone can keep a small machine busy for several.
 */
const LASTING_OVERLOAD_SECONDS = { failure: 3, pass: 10 };

/** A brief overload does not explain a missed limit that is over ten times as long. */
const NEGLIGIBLE_SHARE = 0.1;

/** Returns the note for the run that must replace this one, or undefined if this one counts. */
export function noteOnDisturbance(
  report: ScenarioReport,
  { sharedPath, overloadSeconds }: Disturbances,
  { at }: ScenarioModel,
  { isStrict }: RunSettings,
): Note | undefined {
  if (report.interrupted) return undefined;

  const hint = describeDiscarded(report);
  const note = (code: string, message: Text): Note => ({
    subject: 'timeline',
    code,
    effect: 'informs',
    message,
    hint,
    at,
  });

  if (sharedPath !== undefined) {
    const path = displayPath(process.cwd(), sharedPath);
    return note(
      dataOutsideDisk.code,
      msg`[neighbours-shared-file] the first attempt does not count, because other runs at the same time could reach ${path} too`,
    );
  }

  if (!mayHaveBeenSlowed(report, overloadSeconds, isStrict)) return undefined;
  return note(
    machineTooSlow.code,
    msg`[neighbours-overloaded] the first attempt does not count, because other runs at the same time may have slowed it down`,
  );
}

function mayHaveBeenSlowed(
  report: ScenarioReport,
  overloadSeconds: number,
  isStrict: boolean,
): boolean {
  const { failure, realProcesses } = report;
  if (failure && hasWrongHistory(report, failure)) return false;
  if (overloadSeconds >= LASTING_OVERLOAD_SECONDS[failure ? 'failure' : 'pass']) return true;
  if (hasOtherFinding(report, isStrict)) return false;

  const { isRepeatable = false, hasFailedByTiming = false } = realProcesses ?? {};
  const { startMs = 0, endMs = 0 } =
    report.steps.findLast(({ path }) => path === failure?.step) ?? {};
  const isLimitAffected = overloadSeconds * 1_000 > (endMs - startMs) * NEGLIGIBLE_SHARE;
  return isRepeatable || (hasFailedByTiming && isLimitAffected);
}
