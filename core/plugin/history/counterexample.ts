/** Picks the few operations that show why a history is not linearizable. */

import { type HistoryOperation, isComplete, type Model } from './model.ts';
import type { OrderedOperation } from './search.ts';
import { isEqual } from './value-key.ts';

export interface Counterexample<Input = unknown, Output = unknown> {
  /** The first operation that does not fit any valid order. */
  readonly operation: HistoryOperation<Input, Output>;
  /**
   * Up to four operations that rule out `operation`, each with its resulting state. They are taken from the longest
   * valid order.
   */
  readonly before: readonly OrderedOperation<Input, Output>[];
}

/**
 * Finds the last state in which `stuckAt` would have been valid, and picks the write that produced that state and the
 * write that replaced it. If there is no such state, picks the last two writes.
 */
export function findCounterexample(
  model: Model,
  order: readonly OrderedOperation[],
  stuckAt: HistoryOperation,
): Counterexample {
  // `order[i]` leads from `states[i]` to `states[i + 1]`.
  const states = [model.init(), ...order.map(({ state }) => state)];
  const changes = [...order.keys()].filter((i) => !isEqual(states[i], states[i + 1]));
  // The position in `changes` of the last write that left a state in which `stuckAt` is valid. `chosen` is that write
  // and the one before it: after writes of 1, 2 and 3, a stale read of 1 chooses the writes of 1 and 2.
  const invalidatingChange = changes.findLastIndex(
    (i) => model.step(states[i], stuckAt.input, stuckAt.output) !== undefined,
  );
  const chosen = (
    invalidatingChange === -1 ? changes : changes.slice(0, invalidatingChange + 1)
  ).slice(-2);
  const shown = new Set(chosen.flatMap((i) => [i, firstToEnd(order, i)]));
  return { operation: stuckAt, before: order.filter((_, i) => shown.has(i)) };
}

/** Returns the index of the operation in `order[from..]` that ends first. By then, `order[from]` has taken effect. */
function firstToEnd(order: readonly OrderedOperation[], from: number): number {
  let first = from;
  for (let i = from + 1; i < order.length; i++) {
    const { operation } = order[i]!;
    const best = order[first]!.operation;
    if (isComplete(operation) && (!isComplete(best) || operation.endMs! < best.endMs!)) first = i;
  }
  return first;
}
