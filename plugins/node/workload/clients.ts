/** The clients of a workload from the cluster file: they draw operations, send them, and record the history. */

import type { OperationPlan, WorkloadPlan } from '../../../core/plugin/guest.ts';
import type { Operations, System } from '../../../core/plugin/index.ts';
import { type Outcome, outcomeOf } from './answers.ts';
import { send, type Target } from './send.ts';

/** Up to this many keys, outages are measured per key. With more, each key is used too rarely for that. */
const MAX_WATCHED_KEYS = 5;

export interface Settings extends Omit<Target, 'server'> {
  readonly plan: WorkloadPlan;
  readonly servers: readonly string[];
  readonly keys: number;
  readonly everyMs: number;
}

export class Clients {
  /** Key -> the value that it had in the last answer, which a compare-and-set expects. */
  private readonly lastSeen = new Map<string | undefined, unknown>();
  private sent = 0;
  /** Clients with a higher number stay with one server, which may refuse them while the service works. */
  private measuredClients = Infinity;

  constructor(
    private readonly sys: System,
    private readonly operations: Operations,
    private readonly settings: Settings,
  ) {}

  /** Runs `count` clients that ask any server, and one more that stays with each of `stayedWith`. */
  async run(count: number, stayedWith: readonly string[]): Promise<void> {
    if (count > 0) this.measuredClients = count;
    const servers = [
      ...Array.from({ length: count }, () => this.settings.servers),
      ...stayedWith.map((server) => [server]),
    ];
    await Promise.all(servers.map((own, index) => this.runClient(index + 1, own)));
    await this.readBack();
  }

  private async runClient(client: number, servers: readonly string[]): Promise<void> {
    const { plan, everyMs } = this.settings;
    const random = this.sys.random(`client ${client}`);
    while (await this.operations.pause(everyMs)) {
      const operation = random.pick(plan.operations);
      // Tries the servers in random order, so that clients also hit one that is partitioned without knowing it.
      const key = random.pick(this.keysOf(operation));
      await this.tryServers(client, operation, key, random.shuffle(servers));
    }
  }

  /** Reads every key once more, and empties a queue. */
  private async readBack(): Promise<void> {
    const { plan, servers, everyMs } = this.settings;
    for (const operation of plan.operations.filter(({ isFinal }) => isFinal)) {
      for (const key of this.keysOf(operation)) {
        // More dequeues than operations sent would mean a duplicate, so the loop can stop there.
        for (let left = plan.model === 'queue' ? this.sent + 1 : 1; left > 0; ) {
          const outcome = await this.tryServers(1, operation, key, servers);
          if (!outcome) await this.sys.sleep(everyMs);
          else left = outcome.output === null ? 0 : left - 1;
        }
      }
    }
  }

  private keysOf({ fields }: OperationPlan): readonly (string | undefined)[] {
    if (!fields.includes('key')) return [undefined];
    const { keySuffix } = this.operations;
    return Array.from({ length: this.settings.keys }, (_, index) => `k${index + 1}${keySuffix}`);
  }

  /** Tries the servers until one succeeds. Each attempt is a separate operation with a new value. */
  private async tryServers(
    client: number,
    operation: OperationPlan,
    key: string | undefined,
    servers: readonly string[],
  ): Promise<{ readonly output: unknown } | undefined> {
    for (const server of servers) {
      const outcome = await this.attempt(client, operation, key, server);
      if (outcome.end === 'acknowledged') return outcome;
    }
    return undefined;
  }

  private async attempt(
    client: number,
    operation: OperationPlan,
    key: string | undefined,
    server: string,
  ): Promise<Outcome> {
    const { sys, operations, settings } = this;
    const { name: op, fields } = operation;
    const { model } = settings.plan;
    // Counters add 1. With distinct amounts, the checker would have to try every sum of timed-out additions.
    const isUnique = fields.includes('value') && model !== 'counter';
    const value = isUnique ? operations.uniqueValue() : 1;
    // The expected value is never 0, which is the initial value in some services.
    const expected =
      fields.includes('expected') && (this.lastSeen.get(key) ?? operations.uniqueValue());
    const all: Record<string, unknown> = {
      key,
      expected,
      value,
      client: `${sys.host.name}-${client}`,
    };
    const input = Object.fromEntries(fields.map((field) => [field, all[field]]));
    const what = [op, ...Object.values(input), 'at', server].join(' ');
    const subject = key === undefined || settings.keys > MAX_WATCHED_KEYS ? op : `${op} ${key}`;
    const call = { client, input: { op, ...input } };
    const recorded =
      client > this.measuredClients
        ? operations.beginForHistory(what, call)
        : operations.begin(what, subject, call);
    this.sent++;
    const answer = await send(sys, operation, { ...all, server }, { ...settings, server });
    const outcome = outcomeOf(answer, operation, model);
    if (outcome.end !== 'acknowledged') {
      recorded[outcome.end](outcome.why);
      return outcome;
    }
    recorded.acknowledged(outcome.output);
    const seen = isUnique && outcome.output !== false ? value : outcome.output;
    if (typeof seen === 'number') this.lastSeen.set(key, seen);
    return outcome;
  }
}
