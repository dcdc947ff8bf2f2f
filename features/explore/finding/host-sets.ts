/** Changes the hosts that faults hit. Their `victims` change too, since the rules of `nemesis` are checked on those. */

import { groupBy, unique } from '../../../core/base/util/lists.ts';
import { mayInject } from '../storm/budget.ts';
import { drawnFaults, type Plain, type Storm, type StormAction } from '../storm/storm.ts';
import type { ScenarioUnderTest } from '../subject.ts';

export const EACH_SELECTOR = /^each /;
/** Bounds the runs in a large cluster. It covers every position of a leader among three hosts. */
const ROTATIONS = [1, 2];

/** Replaces an `each` selector by the hosts that it may select, so that they can be removed one by one. */
export function withListedHosts(fault: StormAction, selected: readonly string[]): StormAction {
  const { step, victims: [victim, ...otherVictims] = [] } = fault;
  if (!victim || victim.hitsOne || otherVictims.length > 0) return fault;

  const hosts = victim.hosts.filter((host) => selected.includes(host));
  if (hosts.length === 0) return fault;

  const victims = [{ hosts, hitsOne: false, role: victim.role }];
  const isEach = (value: unknown) => typeof value === 'string' && EACH_SELECTOR.test(value);
  if (step.process) {
    const lacksHosts = isEach(step.process) && step.host === undefined;
    return lacksHosts ? { ...fault, victims, step: { ...step, host: hosts } } : fault;
  }

  if (Object.values(step).flat().filter(isEach).length !== 1) return fault;
  return { ...fault, victims, step: mapValues(step, (value) => (isEach(value) ? hosts : value)) };
}

/** Removes a host from each of the fault's lists that has others too. Undefined if it is in no such list. */
export function withoutHost(fault: StormAction, host: string): StormAction | undefined {
  const shorten = (value: unknown): unknown => {
    if (!Array.isArray(value) || value.length < 2 || !value.includes(host)) return value;
    const others = value.filter((name) => name !== host);
    return others.length === 1 ? others[0] : others;
  };

  // `between` lists the sides of a partition, and each side is a set of hosts.
  const entries = Object.entries(fault.step).map(([key, value]) => [
    key,
    key === 'between' && Array.isArray(value) ? value.map(shorten) : shorten(value),
  ]);
  const step = Object.fromEntries(entries);
  if (JSON.stringify(step) === JSON.stringify(fault.step)) return undefined;

  const victims = fault.victims?.map((victim) => {
    const isListed = !victim.hitsOne && !victim.selectedBy && victim.hosts.length > 1;
    return isListed ? { ...victim, hosts: victim.hosts.filter((name) => name !== host) } : victim;
  });
  return { ...fault, step, ...(victims && { victims }) };
}

/** Returns the storms in which hosts with the same roles have changed places, as far as faults may hit them. */
export function withRotatedHosts(storm: Storm, subject: ScenarioUnderTest): Storm[] {
  // A point and a survivable fault are known only for their own hosts, and a command names hosts in its text.
  const isBound = ({ link, loss, step, isOwn }: StormAction) =>
    link || loss || (step.run && !isOwn);
  if (storm.actions.some(isBound)) return [];

  const servers = subject.cluster.hosts.filter(({ roles }) => roles.length > 0);
  const peerGroups = groupBy(servers, ({ roles }) => unique(roles).sort().join()).map((peers) =>
    peers.map(({ name }) => name),
  );

  return ROTATIONS.map((distance) => {
    const rotate = (name: string) => {
      const peers = peerGroups.find((group) => group.includes(name));
      return peers ? peers[(peers.indexOf(name) + distance) % peers.length]! : name;
    };
    return { ...storm, actions: storm.actions.map((action) => withRenamedHosts(action, rotate)) };
  }).filter((rotated) => drawnFaults(rotated).every((fault) => mayInject(fault, subject)));
}

function withRenamedHosts(action: StormAction, rename: (host: string) => string): StormAction {
  if (action.isOwn || action.step.heal) return action;

  const step = mapValues(action.step, (value) =>
    typeof value === 'string' ? rename(value) : value,
  );
  const victims = action.victims?.map((victim) => ({ ...victim, hosts: victim.hosts.map(rename) }));
  return { ...action, step, ...(victims && { victims }) };
}

/** Changes the scalars of a step, at any depth. */
function mapValues(step: Plain, change: (value: unknown) => unknown): Plain {
  const visit = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(visit);
    return value && typeof value === 'object' ? mapValues(value as Plain, change) : change(value);
  };
  return Object.fromEntries(Object.entries(step).map(([key, value]) => [key, visit(value)]));
}
