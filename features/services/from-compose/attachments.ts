/** Reads the networks of services: who reaches whom, by which names, and at which address. */

import { compact, unique } from '../../../core/base/util/lists.ts';
import type { Attachment } from '../../../core/plugin/declarations/attachments.ts';
import { reportBadValue } from '../../compose/keys/known.ts';
import { doubt } from './keys.ts';
import type { PlannedService, Reading } from './service.ts';

/** Containers on Docker's default bridge reach each other, but have no names there. */
const DEFAULT_BRIDGE = '(bridge)';
/** The first address of a subnet is its gateway's. */
const FIRST_FREE_OFFSET = 2;

export interface ComposeHost {
  readonly name: string;
  readonly service: PlannedService;
  readonly attachment: Attachment;
  /** Undefined if any will do. */
  readonly address: string | undefined;
}

export function readHosts(services: readonly PlannedService[], reading: Reading): ComposeHost[] {
  for (const service of services) checkNetworks(service, reading);

  const taken = new Set(services.flatMap((service) => fixedAddressesOf(service)));
  return services.flatMap((service) =>
    service.hosts.map((name, at) => ({
      name,
      service,
      attachment: attachmentOf(service, at, services),
      address: fixedAddressesOf(service)[0] ?? takeAddress(service, taken),
    })),
  );
}

function checkNetworks(service: PlannedService, reading: Reading): void {
  const { definition } = service;
  const { attachments, mode } = definition.networks;
  for (const { name, at } of mode ? [] : attachments.flatMap(({ specialKeys }) => specialKeys))
    doubt(reading, definition, name, at);
  if (!definition.has('networks')) return;

  const { at, valueAt } = definition.key('networks');
  for (const { key, isDeclared } of attachments) {
    if (!isDeclared)
      reportBadValue(reading.project.input, `\`${key}\` under the top-level \`networks\``, valueAt);
  }

  // A host has one address.
  if (fixedAddressesOf(service).length > 1) doubt(reading, definition, 'ipv4_address', at);
}

function attachmentOf(
  { definition, hosts, settings }: PlannedService,
  replica: number,
  all: readonly PlannedService[],
): Attachment {
  const { name, containerName = definition.generatedName(replica + 1), networks } = definition;
  const host = hosts[replica]!;
  const { hostname = host, domain, mode } = networks;

  const names = unique(
    compact([hostname, domain && `${hostname}.${domain}`, host, name, containerName]),
  );
  const attached = networks.attachments.map((network) => [
    network.name,
    unique([...names, ...network.aliases]),
  ]);
  const byMode = mode?.name === 'none' ? {} : { [DEFAULT_BRIDGE]: [] };

  // Compose also links the name that it would generate, even if the container has another.
  const links = networks.links.flatMap(({ service, alias }) => {
    const linked = all.find((other) => other.name === service);
    return (linked?.hosts ?? []).flatMap((target, at) =>
      [alias, linked!.definition.generatedName(at + 1)].map((linkName) => ({
        name: linkName,
        host: target,
      })),
    );
  });
  return {
    hostname,
    domain,
    networks: mode ? byMode : Object.fromEntries(attached),
    links,
    isNameServer: settings.ports?.includes('53/udp') ?? false,
    extraHosts: networks.allExtraHosts.filter(({ address }) => address !== 'host-gateway'),
  };
}

function fixedAddressesOf({ definition }: PlannedService): string[] {
  return definition.networks.attachments.flatMap(({ address }) => address ?? []);
}

/** A service may admit only the clients of its subnet. */
function takeAddress({ definition }: PlannedService, taken: Set<string>): string | undefined {
  const subnet = definition.networks.attachments.find((network) => network.subnet)?.subnet;
  const [, prefix, first] = /^(\d+\.\d+\.\d+)\.(\d+)\//.exec(subnet ?? '') ?? [];
  if (prefix === undefined) return undefined;

  let last = Number(first) + FIRST_FREE_OFFSET;
  while (taken.has(`${prefix}.${last}`)) last++;
  taken.add(`${prefix}.${last}`);
  return `${prefix}.${last}`;
}
