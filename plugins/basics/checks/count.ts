/** `{ count: leader QuorumPeerMain, is: 1 }`: how many processes match. */

import {
  type CheckWorld,
  defineExpectation,
  describeSelector,
  type Matcher,
  type ProcessView,
  type Selector,
  type Truth,
  t,
  type Verdict,
} from '../../../core/plugin/index.ts';
import {
  concat,
  doubtOf,
  joinTexts,
  msg,
  render,
  setOf,
  type Text,
  term,
} from '../../../core/plugin/internal.ts';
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

interface CountOptions {
  readonly count: Selector;
  readonly is: Matcher;
  readonly host: Selector | undefined;
  readonly except: Selector | undefined;
}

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
  check(options, world) {
    const { count } = options;
    if (count.kind === 'role') return countRole(count, options, world);

    const roles = count.kind === 'list' ? listedRoles(count) : undefined;
    if (roles?.every(isUncounted)) return countRoles(roles, options, world);
    return countHosts(options, world);
  },
});

function isUncounted({ quantifier }: RoleSelector): boolean {
  return quantifier === 'one' || quantifier === 'each';
}

function isIncluded(
  name: string,
  { count, host, except }: CountOptions,
  world: CheckWorld,
): boolean {
  if (host && !setOf(world.hosts(host)).has(name)) return false;
  if (except && setOf(world.hosts(except)).has(name)) return false;
  return world.isAmong(count, name);
}

/** Counts the hosts that are powered on. */
function countHosts(options: CountOptions, world: CheckWorld): Verdict<Truth> {
  const seen = world
    .hosts(options.count)
    .filter((name) => world.isPowered(name) && isIncluded(name, options, world)).length;

  return {
    holds: testCount(options.is, seen, 0, world),
    doubt: namesakeDoubt(options, world),
    isTransient: false,
    get saw() {
      return describeCount(seen, options, world).saw;
    },
    get messages() {
      return describeCount(seen, options, world).messages;
    },
  };
}

/** If a host is called NameNode, `count: NameNode` counts that host, although its author probably means the daemons. */
function namesakeDoubt(options: CountOptions, world: CheckWorld): Verdict['doubt'] {
  const { count } = options;
  const items = count.kind === 'list' && count.name === undefined ? count.items : [count];
  const host = items.find((item) => item.kind === 'host');
  const roles = items.flatMap((item) => asRole(item, world) ?? []);
  if (!host || roles.length < items.length) return undefined;

  const { holds } = countRoles(roles, { ...options, count: { kind: 'list', items: roles } }, world);
  return doubtOf(holds, { kind: 'host-named-like-role', name: host.name });
}

function asRole(selector: Selector, world: CheckWorld): RoleSelector | undefined {
  if (selector.kind === 'role') return selector;
  if (selector.kind !== 'host') return undefined;

  const word = selector.name.toLowerCase();
  for (const [role, { aliases }] of world.roles) {
    if (role.toLowerCase() === word || aliases?.includes(word))
      return { kind: 'role', quantifier: 'each', state: undefined, role, group: undefined };
  }
  return undefined;
}

/** Counts the processes of one role. What only a report needs is computed when it is read. */
function countRole(
  selector: RoleSelector,
  options: CountOptions,
  world: CheckWorld,
): Verdict<Truth> {
  const { role, state } = selector;
  const isOnIncludedHost = (view: ProcessView) => isIncluded(view.host, options, world);
  const counted = processesOf(world, role).filter(
    (view) => isOnIncludedHost(view) && isInState(view, state),
  );

  const seen = counted.length;
  const possible = possibleMatches(selector, world).filter(isOnIncludedHost).length;
  const holds = testCount(options.is, seen, possible, world);

  const countsLeaders = state && world.roles.get(role)?.standing?.[state] === 'leads';
  // With one host, the author asks about that process, whether it works or not.
  const isAnywhere = !options.host || world.hosts(options.host).length > 1;
  const isDeposed =
    countsLeaders && isAnywhere && seen > 0 && !counted.some((view) => world.leads(view));
  // An election ends by itself. But "none on these hosts" claims that it has a certain outcome.
  const excludesHosts = seen === 0 && (!isAnywhere || options.except !== undefined);

  return {
    holds,
    isTransient: !excludesHosts && isTransientCount(selector, seen, world),
    doubt: isDeposed ? deposedDoubt(counted, world.test(options.is, 0)) : undefined,
    get absent() {
      return processesOf(world, role).length === 0 ? `no ${role} was running` : undefined;
    },
    get saw() {
      return describeCount(seen, options, world).saw;
    },
    get messages() {
      return describeCount(seen, options, world).messages;
    },
    get evidence() {
      if (countsLeaders && seen === 0) return [lastChangeOfCandidate(role, world) ?? []].flat();
      return lastChanges(selector, counted, world);
    },
  };
}

function isInState(view: ProcessView, state: string | undefined): boolean {
  return state === undefined || view.state === state;
}

function describeCount(seen: number, { count, host, except }: CountOptions, world: CheckWorld) {
  const states = count.kind === 'role' ? describeStates(processesOf(world, count.role)) : '';
  const included = host ? msg`[on-hosts]  on ${world.hosts(host).join(', ')}` : '';
  const excluded = except
    ? msg`[except-hosts] , not counting ${world.hosts(except).join(', ')}`
    : '';

  return render({ saw: concat`${seen} ${describeSelector(count)}${included}${excluded}${states}` });
}

function describeStates(processes: readonly ProcessView[]): Text {
  if (processes.length === 0) return '';
  const states = processes.map(({ host, state }) => concat`${host} ${term(state ?? 'starting')}`);
  return concat` (${joinTexts(states, ', ')})`;
}

/** Each counted process's last state change, if the role's latest change is among them; else only that change. */
function lastChanges(
  { role, state }: RoleSelector,
  counted: readonly ProcessView[],
  world: CheckWorld,
): Verdict['evidence'] {
  const latest = world.lastChange(role);

  // This is read later, when the holders may have become unknown.
  const countedHosts = new Set(counted.map((view) => view.host));
  const changes = processesOf(world, role)
    .filter((view) => countedHosts.has(view.host) && isInState(view, state))
    .map(({ changed }) => changed);

  const includesLatest = changes.some(
    (change) => change.sequence === latest?.sequence && change.hostIndex === latest.hostIndex,
  );
  if (changes.length > 1 && includesLatest) return changes;
  return latest && [latest];
}

/** Counts the processes that match any selector of a list. */
function countRoles(
  roles: readonly RoleSelector[],
  options: CountOptions,
  world: CheckWorld,
): Verdict<Truth> {
  const matching = roles.flatMap((selector) =>
    processesOf(world, selector.role).filter(
      (view) =>
        isIncluded(view.host, options, world) &&
        world.isAmong(selector, view.host) &&
        isInState(view, selector.state),
    ),
  );

  const unobserved = roles
    .flatMap((selector) => possibleMatches(selector, world))
    .filter(({ host }) => isIncluded(host, options, world));
  const seen = countDistinct(matching);
  const possible = countDistinct([...matching, ...unobserved]) - seen;

  return {
    holds: testCount(options.is, seen, possible, world),
    isTransient: roles.every((selector) => isTransientCount(selector, seen, world)),
    saw: `${seen} ${describeSelector({ kind: 'list', items: roles })}`,
    evidence: roles.flatMap(({ role }) => world.lastChange(role) ?? []),
  };
}

function countDistinct(processes: readonly ProcessView[]): number {
  return new Set(processes.map(({ host, pid }) => `${host} ${pid}`)).size;
}
