/** Finds the time-outs that had to expire before a step could pass. A longer run thus explains a missed deadline. */

import { groupBy, unique } from '../../../core/base/util/lists.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { limitMsOf } from '../../../core/simulator/host/records/timeout.ts';
import type { RecordOf, TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import type { Explainer } from '../events/explainer.ts';
import type { TraceIndex } from '../events/trace-index.ts';
import { describeTimeout } from './time-spent.ts';

/** Shorter timeouts are ignored, since they are the ticks and retries of ordinary work. */
const MIN_TIMEOUT_MS = 1_000;
const WAITING_VERBS = ['expect', 'run', 'wait'];

export function withAwaitedTimeouts(
  steps: readonly StepResult[],
  explainer: Explainer,
): StepResult[] {
  return steps.map((step) => {
    const timeOuts = linksTo(awaitedTimeouts(step, explainer), explainer);
    return timeOuts.length > 0 ? { ...step, timeOuts } : step;
  });
}

/** Returns the timeouts that expired during the step and are among the causes of its passing, oldest first. */
export function awaitedTimeouts(
  step: StepResult,
  explainer: Explainer,
): RecordOf<'process/timed-out'>[] {
  if (!step.passed || step.setup || !WAITING_VERBS.includes(step.verb)) return [];

  const { traceIndex } = explainer;
  const isDuring = ({ time }: TraceRecord) =>
    time / 1_000 > step.startMs && time / 1_000 <= step.endMs;
  const events = traceIndex.sources.trace.filter(isDuring);
  const passed = events.findLast(
    ({ kind, data }) => kind === 'timeline/passed' && data.path === step.path,
  );

  // A retried command and a check with `for` pass on a timer, so their recorded causes do not lead to the takeover that
  // they waited for. Follow the causes of the step's last takeover too.
  const isIndirect = step.verb === 'run' || step.heldForMs !== undefined;
  const takeover = isIndirect ? events.findLast((event) => traceIndex.takesLead(event)) : undefined;

  const causes = unique([passed, takeover].flatMap((end) => traceIndex.origins.chain(end)));
  return causes
    .filter((event) => event.kind === EVENT_KIND.timeout)
    .filter((timeout) => isDuring(timeout) && limitMsOf(timeout) >= MIN_TIMEOUT_MS)
    .sort((a, b) => a.time - b.time)
    .map((timeout) => withAwaitedSession(timeout, causes, traceIndex));
}

/**
 * One timer can expire the sessions of several daemons, each with its own property. Puts first the session of a role that
 * has reacted. The chain itself may pass through another, since a server logs their ends in one batch.
 */
function withAwaitedSession(
  timeout: RecordOf<'process/timed-out'>,
  causes: readonly TraceRecord[],
  traceIndex: TraceIndex,
): RecordOf<'process/timed-out'> {
  const roles = new Set(causes.map((event) => traceIndex.programOf(event)));
  const session = timeout.awaits.find((name) => {
    const holder = traceIndex.disturbances.holderOf(name);
    return holder && roles.has(traceIndex.programOf(holder));
  });
  if (session === undefined || session === timeout.awaits[0]) return timeout;
  return { ...timeout, awaits: unique([session, ...timeout.awaits]) };
}

/** Returns one link for each property (or label, if there is no property): its last expiry, with a count. */
function linksTo(
  timeouts: readonly RecordOf<'process/timed-out'>[],
  explainer: Explainer,
): CauseLink[] {
  const links = groupBy(timeouts, ({ data }) => String(data.key || data.label)).map((expiries) => {
    const last = expiries.at(-1)!;
    const link = explainer.linkTo(last);
    // A session expires on the server, but its owner has the property that sets the timeout.
    const { key = '' } = describeTimeout(last, explainer.traceIndex);

    return {
      ...link,
      key: link.key?.replace(String(last.data.key), key),
      ...(key !== last.data.key && { property: key }),
      ...(expiries.length > 1 && { times: expiries.length }),
    };
  });
  return links.sort((a, b) => a.timeMs - b.timeMs);
}
