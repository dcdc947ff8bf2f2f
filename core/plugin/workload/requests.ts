/** Fills in the operations of one workload process, has the service perform them, and records them. */

import type { System } from '../../simulator/host/system.ts';
import type { Operation, Operations } from '../declarations/workload.ts';
import { isCollectionName } from '../history/collections/types.ts';
import type { OperationKind, OperationRequest, Outcome, ServiceClient } from './operations.ts';

/** Up to this many keys, outages are measured per key. With more, each key is used too rarely for that. */
const MAX_WATCHED_KEYS = 5;

export interface ClientSettings {
  readonly service: ServiceClient;
  readonly servers: readonly string[];
  readonly keys: number;
  readonly everyMs: number;
  readonly timeoutMs: number;
  readonly catchUpMs: number;
  readonly hasBursts?: boolean;
}

export interface Client {
  readonly number: number;
  /** A pinned client uses one server. Metrics ignore it, since that server may reject it while the service works. */
  readonly isPinned: boolean;
}

export interface Task {
  readonly operation: OperationKind;
  readonly key: string | undefined;
  /** True for a final read, after the timeline. `operation.isFinal` only says that final reads use this operation. */
  readonly isFinal?: boolean;
}

type RequestValues = Pick<OperationRequest, 'key' | 'expected' | 'value' | 'client'>;

export class Requests {
  sent = 0;
  private clients = 0;
  /** Key -> the value that it had in the last answer, which a compare-and-set expects. */
  private readonly lastSeen = new Map<string | undefined, number>();

  constructor(
    readonly sys: System,
    readonly operations: Operations,
    readonly settings: ClientSettings,
  ) {}

  addClient({ isPinned }: Pick<Client, 'isPinned'>): Client {
    return { number: ++this.clients, isPinned };
  }

  keysOf({ fields }: OperationKind): readonly (string | undefined)[] {
    if (!fields.includes('key')) return [undefined];
    const { keySuffix } = this.operations;
    return Array.from({ length: this.settings.keys }, (_, index) => `k${index + 1}${keySuffix}`);
  }

  /** Tries the servers until one succeeds. Each attempt is a separate operation with a new value. */
  async tryServers(
    client: Client,
    task: Task,
    servers: readonly string[],
  ): Promise<{ readonly output: unknown; readonly server: string } | undefined> {
    for (const server of servers) {
      const outcome = await this.attempt(client, task, server);
      if (outcome.end === 'acknowledged') return { output: outcome.output, server };
    }
    return undefined;
  }

  async attempt(client: Client, task: Task, server: string): Promise<Outcome> {
    const { service, timeoutMs } = this.settings;
    const { operation, key, isFinal } = task;
    const values = this.valuesFor(client, task);
    const recorded = this.begin(client, task, values, server);
    this.sent++;

    const outcome = await service.perform(this.sys, {
      ...values,
      op: operation.name,
      server,
      timeoutMs,
    });
    if (outcome.end !== 'acknowledged') {
      // Record a final read that never reached the server as unknown, because `failed` would mean that it was rejected.
      const isUnread = outcome.isUnsent && isFinal && isCollectionName(service.model);
      const end = isUnread ? 'unknown' : outcome.end;
      recorded[end](outcome.why, outcome.isTimeout);
      return { ...outcome, end };
    }
    recorded.acknowledged(outcome.output);

    // After a write, the key holds the written value, unless the write was a `cas` that returned false.
    const hasWritten = this.writesUniqueValue(operation) && outcome.output !== false;
    const seen = hasWritten ? values.value : outcome.output;
    if (typeof seen === 'number') this.lastSeen.set(key, seen);
    return outcome;
  }

  /** Counters add 1. With distinct amounts, the checker would have to try every sum of timed-out additions. */
  private writesUniqueValue({ fields }: OperationKind): boolean {
    return fields.includes('value') && this.settings.service.model !== 'counter';
  }

  private valuesFor(client: Client, { operation, key }: Task): RequestValues {
    const { sys, operations } = this;
    const { firstValue = 1 } = this.settings.service;
    const value = this.writesUniqueValue(operation) ? firstValue - 1 + operations.uniqueValue() : 1;
    // The expected value is never 0, which is the initial value in some services.
    const expected = operation.fields.includes('expected')
      ? (this.lastSeen.get(key) ?? operations.uniqueValue())
      : undefined;

    return { key, expected, value, client: `${sys.host.name}-${client.number}` };
  }

  private begin(client: Client, task: Task, values: RequestValues, server: string): Operation {
    const { name: op, fields } = task.operation;
    const input = Object.fromEntries(
      Object.entries(values).filter(([field]) => fields.includes(field)),
    );
    const what = [op, ...Object.values(input), 'at', server].join(' ');
    const call = { client: client.number, input: { op, ...input }, server, isFinal: task.isFinal };
    if (client.isPinned) return this.operations.beginForHistory(what, call);

    const isKeyWatched = task.key !== undefined && this.settings.keys <= MAX_WATCHED_KEYS;
    const subject = isKeyWatched ? `${op} ${task.key}` : op;
    return this.operations.begin(what, subject, call);
  }
}
