/** What the running daemons of YARN publish about themselves and each other. */

import type { HostPlan } from '../../../core/plugin/index.ts';
import { type Member, type PublishedHints, stated } from '../../../core/plugin/internal.ts';
import {
  hostOf,
  jsonOf,
  optionsLine,
  portIn,
  textOf,
  webAddress,
  writtenKeys,
} from '../../hadoop-common/api.ts';
import { plannedManagers } from '../resourcemanager/placement.ts';
import { assume } from './wordings.ts';

const PORTS = { http: 8088, https: 8090 };
const BEAN = 'Hadoop:service=ResourceManager,name=';
const INFO = { kind: 'page', text: '/ws/v1/cluster/info' } as const;

interface NodeEntry {
  readonly HostName: string;
  readonly Rack?: string;
  readonly State?: string;
  readonly NodeHTTPAddress?: string;
}

export function yarnMembers(plan: HostPlan): Member[] {
  return plannedManagers(plan).flatMap(({ id, host }) => {
    const keyOf = (scheme: string) => {
      const key = `yarn.resourcemanager.webapp.${scheme === 'https' ? 'https.' : ''}address`;
      return [id === undefined ? key : `${key}.${id}`];
    };
    return host === undefined
      ? []
      : { role: 'ResourceManager', host, at: webAddress(plan, 'yarn.http.policy', keyOf, PORTS) };
  });
}

export const resourceManagerPages: PublishedHints = {
  beans: [`${BEAN}RMNMInfo`, `${BEAN}RMInfo`, `${BEAN}ClusterMetrics`],
  // Up to Hadoop 3.2, a standby redirects `/jmx` to the active one.
  async isWithoutBeans({ address, ask }) {
    const info = await ask(address, INFO);
    return typeof info === 'string' ? fieldOf(info, 'haState') === 'STANDBY' : info;
  },
  async read(daemon) {
    const { bean, plan, address, ask } = daemon;
    const answer = await ask(address, INFO);
    const info = typeof answer === 'string' ? answer : '';
    const state = fieldOf(info, 'haState')?.toLowerCase();
    const own =
      textOf(bean('name=RMInfo'), 'HostAndPort') ||
      writtenKeys(plan).get('yarn.resourcemanager.address');
    const lost = Number(bean('name=ClusterMetrics').NumLostNMs ?? 0);

    return {
      assumptions: lost > 0 ? [stated(assume('lost-nodemanagers', { count: lost }))] : [],
      host: hostOf(own ?? ''),
      version: fieldOf(info, 'hadoopVersion'),
      election: state ? { group: '', state } : undefined,
      members: jsonOf<NodeEntry[]>(bean('name=RMNMInfo'), 'LiveNodeManagers', []).map((node) => ({
        role: 'NodeManager',
        host: node.HostName,
        rack: node.Rack,
        state: node.State === 'UNHEALTHY' ? 'dead' : 'alive',
        at: { scheme: address.scheme, port: portIn(node.NodeHTTPAddress ?? '') ?? 0 },
      })),
      scripts: { 'hadoop-env.sh': optionsLine(daemon, 'YARN_RESOURCEMANAGER_OPTS') },
    };
  },
};

/** Reads a field of a page that is JSON or XML. */
function fieldOf(page: string, name: string): string | undefined {
  return new RegExp(`${name}(?:"\\s*:\\s*"|>)([\\w.-]+)`).exec(page)?.[1];
}
