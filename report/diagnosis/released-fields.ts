/**
 * Converts between the sections of a diagnosis and `Failure`, the flat format that results store and users read.
 *
 * That format is released, so its names, the order of its keys, and which empty lists it omits must all stay. Only
 * this file maps them. To add a fact to the report, add it to its section, and to both functions.
 *
 * A result never holds the sections themselves. Secrets are thus masked in one copy only, and a fresh failure is shown
 * by the same path as one from a shard, a saved page or an earlier release.
 */

import { messageAt, render } from '../../core/base/errors/message.ts';
import type { Failure } from '../../core/result/failure.ts';
import type { CheckSection, FailureSections, TimelineSection } from './sections.ts';

export function toReleasedFailure(sections: FailureSections): Failure {
  const { check, waited, now, calls, errors, timeline, cause, next, addresses } = sections;

  const rendered = render({
    ...leadingFields(check),
    ...unlessEmpty('timeouts', cause.timeoutKeys),
    evidence: check.evidence,
    ...unlessEmpty('checkEvents', check.valueMentions ?? check.events),
    ...unlessEmpty('lossEvents', check.valueMentions ? check.events : []),
    ...unlessEmpty('said', errors.operations),
    ...unlessEmpty('outages', waited.outages),
    ...unlessEmpty('waits', waited.commandWaits),
    ...unlessEmpty('pendingTimeouts', now.pendingTimeouts),
    ...unlessEmpty('daemonErrors', errors.logged),
    ...ifDefined('history', check.history),
    causes: cause.chain,
    ...unlessEmpty('faults', cause.otherFaults),
    ...unlessEmpty('suspects', cause.suspectedEdits),
    ...unlessEmpty('actions', timeline.ineffectiveActions),
    ...unlessEmpty('ownEvents', timeline.userEvents),
    ...unlessEmpty('conditions', now.conditions),
    ...unlessEmpty('addressMismatches', now.addressMismatches),
    ...unlessEmpty('drift', now.drift),
    ...unlessEmpty('timeline', timeline.steps),
    ...ifDefined('omittedStepCount', timeline.omittedStepCount || undefined),
    ...unlessEmpty('leaderChanges', timeline.leaderChanges),
    ...ifDefined('stateAtMs', now.atMs),
    ...ifDefined('daemons', now.daemons),
    lastEvents: timeline.recentEvents,
    log: errors.log,
    ...ifDefined('childLog', errors.childLog),
    state: now.state.text,
    exit: check.exit,
    cure: next.fix,
    detail: errors.detail,
    ...ifDefined('messages', check.messages),
  });

  return {
    ...rendered,
    // The state is one text under `messages`, but a list of lines here.
    state: now.state.lines,
    ...ifDefined('warning', next.warning),
    ...ifDefined('lastChange', check.znodeChange),
    ...unlessEmpty('failedCommands', sections.failedCommands),
    ...unlessEmpty('ownSettings', timeline.ownSettings),
    ...unlessEmpty('calls', calls),
    ...unlessEmpty('awaits', now.awaits),
    ...unlessEmpty('addresses', addresses),
    ...ifDefined('later', next.longerRun),
  };
}

/** Reads a failure of this or any earlier release. */
export function sectionsOf(failure: Failure): FailureSections {
  const { messages, state } = failure;

  return {
    check: {
      ...leadingFields(failure),
      ...ifDefined('history', failure.history),
      ...ifDefined('messages', messages),
      exit: failure.exit,
      during: failure.during ?? [],
      violations: failure.violations ?? [],
      otherFailures: failure.otherFailures ?? [],
      evidence: failure.evidence ?? [],
      events: failure.lossEvents ?? failure.checkEvents ?? [],
      ...(failure.lossEvents && { valueMentions: failure.checkEvents ?? [] }),
      znodeChange: failure.lastChange,
    },
    failedCommands: failure.failedCommands ?? [],
    waited: { outages: failure.outages ?? [], commandWaits: failure.waits ?? [] },
    now: {
      atMs: failure.stateAtMs,
      conditions: failure.conditions ?? [],
      addressMismatches: failure.addressMismatches ?? [],
      drift: failure.drift ?? [],
      daemons: failure.daemons,
      pendingTimeouts: failure.pendingTimeouts ?? [],
      awaits: failure.awaits ?? [],
      state: { lines: state, text: messageAt({ state: state.join('\n'), messages }, 'state') },
    },
    calls: failure.calls ?? [],
    errors: {
      operations: failure.said ?? [],
      logged: failure.daemonErrors ?? [],
      log: failure.log,
      childLog: failure.childLog,
      detail: failure.detail,
    },
    timeline: timelineOf(failure),
    cause: {
      chain: failure.causes,
      timeoutKeys: failure.timeouts ?? [],
      otherFaults: failure.faults ?? [],
      suspectedEdits: failure.suspects ?? [],
    },
    next: { warning: failure.warning, fix: messageAt(failure, 'cure'), longerRun: failure.later },
    addresses: failure.addresses ?? [],
  };
}

function timelineOf(failure: Failure): TimelineSection {
  return {
    ownSettings: failure.ownSettings ?? [],
    steps: failure.timeline ?? [],
    omittedStepCount: failure.omittedStepCount ?? 0,
    leaderChanges: failure.leaderChanges ?? [],
    ineffectiveActions: failure.actions ?? [],
    userEvents: failure.ownEvents ?? [],
    recentEvents: failure.lastEvents,
  };
}

/** The fields with which a stored failure begins. They have the same names in the check's section. */
function leadingFields(check: CheckSection | Failure) {
  return {
    kind: check.kind,
    by: check.by,
    message: check.message,
    at: check.at,
    remark: check.remark,
    step: check.step,
    ...unlessEmpty('during', check.during),
    expected: check.expected,
    actual: check.actual,
    ...ifDefined('matched', check.matched),
    ...ifDefined('nearest', check.nearest),
    comparable: check.comparable,
    attempts: check.attempts,
    looks: check.looks,
    atMs: check.atMs,
    ...(check.hadHeld && { hadHeld: true }),
    ...(check.isFinal && { isFinal: true }),
    ...unlessEmpty('otherFailures', check.otherFailures),
    ...unlessEmpty('violations', check.violations),
  };
}

function ifDefined<Key extends keyof Failure, Value>(key: Key, value: Value | undefined) {
  const field: Partial<Record<Key, Value>> = {};
  if (value !== undefined) field[key] = value;
  return field;
}

function unlessEmpty<Key extends keyof Failure, Item>(key: Key, items: readonly Item[] = []) {
  return ifDefined(key, items.length > 0 ? items : undefined);
}
