/**
 * Diagnoses a failure. The input is a `FailureDraft`, which says what failed. One function builds each group of the
 * fields of a `Failure`, and causes.ts finds out why it failed.
 */

import { english, joinTexts, render } from '../../core/base/errors/message.ts';
import { ADDRESS_IN_TEXT } from '../../core/base/util/host-names.ts';
import type { ErrorFields, Failure, NowFields, TimelineFields } from '../../core/result/failure.ts';
import type { CauseLink } from '../../core/result/failure-facts.ts';
import type { OutageResult } from '../../core/result/outage.ts';
import type { EndedRun } from '../../core/runner/run-explainer.ts';
import { LOST_WRITES } from '../../core/scenario/fails.ts';
import { placeInUsersFile } from '../../core/scenario/set-up-place.ts';
import type { TraceRecord } from '../../core/simulator/kernel/trace.ts';
import type { FailureDraft } from '../../core/timeline/failure-draft.ts';
import type { TimelineRun } from '../../core/timeline/timeline-run.ts';
import { WORKLOAD_KIND } from '../../core/timeline/workloads/operations.ts';
import { fixFor } from './advice/fixes.ts';
import { linkedWarning } from './advice/linked-warning.ts';
import { withCalls } from './calls/explain.ts';
import { findCauses } from './causes/causes.ts';
import { isOfWorkload } from './causes/diagnose.ts';
import { describeLosses } from './causes/lost-daemons.ts';
import { findCheckEvents, otherFailuresWithEvents } from './check/check-events.ts';
import { eventsOfLoss, firstLostWrite } from './check/loss-events.ts';
import { type FailureContext, readFailureContext } from './context.ts';
import { unexpectedFailures } from './errors/failed-commands.ts';
import { type LogEvidence, readLogEvidence } from './errors/log-evidence.ts';
import { eventsOf } from './events/explainer.ts';
import { isDefect, isFailedCheck } from './failure-kinds.ts';
import { linkedFirst } from './now/conditions.ts';
import { describeFinalState } from './now/final-state.ts';
import { withRecovery } from './now/recovery.ts';
import { leaderChanges } from './timeline/leader-changes.ts';
import { ineffectiveActions } from './timeline/operator-actions.ts';
import { stepRecords } from './timeline/step-records.ts';
import { ownSettings } from './timeline/step-settings.ts';
import { timeoutsBeforeTakeover } from './waits/running-timeouts.ts';
import { explainOutage, pendingTimeouts, waitsOfCommand } from './waits/time-spent.ts';

/** A run takes a moment to stop. If it went on for longer than this, the report says when the final state was read. */
const MAX_STATE_AGE_US = 100_000;
const MAX_OPERATION_ERRORS = 3;

export async function explainFailure(draft: FailureDraft, run: EndedRun): Promise<Failure> {
  const context = await readFailureContext(draft, run);
  const { timelineRun, hostRecords } = context;

  const waited = waitedFields(context);
  const { diagnosis, causes, ...otherCauseFields } = await findCauses(draft, context);
  const chainEvents = eventsOf(diagnosis?.parts);
  const logs = await readLogEvidence(context, diagnosis, waited.outages);

  const now = nowFields(context, logs, chainEvents[0]);
  const state = describeFinalState(timelineRun);
  const errors = errorFields(context, logs);
  const warning = await linkedWarning({ ...waited, ...now, ...errors, causes }, context);

  // The empty fields are filled in later, and keep their place in the JSON.
  const rendered = render({
    ...checkFields(context),
    ...checkEventFields(context),
    lastChange: undefined,
    failedCommands: unexpectedFailures(context),
    ...waited,
    ...now,
    awaits: [],
    state: joinTexts(state, '\n'),
    calls: [],
    ...errors,
    detail: draft.detail ?? (draft.about && context.outcome.details.get(draft.about.lane)),
    ...timelineFields(context, logs),
    ...otherCauseFields,
    warning,
    hint: fixFor(draft, timelineRun, hostRecords),
    later: undefined,
    addresses: [],
    causes,
    lastEvents: recentEvents(context, chainEvents[0]),
  });
  // The state is one text under `messages`, but a list of lines here.
  const failure: Failure = { ...rendered, state: state.map(english) };

  // Which calls and addresses matter depends on the other fields.
  const located = await withCalls(failure, context, chainEvents);
  return withoutEmptyLists(withAddresses(located, timelineRun));
}

function checkFields(context: FailureContext) {
  const { draft, timelineRun, atMs } = context;

  return render({
    kind: draft.kind,
    by: draft.by ?? (draft.kind === 'selector' ? 'expectation' : draft.kind),
    message: draft.message,
    ...placeInUsersFile(timelineRun.scenario, draft),
    step: draft.step,
    during: draft.during ?? [],
    expected: draft.expected,
    actual: draft.actual,
    ...(draft.matched && { matched: draft.matched }),
    ...(draft.nearest && { nearest: draft.nearest }),
    ...(draft.history && { history: draft.history }),
    comparable: draft.comparable ?? false,
    attempts: draft.attempts ?? draft.looks?.times ?? 1,
    looks: draft.looks,
    atMs,
    hadHeld: draft.hadHeld ?? false,
    isFinal: draft.isFinal ?? false,
    otherFailures: otherFailuresWithEvents(context),
    violations: draft.violations ?? [],
    evidence: jointEvidence(context),
    exit: draft.exit,
  });
}

function checkEventFields(context: FailureContext): Pick<Failure, 'checkEvents' | 'lossEvents'> {
  const write = firstLostWrite(context);
  return write
    ? { checkEvents: [], lossEvents: eventsOfLoss(write, context.explainer) }
    : { checkEvents: findCheckEvents(context), lossEvents: [] };
}

/** The events that made the check fail together. A single one is left to the chain of causes. */
function jointEvidence({ evidence, lost, explainer }: FailureContext): CauseLink[] {
  if (lost.length > 0) return describeLosses(lost, explainer);

  const links = evidence
    .filter((record) => !isOfWorkload(record))
    .map((record) => explainer.linkTo(record));
  return links.length > 1 ? links : [];
}

function waitedFields(context: FailureContext): Required<Pick<Failure, 'outages' | 'waits'>> {
  const { timelineRun, reader, hostRecords, command, runningTimeouts } = context;
  const masterTimeouts = timeoutsBeforeTakeover(runningTimeouts, hostRecords.traceIndex);
  const outages = timelineRun.workloads.checkedOutages.map(({ model, outage }) =>
    explainOutage(model, outage, reader, masterTimeouts),
  );

  return {
    outages: outages.length > 0 ? outages : outagesBehindLatency(context),
    waits: command ? waitsOfCommand(command, hostRecords.end, hostRecords.traceIndex) : [],
  };
}

/** Omits a wait that no timeout explains, since it would only repeat that operations were slow. */
function outagesBehindLatency({ draft, timelineRun, reader }: FailureContext): OutageResult[] {
  return (draft.violations ?? [])
    .filter((violation) => violation.kind === 'measure')
    .flatMap(({ measure }) => timelineRun.workloads.outagesBehind(measure))
    .map(({ model, outage }) => explainOutage(model, outage, reader, []))
    .filter(({ spent }) => spent.length > 0);
}

function nowFields(
  context: FailureContext,
  { daemons }: LogEvidence,
  chainStart: TraceRecord | undefined,
): Omit<NowFields, 'state'> {
  const { draft, timelineRun, hostRecords, conditions, runningTimeouts, relevantPlugins } = context;
  const hasGoneOn = timelineRun.timeline.now > hostRecords.end + MAX_STATE_AGE_US;
  const isExpectation = draft.kind === 'expectation';

  return {
    stateAtMs: hasGoneOn ? timelineRun.timeline.now / 1_000 : undefined,
    conditions: linkedFirst(
      conditions,
      relevantPlugins ?? new Set(context.checkedPlugins),
      timelineRun.registry,
    ),
    addressMismatches: context.addressMismatches,
    drift: context.drift,
    daemons: withRecovery(daemons, context, chainStart),
    pendingTimeouts: isExpectation
      ? pendingTimeouts(
          runningTimeouts,
          hostRecords.end,
          hostRecords.traceIndex,
          context.checkedPlugins,
        )
      : [],
  };
}

function errorFields(
  { evidence, explainer }: FailureContext,
  { loggedErrors, log, childLog }: LogEvidence,
): ErrorFields {
  const operations = evidence.filter(isOperationError).toReversed().slice(0, MAX_OPERATION_ERRORS);

  return {
    said: operations.map((record) => explainer.linkTo(record)),
    daemonErrors: loggedErrors,
    log,
    childLog,
  };
}

function timelineFields(
  context: FailureContext,
  { userEvents }: LogEvidence,
): Omit<TimelineFields, 'lastEvents'> {
  const { draft, timelineRun, hostRecords, relevantPlugins } = context;
  const { steps, omittedStepCount } = stepRecords(context);

  return {
    ownSettings: isDefect(draft) ? [] : ownSettings(timelineRun.scenario, timelineRun.registry),
    timeline: steps,
    omittedStepCount: omittedStepCount || undefined,
    leaderChanges: leaderChanges(context, steps),
    actions: isFailedCheck(draft)
      ? ineffectiveActions(timelineRun.steps, hostRecords, relevantPlugins)
      : [],
    ownEvents: userEvents,
  };
}

/** The last events of the host where the chain of causes starts. If it starts on none, those of all hosts. */
function recentEvents(
  { draft, explainer, names }: FailureContext,
  chainStart: TraceRecord | undefined,
): CauseLink[] {
  if (draft.kind === 'sometimes' || draft.by === LOST_WRITES) return [];

  const hostLanes = [...names.keys()].slice(1);
  const lanes = chainStart?.lane ? [chainStart.lane] : hostLanes;
  const isRelevant = (record: TraceRecord) =>
    isDefect(draft) ||
    (isDuringWait(record, draft) && explainer.traceIndex.importanceOf(record) === 'high');

  return explainer.lastEvents(new Set(lanes), undefined, isRelevant);
}

/** Whether the check was already waiting for a state when the event happened. */
function isDuringWait({ time }: TraceRecord, { comparable, looks }: FailureDraft): boolean {
  return !comparable && looks !== undefined && time >= looks.firstMs * 1_000;
}

/**
 * Adds the host name of each IP address that the failure mentions. Programs name their peers by address, and a report
 * has no cluster in which to look them up.
 */
function withAddresses(
  failure: Failure,
  { scenario: { cluster }, faultState }: TimelineRun,
): Failure {
  const mentioned = new Set(JSON.stringify(failure).match(ADDRESS_IN_TEXT));
  // The old address of a host that has moved may be another's by now.
  const hosts = cluster.hosts.filter(
    ({ name, address }) =>
      mentioned.has(address) && faultState.addresses.current(cluster, name) === address,
  );

  return { ...failure, addresses: hosts.map(({ name: host, address }) => ({ host, address })) };
}

/** Most lists do not apply to a given failure, and a sweep stores thousands of failures. */
function withoutEmptyLists(failure: Failure): Failure {
  const { state, causes, lastEvents } = failure;
  const isEmpty = (value: unknown) => Array.isArray(value) && value.length === 0;
  const filled = Object.entries(failure).filter(([, value]) => !isEmpty(value));
  return { ...(Object.fromEntries(filled) as Failure), state, causes, lastEvents };
}

/** Whether this event ends an operation with an error message. */
function isOperationError({ kind, data }: TraceRecord): boolean {
  return kind === WORKLOAD_KIND.ended && data.why !== '';
}
