/** Builds a failure report's advice: a related warning, a fix, and the result of a replay with more time. */

import { msg, type Text } from '../../../core/base/errors/message.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { ClusterWarning } from '../../../core/result/failure.ts';
import {
  type CheckSection,
  type FailureSections,
  hasExplanation,
  type NextSection,
} from '../../diagnosis/sections.ts';
import { asDetail, type ReportFact } from './fact.ts';
import { duration, eventFact, longestTimeout } from './wording.ts';

type LongerRun = NonNullable<NextSection['longerRun']>;

/** Shorter timeouts are not reported, since they are the ticks and retries of normal operation. */
const MIN_TIMEOUT_MS = 1_000;

export function adviceFacts(sections: FailureSections): ReportFact[] {
  const { next, check } = sections;
  const { warning, fix, longerRun } = next;

  return compact<ReportFact>([
    warning && warningFact(warning),
    fix !== undefined && { kind: 'fix', text: fix },
    longerRun && isTelling(longerRun, sections) && longerRunFact(longerRun, check),
    longerRun && awaitedTimeoutFact(longerRun),
  ]);
}

/** That more time does not help is news only if the step has a deadline, and the longer run has outlasted all timeouts. */
function isTelling(
  { heldAfterMs, hadLimit, limitMs }: LongerRun,
  sections: FailureSections,
): boolean {
  if (heldAfterMs !== undefined) return true;

  const { check, now } = sections;
  const extraMs = limitMs - (check.atMs - (check.looks?.firstMs ?? check.atMs));
  const coversTimeouts = now.pendingTimeouts.every(({ remainingMs }) => remainingMs < extraMs);
  return hadLimit && coversTimeouts && !hasExplanation(sections) && !now.daemons?.unstarted;
}

function warningFact({ message, hint, at }: ClusterWarning): ReportFact {
  return {
    kind: 'warning',
    text: compact([`${message}.`, hint]).join(' '),
    place: at && { file: at.file, line: at.line },
  };
}

function longerRunFact(longerRun: LongerRun, check: CheckSection): ReportFact {
  const { timeOuts = [] } = longerRun;
  return {
    kind: 'later',
    text: describeLongerRun(longerRun, check),
    effects: timeOuts.map((link) => asDetail(eventFact(link))),
  };
}

function awaitedTimeoutFact({ timeOuts = [] }: LongerRun): ReportFact | undefined {
  const longest = longestTimeout(timeOuts, MIN_TIMEOUT_MS);
  const limit = longest && eventFact({ ...longest, times: 1 }).note;
  if (limit === undefined) return undefined;

  const text = msg`[report-later-timeout] that longer run waited for a timeout ${limit}`;
  return { kind: 'later', text };
}

function describeLongerRun(longerRun: LongerRun, { hadHeld }: CheckSection): Text {
  const { heldAfterMs, limitMs, hadLimit, wasStopped, timesTyped } = longerRun;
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
