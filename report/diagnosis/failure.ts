/**
 * Builds the report of a failure: its causes and the state of the affected processes.
 *
 * The input is a `FailureDraft`, which says what failed; causes.ts finds out why. Its `exit` is the exit status: 1 if
 * the scenario failed, and 3 for an internal error or a limit. Much of the evidence is gathered only for 1.
 */

import { english, joinTexts, render } from '../../core/base/errors/message.ts';
import { ADDRESS_IN_TEXT } from '../../core/base/util/host-names.ts';
import { unique } from '../../core/base/util/lists.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import type { Failure } from '../../core/result/failure.ts';
import type { CauseLink } from '../../core/result/failure-facts.ts';
import { LOST_WRITES } from '../../core/scenario/fails.ts';
import { placeInUsersFile } from '../../core/scenario/set-up-place.ts';
import { EVENT_KIND } from '../../core/simulator/host/kinds.ts';
import type { Coordinator, RunOutcome } from '../../core/simulator/kernel/coordinator.ts';
import type { TraceRecord } from '../../core/simulator/kernel/trace.ts';
import type { FailureDraft } from '../../core/timeline/outcome.ts';
import type { TimelineRunner } from '../../core/timeline/timeline-runner.ts';
import { WORKLOAD_KIND } from '../../core/timeline/workloads/operations.ts';
import type { TraceReader } from '../../core/trace/trace-reader.ts';
import { daemonHealth } from './broken-daemons.ts';
import { withCalls } from './calls/explain.ts';
import type { Diagnosis } from './cause-analyzer.ts';
import { findCauses, readHostRecords } from './causes.ts';
import { linkedFirst, readConditions } from './conditions.ts';
import { isOfWorkload, LIVELOCK_KINDS } from './diagnose.ts';
import { explainerOf } from './explainer-cache.ts';
import { pluginsBehindCheck } from './failed-programs.ts';
import { describeFinalState } from './final-state.ts';
import { fixFor } from './fixes.ts';
import { linkedWarning } from './linked-warning.ts';
import { firstLines, type LogSource, quoteLog } from './log-quote.ts';
import { errorsOfDaemons } from './logged-errors.ts';
import { describeLosses, lostDaemons } from './lost-daemons.ts';
import { ineffectiveActions } from './operator-actions.ts';
import { ownEvents } from './own-events.ts';
import { readRunningTimeouts, timeoutsBeforeTakeover } from './running-timeouts.ts';
import { stepRecords } from './step-records.ts';
import { failedCommand } from './symptoms.ts';
import { explainOutage, pendingTimeouts, waitsOfCommand } from './time-spent.ts';
import type { TraceIndex } from './trace-index.ts';

/** A run takes a moment to stop. If it went on for longer than this, the report says when the final state was read. */
const MAX_STATE_AGE_US = 100_000;
const MAX_OPERATION_ERRORS = 3;

export async function explainFailure(
  draft: FailureDraft,
  runner: TimelineRunner,
  outcome: RunOutcome,
  reader: TraceReader,
  coordinator: Coordinator,
  names: readonly string[],
): Promise<Failure> {
  const explainer = explainerOf(reader);
  const { history } = explainer;
  const atMs = Math.min(draft.time, outcome.end) / 1_000;
  const evidence = (draft.evidence ?? []).flatMap((ref) => history.origins.find(ref) ?? []);
  const errors = evidence.filter(isOperationError).toReversed().slice(0, MAX_OPERATION_ERRORS);
  const ofDaemons = evidence.filter((record) => !isOfWorkload(record));
  const { checkedOutages } = runner.workloads;

  // Read the conditions first, because the hosts' time advances while they answer the queries below.
  const conditions = await readConditions(
    coordinator.inspectHost,
    runner.scenario.cluster.hosts,
    runner.timeline.now,
  );

  const running = await readRunningTimeouts(coordinator, history, outcome.end);
  const ofMasters = timeoutsBeforeTakeover(running, history);
  const outages = checkedOutages.map(({ model, outage }) =>
    explainOutage(model, outage, reader, ofMasters),
  );
  const hosts = await readHostRecords(coordinator, history, runner, Math.round(atMs * 1_000));

  const failed = runner.steps.find(({ path, passed }) => path === draft.step && !passed);
  const command = failedCommand(failed, history, hosts.usage);
  const waits = command ? waitsOfCommand(command, hosts.end, history) : [];
  const pending = draft.kind === 'expectation' ? pendingTimeouts(running, hosts.end, history) : [];
  const lost = ofDaemons.length > 1 ? lostDaemons(evidence, hosts) : [];
  const sources = { runner, explainer, hosts, evidence, lost, command, atMs };
  const { diagnosis, causes, faults, suspects } = await findCauses(draft, sources);
  const events = diagnosis?.parts.flatMap((part) => part.events) ?? [];
  const { violations = [], during = [] } = draft;

  const timeouts = timeoutKeys(events);
  if (timeouts.length === 0 && events[0] && !causes.at(-1)?.isCause)
    timeouts.push(...timeoutKeys(hosts.analyzer.eventsOfDependencies(events[0])));

  // Show the last events of the host where the chain starts. If there is none (lane 0 is the timeline), use all hosts.
  const lanes = events[0]?.lane ? [events[0].lane] : [...names.keys()].slice(1);
  const links = (records: readonly TraceRecord[]) =>
    records.map((record) => explainer.linkTo(record));
  const joint = lost.length > 0 ? describeLosses(lost, explainer) : links(ofDaemons);
  const quote = (some: readonly LogSource[]) => quoteLog(coordinator, names, some, outcome.end);
  const children = outages.some(({ saidFurther }) => saidFurther)
    ? failedChild(runner, reader)
    : [];
  const childLog = await quoteLog(coordinator, names, children, outcome.end, firstLines);

  const state = describeFinalState(runner);
  const own = draft.exit === 1 ? await ownEvents(explainer, hosts, runner.startedAt) : [];
  const linked = pluginsBehindCheck(draft, runner, hosts.usage);
  const ofAll = draft.exit === 1 ? await errorsOfDaemons(hosts, runner.startedAt, linked) : [];
  const logged = ofAll.filter(({ sentence }) => !own.some((event) => event.sentence === sentence));
  const actions = draft.exit === 1 ? ineffectiveActions(runner.steps, hosts, linked) : [];
  const timeline = stepRecords(explainer, hosts);
  const { otherFailures } = runner;
  // An event of a built-in daemon is relevant only if the run hit a defect (exit status 3), or if the event is
  // important and occurred while the check was waiting.
  const waitedFrom = draft.comparable ? undefined : draft.looks?.firstMs;

  const hasBearing = (record: TraceRecord) =>
    draft.exit === 3 ||
    (waitedFrom !== undefined &&
      record.time >= waitedFrom * 1_000 &&
      history.importanceOf(record) === 'high');

  const failure = render({
    kind: draft.kind,
    by: draft.by ?? (draft.kind === 'selector' ? 'expectation' : draft.kind),
    message: draft.message,
    ...placeInUsersFile(runner.scenario, draft),
    step: draft.step,
    ...(during.length > 0 && { during }),
    expected: draft.expected,
    actual: draft.actual,
    ...(draft.matched && { matched: draft.matched }),
    ...(draft.nearest && { nearest: draft.nearest }),
    comparable: draft.comparable ?? false,
    attempts: draft.attempts ?? draft.looks?.times ?? 1,
    looks: draft.looks,
    atMs,
    ...(draft.hadHeld && { hadHeld: true }),
    ...(draft.isFinal && { isFinal: true }),
    ...(otherFailures.length > 0 && { otherFailures }),
    ...(violations.length > 0 && { violations }),
    ...(timeouts.length > 0 && { timeouts }),
    evidence: joint.length > 1 ? joint : [],
    ...(errors.length > 0 && { said: links(errors) }),
    ...(outages.length > 0 && { outages }),
    ...(waits.length > 0 && { waits }),
    ...(pending.length > 0 && { pendingTimeouts: pending }),
    ...(logged.length > 0 && { daemonErrors: logged }),
    ...(draft.history && { history: draft.history }),
    causes: withoutItself(causes, runner.stepTracker.stepAt(draft.step ?? '')?.at),
    ...(faults.length > 0 && { faults: links(faults) }),
    ...(suspects.length > 0 && { suspects: links(suspects) }),
    ...(actions.length > 0 && { actions }),
    ...(own.length > 0 && { ownEvents: own }),
    ...(conditions.length > 0 && { conditions: linkedFirst(conditions, linked, runner.registry) }),
    ...(timeline.length > 0 && { timeline }),
    ...(runner.timeline.now > hosts.end + MAX_STATE_AGE_US && {
      stateAtMs: runner.timeline.now / 1_000,
    }),
    daemons: await daemonHealth(runner, hosts),
    lastEvents:
      draft.kind === 'sometimes' || draft.by === LOST_WRITES
        ? []
        : explainer.lastEvents(new Set(lanes), undefined, hasBearing),
    log:
      (await quote(workloadLogs(runner, draft))) ??
      (await quote(relevantLogs(runner, draft, diagnosis, history))),
    ...(childLog && { childLog }),
    state: joinTexts(state, '\n'),
    exit: draft.exit,
    cure: fixFor(draft, runner, hosts),
    detail: draft.detail ?? (draft.about && outcome.details.get(draft.about.lane)),
  });
  const explained = { ...failure, state: state.map(english) };
  const warning = await linkedWarning(explained, draft, runner, hosts, command);
  const seen = { ...sources, draft, chain: events, inspect: coordinator.inspectHost };
  const whole = await withCalls(warning ? { ...explained, warning } : explained, seen);
  return withAddresses(whole, runner);
}

/**
 * Adds the host name of each IP address that the failure mentions. Programs name their peers by address, and a report
 * has no cluster in which to look them up.
 */
function withAddresses(
  failure: Failure,
  { scenario: { cluster }, faultState }: TimelineRunner,
): Failure {
  const mentioned = new Set(JSON.stringify(failure).match(ADDRESS_IN_TEXT));
  // The old address of a host that has moved may be another's by now.
  const hosts = cluster.hosts.filter(
    ({ name, address }) =>
      mentioned.has(address) && faultState.addresses.current(cluster, name) === address,
  );
  if (hosts.length === 0) return failure;
  return { ...failure, addresses: hosts.map(({ name: host, address }) => ({ host, address })) };
}

function timeoutKeys(events: readonly TraceRecord[]): string[] {
  const keys = events.flatMap(({ kind, data }) => (kind === EVENT_KIND.timeout && data.key) || []);
  return unique(keys.map(String));
}

/** Selects the logs of workloads that exited early or did not stop. Reports prefer them to daemon logs. */
function workloadLogs({ timeline, workloads }: TimelineRunner, draft: FailureDraft): LogSource[] {
  if (draft.exit !== 1 || draft.kind !== 'expectation') return [];
  return workloads.failedProcesses.map(({ host, program }) => ({
    lane: timeline.laneOf(host),
    program,
    since: 0,
  }));
}

/** Selects the log of the last role that failed and is no daemon of its host, such as the master of a job. */
function failedChild({ scenario, registry }: TimelineRunner, reader: TraceReader): LogSource[] {
  const { history } = explainerOf(reader);
  const daemons = new Set(scenario.cluster.hosts.flatMap(({ roles }) => roles));
  const isChild = (program: string) => registry.roles.has(program) && !daemons.has(program);
  const ended = reader.trace.findLast(
    (record) => history.exitedWithError(record) && isChild(history.programOf(record)),
  );
  if (!ended) return [];
  const first = reader.trace.find(({ lane, pid }) => lane === ended.lane && pid === ended.pid)!;
  return [{ ...history.actorOf(ended), since: first.time, until: ended.time }];
}

/** Selects the logs to quote: a daemon that exited with an error, else the stuck daemons, else all daemons. */
function relevantLogs(
  { scenario, steps, mode }: TimelineRunner,
  { kind, step, exit }: FailureDraft,
  diagnosis: Diagnosis | undefined,
  history: TraceIndex,
): LogSource[] {
  const [spinning] = LIVELOCK_KINDS.includes(kind) ? (diagnosis?.parts[0]?.events ?? []) : [];
  if (spinning) return [{ ...history.actorOf(spinning), since: 0 }];
  if (exit !== 1 || !mode.endsWithTimeline || kind === 'sometimes' || kind === 'fault') return [];

  const ended = diagnosis?.parts
    .flatMap(({ events }) => events)
    .find((record) => history.exitedWithError(record));
  if (ended) return [{ ...history.actorOf(ended), since: 0, until: ended.time }];

  const since = (steps.find(({ path }) => path === step)?.startMs ?? 0) * 1_000;
  const all = scenario.cluster.hosts.flatMap(({ index, roles }) =>
    roles.map((program) => ({ lane: index, program })),
  );
  const actors = diagnosis ? (diagnosis.stuck ?? []) : kind === 'expectation' ? all : [];
  return actors.map(({ lane, program }) => ({ lane, program, since }));
}

/** Whether this event ends an operation with an error message. */
function isOperationError({ kind, data }: TraceRecord): boolean {
  return kind === WORKLOAD_KIND.ended && data.why !== '';
}

/** Drops a chain that consists only of the failed step itself. */
function withoutItself(causes: readonly CauseLink[], step: Span | undefined): readonly CauseLink[] {
  const [only, more] = causes;
  const isItself = step && only?.place?.file === step.file && only.place.line === step.line;
  return more === undefined && isItself ? [] : causes;
}
