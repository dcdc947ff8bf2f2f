/**
 * Chooses the server that an observer connects to: the leader or, with `observerMasterPort`, each
 * voter in turn, reshuffled when the membership changes. The leader does not listen on that port. The
 * observer waits before each attempt to connect to the leader, and after it has tried all voters.
 */

import type { System } from '../../simulator/host/system.ts';
import type { QuorumVerifier } from '../quorum-verifier.ts';
import type { QuorumConfig } from '../zoo-cfg/quorum-config.ts';
import type { LeaderAddress } from './leader-connector.ts';

/** A server to try, and the maximum delay before connecting to it. */
interface Attempt {
  readonly source: LeaderAddress;
  readonly delayMs: number;
}

export function quorumAddressOf(members: QuorumVerifier, sid: number): LeaderAddress {
  const spec = members.member(sid);
  return spec === undefined ? { sid } : { sid, host: spec.host, port: spec.quorumPort };
}

export function createMasterPicker(
  sys: System,
  { observerMasterPort: port, observerReconnectDelayMs }: QuorumConfig,
): (members: QuorumVerifier, leader: number) => Attempt {
  const attempts = new WeakMap<QuorumVerifier, Generator<Attempt, never>>();

  function* rounds({ servers }: QuorumVerifier): Generator<Attempt, never> {
    const random = sys.random('observerMasters');
    const order: LeaderAddress[] = [];
    for (const { sid, host, role } of servers) {
      if (role === 'participant') order.splice(random.int(0, order.length), 0, { sid, host, port });
    }

    for (let delayMs = 0; ; delayMs = observerReconnectDelayMs) {
      yield* order.map((source, at) => ({ source, delayMs: at === 0 ? delayMs : 0 }));
    }
  }

  return (members, leader) => {
    if (port <= 0 || members.voters.length === 0)
      return { source: quorumAddressOf(members, leader), delayMs: observerReconnectDelayMs };
    const rotation = attempts.get(members) ?? rounds(members);
    attempts.set(members, rotation);
    return rotation.next().value;
  };
}
