/**
 * Builds the `now` section of a failure report: published conditions, broken daemons, and what they wait for.
 *
 * A condition is a daemon's own account of what holds it up, such as `is catching up: 40 of 52 entries`. It is about
 * the daemon itself unless it has a `subject`, such as a region.
 */

import { concat, messageAt, msg } from '../../../core/base/errors/message.ts';
import { compact, groupBy } from '../../../core/base/util/lists.ts';
import type { FailingCall, RoleAwait } from '../../../core/result/call-log.ts';
import type { BrokenDaemon, Failure, PendingTimeout } from '../../../core/result/failure.ts';
import type { HostCondition } from '../../../core/result/failure-facts.ts';
import type { MemberResult } from '../../../core/result/result.ts';
import { isDown } from '../../diagnosis/broken-daemons.ts';
import { formatTimestamp } from '../../text/units.ts';
import { formatPlace } from '../calls.ts';
import { markedPlace } from '../interrupted-steps.ts';
import { daemonFacts } from './daemons.ts';
import { byPriority, type Priority, type ReportFact } from './fact.ts';
import { memberFacts } from './members.ts';
import { eachRoleOn, joinNotes, limitNote, quotes, roleOn } from './wording.ts';

export function nowFacts(failure: Failure, members: readonly MemberResult[]): ReportFact[] {
  const { conditions = [], awaits = [], pendingTimeouts = [], daemons, stateAtMs } = failure;
  // The daemons whose state is already described, by a blocking condition or as a real process (a member).
  const speakers = [...conditions.filter((one) => !one.subject && !one.isDegraded), ...members];

  // Omit a daemon's bare state, such as `looking`, if another fact already describes that daemon.
  const isNews = ({ host, role, error, hasDefect, ending }: BrokenDaemon) =>
    (error && !conditions.some((one) => one.host === host && quotes(one.message, error))) ||
    hasDefect ||
    ending?.sender ||
    !speakers.some((one) => one.host === host && one.role === role);

  const broken = daemonFacts(daemons?.broken.filter(isNews) ?? [], markedPlace(failure).at.file);
  const published = conditionFacts(conditions, daemons?.broken.filter(isDown) ?? []);
  // These facts describe the end of the run. They get a timestamp only if the run went on after the failure.
  const ofEnd = [
    ...[...broken, ...published].sort(byPriority),
    ...pendingTimeouts
      .filter(({ key }) => !key || !conditions.some((one) => one.key === key))
      .map(pendingFact),
    ...compact([unstartedFact(failure)]),
  ];

  return [
    ...ofEnd.map((fact) => ({ ...fact, atMs: stateAtMs })),
    ...awaits.map((wait) => awaitFact(wait, failure.calls?.[0])),
    ...memberFacts(members),
    ...compact([stateFact(failure)]),
  ];
}

/** Merges equal conditions from several hosts into one fact. The first condition with each code ranks higher. */
function conditionFacts(
  conditions: readonly HostCondition[],
  down: readonly BrokenDaemon[],
): ReportFact[] {
  const sorted = conditions.toSorted(
    (a, b) => Number(a.isDegraded ?? 0) - Number(b.isDegraded ?? 0),
  );

  const priorityOf = (condition: HostCondition): Priority => {
    const { waitsFor, isDegraded } = condition;
    // Waiting for a daemon that is down is a mere consequence. Without a host, any daemon of the role matches.
    if (down.some(({ role, host }) => role === waitsFor?.role && host === (waitsFor.host ?? host)))
      return 'low';
    if (sorted.find(({ code }) => code === condition.code) !== condition)
      return isDegraded ? 'low' : 'medium';
    return isDegraded ? 'medium' : 'high';
  };

  return groupBy(sorted, ({ role, subject, message }) => `${subject ?? role} ${message}`).map(
    (alike) => {
      const first = alike[0]!;
      const who =
        messageAt(first, 'subject') ??
        eachRoleOn(
          first.role,
          alike.map(({ host }) => host),
        );

      // Name the reporting daemon only for a plugin's subject, which is a plain string. The built-in subjects, jobs and
      // regions, are translatable messages and belong to the whole cluster.
      const isOfPlugin = first.subject !== undefined && !first.messages?.subject;
      const text = concat`${who} ${messageAt(first, 'message')}`;

      return {
        kind: 'condition',
        priority: priorityOf(first),
        text,
        note: joinNotes(
          first.key && `(${first.key})`,
          isOfPlugin &&
            msg`[report-said-by] (reported by ${roleOn(
              first.role,
              alike.map(({ host }) => host),
            )})`,
        ),
      };
    },
  );
}

function awaitFact(
  { role, host, sinceMs, place, callers = [] }: RoleAwait,
  call: FailingCall | undefined,
): ReportFact {
  const waits = msg`[report-awaits] ${roleOn(role, [host])} has been waiting since ${formatTimestamp(sinceMs)} s`;
  const from = callers.map(formatPlace).join(', ');
  const text = from ? msg`[report-called-from] ${waits}, called from ${from}` : waits;
  // If the first failing call is pending on the same line, this fact only repeats it.
  const isInCall =
    call?.outcome === 'pending' && call.place && formatPlace(call.place) === formatPlace(place);
  return { kind: 'await', priority: isInCall ? 'detail' : 'high', text, place };
}

function pendingFact({ what, key, limitMs }: PendingTimeout, at: number): ReportFact {
  const text = msg`[report-pending] a timeout is pending: ${what}`;
  return {
    kind: 'timeout',
    priority: at === 0 ? 'low' : 'detail',
    text,
    note: limitNote(key, limitMs),
  };
}

function unstartedFact({ daemons }: Failure): ReportFact | undefined {
  if (!daemons?.unstarted) return undefined;
  const text = msg`[report-unstarted] daemons that have not been started: ${daemons.unstarted}`;
  return { kind: 'daemon', priority: 'low', text };
}

function stateFact({ state, messages }: Failure): ReportFact | undefined {
  if (state.length === 0) return undefined;
  return {
    kind: 'state',
    priority: 'detail',
    text: messageAt({ state: state.join('\n'), messages }, 'state'),
  };
}
