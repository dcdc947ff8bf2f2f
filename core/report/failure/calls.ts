/** Formats calls and awaits: `Boss on b1 → Worker on w1: assign s1: wrong session`. */

import { concat, english, msg, type Text } from '../../base/errors/message.ts';
import { compact } from '../../base/util/lists.ts';
import type { CallParty, FailingCall, LoggedCall, RoleAwait } from '../../scenario/call-log.ts';
import type { SourceLine } from '../../simulator/host/system.ts';
import { formatHosts } from '../summary/roles.ts';
import { sanitizeLine } from '../text/clean.ts';
import type { Style } from '../text/style.ts';
import { formatTimestamp, humanDuration } from '../text/units.ts';

const MAX_HOSTS = 3;

/** A line in two parts. A short screen may cut the text, but not the end. */
export interface CallLine {
  readonly text: string;
  readonly end: string;
}

export function formatFailingCall(
  call: FailingCall,
  style: Style,
  maxPathLength = Infinity,
): CallLine {
  const { from, to, fromHosts, toHosts, count, firstMs, startMs, waitedMs, place } = call;
  const parties = `${formatParty(from, fromHosts)} → ${formatParty(to, toHosts)}`;
  const result = waitedMs === undefined ? english(formatOutcome(call)) : formatWait(call, waitedMs);
  const isRepeated = count > Math.max(fromHosts?.length ?? 1, toHosts?.length ?? 1);
  const when = isRepeated ? `${count} times since ${seconds(firstMs)}` : `at ${seconds(startMs)}`;
  const separator = waitedMs === undefined && call.outcome === 'refused' ? ' ' : ': ';
  return {
    text: sanitizeLine(`${parties}: ${formatRequest(call, maxPathLength)}${separator}${result}`),
    end: ` ${style.dim(`(${when})`)}${place ? `   ${style.dim(formatPlace(place))}` : ''}`,
  };
}

export function formatAwait(
  { role, host, sinceMs, place, callers = [] }: RoleAwait,
  style: Style,
): CallLine {
  const from = callers.map(
    (caller) =>
      `, from ${caller.file === place.file ? `line ${caller.line}` : formatPlace(caller)}`,
  );
  return {
    text: `${role} on ${host} at ${formatPlace(place)}${from.join('')}`,
    end: ` ${style.dim(`(since ${seconds(sinceMs)})`)}`,
  };
}

export function formatParty(
  { host, role, port }: CallParty,
  hosts = [host] as readonly string[],
): string {
  const where = formatHosts(hosts, MAX_HOSTS);
  if (role !== undefined) return `${role} on ${where}`;
  return hosts.length > 1 ? `port ${port} on ${where}` : compact([where, port]).join(':') || '?';
}

/** The last path of a `multi` is usually its write. A path that the error repeats is left out. */
export function formatRequest(
  { method, paths, error = '' }: LoggedCall,
  maxPathLength = Infinity,
): string {
  const shown = paths.filter((path) => !path.startsWith('/') || !error.includes(path)).join(' ');
  const isLong = shown.length > maxPathLength;
  return compact([method, isLong ? `…${shown.slice(1 - maxPathLength)}` : shown]).join(' ');
}

export function formatOutcome({ outcome, error, sentMs, hasCallerEnded }: LoggedCall): Text {
  const why = error === undefined ? '' : `, ${error}`;
  switch (outcome) {
    case 'answered':
      return msg`[call-answered] answered`;
    case 'error':
      return error ?? msg`[call-error] error`;
    case 'refused':
      return concat`${msg`[call-not-sent] could not connect`}${error === undefined ? '' : `: ${error}`}`;
    case 'lost':
      return hasCallerEnded
        ? msg`[call-caller-ended] the caller exited first`
        : concat`${msg`[call-lost] lost`}${why}`;
    case 'timed-out':
      return sentMs === undefined
        ? msg`[call-connect-timed-out] timed out while connecting`
        : concat`${msg`[call-timed-out] timed out`}${why}`;
    case 'pending':
      return msg`[call-pending] no answer yet`;
  }
}

function formatWait({ outcome, sentMs }: LoggedCall, waitedMs: number): string {
  const duration = humanDuration(waitedMs);
  if (outcome === 'answered') return `answered only after ${duration}`;
  return `${sentMs === undefined ? 'no connection' : 'no answer'} for ${duration}`;
}

export function formatPlace({ file, line }: SourceLine): string {
  return `${file}:${line}`;
}

function seconds(ms: number): string {
  return `${formatTimestamp(ms)} s`;
}
