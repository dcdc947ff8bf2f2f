/** Builds the `calls` and `errors` sections of a failure report: failed calls, client errors and logged errors. */

import { concat, mapText, msg, type Text } from '../../../core/base/errors/message.ts';
import { CALLER_FRAME } from '../../../core/base/errors/quorate-error.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { CallParty, FailingCall } from '../../../core/result/call-log.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { CauseLink, StepRecord } from '../../../core/result/failure-facts.ts';
import { isOfSilentPeer } from '../../diagnosis/error-text.ts';
import { quotedError } from '../../display.ts';
import { sanitizeLine } from '../../text/clean.ts';
import { formatTimestamp } from '../../text/units.ts';
import { formatOutcome, formatParty, formatRequest } from '../calls.ts';
import type { FailureReport, Priority, ReportFact } from './fact.ts';
import { duration, eventFact, quotes, roleOn } from './wording.ts';

const MAX_PATH_LENGTH = 40;
/**
 * ZooKeeper errors that often just tell whether a znode exists. They are only details for a built-in program, which
 * reports its own error if the result is a problem.
 */
const EXISTENCE_ERRORS = ['NoNode', 'NodeExists'];

/**
 * One error often appears in a command's output, a call and several logs. Repeats get the priority `detail`.
 *
 * `told` holds the errors reported so far, and `tell` adds to it, so the order of the code decides which mention keeps
 * its priority: the check's output and the broken daemons, then calls, the causal chain, the workloads' errors
 * (`said`), and finally the daemons' logs.
 */
export function errorFacts(failure: Failure): Pick<FailureReport, 'calls' | 'errors'> {
  const { calls = [], causes, said = [], daemonErrors = [], daemons, actual = '' } = failure;
  const ofDaemons = compact(daemons?.broken.map(({ error }) => error) ?? []);
  const told = [actual, ...ofDaemons];

  const tell = (error: string, priority: Priority): Priority => {
    if (told.some((text) => quotes(text, error))) return 'detail';
    told.push(error);
    return priority;
  };

  const errorFact = (link: CauseLink, priority: Priority): ReportFact => {
    const error = quotedError(link) ?? link.sentence;
    // An unresponsive peer is expected after a fault or a stop, so rank such errors lower then.
    const ofSilence = failure.timeline?.some(mayHaveSilenced) ? 'detail' : 'low';
    return {
      ...eventFact(link, tell(error, isOfSilentPeer(error) ? ofSilence : priority)),
      kind: 'error',
    };
  };

  const callFacts = calls.map((call, at) => {
    const usual = isExplained(call, failure) ? 'low' : priorityOfCall(call, at);
    const priority = call.outcome === 'error' && call.error ? tell(call.error, usual) : usual;
    // A call from user code keeps its priority even if the error is a repeat, since it adds a source location.
    return callFact(call, call.place ? usual : priority);
  });

  const inChain = causes.filter((link) => {
    const error = quotedError(link);
    return (
      error !== undefined &&
      link !== thrownCause(failure) &&
      (link.place || !ofDaemons.includes(error))
    );
  });

  const isListed = ({ host, process, sentence }: CauseLink) =>
    daemons?.broken.some(
      (one) => one.host === host && one.role === process && one.error === sentence,
    ) || causes.some((link) => link.host === host && quotedError(link) === sentence);

  const errors = [
    ...inChain.map((link) => errorFact(link, 'high')),
    ...said.map((link, at) => errorFact(link, at === 0 ? 'high' : 'low')),
    ...daemonErrors
      .filter((link) => !isListed(link))
      .map((link, at) => errorFact(link, at === 0 ? 'medium' : 'low')),
  ];
  return { calls: callFacts, errors: compact([stackFact(failure), ...errors, logFact(failure)]) };
}

/** Whether this is a failed connection attempt by a built-in daemon whose condition already says why it is stuck. */
function isExplained({ from, place, sentMs }: FailingCall, { conditions = [] }: Failure): boolean {
  if (place || sentMs !== undefined) return false;
  return conditions.some(
    ({ host, role, subject, isDegraded }) =>
      host === from.host && role === from.role && !subject && !isDegraded,
  );
}

/** Whether a step may have made a peer unresponsive: it is a fault, active or ended, or it killed a process. */
function mayHaveSilenced({ isInForce, endMs, effects }: StepRecord): boolean {
  return isInForce === true || endMs !== undefined || effects.some(({ kind }) => kind === 'killed');
}

/** The line of the user's code that threw, if the chain of causes ends there. */
export function thrownCause({ causes }: Failure): CauseLink | undefined {
  const last = causes.at(-1);
  return last?.place && quotedError(last) !== undefined ? last : undefined;
}

/**
 * Ranks error replies, long waits and calls from user code above a built-in program's lost connections.
 *
 * `at` is the index in `failure.calls`, which has the most relevant call first. Each later position ranks one level
 * lower. A `place` marks a call from user code.
 */
function priorityOfCall(
  { place, outcome, waitedMs, error = '' }: FailingCall,
  at: number,
): Priority {
  if (!place && EXISTENCE_ERRORS.includes(error)) return 'detail';
  const isTelling = place !== undefined || outcome === 'error' || waitedMs !== undefined;
  const priorities: Priority[] = isTelling ? ['high', 'medium', 'low'] : ['medium', 'low'];
  return priorities[at] ?? 'detail';
}

function callFact(call: FailingCall, priority: Priority): ReportFact {
  const { from, to, fromHosts, toHosts, count, firstMs, startMs, place } = call;
  const parties = concat`${describeParty(from, fromHosts)} → ${describeParty(to, toHosts)}`;
  const describe = (request: string) =>
    mapText(concat`${parties}: ${request}: ${describeResult(call)}`, sanitizeLine);
  const [whole, short] = [formatRequest(call), formatRequest(call, MAX_PATH_LENGTH)];
  const isRepeated = count > Math.max(fromHosts?.length ?? 1, toHosts?.length ?? 1);

  return {
    kind: 'call',
    priority,
    text: describe(whole),
    gist: short === whole ? undefined : String(describe(short)),
    ...(isRepeated
      ? { note: msg`[report-times-since] (${count} times since ${formatTimestamp(firstMs)} s)` }
      : { atMs: startMs }),
    place,
    call,
  };
}

function describeParty(party: CallParty, hosts: readonly string[] = [party.host]): Text {
  return party.role === undefined ? formatParty(party, hosts) : roleOn(party.role, hosts);
}

function describeResult(call: FailingCall): Text {
  const { outcome, sentMs, waitedMs } = call;
  if (waitedMs === undefined) return formatOutcome(call);
  const length = duration(waitedMs);
  if (outcome === 'answered') return msg`[report-answered-after] answered only after ${length}`;
  return sentMs === undefined
    ? msg`[report-no-connection] no connection for ${length}`
    : msg`[report-no-answer] no answer for ${length}`;
}

function logFact({ log }: Failure): ReportFact | undefined {
  if (!log) return undefined;
  const heading = msg`[report-last-warnings] last warnings from ${roleOn(log.process, [log.host])}:`;
  return { kind: 'log', priority: 'detail', text: concat`${heading}\n${log.lines.join('\n')}` };
}

/** Reports `failure.detail`. Only a stack trace gets a short form; other text, such as a trace diff, stays whole. */
function stackFact({ detail }: Failure): ReportFact | undefined {
  if (!detail) return undefined;
  const lines = detail.split('\n').map((line) => line.trim());
  const first = lines.findIndex((line) => line.startsWith('at '));
  // If the top frame is in a package or a built-in function, keep the next one too, which is the user's code.
  const isForeign =
    lines[first]?.endsWith('(<anonymous>)') || lines[first + 1]?.startsWith(CALLER_FRAME);
  const gist = first < 0 ? undefined : lines.slice(0, first + (isForeign ? 2 : 1)).join('\n');
  return { kind: 'stack', priority: 'essential', text: detail, gist };
}
