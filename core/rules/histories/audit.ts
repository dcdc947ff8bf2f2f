/** Decides whether a history is evidence about the faults of its run, and about the recovery from them. */

import { groupBy, unique } from '../../base/util/lists.ts';

export interface Interval {
  readonly fromUs: number;
  /** Infinity if it has not ended. */
  readonly toUs: number;
}

export interface AuditedOperation extends Interval {
  /** Undefined if the model cannot tell. */
  readonly isWrite: boolean | undefined;
  readonly outcome: 'acknowledged' | 'failed' | 'unknown' | undefined;
  /** Equal for the reads of one key. */
  readonly request: string;
  /** The host to which it was addressed, and the host whose response was seen to complete it. */
  readonly server?: string | undefined;
  readonly answeredBy?: string | undefined;
  readonly isFinal?: boolean | undefined;
  readonly error: string;
}

export interface AuditedFault extends Interval {
  readonly hosts: readonly string[];
}

export interface AuditInput {
  /** In the order of their starts. */
  readonly operations: readonly AuditedOperation[];
  /** For every server, even one that no client addresses: when it was dead or paused. */
  readonly downtimes: ReadonlyMap<string, readonly Interval[]>;
  /** A kill is instantaneous, so the downtime of each daemon is a fault too. */
  readonly faults: readonly AuditedFault[];
  /** When the clients were asked to stop. Undefined if they had ended before. */
  readonly stoppedUs: number | undefined;
  /** True if the final reads let the servers catch up, and are retried. */
  readonly hasPatientFinalReads: boolean;
}

export type AuditFinding =
  | { readonly kind: 'write-without-server'; readonly atUs: number }
  | { readonly kind: 'dead-server-answered'; readonly server: string; readonly atUs: number }
  | {
      readonly kind: 'no-write-after-fault' | 'no-write-during-fault';
      readonly atUs: number;
      readonly attempts: number;
    }
  | {
      readonly kind: 'unread-server' | 'server-not-back' | 'unexplained-refusal';
      readonly server: string;
      readonly why: string;
      readonly hasStoppedServing: boolean;
      /** It has stopped serving, and has had `RECOVERY_US` to come back. */
      readonly isOverdue?: boolean;
    };

/** The times of a run's faults, and what they leave behind. */
interface Recovery {
  /** False if a correct service may stay down. What the history lacks is then only reported, not demanded. */
  readonly isExpected: boolean;
  readonly firstFaultUs: number;
  readonly lastFaultUs: number;
  /** When a fault last began or ended. */
  readonly settledUs: number;
  readonly affectedHosts: readonly string[];
  readonly unhealedHosts: readonly string[];
}

/** The threads of a real process may run for a moment after the signal was sent. */
const SIGNAL_DELAY_US = 100_000;

/** A server that still does not answer this long after the faults is taken to be broken, and not just slow. */
export const RECOVERY_US = 60_000_000;

export function auditHistory(input: AuditInput): AuditFinding[] {
  const recovery = recoveryOf(input);
  return [
    ...answersOfDeadServers(input),
    ...(recovery ? missingWrite(input, recovery) : []),
    ...missingFinalReads(input, recovery),
  ];
}

/**
 * Only an operation that lies wholly within one downtime counts. A client that fails over unseen, or caches reads,
 * explains the answer of one dead server. Nothing explains a write without any server, so that is a separate finding.
 */
function answersOfDeadServers({ operations, downtimes }: AuditInput): AuditFinding[] {
  const wasDown = (server: string, { fromUs, toUs }: Interval) =>
    downtimes
      .get(server)
      ?.some((down) => down.fromUs + SIGNAL_DELAY_US < fromUs && toUs < down.toUs);
  const servers = [...downtimes.keys()];
  if (servers.length === 0) return [];

  const answers = operations.filter(isAcknowledged);
  const write = answers.find(
    (answer) => answer.isWrite && servers.every((server) => wasDown(server, answer)),
  );
  if (write) return [{ kind: 'write-without-server', atUs: write.toUs }];

  for (const answer of answers) {
    const server = answer.answeredBy ?? answer.server;
    if (server !== undefined && wasDown(server, answer))
      return [{ kind: 'dead-server-answered', server, atUs: answer.toUs }];
  }
  return [];
}

/** A correct service may stay down under a fault that is never healed, unless that affects only a minority of its servers. */
function recoveryOf({ faults, downtimes, stoppedUs }: AuditInput): Recovery | undefined {
  if (stoppedUs === undefined) return undefined;
  const begun = faults.filter(({ fromUs }) => fromUs <= stoppedUs);
  if (begun.length === 0) return undefined;

  const unhealed = begun.filter(({ toUs }) => toUs > stoppedUs);
  const unhealedHosts = unique(unhealed.flatMap(({ hosts }) => hosts));
  const isOnMinority = ({ hosts }: AuditedFault) =>
    hosts.length > 0 &&
    hosts.every((host) => downtimes.has(host)) &&
    2 * unhealedHosts.length < downtimes.size;

  const startsUs = begun.map(({ fromUs }) => fromUs);
  const endsUs = begun.map(({ toUs }) => toUs).filter((toUs) => toUs <= stoppedUs);
  return {
    isExpected: unhealed.every(isOnMinority),
    firstFaultUs: Math.min(...startsUs),
    lastFaultUs: Math.max(...startsUs),
    settledUs: Math.max(...startsUs, ...endsUs),
    affectedHosts: begun.flatMap(({ hosts }) => hosts),
    unhealedHosts,
  };
}

function missingWrite(
  { operations }: AuditInput,
  { isExpected, lastFaultUs, settledUs }: Recovery,
): AuditFinding[] {
  const writes = operations.filter(({ isWrite }) => isWrite !== false);
  if (writes.length === 0) return [];

  // A write that has waited for the heal shows the recovery. One that was in flight at the fault does not.
  const later = writes.filter(({ fromUs, toUs }) => fromUs >= lastFaultUs && toUs >= settledUs);
  if (later.some(isAcknowledged)) return [];

  const attempts = later.filter(({ isWrite }) => isWrite).length;
  const kind = isExpected ? 'no-write-after-fault' : 'no-write-during-fault';
  return [{ kind, atUs: settledUs, attempts }];
}

/** Returns a finding for each key and running server whose final read should have been answered. */
function missingFinalReads(input: AuditInput, recovery: Recovery | undefined): AuditFinding[] {
  const reads = input.operations.filter(({ isWrite, server }) => isWrite === false && server);
  return groupBy(reads, ({ request }) => request).flatMap((readsOfKey) =>
    missingFinalReadsOfKey(readsOfKey, input, recovery),
  );
}

function missingFinalReadsOfKey(
  reads: readonly AuditedOperation[],
  { downtimes, hasPatientFinalReads }: AuditInput,
  recovery: Recovery | undefined,
): AuditFinding[] {
  const isRunning = (server: string) => downtimes.get(server)?.every(({ toUs }) => toUs < Infinity);
  const finalReads = lastOfEachServer(reads.filter(({ isFinal }) => isFinal));
  const unanswered = finalReads.filter((read) => !isAcknowledged(read) && isRunning(read.server!));

  // A single hasty attempt may meet an election, so then any answer since the recovery will do.
  const recentReads = hasPatientFinalReads
    ? finalReads
    : reads.filter(({ fromUs }) => recovery && fromUs >= recovery.settledUs);
  const serving = serversOf(recentReads.filter(isAcknowledged));
  const silent = serversOf(unanswered).filter((server) => !serving.includes(server));
  const stopped = recovery ? stoppedServing(reads, { serving, silent }, recovery) : [];
  const unexplained = recovery ? unexplainedRefusers(reads, { serving, silent }, recovery) : [];

  return unanswered.flatMap(({ server = '', outcome, error: why, fromUs }): AuditFinding[] => {
    const hasStoppedServing = recovery?.isExpected === true && stopped.includes(server);
    const isOverdue = hasStoppedServing && fromUs - recovery.settledUs >= RECOVERY_US;
    const facts = { server, why, hasStoppedServing, ...(isOverdue && { isOverdue }) };

    if (hasPatientFinalReads && outcome === 'unknown') return [{ kind: 'unread-server', ...facts }];
    if (hasStoppedServing) return [{ kind: 'server-not-back', ...facts }];

    const isInDoubt = stopped.includes(server) || unexplained.includes(server);
    return isInDoubt ? [{ kind: 'unexplained-refusal', ...facts }] : [];
  });
}

/**
 * Returns the silent servers that answered before the faults, unless as many others have taken their place. Where only
 * the leader answers, a deposed leader rightly refuses.
 */
function stoppedServing(
  reads: readonly AuditedOperation[],
  { serving, silent }: Record<'serving' | 'silent', readonly string[]>,
  { firstFaultUs, unhealedHosts }: Recovery,
): string[] {
  const earlyReads = reads.filter(({ toUs }) => toUs < firstFaultUs);
  const served = serversOf(lastOfEachServer(earlyReads).filter(isAcknowledged));
  const stopped = silent.filter(
    (server) => served.includes(server) && !unhealedHosts.includes(server),
  );

  // The leader may also have changed before the faults, so compare with the time at which those servers last answered.
  const lastAnswer = earlyReads.findLastIndex(({ server }) => stopped.includes(server!));
  const peers = serversOf(
    lastOfEachServer(earlyReads.slice(0, lastAnswer + 1)).filter(isAcknowledged),
  );
  const refused = serversOf(earlyReads.filter(({ outcome }) => outcome === 'failed'));

  // A server that nobody had asked may have been a follower, but only if a single server answers at a time.
  const hasOneReader = served.length <= 1 && serving.length <= 1;
  const successors = serving.filter(
    (server) => !peers.includes(server) && (refused.includes(server) || hasOneReader),
  );
  return stopped.length > successors.length ? stopped : [];
}

/** Returns the silent servers that a healed fault has hit, unless the reads before the faults show that followers refuse. */
function unexplainedRefusers(
  reads: readonly AuditedOperation[],
  { serving, silent }: Record<'serving' | 'silent', readonly string[]>,
  { firstFaultUs, affectedHosts, unhealedHosts }: Recovery,
): string[] {
  const earlyReads = lastOfEachServer(reads.filter(({ toUs }) => toUs < firstFaultUs));
  const refused = serversOf(earlyReads.filter(({ outcome }) => outcome === 'failed'));
  const servesOnlyFromLeader = refused.length > 0 && serving.length === 1;
  if (servesOnlyFromLeader) return [];

  const answered = serversOf(reads.filter(isAcknowledged));
  const hasAlwaysRefused = (server: string) =>
    refused.includes(server) && !answered.includes(server);
  return silent
    .filter((server) => affectedHosts.includes(server) && !unhealedHosts.includes(server))
    .filter((server) => !hasAlwaysRefused(server));
}

function lastOfEachServer(reads: readonly AuditedOperation[]): AuditedOperation[] {
  return groupBy(reads, ({ server }) => server!).map((attempts) => attempts.at(-1)!);
}

function serversOf(reads: readonly AuditedOperation[]): string[] {
  return unique(reads.map(({ server }) => server!));
}

function isAcknowledged({ outcome }: AuditedOperation): boolean {
  return outcome === 'acknowledged';
}
