/**
 * Quorum: a leader commits only what a quorum of voters has on disk (`logged`). A reconfiguration needs quorums
 * of both the old and the new membership. If no membership is known, `established` gives the quorum size.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventWith } from '../trace.ts';
import { epochOf, type Fail, hex, processKey, zxidOf } from './history.ts';
import { MembershipHistory } from './memberships.ts';

/** The durable part of a server's log. */
interface Log {
  readonly server: number;
  readonly end: number;
}

interface Logs {
  readonly memberships: MembershipHistory;
  /** By epoch: the end of each voter's log. */
  readonly logged: Map<number, Map<number, Log>>;
  /** By epoch: the number of voters in a quorum. */
  readonly quorums: Map<number, number>;
  readonly observers: Set<number>;
}

/** The servers that have this transaction on disk. */
function holders({ logged }: Logs, zxid: number): number[] {
  const logs = [...(logged.get(epochOf(zxid)) ?? new Map<number, Log>()).values()];
  return logs.filter(({ end }) => end >= zxid).map(({ server }) => server);
}

function checkQuorum(logs: Logs, event: EventWith<'zxid' | 'epoch'>, fail: Fail): void {
  const zxid = zxidOf(event);
  const { memberships, quorums } = logs;
  const holding = holders(logs, zxid);
  const what = () => msg`[committed] ${event.host} committed ${hex(zxid)}`;

  const needed = memberships.needed(zxid);
  if (needed.length === 0) {
    const count = quorums.get(event.data.epoch) ?? 1;
    if (holding.length < count) {
      fail(
        msg`[disk-voters-needed] ${what()} when only ${holding.length} of the ${count} required voters had it on disk`,
      );
    }
    return;
  }

  const servers = new Set(holding);
  for (const members of needed) {
    if (members.isQuorum(servers)) continue;
    fail(
      msg`[disk-no-quorum] ${what()}, on disk at [${[...servers]}], which is no quorum of [${members.text}]`,
    );
  }
}

export const quorum = defineInvariant({
  summary: 'a transaction is committed only after a quorum has it on disk',
  start: (): Logs => ({
    memberships: new MembershipHistory(),
    logged: new Map(),
    quorums: new Map(),
    observers: new Set(),
  }),
  on: {
    observing: ({ observers }, event) => {
      observers.add(processKey(event));
    },
    following: ({ observers }, event) => {
      observers.delete(processKey(event));
    },
    leading: ({ observers }, event) => {
      observers.delete(processKey(event));
    },
    membership: ({ memberships }, event) => memberships.recordMembership(event),
    recovered: ({ memberships }, event) => memberships.recovered(event),
    established: ({ memberships, quorums }, event) => {
      quorums.set(event.data.epoch, event.data.quorum);
      memberships.established(event);
    },
    logged: ({ memberships: { servers }, logged, observers }, event) => {
      if (observers.has(processKey(event))) return;
      const zxid = zxidOf(event);
      const voters = logged.get(epochOf(zxid)) ?? new Map<number, Log>();
      const log = { server: servers.idOf(event), end: zxid };
      logged.set(epochOf(zxid), voters.set(servers.keyOf(event), log));
    },
    committed: checkQuorum,
  },
});
