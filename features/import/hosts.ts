/** The hosts of an import. Files may refer to one host by several names: short, full, in capitals, or by address. */

import { isIPv4 } from 'node:net';
import { SIZE_LIMITS } from '../../core/base/errors/limits.ts';
import { SELECTOR_KEYWORDS } from '../../core/plugin/matchers/selector.ts';
import {
  LOCALHOST,
  replicaNames,
  TooManyHosts,
  validHostName,
} from '../source-files/host-names.ts';
import type { SourceHost } from './reading.ts';

/** The size assumed for a host group of unknown size: the default replication factor plus one spare host. */
export const DEFAULT_GROUP_SIZE = 4;

export interface DiscoveredHost {
  readonly name: string;
  readonly aliases: Set<string>;
  address?: string | undefined;
  rack?: string | undefined;
  /** The host's entry in the imported source, such as a Compose service. Undefined if the source does not list it. */
  machine?: SourceHost;
}

/** The name in lower case and without its domain. An address stays as it is. */
export function shortName(name: string): string {
  return isIPv4(name) ? name : name.split('.', 1)[0]!.toLowerCase();
}

/**
 * Creates the hosts of a group for which the source gives only a size, such as `3`, `1-2` or `1+`.
 *
 * A range gets the size within it that is nearest to `DEFAULT_GROUP_SIZE`: `1+` gives 4 hosts, and `1-2` gives 2.
 */
export function hostsOfGroup(group: string, size = '1', roles: readonly string[]): SourceHost[] {
  const [, min = '0', rangeSuffix, max] = /^\s*(\d+)\s*(\+|-\s*(\d+))?/.exec(size) ?? [];
  const isKnown = /\d/.test(size) && (!rangeSuffix || min === max);
  const count = isKnown
    ? Number(min)
    : Math.min(Math.max(Number(min), DEFAULT_GROUP_SIZE), Number(max ?? Infinity));
  const name = validHostName(group).replace(/[._]/g, '-').toLowerCase();

  return (count === 1 ? [name] : replicaNames(name, count, 1)).map((replica) => ({
    name: replica,
    roles,
    isExact: true,
    isGuessed: true,
    countFrom: isKnown
      ? undefined
      : { group, supply: `the hosts of the group \`${group}\`, in the cluster template` },
  }));
}

export class HostRegistry {
  readonly all: DiscoveredHost[] = [];
  /** The host that `localhost` in the files refers to. */
  local: DiscoveredHost | undefined;
  /** Hosts by short name and by IP address. */
  readonly #index = new Map<string, Set<DiscoveredHost>>();
  /** The entries of the user's `/etc/hosts`, keyed by each name and address in them. */
  readonly #etcHostsEntries = new Map<string, readonly string[]>();

  constructor(etcHosts = '') {
    for (const line of etcHosts.split('\n')) {
      const words = line.replace(/#.*/, '').trim().split(/\s+/);
      if (words.length > 1 && isRoutable(words[0]!))
        for (const word of words) this.#etcHostsEntries.set(word.toLowerCase(), words);
    }
  }

  /** Finds a host by any of its names. `m1` matches `m1.example.com`, but `m1.a.com` does not match `m1.b.com`. */
  find(name: string): DiscoveredHost | undefined {
    if (name === LOCALHOST) return this.local;

    // Every name gets a trailing dot, so that `startsWith` compares whole labels: `m1.a.` is no prefix of `m1.ab.`.
    const wanted = `${name.toLowerCase().replace(/\.$/, '')}.`;
    const candidates = [...(this.#index.get(shortName(name)) ?? [])];
    const namesOf = (host: DiscoveredHost) =>
      [host.name, host.address ?? '', ...host.aliases].map((alias) => `${alias.toLowerCase()}.`);

    return (
      candidates.find((host) => namesOf(host).includes(wanted)) ??
      candidates.find((host) => {
        const similarNames = namesOf(host).filter(
          (candidate) => shortName(candidate) === shortName(name),
        );
        // A pod or container has names in many domains, so its short name is enough to match.
        return (
          host.machine !== undefined ||
          similarNames.every((alias) => alias.startsWith(wanted) || wanted.startsWith(alias))
        );
      })
    );
  }

  /** Gives a longer form of a name to all containers that share the short one, such as the pods of a Service. */
  addSharedAlias(name: string): void {
    const namesakes = [...(this.#index.get(shortName(name)) ?? [])];
    for (const host of namesakes.filter(({ machine }) =>
      machine?.aliases?.includes(shortName(name)),
    ))
      this.addAlias(host, name);
  }

  /** Whether the user's `/etc/hosts` has this name or address. */
  isInHostsFile(name: string): boolean {
    return this.#etcHostsEntries.has(name.toLowerCase());
  }

  /** Finds or creates the host with this name. */
  add(name: string): DiscoveredHost {
    const [address = name, ...names] = this.#etcHostsEntries.get(name.toLowerCase()) ?? [];
    const existing = [name, ...names, address]
      .map((alias) => this.find(alias))
      .find((host) => host);
    const host = existing ?? this.#create(isIPv4(name) ? (names[0] ?? name) : name);
    for (const alias of [name, address, ...names]) this.addAlias(host, alias);
    return host;
  }

  /** Adds a host that the source lists. Compose services that share a network namespace merge into one host. */
  addMachine(machine: SourceHost): void {
    const namesakes = this.#index.get(shortName(machine.name)) ?? [];
    const existing = [...namesakes].find(({ name }) => name === machine.name);
    const host = existing ?? this.#create(machine.name);
    const { roles = [], isExact = true } = existing?.machine ?? {};
    host.machine = {
      ...machine,
      ...existing?.machine,
      roles: [...roles, ...machine.roles],
      isExact: isExact && machine.isExact === true,
    };

    host.rack ??= machine.rack;
    for (const name of [machine.name, ...(machine.aliases ?? []), machine.address ?? ''])
      this.addAlias(host, name);
  }

  /** Adds an alias or an address to a host. */
  addAlias(host: DiscoveredHost, written: string): void {
    const name = written.replace(/\.$/, '');
    if (isIPv4(name)) {
      if (isRoutable(name) && !this.find(name)) host.address ??= name;
    } else if (validHostName(name) === name || SELECTOR_KEYWORDS.includes(name)) {
      const existingNames = [host.name, shortName(host.name), ...host.aliases];
      if (!existingNames.some((alias) => alias.toLowerCase() === name.toLowerCase()))
        host.aliases.add(name);
    }
    this.#index.set(shortName(name), (this.#index.get(shortName(name)) ?? new Set()).add(host));
  }

  /** @throws TooManyHosts */
  #create(name: string): DiscoveredHost {
    const limit = SIZE_LIMITS.hosts.most;
    // The import adds one more host, for clients.
    if (this.all.length + 1 >= limit)
      throw new TooManyHosts(name, 'cluster/too-many-hosts', { limit });
    const host = { name: validHostName(name), aliases: new Set<string>() };
    this.all.push(host);
    this.addAlias(host, host.name);
    return host;
  }
}

function isRoutable(address: string): boolean {
  return isIPv4(address) && !/^(127|0)\./.test(address);
}
