/**
 * Where an observer learns: from the leader, or with `observerMasterPort` from the voters in turn,
 * in an order drawn once for each membership. It rests before each attempt at the leader, and
 * between two rounds of the voters. The leader does not listen on that port.
 */

import type { System } from '../../machine/system.ts';
import type { QuorumVerifier } from '../quorum-verifier.ts';
import type { QuorumConfig } from '../zoo-cfg/quorum-config.ts';
import type { LearnerSource } from './leader-link.ts';

/** A server to try, and the longest rest before that. */
interface Turn {
  readonly source: LearnerSource;
  readonly delayMs: number;
}

export function sourceOf(members: QuorumVerifier, sid: number): LearnerSource {
  const spec = members.member(sid);
  return spec === undefined ? { sid } : { sid, host: spec.host, port: spec.quorumPort };
}

export function observerSources(
  sys: System,
  { observerMasterPort: port, observerReconnectDelayMs: restMs }: QuorumConfig,
): (members: QuorumVerifier, leader: number) => Turn {
  const turns = new WeakMap<QuorumVerifier, Generator<Turn, never>>();
  function* rounds({ servers }: QuorumVerifier): Generator<Turn, never> {
    const chance = sys.random('observerMasters');
    const order: LearnerSource[] = [];
    for (const { sid, host, role } of servers) {
      if (role === 'participant') order.splice(chance.int(0, order.length), 0, { sid, host, port });
    }
    for (let delayMs = 0; ; delayMs = restMs) {
      yield* order.map((source, at) => ({ source, delayMs: at === 0 ? delayMs : 0 }));
    }
  }
  return (members, leader) => {
    if (port <= 0 || members.voters.length === 0)
      return { source: sourceOf(members, leader), delayMs: restMs };
    const ofMembers = turns.get(members) ?? rounds(members);
    turns.set(members, ofMembers);
    return ofMembers.next().value;
  };
}
