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
  if (state !== undefined && standing[state] === 'seeks' && state !== idleStateOf(process, world))
    return state;

  const missed = published.waitsFor?.find(({ role, group }) =>
    world.groupsOf(role).some(({ name }) => name === group),
  );

  return (
    published.defect ??
    (missed && `waiting for ${missed.group}`) ??
    lostLeader(process, world) ??
    whyNotJoined(process, world)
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
