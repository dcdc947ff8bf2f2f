/**
 * Adds to a failure what the call log says about it: calls, awaits, and the lines of the user's events.
 *
 * subjects.ts finds the processes that the check is about, streaks.ts groups the calls that went wrong, and rank.ts
 * picks the calls to show.
 */

import { isDaemonRole } from '../../../core/plugin/loading/registry.ts';
import type { CallLog } from '../../../core/result/call-log.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import type { FailureDraft } from '../../../core/timeline/outcome.ts';
import type { TimelineRunner } from '../../../core/timeline/timeline-runner.ts';
import { type HostInspector, readCallLog } from '../../../core/trace/calls/read-log.ts';
import { isDown } from '../broken-daemons.ts';
import { isOfWorkload } from '../diagnose.ts';
import { isFault } from '../disturbances.ts';
import type { Explainer } from '../explainer.ts';
import type { FailedCommand, SymptomSources } from '../symptoms.ts';
import { findAwaits } from './awaits.ts';
import { type RankSources, rankCalls } from './rank.ts';
import { MIN_LONG_WAIT_MS } from './streaks.ts';
import { findSubjects } from './subjects.ts';
import { lastChangeOf } from './znode-change.ts';

interface CallSources {
  readonly draft: FailureDraft;
  readonly runner: TimelineRunner;
  readonly explainer: Explainer;
  readonly hosts: SymptomSources;
  readonly inspect: HostInspector;
  readonly evidence: readonly TraceRecord[];
  /** The events in the chain of causes. */
  readonly chain: readonly TraceRecord[];
  readonly command: FailedCommand | undefined;
}

/** Kinds of failure that come from the scenario itself, so that no call explains them. */
const UNRELATED_KINDS = ['fault', 'sometimes'];
/** Kinds of failure in which something forbidden happened. In the others, something expected did not happen. */
const VIOLATION_KINDS = ['invariant', 'never', 'always'];
/** These steps cannot harm a cluster. */
const PASSIVE_VERBS = ['wait', 'expect', 'let', 'steps', 'parallel'];
const MAX_AWAIT_AGE_US = 10_000;

export async function withCalls(failure: Failure, sources: CallSources): Promise<Failure> {
  const { draft, runner, explainer, hosts, inspect, chain, command } = sources;
  const { history } = explainer;
  const about = history.origins.find(draft.about);
  const evidence = [...sources.evidence, ...(about && !command ? [about] : [])];
  // The end is exclusive, so add 1 µs to include what happened at the very moment of the failure.
  const endUs = lastRelevantUs(draft, evidence, hosts.end) + 1;
  const log = await readCallLog(inspect, runner.scenario.cluster.hosts, endUs, {
    withRpcArguments: true,
  });
  const located = withEventLines(failure, log, explainer);
  if (draft.exit !== 1 || UNRELATED_KINDS.includes(draft.kind)) return located;

  const stepMs = runner.steps.findLast(({ path }) => path === draft.step)?.startMs ?? 0;
  const hasWrongOutput = draft.comparable === true && command !== undefined && !command.error;
  const change =
    draft.znode === undefined ? undefined : lastChangeOf(draft.znode, log.calls, history, endUs);
  const subjects = findSubjects(
    {
      history,
      evidence,
      chain,
      erring: failure.causes
        .filter(({ messages }) => messages?.sentence?.code === 'fails-with')
        .map(({ host, process }) => ({ host, role: process })),
      broken: failure.daemons?.broken ?? [],
      owner: change?.owner,
      command: command && { programs: command.programs, sinceMs: stepMs },
      unnoticed: unnoticedExits(runner, explainer),
      isTimeout: !VIOLATION_KINDS.includes(draft.kind) && !draft.history && !hasWrongOutput,
      failedUs: hosts.end,
    },
    log.calls,
  );
  // The hosts know only where roles wait now, so the run must not have gone on after the failure.
  const isCurrent = runner.timeline.now < endUs + MAX_AWAIT_AGE_US;
  const all = isCurrent ? await findAwaits(subjects, inspect, hosts) : [];
  const waiting = all.filter(({ sinceMs }) => sinceMs <= endUs / 1_000 - MIN_LONG_WAIT_MS);
  const calls = rankCalls(log.calls, { ...factsOfRun(failure, sources, endUs), subjects, waiting });
  // A short `await` may be just a pause in a retry loop, so show it only if there is no call to show.
  const awaits = calls.length > 0 ? waiting : all;
  return {
    ...located,
    ...(change && { lastChange: change.link }),
    ...(calls.length > 0 && { calls }),
    ...(awaits.length > 0 && { awaits }),
  };
}

/**
 * Finds the commands that exited with an error which no step shows, as in a pipe or in the background. Exits during a
 * step with a failed or retried command are excluded.
 */
function unnoticedExits(
  { steps, startedAt, registry }: TimelineRunner,
  { history }: Explainer,
): TraceRecord[] {
  const failed = steps.filter(({ commands }) =>
    commands.some(({ exit, attempts }) => exit || attempts),
  );

  return history.sources.trace.filter(({ kind, data, time }) => {
    if (kind !== EVENT_KIND.exited || time < startedAt || data.code === 0 || data.signal)
      return false;
    if (registry.roles.has(String(data.program)) || registry.workloads.has(String(data.program)))
      return false;
    return !failed.some(({ startMs, endMs }) => startMs <= time / 1_000 && time / 1_000 <= endMs);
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
  { daemons }: Failure,
  { runner, explainer, draft }: CallSources,
  endUs: number,
): Omit<RankSources, 'subjects' | 'waiting'> {
  const { trace, cluster } = explainer.history.sources;
  const firstFault = trace.find(isFault);
  const firstAction = runner.steps.find(
    ({ verb, setup, path }) => !setup && (path === draft.step || !PASSIVE_VERBS.includes(verb)),
  );
  // A step that is still running has no result yet.
  const actionMs = firstAction?.startMs ?? runner.steps.at(-1)?.endMs ?? 0;
  const hits = trace
    .filter(({ kind }) => kind === EVENT_KIND.fired)
    .map(({ lane, pid, time }) => ({
      host: cluster.hosts[lane - 1]?.name ?? '',
      pid,
      timeMs: time / 1_000,
    }));

  return {
    down: daemons?.broken.filter(isDown) ?? [],
    hits,
    hasFaults: firstFault !== undefined,
    startedMs: runner.startedAt / 1_000,
    healthyUntilMs: firstFault ? firstFault.time / 1_000 : actionMs,
    endMs: endUs / 1_000,
    isDaemon: (role) => isDaemonRole(runner.registry, role),
  };
}

/**
 * Adds to each link the source line that emitted its event. A link has no reference to its event, so the two are
 * matched by host, time and sentence.
 */
function withEventLines(failure: Failure, { events }: CallLog, explainer: Explainer): Failure {
  const { origins, sources } = explainer.history;

  const locate = <Link extends CauseLink>(link: Link): Link => {
    if (link.place) return link;

    const lane = sources.cluster.hosts.find(({ name }) => name === link.host)?.index ?? 0;
    const event = events.find(({ host, timeMs, sequence }) => {
      const record =
        host === link.host && timeMs === link.timeMs && origins.find({ lane, sequence });
      return record && link.sentence.startsWith(explainer.linkTo(record).sentence);
    });
    return event ? { ...link, place: event.place } : link;
  };

  const { causes, evidence, ownEvents, lastEvents } = failure;
  return {
    ...failure,
    causes: causes.map(locate),
    lastEvents: lastEvents.map(locate),
    ...(failure.timeline && {
      timeline: failure.timeline.map((step) => ({ ...step, effects: step.effects.map(locate) })),
    }),
    ...(evidence && { evidence: evidence.map(locate) }),
    ...(ownEvents && { ownEvents: ownEvents.map(locate) }),
  };
}
