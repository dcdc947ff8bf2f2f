/** Resolves selectors to hosts and running processes. To pick one process in a state, takes the highest-ranked one. */

import { concat, msg, type Text, TranslatableError } from '../../base/errors/message.ts';
import { unique } from '../../base/util/lists.ts';
import { setOf } from '../../base/util/maps.ts';
import type { ProcessView } from '../../plugin/declarations/define.ts';
import {
  describeSelector,
  mayIncludeDead,
  type Quantifier,
  type Selector,
} from '../../plugin/matchers/selector.ts';
import type { BoundNames } from './names.ts';

export class SelectionError extends TranslatableError {
  override readonly name = 'SelectionError';
}

export type RoleSelector = Extract<Selector, { kind: 'role' }>;

export interface CheckSelection {
  /** The hosts that should run the role, or have run it. */
  hostsOf(selector: RoleSelector): readonly string[];
  /** The hosts that the last fault has named. */
  lastHit(): readonly string[];
}

export interface SelectorContext {
  readonly hostNames: readonly string[];
  processes(role: string): readonly ProcessView[];
  readonly names: BoundNames;
  isAmong(selector: Selector, host: string): boolean;
  /** The hosts that should run the role now, whether or not it is running. */
  membersOf(selector: RoleSelector): readonly string[];
  /** `source` names the text in errors. @throws SelectionError */
  hostsInText(text: string, source: string): readonly string[];
  /** Set for a check, which must also see the hosts whose process has died. */
  readonly ofCheck?: CheckSelection | undefined;
  /** Shuffles the items with the random stream of this selector. */
  shuffle<T>(selector: Selector, items: readonly T[]): readonly T[];
}

/**
 * Returns the selected host names. A list keeps its written order, and a random choice its shuffled order.
 *
 * `rest` excludes the other items of its list, or else `others`, or else, in a check, the hosts of the last fault. A
 * role selects the hosts of its running processes. `each member of Role`, and `each Role` in a check, also select hosts
 * whose process has died, so that a check cannot pass by overlooking them.
 */
export function resolveHosts(
  selector: Selector,
  world: SelectorContext,
  others?: readonly string[],
): readonly string[] {
  switch (selector.kind) {
    case 'host':
      return [selector.name];
    case 'all':
      return world.hostNames;
    case 'rest': {
      const excluded = new Set(others ?? world.ofCheck?.lastHit());
      const remainingHosts = world.hostNames.filter((name) => !excluded.has(name));
      // A check on an empty set of hosts would always pass.
      if (remainingHosts.length === 0 && !others)
        throw new SelectionError(
          msg`[rest-is-empty] \`rest\` selects no host, since the last fault has named all of them`,
        );
      return remainingHosts;
    }
    case 'bound': {
      const { name, field } = selector;
      const hosts = world.names.hostsOf(name);
      if (hosts) return hosts;
      if (!selector.isText || !world.names.has(name))
        throw new SelectionError(msg`[not-bound-yet] \`${name}\` is not bound yet`);
      return world.hostsInText(world.names.text(name, field), describeSelector(selector));
    }
    case 'list': {
      const named = selector.items.filter((item) => item.kind !== 'rest');
      const hosts = named.flatMap((item) => resolveHosts(item, world));
      const includesRest = named.length < selector.items.length;
      if (named.length === 0) return resolveHosts({ kind: 'rest' }, world, others);
      return unique(
        includesRest ? [...hosts, ...resolveHosts({ kind: 'rest' }, world, hosts)] : hosts,
      );
    }
    case 'role': {
      const memberHosts = hostsIncludingDead(selector, world);
      return memberHosts.length > 0
        ? memberHosts
        : unique(resolveProcesses(selector, world).map(({ host }) => host));
    }
  }
}

/** Empty if the selector stands only for running processes. */
function hostsIncludingDead(selector: RoleSelector, world: SelectorContext): readonly string[] {
  if (selector.includesDead) return world.membersOf(selector);
  if (!mayIncludeDead(selector)) return [];
  return world.ofCheck?.hostsOf(selector) ?? [];
}

/** Returns undefined if a selector finds nothing. */
export function ifSelected<T>(select: () => T): T | undefined {
  try {
    return select();
  } catch (error) {
    if (error instanceof SelectionError) return undefined;
    throw error;
  }
}

export function resolveProcesses(
  selector: RoleSelector,
  world: SelectorContext,
  hosts?: readonly string[],
): readonly ProcessView[] {
  const matches = matchingProcesses(selector, world, hosts);
  const { quantifier } = selector;
  const words = describeSelector(selector);
  const where = hosts ? msg`[on-hosts]  on ${hosts.join(', ')}` : '';

  if (quantifier === 'each' || quantifier === 'one') {
    const wanted = concat`${words}${where}`;
    if (matches.length === 0) throw noMatchError(wanted, selector, world);
    return quantifier === 'each' ? matches : [selectOne(matches, wanted, selector)];
  }

  // In a check, a majority is one of all members, and not one of the survivors.
  const isOfMembers = quantifier === 'majority' && selector.state === undefined && !hosts;
  const members = (isOfMembers && world.ofCheck?.hostsOf(selector)) || [];
  const wantedCount = quantity(quantifier, Math.max(matches.length, members.length));
  if (matches.length < wantedCount || wantedCount === 0) {
    throw new SelectionError(
      msg`[finds-only] \`${words}\` matches only ${matches.length} of ${selector.role}${where}`,
    );
  }
  return world.shuffle(selector, matches).slice(0, wantedCount);
}

export function matchingProcesses(
  selector: RoleSelector,
  world: Pick<SelectorContext, 'processes' | 'isAmong'>,
  hosts?: readonly string[],
): readonly ProcessView[] {
  const { role, state } = selector;
  return world
    .processes(role)
    .filter(
      (process) =>
        (state === undefined || process.state === state) &&
        world.isAmong(selector, process.host) &&
        (hosts === undefined || setOf(hosts).has(process.host)),
    );
}

/**
 * Picks the only match. If the selector names a state, the highest rank wins, as between an old and a new leader that
 * both claim to lead. A tie is an error.
 */
function selectOne(matches: readonly ProcessView[], words: Text, selector: RoleSelector) {
  const highest = Math.max(...matches.map(({ rank }) => rank));
  const best =
    selector.state === undefined ? matches : matches.filter(({ rank }) => rank === highest);
  if (best.length === 1) return best[0]!;
  if (best.every(({ host }) => host === best[0]!.host))
    throw new SelectionError(
      msg`[finds-several-on-host] \`${words}\` matches ${best.length} processes; use \`each\` or \`any\`, or select a client by the name of its terminal`,
    );
  const names = best.map(({ host }) => host).join(', ');
  throw new SelectionError(
    msg`[finds-write-each] \`${words}\` matches ${best.length} (${names}); use \`each\`, \`any\` or a host name`,
  );
}

function noMatchError(
  words: Text,
  { role, holds }: RoleSelector,
  world: SelectorContext,
): SelectionError {
  const roleProcesses = world.processes(role);
  if (holds !== undefined && roleProcesses.length > 0)
    return new SelectionError(
      msg`[finds-no-holder] \`${words}\` matches nothing; no such ${role} is known to hold ${holds} now`,
    );

  const states = roleProcesses
    .map(({ host, state }) => `${host} ${state ?? 'starting'}`)
    .join(', ');
  return new SelectionError(
    msg`[finds-nothing] \`${words}\` matches nothing; ${roleProcesses.length === 0 ? msg`[no-runs] no ${role} is running` : msg`[there-are] current states: ${states}`}`,
  );
}

function quantity(quantifier: Exclude<Quantifier, 'one' | 'each'>, total: number): number {
  if (quantifier === 'any') return 1;
  if (quantifier === 'majority') return Math.floor(total / 2) + 1;
  if (quantifier === 'minority') return Math.ceil(total / 2) - 1;
  return quantifier.count;
}
