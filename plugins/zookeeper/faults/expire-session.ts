/**
 * Expires a client's session at the leader or the standalone server. As in the real system, the
 * client notices when it next receives data from a server.
 */

import { defineFault, type FaultWorld, type ProcessView, t } from '../../../core/plugin/index.ts';
import { msg, type Text } from '../../../core/plugin/internal.ts';

const OPENED = 'zookeeper/session-opened';
const ENDINGS = ['zookeeper/session-expired', 'zookeeper/session-closed'] as const;
const EXPIRING_STATES: ReadonlySet<string> = new Set(['leader', 'standalone']);

export const expireSession = defineFault({
  summary: 'Expires a session, as the leader does after its time-out',
  options: {
    session: t.text({
      about: 'its id, hexadecimal (`0x200001aa5540000`) or decimal; default: the newest session',
      optional: true,
    }),
  },
  example: { fault: 'expire-session', session: '0x200001aa5540000' },
  draw: () => ({}),
  kinds: [OPENED, ...ENDINGS],
  noEffect(world, { session }) {
    if (!findLeader(world))
      return msg`[no-server-leads] no server leads, and only the leader expires sessions`;
    const id = findSession(world, session);
    if (id === undefined) return describeMissingSession(session);
    return isOver(world, id)
      ? msg`[session-already-ended] the session 0x${id.toString(16)} has already ended`
      : undefined;
  },
  begin(world, { session }) {
    const leader = findLeader(world);
    const id = findSession(world, session);
    if (leader && id !== undefined) world.command(leader, 'expire-session', id);
  },
});

/** The leader with the highest epoch. */
function findLeader(world: FaultWorld): ProcessView | undefined {
  return world
    .processes()
    .filter(
      ({ program, state }) => program === 'QuorumPeerMain' && EXPIRING_STATES.has(state ?? ''),
    )
    .sort((a, b) => b.rank - a.rank)[0];
}

/** The session with this id, or the newest open one. */
function findSession(world: FaultWorld, session: string | undefined): bigint | undefined {
  const opened = world.events(OPENED).map(({ data }) => data.session as bigint);
  if (session === undefined) return opened.findLast((id) => !isOver(world, id));
  const wanted = idOf(session);
  return opened.find((id) => BigInt.asUintN(64, id) === wanted);
}

/** Parses a session id. Most clients print it in hexadecimal; those of Go and Python in decimal. */
function idOf(text: string): bigint | undefined {
  return /^(0x[0-9a-f]+|-?\d+)$/i.test(text) ? BigInt.asUintN(64, BigInt(text)) : undefined;
}

function describeMissingSession(session: string | undefined): Text {
  if (session === undefined) return msg`[no-session-open] no session is open`;
  return idOf(session) !== undefined
    ? msg`[no-session] there is no session ${session}`
    : msg`[no-id-session] \`${session}\` is no id of a session`;
}

function isOver(world: FaultWorld, id: bigint): boolean {
  return ENDINGS.some((kind) => world.events(kind).some(({ data }) => data.session === id));
}
