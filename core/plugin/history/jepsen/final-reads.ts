/**
 * Chooses the final reads of a history that marks none.
 *
 * Nothing says that replicas had time to catch up, so only a key's very last read shows its final state, as in Jepsen's
 * set checkers. Where the reads leave a doubt, the key gets no final read: the history is then neither valid nor a loss.
 */

import { groupBy } from '../../../base/util/lists.ts';
import { type HistoryOperation, isComplete } from '../model.ts';
import type { ModelInput } from '../models.ts';
import { valueKey } from '../value-key.ts';

/** The operations must be in the order of their invocations. */
export function withFinalReads(operations: readonly HistoryOperation[]): HistoryOperation[] {
  // Jepsen retires a process after an unknown outcome, so its reads end at an arbitrary time.
  const lastByProcess = new Map(operations.map((operation) => [operation.client, operation]));
  const isRetired = ({ client }: HistoryOperation) => !isComplete(lastByProcess.get(client)!);

  const answeredByKey = groupBy(operations.filter(isComplete), (operation) =>
    valueKey(inputOf(operation).key),
  );
  const finalReads = new Set(
    answeredByKey.flatMap((answered) => readsOfFinalState(answered, isRetired)),
  );
  return operations.map((operation) => ({ ...operation, isFinal: finalReads.has(operation) }));
}

/** Returns the last read of each node, or else process, if it follows all writes and agrees with the key's last read. */
function readsOfFinalState(
  answered: readonly HistoryOperation[],
  isRetired: (read: HistoryOperation) => boolean,
): HistoryOperation[] {
  const writes = answered.filter((operation) => inputOf(operation).op !== 'read');
  const lastWriteMs = writes.reduce((latestMs, { endMs }) => Math.max(latestMs, endMs!), -Infinity);
  const reads = answered.filter(({ startMs }) => startMs > lastWriteMs);
  const lastRead = reads.at(-1);
  if (!lastRead) return [];

  const candidates = [
    ...new Map(reads.map((read) => [valueKey(read.server ?? read.client), read])).values(),
  ];
  const acknowledged = writes.map((write) => valueKey(inputOf(write).value));
  // Such a node may have caught up unobserved, or may have lost the value.
  const isNodeBehind = candidates.some(
    (read) => read.server !== undefined && !hasAll(read, acknowledged),
  );
  if (isNodeBehind && hasAll(lastRead, acknowledged)) return [];

  const liveReads = candidates.filter((read) => !isRetired(read));
  const confirming = readsThatConfirm(lastRead, liveReads, acknowledged);
  if (confirming.length > 0) return confirming;

  // A retired process may have stopped before its replica caught up. That puts a missing value in doubt, but not a present one.
  const isNothingMissing = candidates.every((read) => hasAll(read, acknowledged));
  return isNothingMissing ? [lastRead] : [];
}

/** Returns those of `reads` that show the same state as `lastRead`. */
function readsThatConfirm(
  lastRead: HistoryOperation,
  reads: readonly HistoryOperation[],
  acknowledged: readonly string[],
): HistoryOperation[] {
  const identical = reads.filter(
    (read) => hasAll(read, valuesOf(lastRead)) && hasAll(lastRead, valuesOf(read)),
  );
  if (identical.length > 0) return identical;

  // A write with an unknown outcome may take effect late, which leaves no doubt about the acknowledged ones.
  const lastValues = new Set(valuesOf(lastRead));
  const surviving = acknowledged.filter((value) => lastValues.has(value));
  return reads.filter((read) => hasAll(read, surviving) && hasAll(lastRead, valuesOf(read)));
}

function hasAll(read: HistoryOperation, values: readonly string[]): boolean {
  const present = new Set(valuesOf(read));
  return values.every((value) => present.has(value));
}

/** The checker rejects an output that is not a list. */
function valuesOf({ output }: HistoryOperation): string[] {
  return Array.isArray(output) ? output.map((value) => valueKey(value)) : [];
}

function inputOf({ input }: HistoryOperation): ModelInput {
  return input as ModelInput;
}
