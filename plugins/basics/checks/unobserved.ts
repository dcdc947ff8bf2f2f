/** A process in its role's `unknownState` may be in any state, so it decides no check on states. */

import type { CheckWorld, Matcher, ProcessView, Truth } from '../../../core/plugin/index.ts';
import type { RoleSelector } from './subject.ts';

export function unobservedProcesses(role: string, world: CheckWorld): readonly ProcessView[] {
  const unknownState = world.roles.get(role)?.unknownState;
  if (unknownState === undefined) return [];
  return world.processes(role).filter(({ state }) => state === unknownState);
}

/** The processes that a selector does not match, but might if their states were known. */
export function possibleMatches(selector: RoleSelector, world: CheckWorld): readonly ProcessView[] {
  if (selector.state === undefined) return [];
  return unobservedProcesses(selector.role, world).filter(
    ({ host, state }) => state !== selector.state && world.isAmong(selector, host),
  );
}

/** Tests a count that may be higher than `seen` by up to `possible`. */
export function testCount(is: Matcher, seen: number, possible: number, world: CheckWorld): Truth {
  const holds = world.test(is, seen);
  for (let more = 1; more <= possible; more++) {
    if (world.test(is, seen + more) !== holds) return 'unknown';
  }
  return holds;
}

export function testState(is: Matcher, state: string, role: string, world: CheckWorld): Truth {
  const { states = [], unknownState } = world.roles.get(role) ?? {};
  if (state !== unknownState) return world.test(is, state);
  // `is: gone` and `is: unknown` do not depend on the real state.
  const isDecided =
    is.kind === 'text' && !states.some((real) => real !== state && world.test(is, real));
  return isDecided ? world.test(is, state) : 'unknown';
}
