/** `{ count: leader QuorumPeerMain, is: 1 }`: how many processes match. */

import { defineExpectation, describeSelector, t } from '../../../core/plugin/index.ts';
import { concat, joinTexts, render, term } from '../../../core/plugin/internal.ts';
import { lastChangeOfCandidate, processesOf } from './subject.ts';

export const count = defineExpectation({
  summary: 'Counts the running processes that match a selector',
  options: {
    count: t.selector({ about: 'the processes to count, such as `leader QuorumPeerMain`' }),
    is: t.quantity(t.int(), { about: 'the expected number: `1`, `at least 2`, `1..3`' }),
  },
  example: { count: 'leader QuorumPeerMain', is: '1' },
  kinds: () => [],
  check({ count, is }, world) {
    const seen = world.count(count);
    const { role, state: wanted } = count.kind === 'role' ? count : {};
    const last = role === undefined ? undefined : world.lastChange(role);
    const all = () => (role === undefined ? [] : processesOf(world, role));
    const saw = () => {
      const states = all().map(({ host, state }) => concat`${host} ${term(state ?? 'starting')}`);
      const list = states.length > 0 ? concat` (${joinTexts(states, ', ')})` : '';
      return render({ saw: concat`${seen} ${describeSelector(count)}${list}` });
    };
    return {
      holds: world.test(is, seen),
      get absent() {
        return role !== undefined && all().length === 0 ? `no ${role} ran` : undefined;
      },
      get saw() {
        return saw().saw;
      },
      get messages() {
        return saw().messages;
      },
      /** Each counted process's last state change, if the role's latest change is among them; else only that change. */
      get evidence() {
        const leads = role && wanted && world.roles.get(role)?.standing?.[wanted] === 'leads';
        if (leads && seen === 0) return [lastChangeOfCandidate(role, world) ?? []].flat();
        const counted = all().filter(({ state }) => wanted === undefined || state === wanted);
        const made = counted.map(({ changed }) => changed);
        const isTheirs = made.some(
          (place) => place.sequence === last?.sequence && place.hostIndex === last.hostIndex,
        );
        return made.length > 1 && isTheirs ? made : last && [last];
      },
    };
  },
});
