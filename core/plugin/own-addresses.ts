/** Files are usually copied from one host. This derives the addresses that the other hosts' daemons listen on. */

import type { MissingConf } from './declarations/define.ts';
import type { DraftCluster, DraftHost } from './declarations/importing.ts';
import { assume } from './declarations/wordings.ts';

const LOCAL = /^(localhost(\.localdomain)?|127\..*|0\.0\.0\.0)$/i;
/** A name or IPv4 address, with an optional scheme and port. */
const ADDRESS = /^(?:\w+:\/\/)?([\w.-]+)(?::[^:]*)?$/;

export function isLocal(name: string): boolean {
  return LOCAL.test(name);
}

/**
 * If all hosts of `role` have the same address in `key`, gives each its own. Does nothing if the source describes each
 * host individually, since a shared address is then a real mistake in the user's configuration.
 */
export function deriveOwnAddress(
  cluster: DraftCluster,
  { role, key }: { readonly role: string; readonly key: string },
  nameOf: (host: DraftHost) => string = ({ name }) => name,
): MissingConf[] {
  const hosts = cluster.hosts.filter(({ roles }) => roles.includes(role));
  if (hosts.length < 2 || cluster.source.listsHosts) return [];

  return Object.values(hosts[0]!.conf).flatMap(({ name: file, keys }) => {
    const address = keys[key] ?? '';
    const [, addressHost] = ADDRESS.exec(address.trim()) ?? [];
    if (addressHost === undefined || isLocal(addressHost)) return [];
    if (hosts.some(({ conf }) => conf[file]?.keys[key] !== address)) return [];

    return hosts
      .filter((host) => nameOf(host) !== addressHost)
      .map(
        (host): MissingConf => ({
          ...assume('own-addresses', { key, host: addressHost, role }),
          summary: "each host's own addresses",
          affects: { verdicts: 'losses', roles: [role] },
          supply: `a directory for each host, or the files without \`${key}\``,
          host: host.name,
          conf: { [file]: { [key]: address.replace(addressHost, nameOf(host)) } },
        }),
      );
  });
}
