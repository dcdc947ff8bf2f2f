/** Chooses the event at which the explanation of a failure starts. */

import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import type { FailureDraft } from '../../../core/timeline/failure-draft.ts';
import { findLivelockEvent } from '../events/blocked-attempts.ts';
import { isFault } from '../events/disturbances.ts';
import { STEP_KIND } from '../events/origins.ts';
import type { TraceIndex } from '../events/trace-index.ts';
import { isDefect, isFailedCheck, isLivelock } from '../failure-kinds.ts';
import type { CauseAnalyzer, Diagnosis } from './cause-analyzer.ts';
import type { FailedCommand } from './symptoms.ts';

interface DiagnosisSources {
  readonly traceIndex: TraceIndex;
  readonly analyzer: CauseAnalyzer;
  readonly command: FailedCommand | undefined;
}

/**
 * A command gave up at a timeout if it failed within this time of it. This is shorter than a round trip, so the command
 * cannot have had another response in between.
 */
const MAX_GIVE_UP_US = 1_000;

/**
 * Diagnoses a failure, starting from the check's evidence or the failed event. For a failed command,
 * or if there is no such event, starts from the daemon or role that an earlier step broke.
 */
export function diagnoseFailure(
  draft: FailureDraft,
  evidence: readonly TraceRecord[],
  sources: DiagnosisSources,
): Diagnosis | undefined {
  const { traceIndex, analyzer } = sources;
  const failedEvent = traceIndex.origins.find(draft.about);

  // A failed `sometimes` has no event to start from.
  if (draft.kind === 'sometimes') return undefined;
  if (draft.kind === 'fault')
    return directCauses(
      traceIndex.disturbances.lastFault ?? [...traceIndex.changes].at(-1),
      traceIndex,
    );
  if (isDefect(draft) && failedEvent) {
    const start = isLivelock(draft) ? findLivelockEvent(traceIndex, failedEvent) : failedEvent;
    return directCauses(start, traceIndex);
  }

  const isEndOfCommand = failedEvent?.kind === EVENT_KIND.lineEnded && isFailedCheck(draft);
  const start = bestEvidence(evidence, sources) ?? (isEndOfCommand ? undefined : failedEvent);
  if (start) return slowTakeover(start, traceIndex) ?? analyzer.diagnose(start);

  return (
    diagnoseBrokenDaemons(failedEvent, sources) ??
    diagnoseFinalTimeout(sources) ??
    diagnoseLastChange(sources)
  );
}

function directCauses(
  event: TraceRecord | undefined,
  { origins }: TraceIndex,
): Diagnosis | undefined {
  return event && { parts: [{ events: origins.reactions(event) }] };
}

/** Prefers a daemon that exited with an error, then one that waits, then any daemon, then a client. */
function bestEvidence(
  evidence: readonly TraceRecord[],
  { traceIndex, analyzer }: DiagnosisSources,
): TraceRecord | undefined {
  const isOfWaitingDaemon = (record: TraceRecord) =>
    traceIndex.changes.has(record) && analyzer.isWaiting(traceIndex.actorOf(record));

  return (
    evidence.findLast((record) => traceIndex.exitedWithError(record)) ??
    evidence.findLast(isOfWaitingDaemon) ??
    evidence.findLast((record) => !isOfWorkload(record)) ??
    evidence.at(-1)
  );
}

/**
 * Starts from the failed event or the last change of a daemon on its host, if a disturbance led to it, or else from a
 * broken role. The result is only circumstantial unless a command printed an error.
 */
function diagnoseBrokenDaemons(
  failedEvent: TraceRecord | undefined,
  sources: DiagnosisSources,
): Diagnosis | undefined {
  const { traceIndex, analyzer, command } = sources;
  const lastChangeOnHost = [...traceIndex.changes].findLast(
    ({ lane }) => lane === failedEvent?.lane,
  );
  const start = [failedEvent, lastChangeOnHost].find(
    (event) => event && followsDisturbance(event, sources),
  );

  if (command?.error)
    return start
      ? analyzer.diagnose(start)
      : analyzer.diagnoseCluster(command.peers, command.error.text);

  const diagnosis = start ? analyzer.diagnose(start) : analyzer.diagnoseCluster();
  return diagnosis && { ...diagnosis, isCircumstantial: true };
}

/** Follows whatever caused the timeout at which the command gave up. */
function diagnoseFinalTimeout({ traceIndex, command }: DiagnosisSources): Diagnosis | undefined {
  const timeout = command && finalTimeoutOf(command, traceIndex);
  const obstacle = timeout && traceIndex.origins.obstacleOf(timeout);
  if (!obstacle) return undefined;

  return { parts: [{ events: [timeout, ...traceIndex.origins.reactions(obstacle)] }] };
}

/** Starts from the last change of a daemon on any host. */
function diagnoseLastChange(sources: DiagnosisSources): Diagnosis | undefined {
  const { traceIndex, analyzer, command } = sources;
  const change = [...traceIndex.changes].at(-1);
  if (!change || !followsDisturbance(change, sources)) return undefined;
  if (!command?.error && endsRestart(change, traceIndex, analyzer)) return undefined;

  return { ...analyzer.diagnose(change), isCircumstantial: true };
}

/** Whether a fault, pause or crash led to the event, and the event can bear on the failure. */
function followsDisturbance(
  record: TraceRecord,
  { traceIndex, command }: DiagnosisSources,
): boolean {
  if (!bearsOn(command, record, traceIndex)) return false;
  // A daemon that has resumed in its old state is not broken.
  if (record.kind === EVENT_KIND.continued) return false;

  return traceIndex.origins
    .reactions(record)
    .some(
      (event) => isFault(event) || event.kind === EVENT_KIND.stopped || traceIndex.failed(event),
    );
}

/** The timeout at which a command gave up. An earlier one may have been retried with success. */
function finalTimeoutOf(
  { error, programs }: FailedCommand,
  traceIndex: TraceIndex,
): TraceRecord | undefined {
  const timeout = traceIndex.sources.trace.findLast(
    (record) =>
      record.kind === EVENT_KIND.timeout &&
      programs.some((program) => traceIndex.isEventOf(record, program)),
  );
  const isFinal = timeout && error && Math.abs(error.time - timeout.time) <= MAX_GIVE_UP_US;
  return isFinal ? timeout : undefined;
}

/** Whether this change is the return to work after a restart, which says nothing about a later failure. */
function endsRestart(
  change: TraceRecord,
  traceIndex: TraceIndex,
  analyzer: CauseAnalyzer,
): boolean {
  if (change.kind !== EVENT_KIND.state || analyzer.isWaiting(traceIndex.actorOf(change)))
    return false;
  const events = traceIndex.origins.reactions(change);
  return (
    events.some((event) => event.kind === EVENT_KIND.started && traceIndex.isDaemon(event)) &&
    !events.some(({ kind }) => kind === EVENT_KIND.timeout)
  );
}

/**
 * Explains a takeover whose chain of direct reactions breaks off before it reaches a step. That happens after a long
 * delay, as for fencing. The full chain has no limit on delays, so it is used if it leads to a fault.
 */
function slowTakeover(subject: TraceRecord, traceIndex: TraceIndex): Diagnosis | undefined {
  const { origins } = traceIndex;
  if (!traceIndex.takesLead(subject) || origins.reactions(subject).at(-1)?.kind === STEP_KIND)
    return undefined;
  const events = origins.chain(subject);
  // A chain that passes an earlier takeover of this role belongs to that one.
  const isEarlier = (event: TraceRecord) =>
    traceIndex.takesLead(event) && traceIndex.programOf(event) === traceIndex.programOf(subject);
  if (!events.some(isFault) || events.slice(1).some(isEarlier)) return undefined;
  return { parts: [{ events }] };
}

/**
 * Whether a daemon's change can explain a command's error: it happened while the command ran, or the command called no
 * other daemon.
 */
function bearsOn(
  command: FailedCommand | undefined,
  change: TraceRecord,
  traceIndex: TraceIndex,
): boolean {
  if (!command?.error || change.time >= command.startedAt) return true;
  return (
    command.peers.length > 0 && command.peers.every((peer) => traceIndex.isEventOf(change, peer))
  );
}

export function isOfWorkload({ kind }: TraceRecord): boolean {
  return kind.startsWith('workload/');
}
