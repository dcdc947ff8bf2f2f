/**
 * Decides which servers are a quorum: a majority (`QuorumMaj`), or more than half of the weight in
 * more than half of the groups (`QuorumHierarchical`).
 */

import { inHashOrder } from '../stdlib/java/index.ts';
import { type ConfiguredMembership, parseMembership } from './zoo-cfg/members.ts';
import type { ServerSpec } from './zoo-cfg/quorum-config.ts';
import { formatServerLine } from './zoo-cfg/server-line.ts';

export interface QuorumVerifier {
  /** Participants and observers, ascending by sid. */
  readonly servers: readonly ServerSpec[];
  /** The zxid of the transaction that created the membership; 0 if it was only read from a file. */
  readonly version: bigint;
  /** Whether groups and weights determine a quorum. */
  readonly isHierarchical: boolean;
  member(sid: number): ServerSpec | undefined;
  withVersion(version: bigint): QuorumVerifier;
  /** Sids of the participants, ascending. */
  readonly voters: readonly number[];
  isVoter(sid: number): boolean;
  /** Returns the server's voting weight, which is 0 if the server must never become leader. */
  weight(sid: number): number;
  /** The server's `group.N`, if there are groups. */
  groupOf(sid: number): number | undefined;
  /** Whether these servers are a quorum. Non-voters are ignored. */
  containsQuorum(acks: Iterable<number>): boolean;
  /** Minimum number of servers in a quorum. */
  readonly minimum: number;
  /** One line `server.1=host:quorumPort:electionPort:role` per server, then `version=<hex>`. */
  readonly text: string;
}

export function quorumVerifier(members: ConfiguredMembership): QuorumVerifier {
  const { servers, groups, weights, version = 0n } = members;
  const voters = servers.filter((s) => s.role === 'participant').map((s) => s.sid);
  const voting = new Set(voters);
  const bySid = new Map(servers.map((server) => [server.sid, server]));
  const hierarchy = groups && new Hierarchy(groups, weights ?? new Map());

  return {
    servers,
    version,
    isHierarchical: hierarchy !== undefined,
    member: (sid) => bySid.get(sid),
    withVersion: (next) => quorumVerifier({ ...members, version: next }),
    voters,
    isVoter: (sid) => voting.has(sid),
    weight: (sid) => hierarchy?.weight(sid) ?? 1,
    groupOf: (sid) => [...(groups ?? [])].find(([, sids]) => sids.includes(sid))?.[0],
    containsQuorum(acks) {
      const counted = new Set<number>();
      for (const sid of acks) if (voting.has(sid)) counted.add(sid);
      return hierarchy ? hierarchy.containsQuorum(counted) : counted.size > voters.length >> 1;
    },
    minimum: hierarchy?.minimum ?? (voters.length >> 1) + 1,
    text: configText(servers, voters, hierarchy, version),
  };
}

/** Parses `server.N=…` lines. @throws ConfigError with the message of the real exception */
export function verifierFromText(
  text: string,
  standaloneEnabled: boolean,
  allowsSeveral = false,
): QuorumVerifier {
  return quorumVerifier(parseMembership(text, standaloneEnabled, allowsSeveral));
}

/** Memberships are equal if they have the same version or the same servers. */
export function sameMembers(a: QuorumVerifier, b: QuorumVerifier): boolean {
  if (a.version === b.version) return true;
  return a.withVersion(0n).text === b.withVersion(0n).text;
}

class Hierarchy {
  constructor(
    private readonly groups: ReadonlyMap<number, readonly number[]>,
    private readonly weights: ReadonlyMap<number, number>,
  ) {}

  weight(sid: number): number {
    return this.weights.get(sid) ?? 1;
  }

  /** The size of the smallest quorum: takes the heaviest servers, from the groups that need the fewest servers. */
  get minimum(): number {
    const fewest: number[] = [];
    for (const members of this.groups.values()) {
      const weights = members.map((sid) => this.weight(sid)).sort((a, b) => b - a);
      const total = weights.reduce((sum, weight) => sum + weight, 0);
      if (total === 0) continue;
      let count = 0;
      for (let won = 0; won <= total >> 1; count++) won += weights[count] ?? 0;
      fewest.push(count);
    }
    fewest.sort((a, b) => a - b);
    return fewest.slice(0, (fewest.length >> 1) + 1).reduce((sum, count) => sum + count, 0);
  }

  /** Whether `acks` has a weighted majority in a majority of the groups. Groups with zero weight are ignored. */
  containsQuorum(acks: ReadonlySet<number>): boolean {
    let groups = 0;
    let won = 0;
    for (const members of this.groups.values()) {
      const total = members.reduce((sum, sid) => sum + this.weight(sid), 0);
      if (total === 0) continue;
      groups++;
      const acked = members.reduce((sum, sid) => sum + (acks.has(sid) ? this.weight(sid) : 0), 0);
      if (acked > total >> 1) won++;
    }
    return won > groups >> 1;
  }

  lines(voters: readonly number[]): string[] {
    const groups = [...this.groups].map(
      ([gid, members]) => `group.${gid}=${[...members].sort((a, b) => a - b).join(':')}`,
    );
    return [...groups, ...voters.map((sid) => `weight.${sid}=${this.weight(sid)}`)];
  }
}

/** The text of /zookeeper/config. Servers are in the order of Java's `HashMap`. */
function configText(
  servers: readonly ServerSpec[],
  voters: readonly number[],
  hierarchy: Hierarchy | undefined,
  version: bigint,
): string {
  const ordered = inHashOrder(servers, ({ sid }) => sid);
  const lines = ordered.map((s) => `server.${s.sid}=${formatServerLine(s)}`);
  lines.push(...(hierarchy?.lines(voters) ?? []));
  return [...lines, `version=${version.toString(16)}`].join('\n');
}
