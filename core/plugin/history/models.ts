/**
 * The built-in models. They use `null` for "no value", because an `undefined` output means a time-out.
 *
 * A model's `step` returns the next state, or `undefined` if the operation cannot give that output in this state.
 */

import { type HistoryOperation, isComplete, type Model, type SearchModel } from './model.ts';
import { isEqual, valueKey } from './value-key.ts';

/** The input of a built-in model. */
export interface ModelInput<Name extends string = string> {
  readonly op: Name;
  readonly key?: unknown;
  readonly expected?: unknown;
  readonly value?: unknown;
}

/** Supports `read` (returns the value or `null`), `write(value)`, `cas(expected, value)` (returns a boolean). */
export const register: Model<unknown, ModelInput<'read' | 'write' | 'cas'>> = {
  init: () => null,
  isRead: readsAmong('read', 'write', 'cas'),
  step(state, { op, expected = null, value = null }, output) {
    if (op === 'read') return allows(output, state) ? state : undefined;
    if (op === 'write') return value;
    if (op !== 'cas') throw unknownOperation(op);
    const matches = isEqual(state, expected);
    if (!allows(output, matches)) return undefined;
    return matches ? value : state;
  },
  specialize(operations) {
    return isUnchanged(this, register) ? groupUnreadWrites(register, operations) : undefined;
  },
};

/** A register for each `key`, with `get`, `put`, `cas` and `delete`. */
export const keyValue: Model<unknown, ModelInput<'get' | 'put' | 'cas' | 'delete'>> = {
  init: () => null,
  keyOf: ({ key }) => key,
  isRead: readsAmong('get', 'put', 'cas', 'delete'),
  step(state, { op, expected, value }, output) {
    if (op === 'get') return register.step(state, { op: 'read' }, output);
    if (op === 'put') return value ?? null;
    if (op === 'delete') return null;
    if (op !== 'cas') throw unknownOperation(op);
    return register.step(state, { op, expected, value }, output);
  },
  specialize(operations) {
    return isUnchanged(this, keyValue) ? groupUnreadWrites(keyValue, operations) : undefined;
  },
};

/**
 * Groups the timed-out writes whose values are never read. Such a write can only explain a failed
 * compare-and-set, and any write in the group explains it equally well.
 */
function groupUnreadWrites(
  model: Model,
  operations: readonly HistoryOperation<ModelInput>[],
): SearchModel {
  const observedValues = new Set(
    operations.flatMap(({ input, output }) => [valueKey(output), valueKey(input.expected ?? null)]),
  );
  return {
    ...model,
    groupOf: (input: ModelInput) =>
      observedValues.has(valueKey(input.value ?? null)) ? input : [input.op, input.expected],
  };
}

/** A counter. `{ op: 'read' }` returns the sum. `{ op: 'add', value }` returns the new sum, or nothing. */
export const counter: Model<number, ModelInput<'read' | 'add'>> = {
  init: () => 0,
  isRead: readsAmong('read', 'add'),
  step(state, { op, value = 1 }, output) {
    if (op !== 'read' && op !== 'add') throw unknownOperation(op);
    const sum = op === 'add' ? state + Number(value) : state;
    if (Number.isNaN(sum)) throw new TypeError(`a counter cannot add ${valueKey(value)}`);
    return allows(output === null ? 0 : output, sum) ? sum : undefined;
  },
};

type QueueCall = ModelInput<'enqueue' | 'dequeue'>;

/** A FIFO queue with `{ op: 'enqueue', value }` and `{ op: 'dequeue' }`, which returns `null` if it is empty. */
export const queue: Model<readonly unknown[], QueueCall> = {
  init: () => [],
  isRead: readsAmong('dequeue', 'enqueue'),
  step(state, { op, value }, output) {
    if (op === 'enqueue') return [...state, value];
    if (op !== 'dequeue') throw unknownOperation(op);
    return allows(output, state[0] ?? null) ? state.slice(1) : undefined;
  },
  specialize(operations) {
    return isUnchanged(this, queue) ? queueOfUniqueValues(operations) : undefined;
  },
};

/**
 * A faster queue model for unique values, which avoids trying every order of concurrent enqueues. A value may be
 * dequeued unless another queued value's enqueue ended before this value's enqueue began.
 *
 * The state is sorted by the end of each enqueue, so different orders of the same enqueues lead to the same state,
 * apart from ties. Returns undefined if a value is null or is enqueued twice; the plain model then applies.
 */
function queueOfUniqueValues(
  operations: readonly HistoryOperation<QueueCall>[],
): Model<readonly unknown[], QueueCall> | undefined {
  const enqueues = new Map<string, HistoryOperation>();
  const dequeues = new Map<string, HistoryOperation[]>();
  for (const operation of operations) {
    const { op, value = null } = operation.input;
    if (op === 'enqueue') {
      if (value === null || enqueues.has(valueKey(value))) return undefined;
      enqueues.set(valueKey(value), operation);
    } else if (isComplete(operation)) {
      const key = valueKey(operation.output);
      dequeues.set(key, [...(dequeues.get(key) ?? []), operation]);
    }
  }

  const values = new UniqueValues(enqueues, dequeues);
  return {
    init: () => [],
    step(state, input, output) {
      if (input.op === 'enqueue') return values.enqueue(state, input.value);
      if (input.op !== 'dequeue' || output === null) return queue.step(state, input, output);

      // A timed-out dequeue matters only for a value that no completed dequeue returned.
      return values.dequeue(state, output ?? values.firstUnreturned(state));
    },
  };
}

/** The transitions of `queueOfUniqueValues`. Both maps are indexed by `valueKey`. */
class UniqueValues {
  constructor(
    private readonly enqueues: ReadonlyMap<string, HistoryOperation>,
    private readonly dequeues: ReadonlyMap<string, readonly HistoryOperation[]>,
  ) {}

  enqueue(state: readonly unknown[], value: unknown): readonly unknown[] {
    if (this.skipsQueue(value)) return state;
    return [...state, value].sort((a, b) => this.enqueueEndMs(a) - this.enqueueEndMs(b));
  }

  /** Undefined if the value cannot be at the head of the queue. */
  dequeue(state: readonly unknown[], value: unknown): readonly unknown[] | undefined {
    const enqueue = this.enqueues.get(valueKey(value));
    if (!enqueue) return undefined;

    const position = state.findIndex((queued) => isEqual(queued, value));
    const isQueued = position !== -1;
    if (!isQueued && !this.skipsQueue(value)) return undefined;

    const earlier = isQueued ? state.slice(0, position) : state;
    if (earlier.some((queued) => this.wasEnqueuedBefore(queued, enqueue))) return undefined;
    return state.filter((_, index) => index !== position);
  }

  firstUnreturned(state: readonly unknown[]): unknown {
    return state.find((queued) => !this.dequeues.has(valueKey(queued)));
  }

  /** Whether a timed-out enqueue can be placed just before the value's only dequeue, or dropped. */
  private skipsQueue(value: unknown): boolean {
    const [first, second] = this.dequeues.get(valueKey(value)) ?? [];
    const enqueue = this.enqueueOf(value);
    return !isComplete(enqueue) && !second && (!first || enqueue.startMs < first.startMs);
  }

  private wasEnqueuedBefore(value: unknown, { startMs, client }: HistoryOperation): boolean {
    const endMs = this.enqueueEndMs(value);
    return endMs < startMs || (endMs === startMs && this.enqueueOf(value).client === client);
  }

  private enqueueEndMs(value: unknown): number {
    return this.enqueueOf(value).endMs ?? Number.POSITIVE_INFINITY;
  }

  private enqueueOf(value: unknown): HistoryOperation {
    return this.enqueues.get(valueKey(value))!;
  }
}

/** Whether `model` is the built-in model. The optimizations are unsound for variants like `{ ...queue, step }`. */
function isUnchanged(model: Model, builtIn: Model): boolean {
  return model.init === builtIn.init && model.step === builtIn.step;
}

/**
 * Builds a model's `isRead`: true for `read`, and false for `writes`. It returns undefined for other operations, which
 * leaves them to the default, since a derived model such as `{ ...queue, step }` may add reads.
 */
function readsAmong(read: string, ...writes: string[]): (input: ModelInput) => boolean | undefined {
  return ({ op }) => op === read || (writes.includes(op) ? false : undefined);
}

function allows(output: unknown, actual: unknown): boolean {
  return output === undefined || isEqual(output, actual);
}

export function unknownOperation(op: unknown): TypeError {
  return new TypeError(`the model has no operation \`${op}\``);
}

/** The built-in models, by the names that workloads use. */
export const MODELS = { register, 'key-value': keyValue, counter, queue } as const;

/** `register`, `key-value`, `counter` or `queue`. */
export type ModelName = keyof typeof MODELS;
