/** Finds a daemon, of any role, that relies on a ZooKeeper session that has expired. */

import type { CheckWorld, ProcessView, TraceEvent } from '../../core/plugin/index.ts';
import { ROLE } from './zoo-cfg.ts';

const EXPIRED = 'zookeeper/session-expired';
const CLOSED = 'zookeeper/session-closed';

export const SESSION_ENDINGS = [EXPIRED, CLOSED];

/** The daemon may not know yet, as after a pause. Once it knows, it counts for as long as it has no other session. */
export function daemonWithExpiredSession(world: CheckWorld): ProcessView | undefined {
  const closing = world.eventsOfRun(EXPIRED).filter((event) => isOfCurrentLeader(event, world));
  const endings = [...closing, ...world.eventsOfRun(CLOSED)];
  const ended = new Set(endings.map(({ data }) => String(data.session)));
  return [...world.roles.keys()]
    .flatMap((role) => world.processes(role))
    .find(({ published: { sessions } }) => {
      if (!sessions) return false;
      const { open, hasExpired } = sessions;
      return open.length > 0 ? open.some((id) => ended.has(id)) : hasExpired;
    });
}

/** A deposed leader also expires sessions, but cannot commit that. */
function isOfCurrentLeader({ host, sequence }: TraceEvent, world: CheckWorld): boolean {
  return world
    .processesOn(host, ROLE)
    .some((server) => server.changed.sequence < sequence && world.leads(server));
}
