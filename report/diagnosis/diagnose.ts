/** Chooses the event at which the explanation of a failure starts. */

import { EVENT_KIND } from '../../core/simulator/host/kinds.ts';
import type { TraceRecord } from '../../core/simulator/kernel/trace.ts';
import type { FailureDraft } from '../../core/timeline/outcome.ts';
import { findLivelockEvent } from './blocked-attempts.ts';
import type { CauseAnalyzer, Diagnosis } from './cause-analyzer.ts';
import { isFault } from './disturbances.ts';
import { isDefect, isFailedCheck, isLivelock } from './failure-kinds.ts';
import { STEP_KIND } from './origins.ts';
import type { FailedCommand } from './symptoms.ts';
import type { TraceIndex } from './trace-index.ts';

interface DiagnosisSources {
  readonly history: TraceIndex;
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
  const { history, analyzer } = sources;
  const failedEvent = history.origins.find(draft.about);

  // A failed `sometimes` has no event to start from.
  if (draft.kind === 'sometimes') return undefined;
  if (draft.kind === 'fault')
    return directCauses(history.disturbances.lastFault ?? [...history.changes].at(-1), history);
  if (isDefect(draft) && failedEvent) {
    const start = isLivelock(draft) ? findLivelockEvent(history, failedEvent) : failedEvent;
    return directCauses(start, history);
  }

  const isEndOfCommand = failedEvent?.kind === EVENT_KIND.lineEnded && isFailedCheck(draft);
  const start = bestEvidence(evidence, sources) ?? (isEndOfCommand ? undefined : failedEvent);
  if (start) return slowTakeover(start, history) ?? analyzer.diagnose(start);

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
  { history, analyzer }: DiagnosisSources,
): TraceRecord | undefined {
  const isOfWaitingDaemon = (record: TraceRecord) =>
    history.changes.has(record) && analyzer.isWaiting(history.actorOf(record));

  return (
    evidence.findLast((record) => history.exitedWithError(record)) ??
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
  const { history, analyzer, command } = sources;
  const lastChangeOnHost = [...history.changes].findLast(({ lane }) => lane === failedEvent?.lane);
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
function diagnoseFinalTimeout({ history, command }: DiagnosisSources): Diagnosis | undefined {
  const timeout = command && finalTimeoutOf(command, history);
  const obstacle = timeout && history.origins.obstacleOf(timeout);
  if (!obstacle) return undefined;

  return { parts: [{ events: [timeout, ...history.origins.reactions(obstacle)] }] };
}

/** Starts from the last change of a daemon on any host. */
function diagnoseLastChange(sources: DiagnosisSources): Diagnosis | undefined {
  const { history, analyzer, command } = sources;
  const change = [...history.changes].at(-1);
  if (!change || !followsDisturbance(change, sources)) return undefined;
  if (!command?.error && endsRestart(change, history, analyzer)) return undefined;

  return { ...analyzer.diagnose(change), isCircumstantial: true };
}

/** Whether a fault, pause or crash led to the event, and the event can bear on the failure. */
function followsDisturbance(record: TraceRecord, { history, command }: DiagnosisSources): boolean {
  if (!bearsOn(command, record, history)) return false;
  // A daemon that has resumed in its old state is not broken.
  if (record.kind === EVENT_KIND.continued) return false;

  return history.origins
    .reactions(record)
    .some((event) => isFault(event) || event.kind === EVENT_KIND.stopped || history.failed(event));
}

/** The timeout at which a command gave up. An earlier one may have been retried with success. */
function finalTimeoutOf(
  { error, programs }: FailedCommand,
  history: TraceIndex,
): TraceRecord | undefined {
  const timeout = history.sources.trace.findLast(
    (record) =>
      record.kind === EVENT_KIND.timeout &&
      programs.some((program) => history.isEventOf(record, program)),
  );
  const isFinal = timeout && error && Math.abs(error.time - timeout.time) <= MAX_GIVE_UP_US;
  return isFinal ? timeout : undefined;
}

/** Whether this change is the return to work after a restart, which says nothing about a later failure. */
function endsRestart(change: TraceRecord, history: TraceIndex, analyzer: CauseAnalyzer): boolean {
  if (change.kind !== EVENT_KIND.state || analyzer.isWaiting(history.actorOf(change))) return false;
  const events = history.origins.reactions(change);
  return (
    events.some((event) => event.kind === EVENT_KIND.started && history.isDaemon(event)) &&
    !events.some(({ kind }) => kind === EVENT_KIND.timeout)
  );
}

/**
 * Explains a takeover whose chain of direct reactions breaks off before it reaches a step. That happens after a long
 * delay, as for fencing. The full chain has no limit on delays, so it is used if it leads to a fault.
 */
function slowTakeover(subject: TraceRecord, history: TraceIndex): Diagnosis | undefined {
  const { origins } = history;
  if (!history.takesLead(subject) || origins.reactions(subject).at(-1)?.kind === STEP_KIND)
    return undefined;
  const events = origins.chain(subject);
  // A chain that passes an earlier takeover of this role belongs to that one.
  const isEarlier = (event: TraceRecord) =>
    history.takesLead(event) && history.programOf(event) === history.programOf(subject);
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
  history: TraceIndex,
): boolean {
  if (!command?.error || change.time >= command.startedAt) return true;
  return command.peers.length > 0 && command.peers.every((peer) => history.isEventOf(change, peer));
}

export function isOfWorkload({ kind }: TraceRecord): boolean {
  return kind.startsWith('workload/');
}
