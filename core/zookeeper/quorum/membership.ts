/** The members of the ensemble as this server knows them: the committed and the proposed set. */

import type { Published } from '../../simulator/host/published.ts';
import type { System } from '../../simulator/host/system.ts';
import { assert } from '../../simulator/kernel/assert.ts';
import { type QuorumVerifier, quorumVerifier } from '../quorum-verifier.ts';
import { traceOf } from '../trace.ts';
import type { QuorumConfig, ServerSpec } from '../zoo-cfg/quorum-config.ts';
import type { ConfigFiles } from './config-files.ts';
import { publishedMembership } from './published-membership.ts';

export type MembershipConfig = Pick<
  QuorumConfig,
  'servers' | 'groups' | 'weights' | 'version' | 'nextMembers'
>;

/** Emits a trace event for a membership that this server uses. */
export function traceMembership(sys: System, server: number, verifier: QuorumVerifier): void {
  const { version, text } = verifier;
  traceOf(sys).observe('zookeeper/membership', { version, server, members: text });
}

export class QuorumMembership {
  /** The committed membership. */
  current: QuorumVerifier;
  /** The last proposed membership; equal to `current` outside a reconfiguration. */
  lastSeen: QuorumVerifier;
  /** This server's addresses, from the last membership that contained it. */
  self: ServerSpec | undefined;
  proposed: ((verifier: QuorumVerifier) => void) | undefined;

  /** `files` is undefined if reconfiguration is disabled, in which case no configuration files are written. */
  constructor(
    config: MembershipConfig,
    readonly sid: number,
    private readonly files?: ConfigFiles,
  ) {
    this.current = quorumVerifier(config);
    const next = config.nextMembers && quorumVerifier(config.nextMembers);
    this.lastSeen = next !== undefined && next.version > this.current.version ? next : this.current;
    this.self = this.current.member(sid);
  }

  /** The committed membership, for checks. */
  get published(): Published {
    return publishedMembership(this.current, this.sid, this.self?.quorumPort ?? 0);
  }

  /** The memberships that must agree: one, or two during a reconfiguration. */
  get verifiers(): readonly QuorumVerifier[] {
    return this.lastSeen.version > this.current.version
      ? [this.current, this.lastSeen]
      : [this.current];
  }

  /** The sids of the voters in the committed or the proposed membership, in ascending order. */
  get voters(): readonly number[] {
    if (this.lastSeen === this.current) return this.current.voters;
    return [...new Set([...this.current.voters, ...this.lastSeen.voters])].sort((a, b) => a - b);
  }

  get isObserver(): boolean {
    return this.current.member(this.sid)?.role === 'observer';
  }

  /** Hosts of the other voters. */
  get otherVoters(): readonly string[] {
    const otherVoters = this.voters.filter((sid) => sid !== this.sid);
    return otherVoters.flatMap((sid) => this.member(sid)?.host ?? []);
  }

  isVoter(sid: number): boolean {
    return this.current.isVoter(sid) || this.lastSeen.isVoter(sid);
  }

  /** Looks a server up in the committed membership, then in the proposed one. */
  member(sid: number): ServerSpec | undefined {
    return this.current.member(sid) ?? this.lastSeen.member(sid);
  }

  /** Stores a proposed membership. `done` runs once it is on disk. */
  setLastSeen(verifier: QuorumVerifier, done: () => void): void {
    if (verifier.version === this.lastSeen.version || this.files === undefined) return done();
    this.lastSeen = verifier;
    this.proposed?.(verifier);
    this.files.writeNext(verifier, done);
  }

  /** Activates a newer membership and writes its configuration files. */
  setCurrent(verifier: QuorumVerifier): void {
    assert(verifier.version > this.current.version, 'the version of the membership increases');
    this.current = verifier;
    if (verifier.version > this.lastSeen.version) this.lastSeen = verifier;
    const member = verifier.member(this.sid);
    const erasesClientPort = member?.clientPort !== undefined;
    this.files?.activate(verifier, erasesClientPort, verifier.version === this.lastSeen.version);
    if (member !== undefined) this.self = member;
  }
}
