/** Who belongs to the ensemble, as this server knows it: the committed and the proposed members. */

import type { System } from '../../machine/system.ts';
import { type QuorumVerifier, quorumVerifier } from '../quorum-verifier.ts';
import type { QuorumConfig, ServerSpec } from '../zoo-cfg/quorum-config.ts';
import type { ConfigFiles } from './config-files.ts';

export type MembershipConfig = Pick<
  QuorumConfig,
  'servers' | 'groups' | 'weights' | 'version' | 'nextMembers'
>;

/** Records in the trace a membership that this server uses. */
export function tellMembership(sys: System, server: number, verifier: QuorumVerifier): void {
  const { version, text } = verifier;
  sys.observe('zookeeper/membership', { version, server, members: text });
}

export class Membership {
  /** The committed membership. */
  current: QuorumVerifier;
  /** The one proposed last. */
  lastSeen: QuorumVerifier;
  /** This server's addresses, from the last membership that contained it. */
  self: ServerSpec | undefined;
  proposed: ((verifier: QuorumVerifier) => void) | undefined;

  /** `files` is undefined if reconfiguration is disabled. Nothing is written then. */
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

  /** The memberships that must agree: one, or two during a reconfiguration. */
  get verifiers(): readonly QuorumVerifier[] {
    return this.lastSeen.version > this.current.version
      ? [this.current, this.lastSeen]
      : [this.current];
  }

  /** The voters of both memberships, ascending. */
  get voters(): readonly number[] {
    if (this.lastSeen === this.current) return this.current.voters;
    return [...new Set([...this.current.voters, ...this.lastSeen.voters])].sort((a, b) => a - b);
  }

  get isObserver(): boolean {
    return this.current.member(this.sid)?.role === 'observer';
  }

  /** Hosts of the other voters. */
  get otherVoters(): readonly string[] {
    const others = this.voters.filter((sid) => sid !== this.sid);
    return others.flatMap((sid) => this.member(sid)?.host ?? []);
  }

  isVoter(sid: number): boolean {
    return this.current.isVoter(sid) || this.lastSeen.isVoter(sid);
  }

  /** The member as committed, otherwise as proposed. */
  member(sid: number): ServerSpec | undefined {
    return this.current.member(sid) ?? this.lastSeen.member(sid);
  }

  /** Notes a proposed membership. `done` runs once the proposal is on disk. */
  setLastSeen(verifier: QuorumVerifier, done: () => void): void {
    if (verifier.version === this.lastSeen.version || this.files === undefined) return done();
    this.lastSeen = verifier;
    this.proposed?.(verifier);
    this.files.writeNext(verifier, done);
  }

  /** Puts a newer membership in force. */
  setCurrent(verifier: QuorumVerifier): void {
    this.current = verifier;
    if (verifier.version > this.lastSeen.version) this.lastSeen = verifier;
    const member = verifier.member(this.sid);
    const erasesClientPort = member?.clientPort !== undefined;
    this.files?.activate(verifier, erasesClientPort, verifier.version === this.lastSeen.version);
    if (member !== undefined) this.self = member;
  }
}
