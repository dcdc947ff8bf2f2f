/**
 * Translates link rules into the `nft` script of one host. It acts on arriving packets, so senders get no error.
 *
 * A delayed packet arrives twice. The first time, it is diverted to `DELAY_DEVICE`, where the keeper's `DelayLine`
 * holds it and marks it. It is then sent out through eth0, comes back from the bridge, and passes because of its mark.
 */

import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { LinkRule } from '../../../core/simulator/host/network/links.ts';
import { NAME_SERVER_ADDRESS, NAME_SERVER_PORTS } from '../keeper/network-protocol.ts';
import type { NetworkLayout } from './layout.ts';

const MILLION = 1_000_000;
/** Packets to be delayed are diverted to this device, which must exist by then. */
export const DELAY_DEVICE = 'delay0';
/** Packets must return from that device with this source, which marks them as delayed. A firewall mark would not survive the trip to the bridge. */
export const DELAYED_SOURCE_MAC = '02:00:00:01:00:00';

const NAME_REDIRECTION = `table ip names {
chain redirection {
type nat hook output priority -100
ip daddr ${NAME_SERVER_ADDRESS} udp dport ${NAME_SERVER_PORTS.usual} dnat to :${NAME_SERVER_PORTS.redirected}
}
}`;

/** A rule for the packets that a host receives from these addresses. */
export type InboundRule = LinkRule & { readonly sources: readonly string[] };

export interface TcpEndpoint {
  readonly address: string;
  readonly port: number;
}

export function inboundRules(
  host: HostPlan,
  { hosts }: NetworkLayout,
  rules: readonly LinkRule[],
): InboundRule[] {
  const owners = new Map(hosts.map((plan) => [plan.address, plan]));
  const peers = [...owners.values()].filter(({ name }) => name !== host.name);
  return rules.flatMap((rule) => {
    const senders = peers.filter(({ name }) => rule.from.includes(name));
    if (!rule.to.includes(host.name) || senders.length === 0) return [];
    return { ...rule, sources: senders.map(({ address }) => address) };
  });
}

export function isDelay({ delayMs = 0, jitterMs = 0 }: LinkRule): boolean {
  return delayMs > 0 || jitterMs > 0;
}

/**
 * Returns a script that replaces all rules of the host. Its cuts come last, so that a new one only extends it.
 * @param simulated servers whose traffic also crosses the simulated network, which already loses and delays it
 * @param hasDelayed whether packets may return from the delay device, as they still do after a heal
 * @param isNameServer whether the host's container needs port 53
 */
export function firewallScript(
  rules: readonly InboundRule[],
  simulated: readonly TcpEndpoint[],
  { hasDelayed = false, isNameServer = false } = {},
): string {
  const losses = rules.flatMap(lossStatements);
  const delays = rules
    .filter(isDelay)
    .flatMap((rule) =>
      statements(rule, `ether saddr != ${DELAYED_SOURCE_MAC} fwd to ${DELAY_DEVICE}`),
    );

  const drops = [
    // Hosts have IPv4 addresses only. Link-local IPv6 would bypass every rule.
    'iifname eth0 meta nfproto ipv6 drop',
    ...exceptFor(simulated, losses),
  ];
  const cuts = rules.flatMap(cutStatements).map((cut) => `insert rule inet quorate faults ${cut}`);
  const returns = hasDelayed ? ['fwd to eth0'] : [];

  return [
    'flush ruleset',
    ...table('inet quorate', 'input', drops),
    ...table('netdev quorate', 'ingress device eth0', exceptFor(simulated, delays)),
    ...table('netdev delayed', `ingress device ${DELAY_DEVICE}`, returns),
    ...(isNameServer ? [NAME_REDIRECTION] : []),
    ...cuts,
    '',
  ].join('\n');
}

/**
 * Returns a script for the bridge's namespace. Some sockets need their packets to arrive on eth0, but `nft` can only send
 * from a device. So a host sends its delayed packets out, and its port of the bridge sends them straight back.
 */
export function reflectorScript(port: string): string {
  const name = `netdev ${port}`;
  return [
    // An earlier boot may have left the table, and only one that exists can be deleted.
    `add table ${name}`,
    `delete table ${name}`,
    ...table(name, `ingress device ${port}`, [`ether saddr ${DELAYED_SOURCE_MAC} fwd to ${port}`]),
    '',
  ].join('\n');
}

function cutStatements(rule: InboundRule): string[] {
  if (rule.cut || (rule.lossPpm ?? 0) >= MILLION) return statements(rule, 'drop');
  return rule.blocksNew ? statements(rule, 'tcp flags & (syn | ack) == syn drop', 'tcp') : [];
}

function lossStatements(rule: InboundRule): string[] {
  const lossPpm = Math.round(rule.lossPpm ?? 0);
  if (lossPpm <= 0 || lossPpm >= MILLION) return [];
  return statements(rule, `numgen random mod ${MILLION} < ${lossPpm} drop`);
}

/**
 * Returns the `nft` statements for a rule. They are mutually exclusive, or a packet would get two chances to be
 * dropped.
 */
function statements(
  { sources, ports }: InboundRule,
  action: string,
  protocols = '{ tcp, udp }',
): string[] {
  const source = `ip saddr { ${sources.join(', ')} }`;
  if (ports.length === 0) return [`${source} ${action}`];
  const listed = `{ ${ports.join(', ')} }`;
  return [`th dport ${listed}`, `th dport != ${listed} th sport ${listed}`].map(
    (ends) => `${source} meta l4proto ${protocols} ${ends} ${action}`,
  );
}

function exceptFor(servers: readonly TcpEndpoint[], lines: readonly string[]): string[] {
  if (lines.length === 0) return [];
  const exemptions = servers.flatMap(({ address, port }) => [
    `ip daddr ${address} tcp dport ${port} accept`,
    `ip saddr ${address} tcp sport ${port} accept`,
  ]);
  return [...exemptions, ...lines];
}

function table(familyAndName: string, hook: string, lines: readonly string[]): string[] {
  if (lines.length === 0) return [];
  const chain = ['chain faults {', `type filter hook ${hook} priority 0`, ...lines, '}'];
  return [`table ${familyAndName} {`, ...chain, '}'];
}
