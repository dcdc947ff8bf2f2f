/**
 * A pod, container or virtual machine is replaced: the host loses power, and healing boots it with the
 * same disk and names, but another address. The old address stays unused.
 */

import { type CheckWorld, defineFault, t } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { SYNCED_OPTION } from './power-off.ts';

const OCTET = '(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)';
/** Loopback, multicast and broadcast addresses are excluded. */
const HOST_ADDRESS = new RegExp(
  `^(?!(0|127|22[4-9]|2[3-5]\\d)\\.)(${OCTET}\\.){3}(?!255)${OCTET}$`,
);

export const replace = defineFault({
  summary: 'Turns off a host; healing boots it with a new address, like a replaced pod',
  options: {
    host: t.selector({ about: 'the host' }),
    ip: t.text({ about: 'the new address; defaults to one that no host has used', optional: true }),
    dns: t.oneOf(['removed', 'stale'], {
      about:
        "whether the host's names stop resolving while it is gone, or still resolve to the old address",
      default: 'removed',
    }),
    synced: SYNCED_OPTION,
  },
  example: { fault: 'replace', host: 'm2', for: '20s' },
  noEffect(world, { host, ip }) {
    const hosts = world.hosts(host);
    if (ip === undefined) return undefined;
    if (!HOST_ADDRESS.test(ip))
      return msg`[not-a-host-address] \`${ip}\` is not an IPv4 address that a host can have`;
    if (hosts.length > 1)
      return msg`[shared-address] ${hosts.length} hosts cannot share the address ${ip}`;
    const owner = ownerOf(world, ip);
    return owner && msg`[address-taken] ${ip} is the address of ${owner}`;
  },
  begin(world, { host, dns, synced }) {
    for (const name of world.hosts(host)) {
      if (synced) world.writeBack(name);
      world.power(name, false);
      if (dns === 'removed') world.setResolvable(name, false);
    }
  },
  end(world, { host, ip }) {
    for (const name of world.hosts(host)) {
      // Falls back to an automatic address if another replaced host has taken the requested address in the meantime.
      world.setAddress(name, ip === undefined || ownerOf(world, ip) ? undefined : ip);
      world.setResolvable(name, true);
      world.power(name, true);
    }
  },
  describe: (world, { host }) =>
    world.hosts(host).map((name) => msg`[has-been-replaced] ${name} has been down for replacement`),
});

function ownerOf(world: CheckWorld, address: string): string | undefined {
  return world.cluster.hosts.find(({ name }) => world.addressOf(name) === address)?.name;
}
