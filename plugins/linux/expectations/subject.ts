/** Helpers for the checks of processes and roles. */

import {
  type CheckWorld,
  describeSelector,
  type EventPlace,
  type ProcessView,
  type Selector,
} from '../../../core/plugin/index.ts';

/** The role that the selector names or, for other kinds of selector, a description of the selector. */
export function roleOf(selector: Selector): string {
  return selector.kind === 'role' ? selector.role : describeSelector(selector);
}

export function processesOf(world: CheckWorld, role: string): ProcessView[] {
  return world.processes().filter(({ program }) => program === role);
}

/** A state change of a leader candidate (not paused or partitioned off), preferring the role's latest change. */
export function lastChangeOfCandidate(program: string, world: CheckWorld): EventPlace | undefined {
  const able = processesOf(world, program).filter(
    (view) => !view.stopped && !isCutOff(world, view.host),
  );
  const last = world.lastChange(program);
  const isLast = ({ changed }: ProcessView) =>
    changed.hostIndex === last?.hostIndex && changed.sequence === last.sequence;
  return (able.find(isLast) ?? able[0])?.changed ?? last;
}

export function isCutOff(world: CheckWorld, host: string): boolean {
  const others = world.cluster.hosts.filter(({ name }) => name !== host);
  return world
    .linkRules()
    .some(
      ({ cut, ports, from, to }) =>
        cut &&
        ports.length === 0 &&
        from.includes(host) &&
        others.every(({ name }) => to.includes(name)),
    );
}
