/**
 * Counts the acknowledged writes that the last reads of a history did not show. It counts only certain losses: whatever
 * an operation without a response could explain is left out, so a linearizable history always has none.
 */

import { compact, groupBy, maxBy } from '../../base/util/lists.ts';
import { endOf, type HistoryOperation, isComplete, type Model, precedes } from './model.ts';
import { MODELS, type ModelInput } from './models.ts';
import { isEqual, valueKey } from './value-key.ts';

type Operation = HistoryOperation<ModelInput>;

const COUNTERS = new Map<Model, (operations: readonly Operation[]) => number>([
  [MODELS.register, lostFromRegister],
  [MODELS['key-value'], lostFromKeys],
  [MODELS.counter, lostFromCounter],
  [MODELS.queue, lostFromQueue],
]);

/** Returns undefined for a custom model, which does not say what a write is. */
export function countLostWrites(
  model: Model,
  operations: readonly HistoryOperation[],
): number | undefined {
  return COUNTERS.get(model)?.(operations as readonly Operation[]);
}

function lostFromKeys(operations: readonly Operation[]): number {
  const operationsByKey = groupBy(operations, ({ input }) => valueKey(input.key));
  return operationsByKey.reduce(
    (total, keyOperations) => total + lostFromRegister(keyOperations),
    0,
  );
}

/**
 * The last read shows the state that the register has gone back to. A write is lost if it began after every write of that
 * value had ended, and ended before the read. After `put 1`, `put 2`, `put 3` in a row, `get → 1` has lost two.
 */
function lostFromRegister(operations: readonly Operation[]): number {
  const isRead = ({ input }: Operation) => input.op === 'read' || input.op === 'get';
  const writes = operations.filter((operation) => !isRead(operation) && !isFailedCas(operation));
  return mostLost(operations.filter(isRead), (read) => overlookedWrites(read, writes));
}

function overlookedWrites(read: Operation, writes: readonly Operation[]): number {
  const shown = read.output ?? null;
  const sources = writes.filter((write) => isEqual(writtenValue(write), shown));
  // A value that nobody has written is wrong, but says nothing about which writes survived.
  if (sources.length === 0 && shown !== null) return 0;
  const shownUntilMs = sources.reduce(
    (latest, operation) => Math.max(latest, endOf(operation)),
    -Infinity,
  );
  return writes
    .filter(({ input, output }) => input.op !== 'cas' || output === true)
    .filter((write) => write.startMs > shownUntilMs && precedes(write, read)).length;
}

function isFailedCas({ input, output }: Operation): boolean {
  return input.op === 'cas' && output === false;
}

function writtenValue({ input }: Operation): unknown {
  return input.op === 'delete' ? null : (input.value ?? null);
}

/** With different amounts, this is the smallest number of additions that explains what is missing. */
function lostFromCounter(operations: readonly Operation[]): number {
  const reads = operations.filter(({ input }) => input.op === 'read');
  const additions = operations.filter(({ input }) => input.op === 'add');
  return mostLost(reads, (read) => overlookedAdditions(read, additions));
}

function overlookedAdditions(read: Operation, additions: readonly Operation[]): number {
  const amountOf = ({ input }: Operation) => Number(input.value ?? 1);
  if (additions.some((operation) => amountOf(operation) < 0)) return 0;
  const amounts = additions.filter((operation) => precedes(operation, read)).map(amountOf);
  let missing = amounts.reduce((sum, amount) => sum + amount, 0) - Number(read.output ?? 0);
  let lost = 0;
  for (const amount of amounts.sort((a, b) => b - a)) {
    if (missing > 0) lost++;
    missing -= amount;
  }
  return lost;
}

/** A value is lost if the queue was later found empty, and no dequeue can have taken it. */
function lostFromQueue(operations: readonly Operation[]): number {
  const dequeues = operations.filter(({ input }) => input.op === 'dequeue');
  const lastEmptyDequeue = lastAnswered(dequeues.filter(({ output }) => (output ?? null) === null));
  if (!lastEmptyDequeue) return 0;

  const missing = new Map<string, number>();
  const add = (value: unknown, count: number) => {
    const key = valueKey(value ?? null);
    missing.set(key, (missing.get(key) ?? 0) + count);
  };
  for (const operation of operations)
    if (operation.input.op === 'enqueue' && precedes(operation, lastEmptyDequeue))
      add(operation.input.value, 1);
  for (const { output } of dequeues.filter(isComplete)) add(output, -1);

  const neverSeen = [...missing.values()].reduce((sum, count) => sum + Math.max(0, count), 0);
  const unanswered = dequeues.filter((operation) => !isComplete(operation)).length;
  return Math.max(0, neverSeen - unanswered);
}

function lastAnswered(operations: readonly Operation[]): Operation | undefined {
  return maxBy(operations.filter(isComplete), ({ startMs }) => startMs);
}

/** Servers may have lost different amounts, so this takes the worst of the final reads, and of the last read. */
function mostLost(reads: readonly Operation[], lostBy: (read: Operation) => number): number {
  const final = reads.filter((read) => read.isFinal && isComplete(read));
  return Math.max(0, ...compact([...final, lastAnswered(reads)]).map(lostBy));
}
