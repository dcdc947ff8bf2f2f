/** Adds the hosts that configuration files mention to the imported hosts, with their addresses and racks. */

import { isIPv4 } from 'node:net';
import { groupBy } from '../../core/base/util/lists.ts';
import { type Assumption, stated } from '../../core/plugin/declarations/assumption.ts';
import type { ImportSource, NamedHost, RackedHost } from '../../core/plugin/declarations/define.ts';
import { LOCALHOST, validHostName } from '../source-files/host-names.ts';
import { type DiscoveredHost, type HostRegistry, shortName } from './hosts.ts';
import { assume } from './wordings.ts';

/** The host name to use if the files mention no host but `localhost`. */
const SINGLE_HOST = 'm1';
const HOSTS_PER_SUBNET = 250;

/** Adds the named hosts, and resolves `localhost` if the files use it. Returns the assumptions made. */
export function addNamedHosts(
  hosts: HostRegistry,
  named: readonly NamedHost[],
  racked: readonly RackedHost[],
): Assumption[] {
  const names = [...new Set(named.map(({ name }) => name))];
  const assumptions = joinAddresses(hosts, named, names);

  // Reversed, so that the first entry for an address wins.
  const byAddress = new Map(racked.toReversed().map(({ address, name }) => [address, name]));
  const namesByShortName = new Map(
    groupBy(names, shortName).map((group) => [shortName(group[0]!), group]),
  );
  for (const name of names.filter((candidate) => candidate !== LOCALHOST)) {
    const hostName = byAddress.get(name) ?? name;
    hosts.addAlias(
      hosts.add(fullyQualifiedName(hostName, namesByShortName.get(shortName(hostName)) ?? [])),
      name,
    );
    hosts.addSharedAlias(name);
  }

  assignRacks(hosts, racked);

  if (names.includes(LOCALHOST) || hosts.all.length === 0) {
    // `localhost` becomes the first host that is known or likely to run a daemon, or else the first host.
    const daemonHost = hosts.all.find(
      ({ machine }) => machine?.roles.length || machine?.likely?.length,
    );
    hosts.local = daemonHost ?? hosts.all[0] ?? hosts.add(SINGLE_HOST);
  }
  return assumptions;
}

/** A single rack counts as none. */
function assignRacks(hosts: HostRegistry, racked: readonly RackedHost[]): void {
  for (const { name, rack, address } of racked) {
    const host = hosts.find(name);
    if (host) host.rack = rack;
    if (host && address) hosts.addAlias(host, address);
  }

  if (new Set(hosts.all.flatMap(({ rack }) => rack ?? [])).size < 2) {
    for (const host of hosts.all) host.rack = undefined;
  }
}

/** Notes if the files have bare addresses, and names without an address. Each could be the same host as another. */
export function unmatchedAddresses(hosts: HostRegistry, names: readonly string[]): Assumption[] {
  const unlisted = names.filter((name) => name !== LOCALHOST && !hosts.find(name)?.machine);

  const isUnnamedAddress = (name: string) =>
    isIPv4(name) &&
    hosts.find(name)?.name === validHostName(name) &&
    hosts.find(name)?.aliases.size === 0;

  const address = unlisted.find(isUnnamedAddress);
  const name = unlisted.find((other) => !isIPv4(other) && !hosts.find(other)?.address);
  if (address === undefined || name === undefined) return [];

  const statement = assume('unmatched-address', { address, name });
  return [
    {
      ...statement,
      summary: `that \`${address}\` is a separate host`,
      affects: { verdicts: 'hosts' },
      supply: 'a copy of `/etc/hosts`, next to the other files',
    },
  ];
}

/** Treats two addresses of one daemon as one host, unless the files also name the second as a separate host. */
function joinAddresses(
  hosts: HostRegistry,
  named: readonly NamedHost[],
  names: readonly string[],
): Assumption[] {
  // `beside` is another name among the same daemon's addresses. `mains` are the names that also occur without one.
  const mains = new Set(named.filter(({ beside }) => !beside).map(({ name }) => name));
  return named.flatMap(({ name, beside }) => {
    if (!beside || hosts.find(name) || shortName(name) === shortName(beside)) return [];
    if (hosts.isInHostsFile(name) && hosts.isInHostsFile(beside)) return [];
    if (mains.has(name) && isIPv4(name) === isIPv4(beside)) return [];

    // A new host is named after `first`, so prefer a name to an IP address.
    const [first, second] = isIPv4(beside) ? [name, beside] : [beside, name];
    const host = hosts.find(second) ?? hosts.add(fullyQualifiedName(first, names));
    for (const alias of [first, second]) hosts.addAlias(host, alias);
    return stated(assume('same-host', { first, second }));
  });
}

/** Expands `m1` to `m1.example.com` if `names` contains the longer form. */
export function fullyQualifiedName(name: string, names: readonly string[]): string {
  if (shortName(name) !== name.toLowerCase()) return name;
  const longer = names.filter(
    (candidate) => candidate[name.length] === '.' && shortName(candidate) === shortName(name),
  );
  return longer.toSorted((a, b) => b.length - a.length)[0] ?? name;
}

/** Gives fixed addresses to hosts with racks, so that a rack table does not depend on the order of the hosts. */
export function assignAddresses(hosts: readonly DiscoveredHost[]): void {
  const taken = new Set(hosts.map(({ address }) => address));
  let next = 0;
  for (const host of hosts.filter(({ rack, address }) => rack && !address)) {
    do
      host.address = `10.200.${Math.floor(next / HOSTS_PER_SUBNET)}.${(next++ % HOSTS_PER_SUBNET) + 1}`;
    while (taken.has(host.address));
  }
}

/** Whether any file mentions the host, as a rack table does for workers. */
export function isInTexts(
  { name, address = name }: Pick<DiscoveredHost, 'name' | 'address'>,
  { texts }: ImportSource,
): boolean {
  return [...texts.values()].some((text) => text.includes(name) || text.includes(address));
}
