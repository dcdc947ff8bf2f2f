/** Whether a daemon has found its place, for `cluster: whole` and `role`. */

import type { CheckWorld, ProcessView } from '../../core/plugin/index.ts';
import { whyNotJoined } from '../../core/plugin/internal.ts';
import { planOf } from './leaders.ts';

/** Says why the process is not ready, in words that can follow "is". Undefined if it is ready. */
export function defectOf(process: ProcessView, world: CheckWorld): string | undefined {
  const { program, stopped, state, published } = process;
  const { states = [], standing = {} } = world.roles.get(program) ?? {};
  if (stopped) return 'paused';
  if (state === undefined && states.length > 0) return 'starting';

  const seeks =
    state !== undefined && standing[state] === 'seeks' && state !== idleStateOf(process, world);
  if (seeks && leadersInTouch(process, world).length === 0) return state;

  const missed = published.waitsFor?.find(
    ({ role, group }) =>
      world.groupsOf(role).some(({ name }) => name === group) &&
      !leadersInTouch(process, world).some((leader) => leader.published.group === group),
  );

  return (
    published.defect ??
    (missed && `waiting for ${missed.group}`) ??
    lostLeader(process, world) ??
    whyNotJoined(process, world)
  );
}

/**
 * Returns another master of the same election that calls itself the leader too. A master that was paused goes on like
 * that until it finds its session expired, although it can reach its quorum.
 */
export function rivalOf(master: ProcessView, world: CheckWorld): ProcessView | undefined {
  const { election } = master.published;
  if (election === undefined) return undefined;

  const { standing = {} } = world.roles.get(master.program) ?? {};
  const [first, ...others] = world
    .processes(master.program)
    .filter(
      ({ state = '', published }) => standing[state] === 'leads' && published.election === election,
    );
  return first === master ? others[0] : undefined;
}

/**
 * A worker sends heartbeats to each candidate on a timer of its own. After a failover, the old leader may thus answer
 * "standby" a second before the new one answers "active", and the worker has no leader in between. It serves clients all
 * the while, and misses no command, since commands come with that answer. So a worker is ready if it is in touch with the
 * leader, whether or not it follows that one yet.
 */
function leadersInTouch(
  { program, host, published }: ProcessView,
  world: CheckWorld,
): ProcessView[] {
  const master = world.roles.get(program)?.joins?.master;
  if (master === undefined || !published.answeringMasters) return [];

  const { standing = {} } = world.roles.get(master) ?? {};
  return published.answeringMasters.flatMap(({ host: at, port }) =>
    world
      .processesOn(at, master)
      .filter(({ state = '' }) => standing[state] === 'leads')
      .filter((leader) => world.leads(leader) && world.reaches(host, at, port)),
  );
}

/** A worker keeps its state when its leader moves to an address that it does not know. */
function lostLeader({ published }: ProcessView, world: CheckWorld): string | undefined {
  const lost = published.leaders?.find(({ role, group, at }) => {
    const { standing = {} } = world.roles.get(role) ?? {};
    const leaders = world
      .processes(role)
      .filter(
        ({ state = '', published }) => standing[state] === 'leads' && published.group === group,
      );
    const isKnown = ({ host, published: { ports } }: ProcessView) =>
      at.some((peer) => peer.host === host && (ports?.includes(peer.port) ?? true));
    return leaders.length > 0 && !leaders.some(isKnown);
  });
  return lost && `looking for the ${lost.role} at the wrong address`;
}

function idleStateOf({ program, host, published }: ProcessView, world: CheckWorld) {
  if (published.idleState !== undefined) return published.idleState;
  return world.roles.get(program)?.idleState?.(planOf(world, host));
}
