/**
 * Applies a new membership to this server. If the membership has a newer version and different members:
 *
 * - The election restarts with the new addresses.
 * - The client port moves to the address in the server's own `server.N` line.
 * - If its role or its leader changes, the server ends its current role. If the change designates
 *   a leader, the server starts its next role without an election.
 * - A server that is no longer a member follows without voting.
 */

import { SystemError } from '../../simulator/host/system.ts';
import type { LeaderElection } from '../election/election.ts';
import { KNOWN_BUGS, noteBug } from '../known-bugs.ts';
import { type QuorumVerifier, sameMembers, verifierFromText } from '../quorum-verifier.ts';
import type { ClientPort } from '../server/client-port.ts';
import { traceOf } from '../trace.ts';
import { ConfigError } from '../zoo-cfg/config-error.ts';
import { isSameVoter } from './ack-set.ts';
import type { DesignatedLeader, PeerContext } from './role.ts';

const ROLE_TEXTS = {
  observer: 'an observer',
  participant: 'a voting participant',
  none: 'a non-voting participant',
};

export class Reconfiguration {
  /** True if a reconfiguration has already determined the server's next role, so that no election is needed. */
  hasPendingRoleChange = false;

  constructor(
    private readonly parts: PeerContext,
    private readonly clientPort: ClientPort,
    private readonly election: () => LeaderElection | undefined,
    /** Reopens the election port and its connections, keeping the current vote. */
    private readonly restartElection: () => void,
  ) {
    parts.membership.proposed = ({ servers }) => {
      const joining = servers.filter(({ sid }) => !parts.membership.current.member(sid));
      for (const { sid } of joining) election()?.connectTo(sid);
    };
  }

  /** Applies a membership that the leader committed. @returns whether the current role ends */
  committed(next: QuorumVerifier, designated: DesignatedLeader | undefined): boolean {
    const { membership, logger, sys } = this.parts;
    const { current: before, isObserver: wasObserver } = membership;
    if (!this.adopt(next, this.restartElection)) return false;

    const hasNewRole = membership.isObserver !== wasObserver;
    const election = this.election() as LeaderElection;
    const { leader } = election.currentVote;
    const isReplaced = designated
      ? designated.sid !== leader
      : !isSameVoter(before.member(leader), next.member(leader));
    if (designated && isReplaced) {
      election.designate(designated.sid, designated.zxid);
      logger.warn('QuorumPeer', `Suggested leader: ${designated.sid}`);
    }

    const isOver = hasNewRole || isReplaced;
    if (designated && isOver) noteBug(sys, KNOWN_BUGS.unansweredReconfig);
    this.hasPendingRoleChange = designated !== undefined && (this.hasPendingRoleChange || isOver);
    return isOver;
  }

  /** Applies a membership from a peer's vote. @returns whether the election must restart */
  receivedInVote(text: string): boolean {
    const { config, logger, membership } = this.parts;
    if (text === membership.current.text) return false;
    try {
      const next = verifierFromText(text, config.standaloneEnabled);
      if (next.version <= membership.current.version || !this.adopt(next)) return false;
    } catch (error) {
      if (error instanceof ConfigError) return false;
      throw error;
    }
    logger.info('FastLeaderElection', 'restarting leader election');
    return true;
  }

  /** @returns whether the set of members changed */
  private adopt(next: QuorumVerifier, restartElection?: () => void): boolean {
    const { config, membership, logger, sys } = this.parts;
    if (!config.reconfigEnabled) return false;

    const { current, isObserver } = membership;
    const isNewer = next.version > current.version;
    if (isNewer) membership.setCurrent(next);
    this.parts.writeConfigNode();
    if (!isNewer || sameMembers(current, next)) return false;

    sys.publish(membership.published);
    const { version, voters, minimum: quorum } = next;
    const [before, after] = [hostsOf(current), hostsOf(next)];
    if (before !== after) traceOf(sys).observe('zookeeper/hosts-changed', { before, after });
    traceOf(sys).observe('zookeeper/reconfigured', { version, voters: voters.join(','), quorum });
    restartElection?.();

    const self = next.member(membership.sid);
    try {
      if (self?.clientPort !== undefined)
        this.clientPort.moveTo(self.clientPort, self.clientAddress);
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      logger.error('NIOServerCnxnFactory', `Error reconfiguring client port: ${error.message}`);
    }

    if (membership.isObserver !== isObserver) {
      logger.info('QuorumPeer', `Becoming ${ROLE_TEXTS[self?.role ?? 'none']}`);
    }
    return true;
  }
}

function hostsOf({ servers }: QuorumVerifier): string {
  return servers.map(({ host }) => host).join(',');
}
