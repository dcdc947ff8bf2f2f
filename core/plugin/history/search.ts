/**
 * Searches for a linearization of one key's history: an order of its operations that the model accepts, and in which
 * each takes effect between its start and its end. The search is depth first (Wing and Gong), and never visits a
 * configuration twice (Lowe). A configuration is the set of operations applied so far, plus the model's state. Many
 * orders lead to the same one, so n concurrent writes to a register cost about n * 2^n visits instead of n!.
 *
 * An operation may come next only if no unapplied operation ended before it began (`advance`). Intervals that merely
 * touch are concurrent, unless they belong to one client (`previous`); without that exception, a client could miss its
 * own write unnoticed. Configurations share state objects, so `step` rejects a model that mutates its state.
 *
 * A timed-out operation may take effect once, at any time after its start, or never:
 *
 *     write 1 succeeds, write 2 times out, read -> 1, read -> 2    linearizable: the write landed between the reads
 *     write 1 succeeds, write 2 times out, read -> 2, read -> 1    not linearizable
 *
 * Dropping the write, or ending it at its timeout, would report a false violation in the first history. So the search
 * succeeds once all completed operations are applied, and each timed-out one stays optional, which can double the
 * number of configurations. Three rules limit that blow-up without losing a linearization:
 *
 * - `run` tries completed operations before timed-out ones.
 * - `applyTimedOut` uses equal operations in start order, since the earliest fits wherever a later one does.
 * - `visit` skips a configuration that was already reached with a subset of its timed-out operations, since that visit
 *   had all the same choices left. The reverse is not true, so ignoring `used` would report false violations.
 *
 * The worst case is still exponential. The budget counts steps and not wall-clock time, so that every machine gives the
 * same answer. When it runs out, `linearizable` is undefined, which callers must not treat as a pass.
 */

import { type HistoryOperation, isComplete, type SearchModel } from './model.ts';
import { valueKey } from './value-key.ts';

export interface OrderedOperation<Input = unknown, Output = unknown> {
  /** An operation of the history. */
  readonly operation: HistoryOperation<Input, Output>;
  /** The state of the model after the operation. */
  readonly state: unknown;
}

export type LinearizationResult = { readonly steps: number } & (
  | { readonly linearizable: true | undefined }
  | {
      readonly linearizable: false;
      /** The valid partial linearization that got furthest. */
      readonly order: readonly OrderedOperation[];
      /** The operation that would have to come next. */
      readonly stuckAt: HistoryOperation;
    }
);

interface Entry {
  readonly operation: HistoryOperation;
  readonly index: number;
  /** Infinity if the operation timed out. */
  readonly endMs: number;
  /** The previous operation of the same client, if it ended exactly when this one started. */
  readonly previous: Entry | undefined;
}

/** A group of interchangeable timed-out operations. Each has a bit in `mask`, assigned in start order. */
interface Group {
  /** The first operation's input. It stands in for the whole group, so that every member leads to the same state. */
  readonly input: unknown;
  readonly mask: bigint;
  readonly byBit: ReadonlyMap<bigint, Entry>;
}

/** The progress of the search. Completed operations before index `next` have taken effect, unless they are in `open`. */
interface Frontier {
  readonly next: number;
  /** The operations that can take effect next, sorted by end time. */
  readonly open: readonly Entry[];
}

interface Configuration extends Frontier {
  readonly state: unknown;
  readonly stateKey: string;
  /** The bits of the timed-out operations that have taken effect. */
  readonly used: bigint;
  readonly last?: { readonly entry: Entry; readonly before: Configuration };
}

/** How many key characters, or comparisons with earlier visits, count as one step of the search budget. */
const WORK_PER_STEP = 64;

export class Search {
  private readonly completed: readonly Entry[];
  private readonly groups: readonly Group[];
  /** Maps each visited pair of frontier and state to the `used` masks with which it was reached. */
  private readonly visited = new Map<string, bigint[]>();
  private steps = 0;
  private hasCompoundState = false;

  constructor(
    private readonly model: SearchModel,
    operations: readonly HistoryOperation[],
  ) {
    const entries = entriesOf(operations);
    const timedOut = entries.filter(({ operation }) => !isComplete(operation));
    this.completed = entries.filter(({ operation }) => isComplete(operation));
    this.groups = groupsOf(timedOut, model);
  }

  run(budget: number): LinearizationResult {
    const state = this.model.init();
    if (state === undefined) throw new TypeError('`init` of the model returns no state');

    this.hasCompoundState = typeof state === 'object' && state !== null;
    const initial = { ...this.advance(0, []), state, stateKey: valueKey(state), used: 0n };
    let furthest: Configuration = initial;
    const stack: { readonly from: Configuration; readonly tries: 'completed' | 'timed out' }[] = [];
    const push = (successors: Configuration[]) => {
      successors.reverse();
      for (const from of this.groups.length > 0 ? successors : [])
        stack.push({ from, tries: 'timed out' });
      for (const from of successors) stack.push({ from, tries: 'completed' });
    };

    push([initial]);
    for (let task = stack.pop(); task; task = stack.pop()) {
      const { from, tries } = task;
      if (from.open.length === 0) return { linearizable: true, steps: this.steps };
      if (this.steps >= budget) return { linearizable: undefined, steps: this.steps };
      if (isFurther(from, furthest)) furthest = from;
      push(tries === 'completed' ? this.applyCompleted(from) : this.applyTimedOut(from));
    }

    const stuckAt = furthest.open[0]!.operation;
    const order = orderOf(furthest, this.model);
    return { linearizable: false, steps: this.steps, order, stuckAt };
  }

  private applyCompleted(from: Configuration): Configuration[] {
    return from.open.flatMap((entry) => {
      const state = this.step(from, entry, entry.operation.input);
      if (state === undefined) return [];
      const stillOpen = from.open.filter((other) => other !== entry);
      const { next, open } = this.advance(from.next, stillOpen);
      const last = { entry, before: from };
      return this.visit({ next, open, state, stateKey: valueKey(state), used: from.used, last });
    });
  }

  private applyTimedOut(from: Configuration): Configuration[] {
    const { next, open } = from;
    return this.groups.flatMap(({ input, mask, byBit }) => {
      const unused = mask & ~from.used;
      const lowestBit = unused & -unused;
      const entry = byBit.get(lowestBit);
      if (!entry || entry.operation.startMs > open[0]!.endMs) return [];
      const state = this.step(from, entry, input);
      if (state === undefined) return [];
      const last = { entry, before: from };
      const used = from.used | lowestBit;
      return this.visit({ next, open, state, stateKey: valueKey(state), used, last });
    });
  }

  private step({ open, state, stateKey }: Configuration, entry: Entry, input: unknown): unknown {
    const { operation, previous } = entry;
    if (previous && open.includes(previous)) return undefined;

    this.steps += 1 + Math.floor(stateKey.length / WORK_PER_STEP);
    const after = this.model.step(state, input, outputOf(operation));

    if (typeof state === 'object' && valueKey(state) !== stateKey) {
      throw new TypeError('`step` of the model has changed its state; it must return a new one');
    }
    if (after === false && this.hasCompoundState) {
      throw new TypeError(
        '`step` of the model returns `false`; it must return a state or `undefined`',
      );
    }
    return after;
  }

  /** Marks the configuration as visited and returns it, or returns `[]` if an earlier visit subsumes it. */
  private visit(configuration: Configuration): Configuration[] {
    const { next, open, stateKey, used } = configuration;
    const key = `${next} ${open.map(({ index }) => index)} ${stateKey}`;
    const earlier = this.visited.get(key) ?? [];
    this.steps += Math.floor((key.length + earlier.length) / WORK_PER_STEP);
    if (earlier.some((subset) => (subset & used) === subset)) return [];
    earlier.push(used);
    this.visited.set(key, earlier);
    return [configuration];
  }

  /** Adds to `open` every operation that starts before the first operation in `open` ends. */
  private advance(from: number, open: Entry[]): Frontier {
    let next = from;
    for (let entry = this.completed[next]; entry; entry = this.completed[++next]) {
      const { operation, endMs } = entry;
      if (open[0] && open[0].endMs < operation.startMs) break;
      open.splice(open.findLastIndex((other) => other.endMs <= endMs) + 1, 0, entry);
    }
    return { next, open };
  }
}

function entriesOf(operations: readonly HistoryOperation[]): Entry[] {
  const endOf = ({ endMs }: HistoryOperation) => endMs ?? Number.POSITIVE_INFINITY;
  const sorted = operations.toSorted((a, b) => a.startMs - b.startMs || endOf(a) - endOf(b) || 0);
  const lastOfClient = new Map<unknown, Entry>();
  return sorted.map((operation, index) => {
    const last = lastOfClient.get(operation.client);
    const previous = last?.endMs === operation.startMs ? last : undefined;
    const entry = { operation, index, endMs: endOf(operation), previous };
    if (operation.client !== undefined && isComplete(operation))
      lastOfClient.set(operation.client, entry);
    return entry;
  });
}

function groupsOf(timedOut: readonly Entry[], model: SearchModel): Group[] {
  const groups = new Map<string, { input: unknown; mask: bigint; byBit: Map<bigint, Entry> }>();
  for (const [position, entry] of timedOut.entries()) {
    const { input } = entry.operation;
    const key = valueKey([model.groupOf ? model.groupOf(input) : input, entry.previous?.index]);
    const group = groups.get(key) ?? { input, mask: 0n, byBit: new Map() };
    const bit = 1n << BigInt(position);
    group.mask |= bit;
    group.byBit.set(bit, entry);
    groups.set(key, group);
  }
  return [...groups.values()];
}

/** Whether `a` is stuck later than `b`, or at the same time with fewer open operations. */
function isFurther(a: Frontier, b: Frontier): boolean {
  const laterMs = a.open[0]!.endMs - b.open[0]!.endMs;
  return laterMs === 0 ? a.open.length < b.open.length : laterMs > 0;
}

function outputOf(operation: HistoryOperation): unknown {
  return isComplete(operation) ? operation.output : undefined;
}

/** Rebuilds the order that led to `end`, and recomputes the states from the actual inputs. */
function orderOf(end: Configuration, model: SearchModel): OrderedOperation[] {
  const operations: HistoryOperation[] = [];
  for (let at = end; at.last; at = at.last.before) operations.push(at.last.entry.operation);
  let state = model.init();
  return operations.reverse().map((operation) => {
    state = model.step(state, operation.input, outputOf(operation));
    return { operation, state };
  });
}
