/**
 * The membership at each point of the history, from the servers' events. Quorums follow ZooKeeper's
 * documented rules: a majority of the voters, or more than half of the weight in more than half of
 * the groups.
 */

import type { EventOf } from '../trace.ts';
import { epochOf, ServerIds } from './history.ts';

export class Members {
  readonly voters: ReadonlySet<number>;
  /** `1,2,3`, for messages. */
  readonly text: string;
  private readonly groups: readonly (readonly number[])[];
  private readonly weights: ReadonlyMap<number, number>;

  constructor(text: string) {
    const lines = text.split('\n').map((line) => line.split('=', 2) as [string, string]);
    const numbered = (name: string) =>
      lines
        .filter(([key]) => key.startsWith(`${name}.`))
        .map(([key, value = '']) => [Number(key.slice(name.length + 1)), value] as const);
    const voting = numbered('server').filter(([, value]) => !/:observer(;|$)/.test(value));
    this.voters = new Set(voting.map(([server]) => server));
    this.text = [...this.voters].join();
    this.groups = numbered('group').map(([, value]) => value.split(':').map(Number));
    this.weights = new Map(numbered('weight').map(([server, value]) => [server, Number(value)]));
  }

  isQuorum(servers: ReadonlySet<number>): boolean {
    const groups = this.groups.length > 0 ? this.groups : [[...this.voters]];
    const counting = groups.filter((group) => this.weightOf(group) > 0);
    const won = counting.filter((group) => {
      const present = group.filter((server) => this.voters.has(server) && servers.has(server));
      return this.weightOf(present) * 2 > this.weightOf(group);
    });
    return won.length * 2 > counting.length;
  }

  private weightOf(group: readonly number[]): number {
    return group.reduce((sum, server) => sum + (this.weights.get(server) ?? 1), 0);
  }
}

/** The memberships of an epoch. */
interface EpochMemberships {
  /** The version of the leader's membership at the start of the epoch. */
  readonly begun: number;
  /** Memberships proposed in the epoch, as zxids in order. */
  readonly proposed: number[];
}

export class MembershipHistory {
  readonly servers = new ServerIds();
  private readonly known = new Map<number, Members>();
  /** By server: the versions of the memberships that it has reported in its current role. */
  private readonly reported = new Map<number, number[]>();
  private readonly epochs = new Map<number, EpochMemberships>();

  recordMembership(event: EventOf<'membership'>): void {
    const { data } = event;
    const version = Number(data.version);
    this.known.set(version, new Members(data.members));
    const epoch = this.epochs.get(epochOf(version));
    const isProposed = epoch !== undefined && version > epoch.begun;
    if (isProposed && !epoch.proposed.includes(version)) epoch.proposed.push(version);
    this.servers.recordId(event);
    const server = this.servers.keyOf(event);
    this.reported.set(server, [...(this.reported.get(server) ?? []), version]);
  }

  /** Clears a server's reported memberships at startup, and when it stops leading or following. */
  recovered(event: EventOf<'recovered'>): void {
    this.servers.recordId(event);
    this.reported.delete(this.servers.keyOf(event));
  }

  /** Records a newly established leader. @returns the memberships whose quorums it needed, or none if unknown */
  established(event: EventOf<'established'>): readonly Members[] {
    const versions = [...new Set(this.reported.get(this.servers.keyOf(event)) ?? [])];
    if (versions.length === 0) return [];
    this.epochs.set(event.data.epoch, { begun: Math.max(...versions), proposed: [] });
    return versions.map((version) => this.known.get(version) as Members);
  }

  /** Whether this transaction creates a membership. */
  createsMembership(zxid: number): boolean {
    return this.known.has(zxid);
  }

  /** The version of the membership that the epoch's leader began with. */
  initialVersion(epoch: number): number | undefined {
    return this.epochs.get(epoch)?.begun;
  }

  /** The memberships in which a quorum must have this transaction on disk before it is committed. */
  needed(zxid: number): readonly Members[] {
    const epoch = this.epochs.get(epochOf(zxid));
    if (epoch === undefined) return [];
    const upTo = [epoch.begun, ...epoch.proposed.filter((version) => version <= zxid)];
    const versions = upTo.slice(upTo.at(-1) === zxid ? -2 : -1);
    return versions.map((version) => this.known.get(version) as Members);
  }

  /** The membership in force right before this transaction is committed, if known. */
  before(zxid: number): Members | undefined {
    return this.needed(zxid)[0];
  }
}
