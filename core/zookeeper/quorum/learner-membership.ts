/** How a learner adopts a membership: from NEWLEADER, or from a proposal and its commit. */

import { decodeUtf8, JuteReader, NO_BYTES } from '../protocol/jute.ts';
import { Op } from '../protocol/opcodes.ts';
import type { QuorumPacket } from '../protocol/quorum-packet.ts';
import { readEntryType, readTxnEntry } from '../protocol/txn.ts';
import { type QuorumVerifier, verifierFromText } from '../quorum-verifier.ts';
import type { TxnLogEntry } from '../storage/txn-log.ts';
import type { BlockingDiskStep, PeerContext } from './role.ts';

export class LearnerMembership {
  /** The membership from NEWLEADER. It takes effect on UPTODATE. */
  private fromLeader: QuorumVerifier | undefined;

  constructor(
    private readonly parts: PeerContext,
    private readonly blocking: BlockingDiskStep,
  ) {}

  /** NEWLEADER: stores the leader's membership. @throws ConfigError */
  storeFromLeader(data: Uint8Array | null, next: () => void): void {
    const { config } = this.parts;
    if (data === null || data.length <= 1 || !config.reconfigEnabled) return next();
    const verifier = verifierFromText(decodeUtf8(data), config.standaloneEnabled);
    this.fromLeader = verifier;
    this.persist(verifier, next);
  }

  /** Activates the leader's membership on UPTODATE. @returns whether the server must leave its current role */
  activateFromLeader(): boolean {
    return this.fromLeader !== undefined && this.parts.reconfigured(this.fromLeader);
  }

  /** Writes a proposed membership to disk before the proposal is logged. @throws ConfigError */
  storeProposed(entry: TxnLogEntry, next: () => void): void {
    const { config } = this.parts;
    if (!config.reconfigEnabled || readEntryType(entry.bytes) !== Op.reconfig) return next();
    this.persist(this.membershipIn(entry), next);
  }

  /** Commits a reconfiguration. @returns whether the server must leave its current role */
  activate(entry: TxnLogEntry | undefined, { zxid, data }: QuorumPacket): boolean {
    if (entry === undefined || data === null) return false;
    const sid = Number(new JuteReader(data).long());
    return this.parts.reconfigured(this.membershipIn(entry), { sid, zxid });
  }

  private persist(verifier: QuorumVerifier, next: () => void): void {
    this.blocking((done) => this.parts.membership.setLastSeen(verifier, () => done()), next);
  }

  private membershipIn(entry: TxnLogEntry): QuorumVerifier {
    const { txn } = readTxnEntry(entry.bytes);
    const data = txn.type === Op.reconfig ? txn.data : null;
    return verifierFromText(decodeUtf8(data ?? NO_BYTES), this.parts.config.standaloneEnabled);
  }
}
