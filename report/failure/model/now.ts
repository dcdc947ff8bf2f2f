/**
 * Builds the `now` section of a failure report: published conditions, broken daemons, and what they wait for.
 *
 * A condition is a daemon's own account of what holds it up, such as `is catching up: 40 of 52 entries`. It is about
 * the daemon itself unless it has a `subject`, such as a region.
 */

import { concat, joinTexts, messageAt, msg } from '../../../core/base/errors/message.ts';
import { compact, groupBy, unique, uniqueBy } from '../../../core/base/util/lists.ts';
import type { FailingCall, RoleAwait } from '../../../core/result/call-log.ts';
import type {
  BrokenDaemon,
  Failure,
  OutlastingTimeout,
  PendingTimeout,
} from '../../../core/result/failure.ts';
import type { HostCondition } from '../../../core/result/failure-facts.ts';
import type { MemberResult } from '../../../core/result/result.ts';
import { brokenDaemons, hasExplanation } from '../../diagnosis/failure-queries.ts';
import { isDown } from '../../diagnosis/now/broken-daemons.ts';
import { formatTimestamp } from '../../text/units.ts';
import { formatPlace } from '../calls.ts';
import { markedPlace } from '../interrupted-steps.ts';
import { daemonFacts } from './daemons.ts';
import { asDetail, type ReportFact } from './fact.ts';
import { memberFacts } from './members.ts';
import { addressFact, driftFacts } from './mismatches.ts';
import {
  duration,
  eachRoleOn,
  eventFact,
  joinNotes,
  limitNote,
  quotes,
  roleOn,
} from './wording.ts';

/** Beside this many things that are stuck, one that still works is no news. */
const MANY_CONDITIONS = 3;

export function nowFacts(failure: Failure, members: readonly MemberResult[]): ReportFact[] {
  const { conditions = [], addressMismatches = [], drift = [], awaits = [] } = failure;
  const { daemons, stateAtMs, calls = [], failedCommands = [] } = failure;
  const broken = brokenDaemons(failure);
  const daemonsToShow = broken.filter((daemon) => addsInformation(daemon, conditions, members));

  const problems = [
    ...daemonFacts(daemonsToShow, markedPlace(failure).at.file),
    ...conditionFacts(conditions, broken.filter(isDown), restartedHosts(failure)),
  ];
  const factsAtEnd = compact([
    ...addressMismatches.map(addressFact),
    // A daemon that has failed may be why the others were never started.
    ...(broken.some(({ error }) => error)
      ? [...problems, unstartedFact(failure)]
      : [unstartedFact(failure), ...problems]),
    ...driftFacts(drift),
    ...pendingFacts(failure).map((fact) => (hasExplanation(failure) ? asDetail(fact) : fact)),
  ]);

  return compact([
    ...factsAtEnd.map((fact) => ({ ...fact, atMs: stateAtMs })),
    failedCommands.length + awaits.length === 0 && recoveryFact(failure),
    survivorsFact(failure),
    ...(failedCommands.length === 0 ? (daemons?.outlastingTimeouts ?? []) : []).map(briefFaultFact),
    ...awaits.map((wait) => awaitFact(wait, calls[0])),
    ...memberFacts(members),
    stateFact(failure),
  ]);
}

/** A daemon's bare state, such as `looking`, adds nothing if a condition or a real process (a member) describes it. */
function addsInformation(
  daemon: BrokenDaemon,
  conditions: readonly HostCondition[],
  members: readonly MemberResult[],
): boolean {
  const { error, hasDefect, ending } = daemon;
  const hasUnquotedError =
    error &&
    !conditions.some(({ host, message }) => host === daemon.host && quotes(message, error));
  if (hasUnquotedError || hasDefect || ending?.sender) return true;

  const described = [...conditions.filter(blocksDaemon), ...members];
  return !described.some(({ host, role }) => host === daemon.host && role === daemon.role);
}

/** Whether the condition says why the daemon itself does not work. */
export function blocksDaemon({ subject, isDegraded }: HostCondition): boolean {
  return !subject && !isDegraded;
}

/** The hosts on which a step has ended a daemon before this time that works again now. */
export function restartedHosts(failure: Failure, beforeMs = Infinity): string[] {
  const { conditions = [], timeline = [] } = failure;
  const troubled = [...brokenDaemons(failure), ...conditions.filter(blocksDaemon)];
  return timeline
    .flatMap(({ effects = [] }) => effects)
    .filter(({ kind, timeMs }) => kind === 'killed' && timeMs < beforeMs)
    .filter(
      (kill) => !troubled.some(({ host, role }) => host === kill.host && role === kill.process),
    )
    .map(({ host }) => host);
}

/** Merges equal conditions from several hosts into one fact. */
function conditionFacts(
  conditions: readonly HostCondition[],
  down: readonly BrokenDaemon[],
  restarted: readonly string[],
): ReportFact[] {
  const degradedLast = conditions.toSorted(
    (a, b) => Number(a.isDegraded ?? 0) - Number(b.isDegraded ?? 0),
  );
  const groups = groupBy(
    degradedLast,
    ({ role, subject, message }) => `${subject ?? role} ${message}`,
  );

  // Each code comes once before any comes again, so that many stuck regions cannot hide another condition.
  const firstPerCode = uniqueBy(groups, (alike) => alike[0]!.code);
  const stuckCount = groups.filter((alike) => !alike[0]!.isDegraded).length;
  // The conditions of the checked system come first.
  const isOfOtherSystem = (code: string) => pluginOf(code) !== pluginOf(conditions[0]!.code);
  const isMinor = ({ isDegraded = false, facts, code }: HostCondition) =>
    isDegraded &&
    (isOfOtherSystem(code) ||
      stuckCount >= (restarted.includes(String(facts?.host)) ? 1 : MANY_CONDITIONS));
  return unique([...firstPerCode, ...groups]).map((alike) => ({
    ...conditionFact(alike),
    isDetail: isConsequence(alike[0]!, down) || isMinor(alike[0]!),
  }));
}

function pluginOf(code: string): string {
  return code.split('/')[0]!;
}

/** Whether it only waits for a daemon that is down. Without a host, any daemon of the role matches. */
function isConsequence({ waitsFor }: HostCondition, down: readonly BrokenDaemon[]): boolean {
  return down.some(({ role, host }) => role === waitsFor?.role && host === (waitsFor.host ?? host));
}

function conditionFact(alike: readonly HostCondition[]): ReportFact {
  const condition = alike[0]!;
  const { role, key } = condition;
  const hosts = alike.map(({ host }) => host);
  const subject = messageAt(condition, 'subject') ?? eachRoleOn(role, hosts);

  // Name the reporting daemon only for a plugin's subject, which is a plain string. The built-in subjects, jobs and
  // regions, are translatable messages and belong to the whole cluster.
  const isPluginSubject = condition.subject !== undefined && !condition.messages?.subject;
  const reporter = isPluginSubject && msg`[report-said-by] (reported by ${roleOn(role, hosts)})`;

  return {
    kind: 'condition',
    text: concat`${subject} ${messageAt(condition, 'message')}`,
    note: joinNotes(key && `(${key})`, reporter),
  };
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
  return { kind: 'await', isDetail: isInCall, text, place };
}

/** Omits a timeout whose property a condition already names. Beside any condition with a limit, the others are details. */
function pendingFacts({ pendingTimeouts = [], conditions = [] }: Failure): ReportFact[] {
  const namedKeys = conditions.map(({ key }) => key);
  const unnamed = pendingTimeouts.filter(({ key }) => !key || !namedKeys.includes(key));
  const facts = unnamed.map(pendingFact);
  return conditions.some(({ facts }) => facts?.limitMs !== undefined) ? facts.map(asDetail) : facts;
}

function pendingFact(
  { what, key, limitMs, isOfOtherSystem = false }: PendingTimeout,
  at: number,
): ReportFact {
  const text = msg`[report-pending] a timeout is pending: ${what}`;
  return {
    kind: 'timeout',
    isDetail: at > 0 || isOfOtherSystem,
    text,
    note: limitNote(key, limitMs),
  };
}

function unstartedFact({ daemons }: Failure): ReportFact | undefined {
  if (!daemons?.unstarted) return undefined;

  const roles = groupBy(daemons.unstartedDaemons ?? [], ({ role }) => role).map((alike) =>
    roleOn(
      alike[0]!.role,
      alike.map(({ host }) => host),
    ),
  );
  // A stored report may have only the number.
  const list = joinTexts(roles, '; ') || daemons.unstarted;
  return { kind: 'daemon', text: msg`[report-unstarted] never started: ${list}` };
}

/** A list of the daemons that are down suggests an outage, unless it says that the others have carried on. */
function survivorsFact(failure: Failure): ReportFact | undefined {
  const { conditions = [], pendingTimeouts = [], failedCommands = [], violations = [] } = failure;
  const { broken = [], healthy = 0, quorum } = failure.daemons ?? {};
  const hasOtherNews =
    conditions.length + pendingTimeouts.length + failedCommands.length + violations.length > 0;
  const areOnlyDown =
    broken.length > 0 && broken.every((daemon) => isDown(daemon) && !daemon.error);
  if (failure.kind !== 'expectation' || hasOtherNews || !areOnlyDown || healthy === 0)
    return undefined;

  const text = quorum
    ? msg`[report-majority-remains] ${quorum.working} of ${quorum.size} ${quorum.role} daemons remain, which is a majority, and no other daemon reports a problem`
    : msg`[report-survivors] the other ${healthy} of ${healthy + broken.length} daemons report no problem`;
  return { kind: 'event', text };
}

function briefFaultFact({ what, faultMs, key, limitMs }: OutlastingTimeout): ReportFact {
  const text = msg`[report-too-brief] the fault lasted ${duration(faultMs)}, too short for this timeout: ${what}`;
  return { kind: 'timeout', text, note: limitNote(key, limitMs) };
}

function recoveryFact({ daemons }: Failure): ReportFact | undefined {
  if (!daemons?.recovery) return undefined;

  if (daemons.recovery.length === 0)
    return {
      kind: 'daemon',
      text: msg`[report-undisturbed] no daemon is down, and none has changed its state`,
    };

  const effects = daemons.recovery.map((link) => eventFact(link));
  return {
    kind: 'event',
    text: msg`[report-recovered] no daemon is down; the last relevant changes were:`,
    effects,
  };
}

function stateFact({ state, messages }: Failure): ReportFact | undefined {
  if (state.length === 0) return undefined;
  const text = messageAt({ state: state.join('\n'), messages }, 'state');
  return { kind: 'state', isDetail: true, text };
}
