/** Builds a failure report's advice: a related warning, a fix, and the result of a replay with more time. */

import { messageAt, msg, type Text } from '../../../core/base/errors/message.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { ClusterWarning, Failure } from '../../../core/result/failure.ts';
import { brokenDaemons, hasExplanation } from '../../diagnosis/failure-queries.ts';
import { asDetail, type ReportFact } from './fact.ts';
import { duration, eventFact, longestTimeout } from './wording.ts';

type LongerRun = NonNullable<Failure['later']>;

/** Shorter timeouts are not reported, since they are the ticks and retries of normal operation. */
const MIN_TIMEOUT_MS = 1_000;

export function adviceFacts(failure: Failure): ReportFact[] {
  const { warning, later: longerRun } = failure;
  const fix = messageAt(failure, 'hint');
  const deadline = longerRun && deadlineFact(longerRun, failure);

  return compact<ReportFact>([
    warning && warningFact(warning),
    fix !== undefined && { kind: 'fix', text: fix },
    deadline,
    deadline && awaitedTimeoutFact(longerRun),
  ]);
}

/** Says how more time would change the result. That it would not is news only if something could still have recovered. */
function deadlineFact(longerRun: LongerRun, failure: Failure): ReportFact | undefined {
  const { atMs, looks, daemons, pendingTimeouts = [], failedCommands = [] } = failure;
  // A command that should have failed may well do so when it is repeated, as a `create` does.
  if (longerRun.expectsError && !longerRun.hadLimit) return undefined;
  if (longerRun.heldAfterMs !== undefined || longerRun.wasStopped)
    return longerRunFact(longerRun, failure);

  // In a cluster that has changed and is healthy again, the awaited state might seem to be next.
  const mayChange =
    pendingTimeouts.length + brokenDaemons(failure).length > 0 ||
    Boolean(daemons?.recovery?.length && !daemons.outlastingTimeouts);
  const hasOtherCause = hasExplanation(failure) || failedCommands.length > 0 || daemons?.unstarted;
  if (!longerRun.hadLimit || !mayChange || hasOtherCause) return undefined;

  const extraMs = longerRun.limitMs - (atMs - (looks?.firstMs ?? atMs));
  const distant = pendingTimeouts.find(
    ({ remainingMs, isOfOtherSystem }) => remainingMs >= extraMs && !isOfOtherSystem,
  );
  if (!distant) return longerRunFact(longerRun, failure);

  const rest = duration(Math.ceil(distant.remainingMs / 1_000) * 1_000);
  return {
    kind: 'later',
    text: msg`[report-later-distant] the deadline may be too short: the pending timeout can take up to ${rest} more`,
  };
}

function warningFact({ message, hint, at }: ClusterWarning): ReportFact {
  return {
    kind: 'warning',
    text: compact([`${message}.`, hint]).join(' '),
    place: at && { file: at.file, line: at.line },
  };
}

function longerRunFact(longerRun: LongerRun, failure: Failure): ReportFact {
  const { timeOuts = [] } = longerRun;
  return {
    kind: 'later',
    text: describeLongerRun(longerRun, failure),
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

function describeLongerRun(longerRun: LongerRun, { hadHeld }: Failure): Text {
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
