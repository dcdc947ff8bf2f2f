/** Formats the parts of a call: `Boss on b1 → Worker on w1: assign s1: wrong session`. */

import { concat, msg, type Text } from '../../core/base/errors/message.ts';
import { compact } from '../../core/base/util/lists.ts';
import type { CallParty, CallWithValues, LoggedCall } from '../../core/result/call-log.ts';
import type { SourceLine } from '../../core/simulator/host/system.ts';
import { formatHosts } from '../summary/roles.ts';

const MAX_HOSTS = 3;

export function formatParty(
  { host, role, port }: CallParty,
  hosts = [host] as readonly string[],
): string {
  const where = formatHosts(hosts, MAX_HOSTS);
  if (role !== undefined) return `${role} on ${where}`;
  return hosts.length > 1 ? `port ${port} on ${where}` : compact([where, port]).join(':') || '?';
}

/**
 * Formats the method, paths and arguments, omitting a path that the error repeats. Long paths are cut at the front,
 * because the last path of a `multi` is usually its write.
 */
export function formatRequest(
  { method, paths, error = '', args = [] }: CallWithValues,
  maxPathLength = Infinity,
): string {
  const shown = paths.filter((path) => !path.startsWith('/') || !error.includes(path)).join(' ');
  const isLong = shown.length > maxPathLength;
  const pathText = isLong ? `…${shown.slice(1 - maxPathLength)}` : shown;
  const values = args.map(({ name, text }) => (name === '' ? text : `${name}=${text}`));
  return compact([method, pathText, ...values]).join(' ');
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

export function formatPlace({ file, line }: SourceLine): string {
  return `${file}:${line}`;
}
