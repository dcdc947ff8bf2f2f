/**
 * Configuration in environment variables, from which container images write their files:
 * `HDFS-SITE.XML_dfs.replication=1` (Apache), `HDFS_CONF_dfs_replication=1` (bde2020) and
 * `ZOO_SERVERS` (ZooKeeper), in an environment file or in that of Docker Compose.
 */

import { parse } from 'yaml';

export interface ContainerConf {
  /** Where the variables are. */
  readonly from: readonly string[];
  /** File -> keys, or lines. */
  readonly conf: Readonly<Record<string, Readonly<Record<string, string>> | string>>;
}

/** `HDFS-SITE.XML_` and `ZOO.CFG_`. */
const APACHE = /^([A-Z][\w-]*)[._](XML|CFG|PROPERTIES)_(.+)$/i;
const BDE = /^(CORE|HDFS|YARN|MAPRED|HBASE)_CONF_(.+)$/;
/** What the entry point of the image `zookeeper` writes. */
const ZOOKEEPER = { tickTime: '2000', initLimit: '5', syncLimit: '2', clientPort: '2181' };
const COMPOSE = /compose.*\.ya?ml$/;
const DATANODE = /datanode/i;
const NODEMANAGER = /nodemanager/i;
const REGION_SERVER = /region-?server/i;

interface Service {
  readonly environment?: Readonly<Record<string, unknown>> | readonly string[];
  readonly image?: string;
  readonly command?: string | readonly string[];
  readonly scale?: number;
  readonly deploy?: { readonly replicas?: number };
}

/** Undefined if no file has such variables. `texts`: name -> text. */
export function containerConf(texts: ReadonlyMap<string, string>): ContainerConf | undefined {
  const conf: Record<string, Record<string, string>> = {};
  const from = new Set<string>();
  const services = new Map<string, Service>();
  for (const [name, text] of texts) {
    const own = COMPOSE.test(name) ? servicesIn(text) : {};
    for (const [service, one] of Object.entries(own)) services.set(service, one);
    const lines = COMPOSE.test(name)
      ? Object.values(own).flatMap(({ environment = {} }) => linesOf(environment))
      : text.split(/\r?\n/);
    for (const line of lines) {
      const at = line.indexOf('=');
      const found =
        at > 0 ? keyOf(line.slice(0, at).trim(), unquoted(line.slice(at + 1).trim())) : [];
      for (const [file, key, value] of found) {
        from.add(name);
        conf[file] = { ...conf[file], [key]: value };
      }
    }
  }
  if (from.size === 0) return undefined;
  const lists = {
    workers: namesOf(services, DATANODE) || namesOf(services, NODEMANAGER),
    regionservers: namesOf(services, REGION_SERVER),
  };
  const filled = Object.entries(lists).filter(([, list]) => list !== '');
  return { from: [...from], conf: { ...conf, ...Object.fromEntries(filled) } };
}

function keyOf(name: string, value: string): (readonly [string, string, string])[] {
  const [, file, format = '', key = ''] = APACHE.exec(name) ?? [];
  if (file !== undefined) return [[`${file}.${format}`.toLowerCase(), key, value]];
  const [, system, words = ''] = BDE.exec(name) ?? [];
  if (system !== undefined) {
    const own = words.replaceAll('___', '-').replaceAll('__', '\0').replaceAll('_', '.');
    return [[`${system.toLowerCase()}-site.xml`, own.replaceAll('\0', '_'), value]];
  }
  if (name !== 'ZOO_SERVERS') return [];
  const servers = value.split(/[\s,]+/).map((one) => one.split('='));
  const keys = [...Object.entries(ZOOKEEPER), ...servers] as [string, string][];
  return keys.map(([one, text]) => ['zoo.cfg', one, text.replace(/;.*/, '')]);
}

function unquoted(text: string): string {
  return /^(["'])(.*)\1$/.exec(text)?.[2] ?? text;
}

/** Keys without a value count as missing. */
function servicesIn(text: string): Readonly<Record<string, Service>> {
  try {
    return parse(text, (_, value) => value ?? undefined, { merge: true })?.services ?? {};
  } catch {
    return {};
  }
}

function linesOf(environment: NonNullable<Service['environment']>): readonly string[] {
  if (Array.isArray(environment)) return environment.map(String);
  return Object.entries(environment).map(([name, value]) => `${name}=${value}`);
}

/** The services that run such a daemon, one a line; with replicas, `datanode-1` and so on. */
function namesOf(services: ReadonlyMap<string, Service>, daemon: RegExp): string {
  const names = [...services].flatMap(([name, { image = '', command = '', scale, deploy }]) => {
    const runs = [command].flat().join(' ') || image || name;
    if (!daemon.test(runs)) return [];
    const count = deploy?.replicas ?? scale ?? 1;
    return count < 2 ? [name] : Array.from({ length: count }, (_, at) => `${name}-${at + 1}`);
  });
  return names.map((name) => `${name}\n`).join('');
}
