/** The networks of a service, and its names and addresses in them. */

import { compact, unique } from '../../../core/base/util/lists.ts';
import type { Span } from '../../../core/plugin/values/source.ts';
import type { ComposeField } from '../fields/field.ts';
import type { ComposeModel } from '../fields/model.ts';
import { keysOf, type WrittenKey } from './known.ts';
import { isTrue } from './scalars.ts';

export interface NetworkMode {
  /** As it is written, such as `host` or `service:db`. */
  readonly name: string | undefined;
  /** The service or container whose network namespace is used. */
  readonly owner: string | undefined;
  readonly at: Span;
}

export interface NetworkAttachment {
  /** Under the project's `networks`. */
  readonly key: string;
  /** In Docker, where several keys may share it. */
  readonly name: string;
  readonly isDeclared: boolean;
  readonly aliases: readonly string[];
  readonly address: string | undefined;
  /** Such as `172.28.0.0/16`. */
  readonly subnet: string | undefined;
  /** The keys of its declaration that make it more than a bridge with IPv4. */
  readonly specialKeys: readonly WrittenKey[];
}

const HOST_SIDE_OPTION = /^com\.docker\.network\.bridge\.(name|host_binding_ipv4)$/;
const ORDINARY_KEYS = ['attachable', 'external', 'internal', 'ipam', 'labels'];

export class ServiceNetworks {
  readonly #serviceName: string;
  readonly #service: ComposeField;
  readonly #model: ComposeModel;

  constructor(serviceName: string, service: ComposeField, model: ComposeModel) {
    this.#serviceName = serviceName;
    this.#service = service;
    this.#model = model;
  }

  /** The keys, under the project's `networks`, of those that it is attached to. */
  get attached(): string[] {
    const networks = this.#service.get('networks');
    const keys = [...networks.texts, ...networks.entries.map(([key]) => key)];
    return keys.length > 0 ? keys : ['default'];
  }

  get attachments(): NetworkAttachment[] {
    return unique(this.attached).map((key) => {
      const declared = this.#model.root.get('networks', key);
      const own = this.#service.get('networks', key);
      const subnets = declared
        .get('ipam', 'config')
        .items.flatMap((pool) => pool.get('subnet').text ?? []);
      return {
        key,
        name: this.#nameOf(key),
        isDeclared: key === 'default' || declared.definitions.length > 0,
        aliases: own.get('aliases').texts,
        address: own.get('ipv4_address').text || undefined,
        subnet: subnets.find((subnet) => !subnet.includes(':')),
        specialKeys: keysOf(declared, `networks.${key}.`).filter(
          (_, at) => !isOrdinary(...declared.entries[at]!),
        ),
      };
    });
  }

  /** The same networks by their names in Docker, which several keys may share. */
  get attachedNames(): string[] {
    return this.attached.map((key) => this.#nameOf(key));
  }

  /** The names that only this service has for others. */
  get links(): { service: string; alias: string }[] {
    return this.#service.get('links').texts.map((link) => {
      const [service = '', alias = service] = link.split(':');
      return { service, alias };
    });
  }

  get domain(): string | undefined {
    return this.#service.get('domainname').text;
  }

  /** What the service sets for each of its networks, such as `aliases`. */
  get options(): WrittenKey[] {
    return this.#attachments.flatMap((network) => keysOf(network));
  }

  get mode(): NetworkMode | undefined {
    const mode = this.#service.get(this.#service.get('net').exists ? 'net' : 'network_mode');
    if (!mode.exists) return undefined;

    const name = mode.text;
    return { name, owner: /^(?:service|container):(.*)/.exec(name ?? '')?.[1], at: mode.at() };
  }

  get hostname(): string | undefined {
    return this.#service.get('hostname').text;
  }

  /** All names by which other services reach it, its own first. */
  get names(): string[] {
    const name = this.#serviceName;
    const [host, domain, container] = ['hostname', 'domainname', 'container_name'].map(
      (key) => this.#service.get(key).text,
    );
    const aliases = this.#attachments.flatMap((network) => network.get('aliases').texts);
    const linked = [...this.#model.services.values()]
      .flatMap((other) => [...other.get('links').texts, ...other.get('external_links').texts])
      .map((link) => link.split(':'))
      .flatMap(([target, alias]) => (target === name || target === container ? (alias ?? []) : []));

    const fullName = host && domain && `${host}.${domain}`;
    return unique(compact([name, host, fullName, container, ...aliases, ...linked]));
  }

  /** Its first `ipv4_address`. */
  get fixedAddress(): string | undefined {
    return this.#attachments.flatMap((network) => network.get('ipv4_address').text || [])[0];
  }

  /** The lines that `extra_hosts` adds to `/etc/hosts`, with an IPv4 address. */
  get extraHosts(): { name: string; address: string }[] {
    return this.allExtraHosts.filter(({ address }) => /^[\d.]+$/.test(address));
  }

  /** Also those with an IPv6 address, or with `host-gateway`. */
  get allExtraHosts(): { name: string; address: string }[] {
    const field = this.#service.get('extra_hosts');
    const lines = [
      ...field.texts,
      ...field.entries.flatMap(([name, { texts }]) => texts.map((text) => `${name}=${text}`)),
    ];
    return lines.flatMap((line) => {
      const [, name, address] = /^([^=:]+)[=:]\s*\[?([^\s\]]+)\]?$/.exec(line.trim()) ?? [];
      return name && address ? [{ name, address }] : [];
    });
  }

  #nameOf(key: string): string {
    const network = this.#model.root.get('networks', key);
    return network.get('name').text ?? network.get('external', 'name').text ?? key;
  }

  get #attachments(): ComposeField[] {
    return this.#service.get('networks').entries.map(([, network]) => network);
  }
}

/** Whether a key of a network's declaration leaves it a bridge with IPv4. */
function isOrdinary(key: string, value: ComposeField): boolean {
  if (key === 'name') return !['host', 'none', 'bridge'].includes(value.text ?? '');
  if (key === 'driver') return ['bridge', 'overlay'].includes(value.text ?? 'bridge');
  if (key === 'enable_ipv4' || key === 'enable_ipv6')
    return isTrue(value) === (key === 'enable_ipv4');
  if (key === 'driver_opts')
    return value.entries.every(([option]) => HOST_SIDE_OPTION.test(option));
  return ORDINARY_KEYS.includes(key) || key.startsWith('x-');
}
