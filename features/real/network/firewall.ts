/** Translates link rules into the `nft` script of one host. It acts on arriving packets, so senders get no error. */

import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import type { LinkRule } from '../../../core/simulator/host/network/links.ts';

const MILLION = 1_000_000;
/** Packets to be delayed are diverted to this device, which must exist by then. */
export const DELAY_DEVICE = 'delay0';

/** A rule for the packets that a host receives from these addresses. */
export type InboundRule = LinkRule & { readonly sources: readonly string[] };

export interface TcpEndpoint {
  readonly address: string;
  readonly port: number;
}

/** @param cluster its `hosts` has one entry for each address that a host has had, oldest first */
export function inboundRules(
  host: HostPlan,
  { hosts }: ClusterModel,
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
 * Returns a script that replaces all rules of the host.
 * @param simulated servers whose traffic also crosses the simulated network, which already loses and delays it
 */
export function firewallScript(
  rules: readonly InboundRule[],
  simulated: readonly TcpEndpoint[],
): string {
  const losses = rules.flatMap(lossStatements);
  const delays = rules
    .filter(isDelay)
    .flatMap((rule) => statements(rule, `fwd to ${DELAY_DEVICE}`));
  const drops = [
    // Hosts have IPv4 addresses only. Link-local IPv6 would bypass every rule.
    'iifname eth0 meta nfproto ipv6 drop',
    ...rules.flatMap(cutStatements),
    ...exceptFor(simulated, losses),
  ];
  return [
    'flush ruleset',
    ...table('inet', 'input', drops),
    ...table('netdev', 'ingress device eth0', exceptFor(simulated, delays)),
    '',
  ].join('\n');
}

function cutStatements(rule: InboundRule): string[] {
  if (rule.cut || (rule.lossPpm ?? 0) >= MILLION) return statements(rule, 'drop');
  return rule.blocksNew ? statements(rule, 'tcp flags & (syn | ack) == syn drop') : [];
}

function lossStatements(rule: InboundRule): string[] {
  const lossPpm = Math.round(rule.lossPpm ?? 0);
  if (lossPpm <= 0 || lossPpm >= MILLION) return [];
  return statements(rule, `numgen random mod ${MILLION} < ${lossPpm} drop`);
}

/** No packet matches more than one of them, or it would get two chances to be lost. */
function statements({ sources, ports }: InboundRule, action: string): string[] {
  const source = `ip saddr { ${sources.join(', ')} }`;
  if (ports.length === 0) return [`${source} ${action}`];
  const listed = `{ ${ports.join(', ')} }`;
  return [`th dport ${listed}`, `th dport != ${listed} th sport ${listed}`].map(
    (ends) => `${source} meta l4proto { tcp, udp } ${ends} ${action}`,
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

function table(family: string, hook: string, lines: readonly string[]): string[] {
  if (lines.length === 0) return [];
  const chain = ['chain faults {', `type filter hook ${hook} priority 0`, ...lines, '}'];
  return [`table ${family} quorate {`, ...chain, '}'];
}
