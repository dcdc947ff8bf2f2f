/** `{ count: leader QuorumPeerMain, is: 1 }`: how many processes match. */

import {
  type CheckWorld,
  defineExpectation,
  describeSelector,
  type Matcher,
  type ProcessView,
  type Truth,
  t,
  type Verdict,
} from '../../../core/plugin/index.ts';
import { concat, joinTexts, msg, render, setOf, term } from '../../../core/plugin/internal.ts';
import { deposedDoubt } from '../leaders.ts';
import {
  lastChangeOfCandidate,
  listedRoles,
  processesOf,
  type RoleSelector,
  roleSubject,
  terminalConflict,
} from './subject.ts';
import { isTransientCount } from './transient.ts';
import { possibleMatches, testCount } from './unobserved.ts';

export const count = defineExpectation({
  summary: 'Counts the running processes that match a selector',
  options: {
    count: t.processSelector({ about: 'the processes to count, such as `leader QuorumPeerMain`' }),
    is: t.quantity(t.int(), { about: 'the expected number: `1`, `at least 2`, `1..3`' }),
    host: t.selector({ about: 'applies only to these hosts', optional: true }),
    except: t.selector({
      about: "excludes these hosts, such as the old leader's",
      optional: true,
    }),
  },
  example: { count: 'leader QuorumPeerMain', is: '1' },
  commands: {
    'On each host': 'jps',
  },
  noCommand: '`jps` does not show states. For those, see the commands for the `role` check.',
  conflict({ count }) {
    if (count.kind !== 'role' || isUncounted(count)) return terminalConflict(count);
    return msg`[count-counts-all] it counts all matches; omit \`any\`, \`majority of\` and similar, and put the number under \`is\``;
  },
  kinds: () => [],
  selectors: ({ host, except }) => [host, except],
  subjects({ count, host, except }, world) {
    const filters = [host, except].map((selector) => selector && world.hosts(selector));
    const aspect = JSON.stringify(['count', describeSelector(count), ...filters]);
    return (
      listedRoles(count)?.map(({ role }) => roleSubject(role, aspect, world)) ?? [
        { kind: 'count', name: aspect },
      ]
    );
  },
  check({ count, is, host, except }, world) {
    const { role, state: wanted } = count.kind === 'role' ? count : {};

    const isIncluded = (name: string) =>
      (!host || setOf(world.hosts(host)).has(name)) &&
      !(except && setOf(world.hosts(except)).has(name)) &&
      world.isAmong(count, name);

    const roles = count.kind === 'list' ? listedRoles(count) : undefined;
    if (roles?.every(isUncounted)) return countRoles(roles, is, isIncluded, world);

    const findCounted = (isOn = isIncluded) =>
      role === undefined
        ? []
        : processesOf(world, role).filter(
            (view) => isOn(view.host) && (wanted === undefined || view.state === wanted),
          );

    const counted = findCounted();
    const seen =
      role === undefined
        ? world.hosts(count).filter((name) => world.isPowered(name) && isIncluded(name)).length
        : counted.length;

    const unobserved = count.kind === 'role' ? possibleMatches(count, world) : [];
    const possible = unobserved.filter((view) => isIncluded(view.host)).length;
    const holds = testCount(is, seen, possible, world);
    const isLeading = role && wanted && world.roles.get(role)?.standing?.[wanted] === 'leads';

    // With one host, the author asks about that process, whether it works or not.
    const isAnywhere = !host || world.hosts(host).length > 1;
    const isDeposed =
      isLeading && isAnywhere && seen > 0 && !counted.some((view) => world.leads(view));
    const all = () => (role === undefined ? [] : processesOf(world, role));

    const saw = () => {
      const states = all().map(({ host, state }) => concat`${host} ${term(state ?? 'starting')}`);
      const list = states.length > 0 ? concat` (${joinTexts(states, ', ')})` : '';
      const only = host ? msg`[on-hosts]  on ${world.hosts(host).join(', ')}` : '';
      const others = except
        ? msg`[except-hosts] , not counting ${world.hosts(except).join(', ')}`
        : '';
      return render({ saw: concat`${seen} ${describeSelector(count)}${only}${others}${list}` });
    };

    return {
      holds,
      isTransient: count.kind === 'role' && isTransientCount(count, seen, world),
      doubt: isDeposed ? deposedDoubt(counted, world.test(is, 0), world) : undefined,
      get absent() {
        return role !== undefined && all().length === 0 ? `no ${role} was running` : undefined;
      },
      get saw() {
        return saw().saw;
      },
      get messages() {
        return saw().messages;
      },
      /** Each counted process's last state change, if the role's latest change is among them; else only that change. */
      get evidence() {
        if (isLeading && seen === 0) return [lastChangeOfCandidate(role, world) ?? []].flat();

        const last = role === undefined ? undefined : world.lastChange(role);
        // This is read later, when the holders may have become unknown.
        const countedHosts = new Set(counted.map((view) => view.host));
        const made = findCounted((name) => countedHosts.has(name)).map(({ changed }) => changed);
        const isTheirs = made.some(
          (place) => place.sequence === last?.sequence && place.hostIndex === last.hostIndex,
        );
        return made.length > 1 && isTheirs ? made : last && [last];
      },
    };
  },
});

function isUncounted({ quantifier }: RoleSelector): boolean {
  return quantifier === 'one' || quantifier === 'each';
}

/** Counts the processes that match any selector of a list. */
function countRoles(
  roles: readonly RoleSelector[],
  is: Matcher,
  isIncluded: (host: string) => boolean,
  world: CheckWorld,
): Verdict<Truth> {
  const matching = roles.flatMap((selector) =>
    processesOf(world, selector.role).filter(
      ({ host, state }) =>
        isIncluded(host) && world.isAmong(selector, host) && (selector.state ?? state) === state,
    ),
  );

  const unobserved = roles
    .flatMap((selector) => possibleMatches(selector, world))
    .filter(({ host }) => isIncluded(host));
  const seen = countDistinct(matching);
  const possible = countDistinct([...matching, ...unobserved]) - seen;

  return {
    holds: testCount(is, seen, possible, world),
    isTransient: roles.every((selector) => isTransientCount(selector, seen, world)),
    saw: `${seen} ${describeSelector({ kind: 'list', items: roles })}`,
    evidence: roles.flatMap(({ role }) => world.lastChange(role) ?? []),
  };
}

function countDistinct(processes: readonly ProcessView[]): number {
  return new Set(processes.map(({ host, pid }) => `${host} ${pid}`)).size;
}
