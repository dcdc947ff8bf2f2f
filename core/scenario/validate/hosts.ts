/** The hosts of a cluster: names, addresses, and the roles from `roles:`. */

import { msg, type Text } from '../../base/errors/message.ts';
import { uniqueBy } from '../../base/util/lists.ts';
import type { HostLocation } from '../../plugin/cluster-plan.ts';
import { type Registry, roleIndex } from '../../plugin/loading/registry.ts';
import { SELECTOR_KEYWORDS } from '../../plugin/matchers/selector.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import { formatList, type ProblemSink, report } from '../../plugin/values/problem.ts';
import type { MapEntry, MapNode, ScalarNode, Span } from '../../plugin/values/source.ts';
import { otherLevelHint } from '../grammar/file-levels.ts';
import { HOST_KEYS } from '../grammar/index.ts';
import { readLocations } from './locations.ts';
import { toHostMap } from './merge.ts';
import { checkKeys, entryOf, expectMap, reportNameTaken, scalarsAt } from './shape.ts';

export interface HostSource {
  readonly name: string;
  readonly address: string;
  readonly aliases: readonly string[];
  readonly location: HostLocation;
  /** The host's 1-based position in the cluster file. */
  readonly index: number;
  readonly conf: MapEntry | undefined;
  /** The roles that the host lists. They are only claims, which plan-hosts.ts checks against the configuration. */
  readonly claims: readonly { readonly role: string; readonly node: ScalarNode }[];
  /** True if the roles were listed under `daemons:`, in which case the configuration cannot add or remove roles. */
  readonly isExact: boolean;
}

/** Hosts without an explicit address get 192.168.0.2, 192.168.0.3 and so on. */
const FIRST_OCTET = 2;
const LAST_OCTET = 254;

export function readHosts(
  cluster: MapNode,
  registry: Registry,
  reporter: ProblemSink,
): HostSource[] {
  const entry = entryOf(cluster, 'hosts');
  const wanted = msg`[map-names-list] a map of names, such as \`{ m1: {}, m2: {} }\`, or a list of names`;
  const map = entry && expectMap(toHostMap(entry.value), '`hosts`', reporter, wanted);
  if (!map || map.entries.length === 0) {
    const isAlreadyReported = entry !== undefined && !map;
    const at = (entry ?? cluster.entries[0])?.keyAt ?? cluster.at;
    if (!isAlreadyReported) report(reporter, 'cluster/no-hosts', {}, at);
    return [];
  }

  const entries = map.entries.filter(({ key, keyAt }) => checkHostKey(key, keyAt, reporter));
  const bodies = entries.map((host) => readHostBody(host, reporter));
  const addresses = assignAddresses(entries, bodies, reporter);
  const locations = readLocations(bodies, reporter);

  return entries.map((entry, position) => {
    const body = bodies[position]!;
    const isExact = entryOf(body, 'daemons') !== undefined;
    const aliases = scalarsAt(body, 'aliases', reporter);

    return {
      name: entry.key,
      address: addresses[position]!,
      aliases: aliases.flatMap(({ text, at }) => (checkHostName(text, at, reporter) ? text : [])),
      location: locations[position]!,
      index: position + 1,
      conf: entryOf(body, 'conf'),
      claims: withAdded(
        readClaims(body, isExact ? 'daemons' : 'roles', registry, reporter),
        readClaims(body, 'add-roles', registry, reporter),
      ),
      isExact,
    };
  });
}

function readHostBody({ key, value }: MapEntry, reporter: ProblemSink): MapNode {
  const wanted = msg`[map-or-removed] a map, such as \`{ ip: 192.168.0.2 }\`, or \`removed\``;
  const body = expectMap(value, msg`[host] host \`${key}\``, reporter, wanted);
  if (!body) return { kind: 'map', entries: [], at: value.at };
  checkKeys(body, HOST_KEYS, msg`[a-host] a host`, reporter, wrongKeyHint);
  return body;
}

function wrongKeyHint(key: string): Text | undefined {
  if (key === 'count') return msg`[range-of-hosts] for several hosts, write a range: \`"w[1:20]"\``;
  return key === 'address' || key === 'addr'
    ? msg`[write-ip] write \`ip:\``
    : otherLevelHint(key, 'host');
}

function checkHostKey(name: string, at: Span, reporter: ProblemSink): boolean {
  if (SELECTOR_KEYWORDS.includes(name)) {
    return reportNameTaken(reporter, name, msg`[word-selectors] a selector keyword`, at);
  }
  if (name !== 'localhost') return checkHostName(name, at, reporter);
  return reportNameTaken(reporter, name, msg`[every-host-itself] the local host`, at);
}

/** Accepts a leading digit (RFC 1123), and also `_`, which some tools allow although Java rejects it. */
export const HOST_NAME_PATTERN = /^(?=.*[A-Za-z_-])[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?$/;

function checkHostName(name: string, at: Span, reporter: ProblemSink): boolean {
  if (HOST_NAME_PATTERN.test(name)) return true;
  const hint = msg`[use-letters-digits] Use letters, digits, \`-\`, \`_\` and dots. A name cannot consist only of digits.`;
  report(reporter, 'language/bad-name', { name }, at, hint);
  return false;
}

/** Assigns explicit IP addresses first, then gives each remaining host the lowest free address, in file order. */
function assignAddresses(
  entries: readonly MapEntry[],
  bodies: readonly MapNode[],
  reporter: ProblemSink,
): string[] {
  const hostsByAddress = new Map<string, string>();
  const explicitAddresses = bodies.map((body, position) => {
    const [scalar] = scalarsAt(body, 'ip', reporter);
    if (!scalar) return undefined;
    if (!isAddress(scalar.text)) {
      return report(reporter, 'cluster/bad-address', { text: scalar.text }, scalar.at);
    }

    const host = entries[position]!.key;
    const earlierOwner = hostsByAddress.get(scalar.text);
    if (earlierOwner !== undefined) {
      const parameters = { host, other: earlierOwner, address: scalar.text };
      report(reporter, 'cluster/same-address', parameters, scalar.at);
    }

    hostsByAddress.set(scalar.text, host);
    return scalar.text;
  });

  let next = FIRST_OCTET;
  return explicitAddresses.map((address) => {
    if (address !== undefined) return address;
    while (hostsByAddress.has(automaticAddress(next))) next++;
    return automaticAddress(next++);
  });
}

/** The automatic addresses, numbered from 2: 2 is 192.168.0.2, 254 is 192.168.0.254, and 255 is 192.168.1.2. */
function automaticAddress(number: number): string {
  const perSubnet = LAST_OCTET - FIRST_OCTET + 1;
  const offset = number - FIRST_OCTET;
  return `192.168.${Math.floor(offset / perSubnet)}.${FIRST_OCTET + (offset % perSubnet)}`;
}

function isAddress(text: string): boolean {
  const parts = text.split('.');
  const isWellFormed =
    parts.length === 4 && parts.every((part) => /^\d{1,3}$/.test(part) && +part < 256);
  return isWellFormed && !text.startsWith('127.') && !text.startsWith('0.');
}

/** Adding a role that the host has already does not start a second daemon. */
function withAdded(listed: HostSource['claims'], added: HostSource['claims']) {
  const isNew = (role: string) => !listed.some((claim) => claim.role === role);
  return [...listed, ...uniqueBy(added, ({ role }) => role).filter(({ role }) => isNew(role))];
}

function readClaims(host: MapNode, key: string, registry: Registry, reporter: ProblemSink) {
  const roles = roleIndex(registry.roles);
  return scalarsAt(host, key, reporter).flatMap((node) => {
    const declared = roles.get(node.text.toLowerCase());
    if (declared) return [{ role: declared.role, node }];
    const names = [...registry.roles.keys()];
    const hint = didYouMean(node.text, names) ?? msg`[roles] available roles: ${formatList(names)}`;
    return report(reporter, 'language/unknown-role', { role: node.text }, node.at, hint) ?? [];
  });
}
