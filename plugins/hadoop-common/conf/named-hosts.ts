/** The hosts that the configuration files of a host name, and where. */

import type { AdvicePlace, HostPlan, NamedHost } from '../../../core/plugin/index.ts';
import { hostsIn, partsOf, plannedKeys } from './planned.ts';

/** Files that list hosts, one a line. */
const LISTS = ['workers', 'slaves', 'regionservers', 'backup-masters'];
/** Keys whose values are hosts, with or without a port, or URLs. */
const KEYS = [
  /^fs\.default(FS|\.name)$/,
  /^dfs\.namenode\.(rpc-address|servicerpc-address|http-address|shared\.edits\.dir)(\..+)?$/,
  /^dfs\.namenode\.secondary\.http-address$/,
  /^yarn\.resourcemanager\.(hostname|address|webapp\.address|zk-address)(\..+)?$/,
  /^mapreduce\.jobhistory\.address$/,
  /^(ha|hbase)\.zookeeper\.quorum$/,
  /^hadoop\.zk\.address$/,
];
/** File or key -> what runs on its hosts. Other files and keys decide that themselves. */
const ROLES: Readonly<Record<string, string>> = {
  'backup-masters': 'HMaster',
  'yarn.resourcemanager.zk-address': 'QuorumPeerMain',
  'hadoop.zk.address': 'QuorumPeerMain',
  'ha.zookeeper.quorum': 'QuorumPeerMain',
  'hbase.zookeeper.quorum': 'QuorumPeerMain',
};
const ANYWHERE = /^(localhost|127\..*|0\.0\.0\.0|)$/i;
/** Others are variables, or templates that nobody filled in. */
const HOST_NAME = /^[\w.-]+$/;

interface PlacedHost extends NamedHost {
  readonly at: AdvicePlace;
}

export function namedHosts(host: HostPlan): PlacedHost[] {
  const named: PlacedHost[] = [];
  const add = (name: string, at: Omit<AdvicePlace, 'host'>) => {
    const role = ROLES[at.key ?? at.file];
    named.push({ name, ...(role && { role }), at: { host: host.name, ...at } });
  };
  for (const file of LISTS) {
    const lines = (host.conf[file]?.text ?? '').split('\n');
    for (const [at, line] of lines.entries()) {
      for (const name of hostsIn(line)) add(name, { file, line: at + 1 });
    }
  }
  const values = plannedKeys(host);
  const nameservices = partsOf(values.get('dfs.nameservices'));
  const own = partsOf(values.get('dfs.internal.nameservices'));
  const others = own.length === 0 ? [] : nameservices.filter((one) => !own.includes(one));
  const isElsewhere = (key: string) => others.some((one) => `${key}.`.includes(`.${one}.`));
  for (const [file, { keys }] of Object.entries(host.conf)) {
    for (const key of Object.keys(keys)) {
      if (!KEYS.some((one) => one.test(key)) || isElsewhere(key)) continue;
      for (const address of (values.get(key) ?? '').split(/[,;]/)) {
        // Other file systems, such as `viewfs://cluster` and `s3a://bucket`, name no host.
        if (key.startsWith('fs.') && !/^\s*hdfs:/i.test(address)) continue;
        const name = hostOf(address);
        if (!nameservices.includes(name)) add(name, { file, key });
      }
    }
  }
  return named.filter(({ name }) => !ANYWHERE.test(name) && HOST_NAME.test(name));
}

/** `m1` of `m1:9000` and of `qjournal://m1:8485`. */
function hostOf(address: string): string {
  const [host = ''] = address
    .trim()
    .replace(/^\w+:\/\//, '')
    .split(/[:/]/);
  return host;
}
