/** The operations of the built-in models, and how a service performs one. */

import type { System } from '../../simulator/host/system.ts';
import type { CollectionName } from '../history/collections/types.ts';
import type { ModelName } from '../history/models.ts';

/** The name of any built-in model. */
export type BuiltInModel = ModelName | CollectionName;

/** Model -> operation -> the input fields that its request must carry. The read is first, and the plain write second. */
export const MODEL_OPERATIONS: Readonly<
  Record<BuiltInModel, Readonly<Record<string, readonly string[]>>>
> = {
  set: { read: [], add: ['value'] },
  append: { read: ['key'], append: ['key', 'value'] },
  register: { read: [], write: ['value'], cas: ['expected', 'value'] },
  'key-value': {
    get: ['key'],
    put: ['key', 'value'],
    cas: ['key', 'expected', 'value'],
    delete: ['key'],
  },
  counter: { read: [], add: [] },
  queue: { dequeue: [], enqueue: ['value'] },
};

/** Takes the place of a model in a workload that only reads, and so tests availability alone. */
export const NO_MODEL = 'none';

export interface OperationKind {
  readonly name: string;
  /** The fields of a request that form the operation's input. */
  readonly fields: readonly string[];
  /** Whether the operation runs once more after the timeline, to read the final state. */
  readonly isFinal: boolean;
}

/** One operation that a client wants a server to perform. */
export interface OperationRequest {
  /** The name of the operation, such as `add` or `read`. */
  readonly op: string;
  /** The host to ask. */
  readonly server: string;
  /** `k1`, `k2` and so on, if the model has keys. */
  readonly key: string | undefined;
  /** For a write: a unique number, or 1 for a counter. */
  readonly value: number;
  /** For `cas`: the value to compare with. */
  readonly expected: number | undefined;
  /** The name of the client, such as `c1-2`. */
  readonly client: string;
  /** How long the client waits for the result. */
  readonly timeoutMs: number;
}

export type Outcome =
  | { readonly end: 'acknowledged'; readonly output: unknown }
  | {
      readonly end: 'failed' | 'unknown';
      readonly why: string;
      readonly isUnsent?: boolean;
      readonly isTimeout?: boolean;
    };

/** All that the shared workload knows about a service. */
export interface ServiceClient {
  /** The name of a built-in model, {@link NO_MODEL}, or the absolute path of a script. */
  readonly model: string;
  /** The lowest value to write. Default: 1. */
  readonly firstValue?: number | undefined;
  readonly operations: readonly OperationKind[];
  perform(sys: System, request: OperationRequest): Promise<Outcome>;
}
