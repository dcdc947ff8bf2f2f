/** Fills in the operations of one workload process, has the service perform them, and records them. */

import type { System } from '../../simulator/host/system.ts';
import type { Operations } from '../declarations/workload.ts';
import { isCollectionName } from '../history/collections/types.ts';
import type { OperationKind, Outcome, ServiceClient } from './operations.ts';

/** Up to this many keys, outages are measured per key. With more, each key is used too rarely for that. */
const MAX_WATCHED_KEYS = 5;

export interface ClientSettings {
  readonly service: ServiceClient;
  readonly servers: readonly string[];
  readonly keys: number;
  readonly everyMs: number;
  readonly timeoutMs: number;
  readonly catchUpMs: number;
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

  async attempt(
    client: Client,
    { operation, key, isFinal }: Task,
    server: string,
  ): Promise<Outcome> {
    const { sys, operations } = this;
    const { service, keys, timeoutMs } = this.settings;
    const { name: op, fields } = operation;
    // Counters add 1. With distinct amounts, the checker would have to try every sum of timed-out additions.
    const isUnique = fields.includes('value') && service.model !== 'counter';
    const value = isUnique ? operations.uniqueValue() : 1;

    // The expected value is never 0, which is the initial value in some services.
    const expected = fields.includes('expected')
      ? (this.lastSeen.get(key) ?? operations.uniqueValue())
      : undefined;
    const all = { key, expected, value, client: `${sys.host.name}-${client.number}` };
    const input = Object.fromEntries(
      Object.entries(all).filter(([field]) => fields.includes(field)),
    );
    const what = [op, ...Object.values(input), 'at', server].join(' ');

    const subject = key === undefined || keys > MAX_WATCHED_KEYS ? op : `${op} ${key}`;
    const call = { client: client.number, input: { op, ...input }, server, isFinal };
    const recorded = client.isPinned
      ? operations.beginForHistory(what, call)
      : operations.begin(what, subject, call);
    this.sent++;

    const outcome = await service.perform(sys, { ...all, op, server, timeoutMs });
    if (outcome.end !== 'acknowledged') {
      // Record a final read that never reached the server as unknown, because `failed` would mean that it was rejected.
      const isUnread = outcome.isUnsent && isFinal && isCollectionName(service.model);
      const end = isUnread ? 'unknown' : outcome.end;
      recorded[end](outcome.why);
      return { ...outcome, end };
    }
    recorded.acknowledged(outcome.output);

    // After a write, the key holds the written value, unless the write was a `cas` that returned false.
    const seen = isUnique && outcome.output !== false ? value : outcome.output;
    if (typeof seen === 'number') this.lastSeen.set(key, seen);
    return outcome;
  }
}
