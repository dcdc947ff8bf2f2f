/** Plays scenarios whose only program, `Member`, is a real process. */

import { play } from '../../support/play.ts';

export const IDLE = { command: 'echo is up; sleep 600', states: { up: 'is up' } };
export const ONE = { s1: { roles: 'Member' } };
export const TWO = { 's[1:2]': { roles: 'Member' }, c1: {} };
/** For tests that look at this machine's processes or ports, or that should stay cheap. */
export const UNISOLATED = { network: { isolated: false }, disk: { isolated: false } };

export function playMember(
  member: object,
  timeline: readonly object[],
  hosts: object = ONE,
  more = {},
) {
  const cluster = { ...UNISOLATED, plugins: [], programs: { Member: member }, hosts };
  return play({ cluster, timeline, ...more }, { allowCommands: true });
}

export const logs = (contains: string) => ({
  expect: { log: 'Member', host: 's1', contains },
  within: '1m',
});
