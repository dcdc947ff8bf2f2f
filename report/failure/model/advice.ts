/** Builds a failure report's advice: a related warning, a fix, and the result of a replay with more time. */

import { messageAt, msg, type Text } from '../../../core/base/errors/message.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { ReportFact } from './fact.ts';
import { duration, eventFact, longestTimeout } from './wording.ts';

/** Shorter timeouts are not reported, since they are the ticks and retries of normal operation. */
const MIN_TIMEOUT_MS = 1_000;

export function adviceFacts(failure: Failure): ReportFact[] {
  const { warning, later } = failure;
  const cure = messageAt(failure, 'cure');
  const timeouts = later?.timeOuts ?? [];
  const longest = longestTimeout(timeouts, MIN_TIMEOUT_MS);
  const limit = longest && eventFact({ ...longest, times: 1 }, 'detail').note;

  return compact<ReportFact>([
    warning && {
      kind: 'warning',
      priority: 'essential',
      text: compact([`${warning.message}.`, warning.hint]).join(' '),
      place: warning.at && { file: warning.at.file, line: warning.at.line },
    },
    cure !== undefined && { kind: 'fix', priority: 'essential', text: cure },
    later && {
      kind: 'later',
      priority: 'essential',
      text: describeLater(later, failure),
      effects: timeouts.map((link) => eventFact(link, 'detail')),
    },
    limit !== undefined && {
      kind: 'later',
      priority: 'essential',
      text: msg`[report-later-timeout] that longer run waited for a timeout ${limit}`,
    },
  ]);
}

function describeLater(later: NonNullable<Failure['later']>, { hadHeld }: Failure): Text {
  const { heldAfterMs, limitMs, hadLimit, wasStopped, timesTyped } = later;
  if (wasStopped)
    return msg`[report-later-stopped] it still had not passed after ${duration(limitMs)}, when the second run was stopped`;
  if (heldAfterMs === undefined)
    return msg`[report-later-never] it would not have passed within ${duration(limitMs)} either`;
  // The check held earlier, so it asserts that nothing breaks. Do not suggest `within`, which would weaken that.
  if (hadHeld && !hadLimit)
    return msg`[report-later-again] it would have been true again ${duration(heldAfterMs)} after the step began`;

  const held = msg`[report-later-passes] it would have passed after ${duration(heldAfterMs)}`;
  if (hadLimit) return held;
  if (timesTyped === undefined)
    return msg`[report-add-within] ${held}; add \`within\` to wait for it`;
  // The repetition itself may have brought the expected output, as with a counter.
  return msg`[report-add-within-if] ${held}, on attempt ${timesTyped}; add \`within\` only if the command has no side effects`;
}
