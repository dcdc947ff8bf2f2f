/**
 * Membership: a new membership is in force only once it is committed, or proposed again by an
 * established leader. A leader uses the newest membership in force, and commits only while it is a
 * voter. One exception, as in ZooKeeper: NEWLEADER carries the last proposed membership, even if it is
 * uncommitted. A joining server uses it from UPTODATE on, and passes it on in elections.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';
import { type Fail, hex, processKey, zxidOf } from './history.ts';
import { MembershipHistory } from './memberships.ts';

interface State {
  readonly memberships: MembershipHistory;
  /** Versions of all memberships that have ever been in force. */
  readonly inForce: Set<number>;
  /** By epoch: the servers that promised not to follow an earlier one. */
  readonly promised: Map<number, Set<number>>;
  readonly started: Set<number>;
  readonly joining: Set<number>;
  /** Uncommitted memberships that joining servers have adopted through the NEWLEADER exception. */
  readonly early: Set<number>;
}

function checkNewest({ inForce }: State, version: number, host: string, fail: Fail): void {
  const newest = Math.max(...inForce);
  if (version < newest) {
    fail(
      msg`[leads-membership-after] ${host} leads with the membership of ${hex(version)}, after that of ${hex(newest)}`,
    );
  }
}

export const membership = defineInvariant({
  summary:
    'a membership change takes effect only after it is committed, and only its voters can lead',
  start: (): State => ({
    memberships: new MembershipHistory(),
    inForce: new Set([0]),
    promised: new Map(),
    started: new Set(),
    joining: new Set(),
    early: new Set(),
  }),
  on: {
    membership: ({ memberships, inForce, started }, event) => {
      memberships.recordMembership(event);
      // Trusts the membership that a server reads from its own files at startup to have been in force.
      if (!started.has(processKey(event))) inForce.add(Number(event.data.version));
      started.add(processKey(event));
    },
    recovered: ({ memberships }, event) => memberships.recovered(event),
    'epoch-accepted': ({ memberships, promised }, event) => {
      const { epoch } = event.data;
      const servers = promised.get(epoch) ?? new Set<number>();
      promised.set(epoch, servers.add(memberships.servers.idOf(event)));
    },
    established: (state, event, fail) => {
      const { memberships, promised, inForce } = state;
      const { epoch } = event.data;
      const servers = promised.get(epoch) ?? new Set<number>();
      for (const members of memberships.established(event)) {
        if (members.isQuorum(servers)) continue;
        fail(
          msg`[epoch-promise-no] epoch ${epoch} has the promise of [${[...servers]}], no quorum of [${members.text}]`,
        );
      }

      const begun = memberships.initialVersion(epoch);
      if (begun === undefined) return;

      checkNewest(state, begun, event.host, fail);
      inForce.add(begun);
    },
    committed: ({ memberships, inForce }, event, fail) => {
      const zxid = zxidOf(event);
      const members = memberships.before(zxid);
      const server = memberships.servers.idOf(event);
      if (members !== undefined && !members.voters.has(server)) {
        fail(
          msg`[commits-none-voters] ${event.host} commits ${hex(zxid)}, and is none of the voters [${members.text}]`,
        );
      }
      if (memberships.createsMembership(zxid)) inForce.add(zxid);
    },
    synced: ({ joining }, event) => {
      joining.add(processKey(event));
    },
    serving: ({ joining }, event) => {
      joining.delete(processKey(event));
    },
    reconfigured: ({ memberships, inForce, joining, early }, event, fail) => {
      const version = Number(event.data.version);
      if (inForce.has(version) || early.has(version)) return;
      if (joining.has(processKey(event)) && memberships.createsMembership(version)) {
        early.add(version);
        return;
      }
      fail(
        msg`[uses-membership-not] ${event.host} uses the membership of ${hex(version)}, which is not committed`,
      );
    },
  },
});
