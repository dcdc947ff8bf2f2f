/** The options `host` and `any-host`, for checks that look at each of several hosts. */

import {
  type CheckWorld,
  describeSelector,
  type Selector,
  type Truth,
  t,
  type Verdict,
} from '../../../core/plugin/index.ts';
import {
  doubtOf,
  every,
  memoize,
  msg,
  setOf,
  some,
  type Text,
} from '../../../core/plugin/internal.ts';
import { planOf } from '../leaders.ts';

export const HOST_OPTIONS = {
  host: t.selector({
    about: 'the hosts to check; the check must hold on all of them',
    optional: true,
  }),
  'any-host': t.selector({
    about: 'instead of `host`: the check must hold on at least one of these hosts',
    optional: true,
  }),
};

export interface HostOptions {
  readonly host: Selector | undefined;
  readonly 'any-host': Selector | undefined;
}

type RoleSelector = Extract<Selector, { kind: 'role' }>;

const ALL: Selector = { kind: 'all' };

export function hostConflict(options: HostOptions, isRequired: boolean): Text | undefined {
  const given = [options.host, options['any-host']].filter(Boolean).length;
  if (given > 1) return msg`[host-and-any-host] write either \`host\` or \`any-host\``;
  return given === 0 && isRequired
    ? msg`[host-or-any-host] add \`host\` or \`any-host\``
    : undefined;
}

/**
 * Returns the hosts to check. A subject such as `leader QuorumPeerMain` narrows them to those on which it selects
 * a process. @throws SelectionError
 */
export function checkedHosts(options: HostOptions, world: CheckWorld, subject?: Selector) {
  const selector = candidates(givenHosts(options) ?? ALL);
  if (subject?.kind !== 'role') return world.hosts(selector);
  if (!narrowsHosts(subject)) return hostsWithRole(selector, subject.role, world);

  const isWholeRole =
    !subject.state && subject.quantifier === 'each' && subject.includesDead !== false;
  if (isWholeRole) {
    if (selector.kind === 'all') return world.hosts(subject);
    const isInside = (host: string) => world.isAmong(subject, host);
    const hosts = hostsWithRole(selector, subject.role, world).filter(isInside);
    // Without any host, `targets` below reports that the selector finds nothing.
    if (hosts.length > 0) return hosts;
  }

  const among = options.host && !isCounted(subject) ? world.targets(subject, selector) : undefined;
  const hosts = among?.map(({ host }) => host) ?? world.hosts(candidates(subject));
  return hosts.filter((host) => setOf(world.hosts(selector)).has(host));
}

/** `rest`, a rack or a site also has clients and other daemons, which a check of one role does not mean. */
export function hostsWithRole(selector: Selector, role: string, world: CheckWorld) {
  const hosts = world.hosts(selector);
  const isMixed =
    selector.kind === 'rest' || (selector.kind === 'list' && selector.name !== undefined);
  if (!isMixed) return hosts;
  const own = hosts.filter((host) => hasRole(world, host, role));
  return own.length > 0 ? own : hosts;
}

/** Whether the host should run the role, or has run it. */
export function hasRole(world: CheckWorld, host: string, role: string): boolean {
  return planOf(world, host).roles.includes(role) || world.lastChange(role, host) !== undefined;
}

export function narrowsHosts(subject: Selector): boolean {
  if (subject.kind !== 'role') return false;
  const { state, among, holds, quantifier } = subject;
  return (state ?? among ?? holds) !== undefined || quantifier !== 'one';
}

/** `[majority of Role]` means the same as `majority of Role`. */
function givenHosts(options: HostOptions): Selector | undefined {
  const given = options.host ?? options['any-host'];
  const only = given?.kind === 'list' && given.items.length === 1 ? given.items[0] : undefined;
  return isCounted(only) ? only : given;
}

/** Whether the selector says on how many hosts a check must hold: `any`, `2 of` or `majority of`. */
function isCounted(selector: Selector | undefined): selector is RoleSelector {
  if (selector?.kind !== 'role') return false;
  return (
    typeof selector.quantifier === 'object' || ['any', 'majority'].includes(selector.quantifier)
  );
}

/** Widens such a selector to all that it could pick. The world knows a selector by its identity, hence the cache. */
export const candidates = memoize(
  (selector: Selector): Selector =>
    isCounted(selector) ? { ...selector, quantifier: 'each' } : selector,
);

/** Combines the results of the hosts. Under `never` and `not`, "on all hosts at once" is rarely what is meant. */
export function overHosts(
  options: HostOptions,
  results: readonly { readonly host: string; readonly holds: Truth }[],
  subject?: Selector,
): Pick<Verdict<Truth>, 'holds' | 'doubt' | 'holdsOn'> {
  const truths = results.map(({ holds }) => holds);
  const holdsOn = results.flatMap(({ host, holds }) => (holds === true ? host : []));
  const counted = [subject, givenHosts(options)].find(isCounted);
  if (counted) return { holds: atLeast(neededBy(counted, truths.length), truths), holdsOn };
  if (options['any-host']) return { holds: some(truths), holdsOn };

  const holds = every(truths);
  if (holds === true || holdsOn.length === 0) return { holds };

  const selector = describeSelector(options.host ?? ALL);
  return { holds, doubt: doubtOf(true, { kind: 'true-on-some-hosts', hosts: holdsOn, selector }) };
}

/** The results that explain the combined one. Under `not`, these are the hosts that have matched. */
export function decisiveResults<T extends { readonly holds: Truth }>(
  results: readonly T[],
  combined: Truth,
): readonly T[] {
  const agreeing = results.filter(({ holds }) => (holds === true) === (combined === true));
  return agreeing.length > 0 ? agreeing : results;
}

function neededBy({ quantifier }: RoleSelector, of: number): number {
  if (typeof quantifier === 'object') return quantifier.count;
  return quantifier === 'majority' ? Math.floor(of / 2) + 1 : 1;
}

function atLeast(needed: number, truths: readonly Truth[]): Truth {
  if (truths.filter((truth) => truth === true).length >= needed) return true;
  return truths.filter((truth) => truth !== false).length >= needed ? 'unknown' : false;
}
