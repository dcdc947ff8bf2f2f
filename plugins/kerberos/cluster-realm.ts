/**
 * Sets up the realm of a cluster as an administrator would: each host gets the keytabs that its
 * configuration files name, and the database gets their principals.
 */

import type { ClusterPlan, FileTree, HostPlan } from '../../core/plugin/index.ts';
import {
  defaultRealmIn,
  formatKeytab,
  type KeytabEntry,
  KRB5_CONF,
  keyFromPassword,
  REALM_FILE,
} from '../../core/plugin/kerberos.ts';
import { DATABASE, formatDatabase, KDC_CONF, type Principal } from './database.ts';

/** Used if no file names a realm. */
const DEFAULT_REALM = 'LAB';
const HOST_KEYTAB = '/etc/krb5.keytab';
/** The initial key version number. It is 2 because `ktadd` rekeys a new principal once. */
const KVNO = 2;
/** Captures the prefix that the key shares with those of its principals. */
const KEYTAB_KEY = /^(.*\.)(?:kerberos\.)?keytab(?:\.file)?$/;

/** The Kerberos files to install on a host. Empty if the cluster has no KDC. */
export function realmFiles(host: HostPlan, cluster: ClusterPlan): FileTree {
  const kdcs = cluster.hosts.filter(({ roles }) => roles.includes('krb5kdc'));
  if (kdcs.length === 0) return {};

  const realm = realmOf(cluster);
  const keytabs = [...keytabsOf(host, realm)].map(([path, names]) => [
    path,
    formatKeytab([...names].map(entryOf)),
  ]);

  return {
    [KRB5_CONF]: krb5Conf(realm),
    [REALM_FILE]: realmConf(realm, kdcs),
    ...Object.fromEntries(keytabs),
    ...(kdcs.includes(host) && {
      [KDC_CONF]: kdcConf(realm),
      [DATABASE]: formatDatabase(principalsOf(cluster, realm)),
    }),
  };
}

const krb5Conf = (realm: string) => `includedir /etc/krb5.conf.d/

[libdefaults]
  default_realm = ${realm}
  dns_lookup_kdc = false
  udp_preference_limit = 1
`;

const realmConf = (realm: string, kdcs: readonly HostPlan[]) => `[realms]
  ${realm} = {
${kdcs.map(({ name }) => `    kdc = ${name}\n`).join('')}    admin_server = ${kdcs[0]?.name}
  }
`;

const kdcConf = (realm: string) => `[realms]
  ${realm} = {
    max_life = 10h 0m 0s
    max_renewable_life = 7d 0h 0m 0s
  }
`;

/** Cached, since each host needs the realm, and finding it reads the files of all hosts. */
const realms = new WeakMap<ClusterPlan, string>();

function realmOf(cluster: ClusterPlan): string {
  const realm = realms.get(cluster) ?? findRealm(cluster);
  realms.set(cluster, realm);
  return realm;
}

/** The realm that the files name most often. */
function findRealm({ hosts }: ClusterPlan): string {
  for (const { conf } of hosts) {
    const own = defaultRealmIn(conf['krb5.conf']?.text);
    if (own !== undefined) return own;
  }

  const counts = new Map<string, number>();
  for (const host of hosts) {
    for (const { principal } of namedKeytabs(host)) {
      const realm = /@([^@\s]+)$/.exec(principal)?.[1];
      if (realm !== undefined) counts.set(realm, (counts.get(realm) ?? 0) + 1);
    }
  }

  const [mostFrequent] = [...counts].sort(([, count], [, other]) => other - count);
  return mostFrequent?.[0] ?? DEFAULT_REALM;
}

function principalsOf(cluster: ClusterPlan, realm: string): Iterable<Principal> {
  const names = new Set([`K/M@${realm}`, `kadmin/admin@${realm}`, `krbtgt/${realm}@${realm}`]);
  for (const host of cluster.hosts) {
    for (const own of keytabsOf(host, realm).values()) for (const name of own) names.add(name);
  }
  return [...names].map((name) => ({
    name,
    kvno: KVNO,
    key: keyFromPassword(name, ''),
    changedMs: 0,
  }));
}

function entryOf(principal: string): KeytabEntry {
  return { principal, kvno: KVNO, key: keyFromPassword(principal, ''), writtenMs: 0 };
}

/** Maps the path of each keytab on the host to its principals. */
function keytabsOf(host: HostPlan, realm: string): Map<string, Set<string>> {
  const keytabs = new Map([[HOST_KEYTAB, new Set([`host/${host.name}@${realm}`])]]);
  for (const { path, principal } of namedKeytabs(host)) {
    const name = principal.replace(/\/_HOST(?=@|$)/, `/${host.name.toLowerCase()}`);
    const full = name.includes('@') ? name : `${name}@${realm}`;
    keytabs.set(path, (keytabs.get(path) ?? new Set()).add(full));
  }
  return keytabs;
}

interface NamedKeytab {
  readonly path: string;
  /** As configured, before `_HOST` is substituted: `nn/_HOST@LAB`. */
  readonly principal: string;
}

/** The keytabs named by Hadoop keys such as `dfs.namenode.keytab.file`, and by JAAS files. */
function namedKeytabs(host: HostPlan): NamedKeytab[] {
  return [...keytabsInKeys(host), ...keytabsInJaasFiles(host)].filter(
    ({ path, principal }) => path.startsWith('/') && principal !== '',
  );
}

function keytabsInKeys({ conf }: HostPlan): NamedKeytab[] {
  const files = Object.values(conf);
  const keys = new Map(files.flatMap((file) => Object.entries(file.keys)));

  const keytabs: NamedKeytab[] = [];
  for (const [key, value] of keys) {
    const prefix = KEYTAB_KEY.exec(key)?.[1];
    if (prefix === undefined) continue;

    const source = files.findLast((file) => Object.hasOwn(file.keys, key))!;
    const path = resolveBeside(source.path, expandReferences(value, keys));
    for (const principal of principalsWithPrefix(prefix, keys)) keytabs.push({ path, principal });
  }
  return keytabs;
}

function principalsWithPrefix(prefix: string, keys: ReadonlyMap<string, string>): string[] {
  return [...keys]
    .filter(([key]) => key.startsWith(prefix) && /\bprincipal$/.test(key))
    .map(([, value]) => expandReferences(value, keys));
}

function expandReferences(value: string, keys: ReadonlyMap<string, string>): string {
  return value
    .replace(/\$\{([^}]+)\}/g, (reference, key: string) => keys.get(key) ?? reference)
    .trim();
}

/** Resolves a relative path against the configuration directory, where Cloudera Manager starts daemons. */
function resolveBeside(confFile: string, path: string): string {
  if (path.startsWith('/')) return path;
  return `${confFile.slice(0, confFile.lastIndexOf('/'))}/${path}`;
}

function keytabsInJaasFiles({ conf }: HostPlan): NamedKeytab[] {
  const modules = Object.values(conf)
    .filter(({ text }) => text.includes('Krb5LoginModule'))
    .flatMap(({ text }) => text.split(';'));

  return modules.map((module) => ({
    path: jaasOption(module, 'keyTab'),
    principal: jaasOption(module, 'principal'),
  }));
}

function jaasOption(module: string, name: string): string {
  return new RegExp(`\\b${name}\\s*=\\s*["']?([^"'\\s]+)`).exec(module)?.[1] ?? '';
}
