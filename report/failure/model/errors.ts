/** Builds the `calls` and `errors` sections of a failure report: failed calls, client errors and logged errors. */

import { concat, mapText, msg, type Text } from '../../../core/base/errors/message.ts';
import { CALLER_FRAME } from '../../../core/base/errors/quorate-error.ts';
import { compact } from '../../../core/base/util/lists.ts';
import { hasToken } from '../../../core/base/util/tokens.ts';
import type { CallParty, FailingCall } from '../../../core/result/call-log.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { CauseLink, HostCondition, StepRecord } from '../../../core/result/failure-facts.ts';
import { isOfSilentPeer } from '../../diagnosis/errors/error-text.ts';
import { brokenDaemons, quotedError } from '../../diagnosis/failure-queries.ts';
import { sanitizeLine } from '../../text/clean.ts';
import { formatTimestamp } from '../../text/units.ts';
import { formatOutcome, formatParty, formatRequest } from '../calls.ts';
import { asDetail, type FailureReport, type ReportFact } from './fact.ts';
import { blocksDaemon, restartedHosts } from './now.ts';
import { duration, eventFact, quotes, roleOn } from './wording.ts';

const MAX_PATH_LENGTH = 40;
const MAX_ERROR_AGE_MS = 120_000;
const MAX_REACTION_MS = 2_000;
/**
 * ZooKeeper errors that often just tell whether a znode exists. They are only details for a built-in program, which
 * reports its own error if the result is a problem.
 */
const EXISTENCE_ERRORS = ['NoNode', 'NodeExists'];

/**
 * One error often appears in a command's output, a call and several logs. Only its first mention is on the screen,
 * in this order: the check's output, failed commands, the broken daemons, calls, the causal chain, operations, and the daemons' logs.
 */
export function errorFacts(failure: Failure): Pick<FailureReport, 'calls' | 'errors'> {
  const { actual = '', failedCommands = [] } = failure;
  const ofCommands = compact(failedCommands.map(({ error }) => error));
  const mentioned = new MentionedErrors([actual, ...ofCommands, ...errorsOfBrokenDaemons(failure)]);

  const calls = callFacts(failure, mentioned);
  const programErrors = programErrorFacts(failure, mentioned);

  return { calls, errors: compact([stackFact(failure), ...programErrors, logFact(failure)]) };
}

/** The texts of the report so far that may quote an error. */
class MentionedErrors {
  constructor(private readonly texts: string[]) {}

  /** Returns false if the error has been mentioned before. */
  add(error: string): boolean {
    if (this.texts.some((text) => quotes(text, error))) return false;
    this.texts.push(error);
    return true;
  }
}

function errorsOfBrokenDaemons(failure: Failure): string[] {
  return compact(brokenDaemons(failure).map(({ error }) => error));
}

function callFacts(
  { calls = [], conditions = [] }: Failure,
  mentioned: MentionedErrors,
): ReportFact[] {
  return calls.map((call, position) => {
    const isRepeat = call.outcome === 'error' && call.error && !mentioned.add(call.error);
    // A call from user code is shown even if the error is a repeat, since it adds a source location.
    if (isRepeat && !call.place) return asDetail(callFact(call));

    const isDetail = isExplained(call, conditions) || !isInformative(call, position);
    return { ...callFact(call), isDetail };
  });
}

function programErrorFacts(failure: Failure, mentioned: MentionedErrors): ReportFact[] {
  const { said = [], daemonErrors = [], timeline = [] } = failure;
  const logged = daemonErrors.filter((link) => !isShownElsewhere(link, failure));
  // An unresponsive peer is no news after a fault or a stop.
  const isSilenceExpected = timeline.some(mayHaveSilenced);

  return [...errorsInChain(failure), ...said, ...logged].map((link) => {
    const error = quotedError(link) ?? link.sentence;
    const isDetail =
      !mentioned.add(error) ||
      (isSilenceExpected && isOfSilentPeer(error)) ||
      (logged.includes(link) && (isSymptom(link, failure) || isAboutRestartedPeer(link, failure)));
    return { ...eventFact(link), kind: 'error', isDetail };
  });
}

/**
 * Whether a logged error would only distract. That of a stuck daemon does if a warning explains why it is stuck. That of a
 * working daemon does if it has not recurred since a step that is over, such as a restart, while something else is wrong.
 */
function isSymptom({ host, process, timeMs }: CauseLink, failure: Failure): boolean {
  const { atMs, warning, conditions = [], timeline = [], failedCommands = [] } = failure;
  const isOfDaemon = (daemon: { host: string; role: string }) =>
    daemon.host === host && daemon.role === process;
  const isStuck = conditions.some(isOfDaemon);
  if (warning && isStuck) return true;

  const hasUnreadFile = timeline.some(({ effects }) =>
    effects.some(({ kind }) => kind === 'unread'),
  );
  if (hasUnreadFile && timeMs < atMs - MAX_ERROR_AGE_MS) return true;

  const step = timeline.findLast((record) => record.timeMs <= timeMs);
  const isReaction =
    step && mayHaveSilenced(step) && !step.isInForce && timeMs - step.timeMs < MAX_REACTION_MS;
  const hasOtherNews =
    conditions.length + failedCommands.length > 0 || timeline.some(({ isInForce }) => isInForce);
  return (
    Boolean(isReaction) && hasOtherNews && !isStuck && !brokenDaemons(failure).some(isOfDaemon)
  );
}

/** Whether a working daemon has complained, once, about a host whose daemon was down before and is back. */
function isAboutRestartedPeer(
  { host, process, sentence, timeMs, times = 1 }: CauseLink,
  failure: Failure,
): boolean {
  const isBroken = brokenDaemons(failure).some(
    (daemon) => daemon.host === host && daemon.role === process,
  );
  if (times > 1 || isBroken) return false;

  const peers = restartedHosts(failure, timeMs);
  return (failure.addresses ?? []).some(
    (peer) => peers.includes(peer.host) && hasToken(sentence, peer.address),
  );
}

/** Omits the error that is shown as the cause, and that of a broken daemon unless the chain adds its source line. */
function errorsInChain(failure: Failure): CauseLink[] {
  const shownWithDaemons = errorsOfBrokenDaemons(failure);

  return failure.causes.filter((link) => {
    const error = quotedError(link);
    if (error === undefined || link === thrownCause(failure)) return false;
    return link.place || !shownWithDaemons.includes(error);
  });
}

/** Whether a logged error is that of a broken daemon, or is in the chain. */
function isShownElsewhere({ host, process, sentence }: CauseLink, failure: Failure): boolean {
  return (
    brokenDaemons(failure).some(
      (daemon) => daemon.host === host && daemon.role === process && daemon.error === sentence,
    ) || failure.causes.some((link) => link.host === host && quotedError(link) === sentence)
  );
}

/** Whether this is a failed connection attempt by a built-in daemon whose condition already says why it is stuck. */
function isExplained(
  { from, place, sentMs }: FailingCall,
  conditions: readonly HostCondition[],
): boolean {
  if (place || sentMs !== undefined) return false;
  return conditions
    .filter(blocksDaemon)
    .some(({ host, role }) => host === from.host && role === from.role);
}

/** Whether a step may have made a peer unresponsive: it is a fault, active or ended, or it killed a process. */
export function mayHaveSilenced({ isInForce, endMs, effects }: StepRecord): boolean {
  return isInForce === true || endMs !== undefined || effects.some(({ kind }) => kind === 'killed');
}

/** The line of the user's code that threw, if the chain of causes ends there. */
export function thrownCause({ causes }: Failure): CauseLink | undefined {
  const root = causes.at(-1);
  return root?.place && quotedError(root) !== undefined ? root : undefined;
}

/**
 * Error replies, long waits and calls from user code, which have a `place`, are informative. A built-in program's lost
 * connection is only if it is the first call, which has the closest link to the check.
 */
function isInformative(
  { place, outcome, waitedMs, error = '' }: FailingCall,
  position: number,
): boolean {
  if (place) return true;
  if (EXISTENCE_ERRORS.includes(error)) return false;
  return position === 0 || outcome === 'error' || waitedMs !== undefined;
}

function callFact(call: FailingCall): ReportFact {
  const { from, to, fromHosts, toHosts, count, firstMs, startMs, place } = call;
  const parties = concat`${describeParty(from, fromHosts)} → ${describeParty(to, toHosts)}`;
  const describe = (request: string) =>
    mapText(concat`${parties}: ${request}: ${describeResult(call)}`, sanitizeLine);
  const [fullRequest, shortRequest] = [formatRequest(call), formatRequest(call, MAX_PATH_LENGTH)];
  const isRepeated = count > Math.max(fromHosts?.length ?? 1, toHosts?.length ?? 1);

  return {
    kind: 'call',
    text: describe(fullRequest),
    gist: shortRequest === fullRequest ? undefined : String(describe(shortRequest)),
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
  return { kind: 'log', isDetail: true, text: concat`${heading}\n${log.lines.join('\n')}` };
}

/** Only a stack trace gets a short form; other text, such as a trace diff, stays whole. */
function stackFact({ detail }: Failure): ReportFact | undefined {
  if (!detail) return undefined;
  const lines = detail.split('\n').map((line) => line.trim());
  const topFrame = lines.findIndex((line) => line.startsWith('at '));
  // If the top frame is in a package or a built-in function, keep the next one too, which is the user's code.
  const isForeign =
    lines[topFrame]?.endsWith('(<anonymous>)') || lines[topFrame + 1]?.startsWith(CALLER_FRAME);
  const gist = topFrame < 0 ? undefined : lines.slice(0, topFrame + (isForeign ? 2 : 1)).join('\n');
  return { kind: 'stack', text: detail, gist };
}
