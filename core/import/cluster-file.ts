/** The text of the cluster file that an import makes. */

import { isIPv4 } from 'node:net';
import { stringify } from 'yaml';
import type { MissingConf } from '../plugin/define.ts';
import { CLUSTER } from './imported.ts';

const WIDE = { lineWidth: 0 };
export const ZOOKEEPER = 'zookeeper';

/** Host -> what runs there beside what the files decide. */
export type Hosts = ReadonlyMap<string, Set<string>>;

export function nameOf(host: string): string {
  return isIPv4(host) ? `host-${host.replaceAll('.', '-')}` : host;
}

/** The folder of the files, or what they lack, with the reason. */
export type ConfLayer = string | MissingConf;

/** `conf:`, with the reason above each layer that is not a folder. */
export function confText(layers: readonly ConfLayer[]): string {
  const [first, ...more] = layers;
  if (typeof first === 'string' && more.length === 0) return stringify({ conf: first }, WIDE);
  const items = layers.map((layer) => {
    if (typeof layer === 'string') return stringify([layer], WIDE);
    const remark = layer.why.replace(/(?<=\.) /g, '\n# ');
    return `# ${remark}\n${stringify([layer.conf], WIDE)}`;
  });
  return `conf:\n${items.join('').replace(/^(?=.)/gm, '  ')}`;
}

export function clusterFile(
  plugins: readonly string[],
  hosts: Hosts,
  { conf, client, isIdle }: { conf: readonly ConfLayer[]; client: string; isIdle: boolean },
): string {
  const lines = [...hosts].map(([host, roles]) => {
    const parts = [
      ...(isIPv4(host) ? [`ip: ${host}`] : []),
      ...(roles.size > 0 ? [`roles: [${[...roles].join(', ')}]`] : []),
    ];
    return `  ${nameOf(host)}: ${parts.length > 0 ? `{ ${parts.join(', ')} }` : '{}'}\n`;
  });
  if (!hosts.has(client))
    lines.push(`  ${client}: {} # ${isIdle ? 'has no daemons' : 'for clients'}\n`);
  const noServers =
    '# There is no `zoo.cfg`: only hosts with the role QuorumPeerMain run ZooKeeper.\n';
  return `# yaml-language-server: $schema=./schemas/cluster.json
#
# The hosts that the configuration files name. The files also say what runs where:
# \`npx quorate explain ${CLUSTER}\` lists the daemons of each host.
${plugins.includes(ZOOKEEPER) ? '' : noServers}plugins: [${plugins.join(', ')}]
hosts:
${lines.join('')}${confText(conf)}`;
}
