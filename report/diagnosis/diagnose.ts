/** Chooses the event at which the explanation of a failure starts. */

import { EVENT_KIND } from '../../core/simulator/host/kinds.ts';
import type { TraceRecord } from '../../core/simulator/kernel/trace.ts';
import type { FailureDraft } from '../../core/timeline/outcome.ts';
import { findLivelockEvent } from './blocked-attempts.ts';
import type { CauseAnalyzer, Diagnosis } from './cause-analyzer.ts';
import { isFault } from './disturbances.ts';
import { isLivelock } from './failure-kinds.ts';
import { STEP_KIND } from './origins.ts';
import type { FailedCommand } from './symptoms.ts';
import type { TraceIndex } from './trace-index.ts';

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
  history: TraceIndex,
  analyzer: CauseAnalyzer,
  command: FailedCommand | undefined,
): Diagnosis | undefined {
  const { origins, disturbances, changes } = history;
  const plain = (record: TraceRecord | undefined) =>
    record && { parts: [{ events: origins.reactions(record) }] };
  const about = origins.find(draft.about);

  // A failed `sometimes` has no event to start from.
  if (draft.kind === 'sometimes') return undefined;
  if (draft.kind === 'fault') return plain(disturbances.lastFault ?? [...changes].at(-1));
  if (draft.exit === 3 && about)
    return plain(isLivelock(draft) ? findLivelockEvent(history, about) : about);

  // The best starting point is a daemon that exited with an error, then one that waits, then any daemon, then a client.
  const subject =
    evidence.findLast((record) => history.exitedWithError(record)) ??
    evidence.findLast(
      (record) => history.changes.has(record) && analyzer.isWaiting(history.actorOf(record)),
    ) ??
    evidence.findLast((record) => !isOfWorkload(record)) ??
    evidence.at(-1) ??
    (about?.kind === EVENT_KIND.lineEnded && draft.exit === 1 ? undefined : about);
  if (subject) return slowTakeover(subject, history) ?? analyzer.diagnose(subject);

  // There is no event to start from. Try these in order:
  // 1. The event that the failure is about, or the last daemon change on its host, if a fault, pause or crash led to
  //    it.
  // 2. A broken role. Like 1, it is only circumstantial unless a command printed an error.
  // 3. Whatever caused the timeout at which the command gave up.
  // 4. The last daemon change on any host, which is always circumstantial.
  const isBroken = (record: TraceRecord | undefined): record is TraceRecord => {
    if (!record || !bearsOn(command, record, history)) return false;
    // A daemon that has resumed in its old state is not broken.
    if (record.kind === EVENT_KIND.continued) return false;
    const events = origins.reactions(record);
    return events.some(
      (event) => isFault(event) || event.kind === EVENT_KIND.stopped || history.failed(event),
    );
  };

  const here = [...changes].findLast(({ lane }) => lane === about?.lane);
  const near = [about, here].find(isBroken);
  const peers = command?.error && command.peers;
  const error = command?.error?.text;
  const found = near ? analyzer.diagnose(near) : analyzer.diagnoseCluster(peers, error);
  if (found) return command?.error ? found : { ...found, isCircumstantial: true };

  const timeout = command && finalTimeoutOf(command, history);
  const obstacle = timeout && origins.obstacleOf(timeout);
  if (obstacle) return { parts: [{ events: [timeout, ...origins.reactions(obstacle)] }] };

  const last = [...changes].at(-1);
  if (!isBroken(last) || (!error && endsRestart(last, history, analyzer))) return undefined;
  return { ...analyzer.diagnose(last), isCircumstantial: true };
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
