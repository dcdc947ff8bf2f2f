/** The parts of the failure screen that show calls and awaits, and what they make redundant. */

import { isDown } from '../../diagnosis/broken-daemons.ts';
import { withoutNumbers } from '../../diagnosis/calls/fold.ts';
import { isOfSilentPeer } from '../../diagnosis/error-text.ts';
import { hasToken } from '../../diagnosis/mentions.ts';
import type { FailingCall } from '../../scenario/call-log.ts';
import type { BrokenDaemon, CauseLink, Failure } from '../../scenario/result.ts';
import { quotedError } from '../display.ts';
import type { Style } from '../text/style.ts';
import { type CallLine, formatAwait, formatFailingCall } from './calls.ts';
import { clip, fits, type Part } from './screen.ts';

const MAX_PATH_LENGTH = 40;
const MAX_CALL_HEIGHT = 4;
const MAX_SHOWN_CALLS = 3;
/** A logged line that was cut short quotes an error if it has this much of it. */
const MIN_QUOTE_LENGTH = 40;

export function callsPart(failure: Failure, style: Style): Part {
  const calls = newCalls(failure);
  // A connection that a built-in daemon lost once is worth only rows that nothing else needs.
  const telling = calls.filter(
    ({ place, count, outcome, waitedMs }) => place || count > 1 || outcome === 'error' || waitedMs,
  );
  const format = (call: FailingCall) => formatFailingCall(call, style, MAX_PATH_LENGTH);
  const lines = (height: number) => {
    // One row would hold only the two processes.
    if (height < 2) return [];
    return firstThatFit((height > MAX_CALL_HEIGHT ? calls : telling).map(format), height);
  };
  return { label: 'calls', lines, minHeight: 0, usualHeight: MAX_CALL_HEIGHT, maxHeight: 8 };
}

export function awaitsPart({ awaits = [], calls = [] }: Failure, style: Style): Part {
  const pending = calls[0]?.outcome === 'pending' ? calls[0].place : undefined;
  const shown = awaits
    .filter(({ place }) => place.file !== pending?.file || place.line !== pending.line)
    .map((wait) => formatAwait(wait, style));
  const lines = (height: number) => firstThatFit(shown, height);
  return { label: 'awaiting', lines, minHeight: 0, usualHeight: 2, maxHeight: 3 };
}

/** Drops what daemons have logged about the calls that the screen shows, and about other calls that failed. */
export function withoutLoggedCalls(failure: Failure): Failure {
  const { daemons, daemonErrors = [], ownEvents = [] } = failure;
  const [first] = failure.calls ?? [];
  if (!first) return failure;
  const shown = failure.calls!.slice(0, MAX_SHOWN_CALLS);
  const isRepeated = ({ process, sentence }: CauseLink) =>
    shown.some((call) => process === call.from.role && quotes(sentence, call));
  const isInvolved = ({ process }: CauseLink) =>
    failure.calls!.some(({ from, to }) => from.role === process || to.role === process) ||
    daemons?.broken.some(({ role }) => role === process);
  const isNews = (link: CauseLink) =>
    !isRepeated(link) &&
    !isServersCopy(link, first) &&
    !(link.process === first.from.role && isOfSilentPeer(link.sentence)) &&
    // If the user's code is at fault, a single warning of an unrelated daemon is chance.
    (!first.place || isInvolved(link) || link.times !== undefined);
  const broken = daemons?.broken.map((daemon) => withoutErrorOf(first, daemon)) ?? [];
  return {
    ...failure,
    causes: failure.causes.filter((link) => link.place || !quotedError(link) || !isRepeated(link)),
    daemonErrors: daemonErrors.filter(isNews),
    ownEvents: ownEvents.filter((event) => event.kind !== 'warning' || !isRepeated(event)),
    // With another error, `broken` comes first on the screen, and may leave no room for the call.
    ...(daemons && !broken.some(({ error }) => error) && { daemons: { ...daemons, broken } }),
  };
}

/** Whether the server logged this while it rejected the call, about a path that its reply names too. */
function isServersCopy({ host, process, timeMs, sentence }: CauseLink, call: FailingCall): boolean {
  const { to, startMs, endMs = startMs, error = '' } = call;
  if (host !== to.host || process !== to.role || timeMs < startMs || timeMs > endMs) return false;
  return sentence.split(' ').some((word) => word.startsWith('/') && hasToken(error, word));
}

/** The reason for an exit stays with its daemon. */
function withoutErrorOf(call: FailingCall, daemon: BrokenDaemon): BrokenDaemon {
  const { error = '', ...rest } = daemon;
  return !isDown(daemon) && daemon.role === call.from.role && quotes(error, call) ? rest : daemon;
}

/** Leaves out a call whose error the command has printed or `broken` quotes, unless it adds a line of the user's code. */
function newCalls({ calls = [], actual = '', daemons }: Failure): FailingCall[] {
  const shown = [actual, ...(daemons?.broken ?? []).map(({ error = '' }) => error)];
  return calls
    .filter((call) => call.place || !shown.some((text) => quotes(text, call)))
    .slice(0, MAX_SHOWN_CALLS);
}

/** Loggers write the class of an exception in different ways, so only its message is compared. */
function quotes(text: string, { outcome, error = '' }: FailingCall): boolean {
  const message = withoutNumbers(error.replace(/^[\w.$]+(?:Exception|Error): /, ''));
  const wanted = text.endsWith('…') ? message.slice(0, MIN_QUOTE_LENGTH) : message;
  return outcome === 'error' && error !== '' && withoutNumbers(text).includes(wanted);
}

/** The first line, cut if necessary, and as many of the next as fit. */
function firstThatFit(ranked: readonly CallLine[], height: number): string[] {
  const lines = ranked.map(({ text, end }, at) =>
    clip(text, at === 0 ? Math.min(height, MAX_CALL_HEIGHT) : MAX_CALL_HEIGHT, end),
  );
  return lines.filter((_, at) => at === 0 || fits(lines.slice(0, at + 1), height));
}
