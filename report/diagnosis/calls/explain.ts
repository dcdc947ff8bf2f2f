/**
 * Adds to a failure what the call log says about it: calls, awaits, and the lines of the user's events.
 *
 * subjects.ts finds the processes that the check is about, streaks.ts groups the calls that went wrong, and rank.ts
 * picks the calls to show.
 */

import { isDaemonRole } from '../../../core/plugin/loading/registry.ts';
import type { CallLog, LoggedCall } from '../../../core/result/call-log.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { hostOfLane } from '../../../core/simulator/kernel/host-lanes.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import type { FailureDraft } from '../../../core/timeline/failure-draft.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import { readCallLog } from '../../../core/trace/calls/read-log.ts';
import { isOfWorkload } from '../causes/diagnose.ts';
import type { FailureContext } from '../context.ts';
import { isFault } from '../events/disturbances.ts';
import type { Explainer } from '../events/explainer.ts';
import { isAboutScenario, isFailedCheck } from '../failure-kinds.ts';
import { brokenDaemons, quotedError } from '../failure-queries.ts';
import { isDown } from '../now/broken-daemons.ts';
import { findAwaits } from './awaits.ts';
import { type RankSources, rankCalls } from './rank.ts';
import { MIN_LONG_WAIT_MS } from './streaks.ts';
import { findSubjects, type SubjectSources } from './subjects.ts';
import { lastChangeOf } from './znode-change.ts';

/** The calls up to the failure, and the events against which they are judged. */
interface CallEvidence {
  readonly calls: readonly LoggedCall[];
  /** The events that made the check fail. */
  readonly events: readonly TraceRecord[];
  /** The events in the chain of causes. */
  readonly chain: readonly TraceRecord[];
  /** The end of the log, exclusive. */
  readonly endUs: number;
}

/** Kinds of failure in which something forbidden happened. In the others, something expected did not happen. */
const VIOLATION_KINDS = ['invariant', 'never', 'always'];
/** These steps cannot harm a cluster. */
const PASSIVE_VERBS = ['wait', 'expect', 'let', 'steps', 'parallel'];
const MAX_AWAIT_AGE_US = 10_000;

/** @param chain the events in the chain of causes */
export async function withCalls(
  failure: Failure,
  context: FailureContext,
  chain: readonly TraceRecord[],
): Promise<Failure> {
  const { draft, timelineRun, explainer, hostRecords, coordinator } = context;
  const events = failingEvents(context);
  // The end is exclusive, so add 1 µs to include what happened at the very moment of the failure.
  const endUs = lastRelevantUs(draft, events, hostRecords.end) + 1;
  const log = await readCallLog(
    coordinator.inspectHost,
    timelineRun.scenario.cluster.hosts,
    endUs,
    {
      withRpcArguments: true,
    },
  );

  const located = withEventLines(failure, log, explainer);
  if (!isFailedCheck(draft) || isAboutScenario(draft)) return located;

  return withFailingCalls(located, context, { calls: log.calls, events, chain, endUs });
}

/** The check's evidence, and the event that the failure is about, unless that is merely the end of a command. */
function failingEvents({
  draft,
  explainer,
  evidence,
  command,
}: FailureContext): readonly TraceRecord[] {
  const about = explainer.traceIndex.origins.find(draft.about);
  return about && !command ? [...evidence, about] : evidence;
}

async function withFailingCalls(
  failure: Failure,
  context: FailureContext,
  evidence: CallEvidence,
): Promise<Failure> {
  const { draft, timelineRun, hostRecords, coordinator } = context;
  const { calls, endUs } = evidence;

  const znodeChange =
    draft.znode === undefined
      ? undefined
      : lastChangeOf(draft.znode, calls, hostRecords.traceIndex, endUs);
  const sources = subjectSources(failure, context, evidence);
  const subjects = findSubjects({ ...sources, owner: znodeChange?.owner }, calls);

  // The hosts know only where roles wait now, so the run must not have gone on after the failure.
  const isCurrent = timelineRun.timeline.now < endUs + MAX_AWAIT_AGE_US;
  const awaits = isCurrent ? await findAwaits(subjects, coordinator.inspectHost, hostRecords) : [];
  const longAwaits = awaits.filter(({ sinceMs }) => sinceMs <= endUs / 1_000 - MIN_LONG_WAIT_MS);
  const failingCalls = rankCalls(calls, {
    ...factsOfRun(failure, context, endUs),
    subjects,
    waiting: longAwaits,
  });

  return {
    ...failure,
    lastChange: znodeChange?.link,
    // A short `await` may be just a pause in a retry loop, so show it only if there is no call to show.
    awaits: failingCalls.length > 0 ? longAwaits : awaits,
    calls: failingCalls,
  };
}

function subjectSources(
  failure: Failure,
  { draft, timelineRun, explainer, hostRecords, command }: FailureContext,
  { events, chain }: CallEvidence,
): Omit<SubjectSources, 'owner'> {
  const stepStartMs = timelineRun.steps.findLast(({ path }) => path === draft.step)?.startMs ?? 0;
  const hasWrongOutput = draft.comparable === true && command !== undefined && !command.error;
  const errorsInChain = failure.causes.filter((link) => quotedError(link) !== undefined);

  return {
    traceIndex: explainer.traceIndex,
    evidence: events,
    chain,
    erring: errorsInChain.map(({ host, process }) => ({ host, role: process })),
    broken: brokenDaemons(failure),
    command: command && { programs: command.programs, sinceMs: stepStartMs },
    unnoticed: unnoticedExits(timelineRun, explainer),
    isTimeout: !VIOLATION_KINDS.includes(draft.kind) && !draft.history && !hasWrongOutput,
    failedUs: hostRecords.end,
  };
}

/**
 * Finds the commands that exited with an error which no step shows, as in a pipe or in the background. Exits during a
 * step with a failed or retried command are excluded.
 */
function unnoticedExits(
  { steps, startedAt, registry }: TimelineRun,
  { traceIndex }: Explainer,
): TraceRecord[] {
  const stepsWithErrors = steps.filter(({ commands }) =>
    commands.some(({ exit, attempts }) => exit || attempts),
  );

  return traceIndex.sources.trace.filter(({ kind, data, time }) => {
    if (kind !== EVENT_KIND.exited || time < startedAt || data.code === 0 || data.signal)
      return false;
    if (registry.roles.has(data.program) || registry.workloads.has(data.program)) return false;
    return !stepsWithErrors.some(
      ({ startMs, endMs }) => startMs <= time / 1_000 && time / 1_000 <= endMs,
    );
  });
}

/** A history is checked after the run, so later calls cannot explain its wrong operation. */
function lastRelevantUs(
  draft: FailureDraft,
  evidence: readonly TraceRecord[],
  failedUs: number,
): number {
  const isOfOperation = draft.history !== undefined && evidence.some(isOfWorkload);
  return isOfOperation ? Math.max(...evidence.map(({ time }) => time)) : failedUs;
}

function factsOfRun(
  failure: Failure,
  { timelineRun, explainer, draft }: FailureContext,
  endUs: number,
): Omit<RankSources, 'subjects' | 'waiting'> {
  const { trace, cluster } = explainer.traceIndex.sources;
  const firstFault = trace.find(isFault);
  const firstAction = timelineRun.steps.find(
    ({ verb, setup, path }) => !setup && (path === draft.step || !PASSIVE_VERBS.includes(verb)),
  );
  // A step that is still running has no result yet.
  const actionMs = firstAction?.startMs ?? timelineRun.steps.at(-1)?.endMs ?? 0;
  const hits = trace
    .filter(({ kind }) => kind === EVENT_KIND.fired)
    .map(({ lane, pid, time }) => ({
      host: hostOfLane(cluster.hosts, lane)?.name ?? '',
      pid,
      timeMs: time / 1_000,
    }));

  return {
    down: brokenDaemons(failure).filter(isDown),
    hits,
    hasFaults: firstFault !== undefined,
    startedMs: timelineRun.startedAt / 1_000,
    healthyUntilMs: firstFault ? firstFault.time / 1_000 : actionMs,
    endMs: endUs / 1_000,
    isDaemon: (role) => isDaemonRole(timelineRun.registry, role),
  };
}

/** Adds to each event the line of the user's code that emitted it. */
function withEventLines(failure: Failure, log: CallLog, explainer: Explainer): Failure {
  const locate = <Link extends CauseLink>(link: Link) => withEventLine(link, log, explainer);

  return {
    ...failure,
    evidence: failure.evidence?.map(locate),
    checkEvents: failure.checkEvents?.map(locate),
    lossEvents: failure.lossEvents?.map(locate),
    timeline: failure.timeline?.map((step) => ({ ...step, effects: step.effects.map(locate) })),
    ownEvents: failure.ownEvents?.map(locate),
    lastEvents: failure.lastEvents.map(locate),
    causes: failure.causes.map(locate),
  };
}

/** A link has no reference to its event, so the two are matched by host, time and sentence. */
function withEventLine<Link extends CauseLink>(
  link: Link,
  { events }: CallLog,
  explainer: Explainer,
): Link {
  if (link.place) return link;

  const { origins, sources } = explainer.traceIndex;
  const lane = sources.cluster.hosts.find(({ name }) => name === link.host)?.index ?? 0;
  const event = events.find(({ host, timeMs, sequence }) => {
    if (host !== link.host || timeMs !== link.timeMs) return false;
    const record = origins.find({ lane, sequence });
    return record && link.sentence.startsWith(explainer.linkTo(record).sentence);
  });

  return event ? { ...link, place: event.place } : link;
}
