/** How an operator reads the JMX beans and the configuration that daemons publish on their web servers. */

import {
  type ClusterPlan,
  type HostPlan,
  type Procedure,
  type ShellCommand,
  sh,
} from '../../../core/plugin/index.ts';
import type { Prerequisite, ShellLine } from '../../../core/plugin/internal.ts';
import {
  hostsWith,
  isBeforeHadoop3,
  plannedKeys,
  TLS_SETTINGS,
  type TlsSettings,
  webAddress,
} from '../../hadoop-common/api.ts';
import { HDFS_FILES } from '../keys/index.ts';
import { superuserOf } from '../placement.ts';
import { isSecured } from '../planned-superuser.ts';
import { asAdmin } from './admin.ts';

const POLICY = 'dfs.http.policy';

function pages(role: keyof typeof TLS_SETTINGS, http: number, formerHttp = http) {
  const { port, formerPort = port }: TlsSettings = TLS_SETTINGS[role];
  return {
    role,
    policy: POLICY,
    ports: { http, https: port },
    formerPorts: { http: formerHttp, https: formerPort },
  };
}

/** Simulated daemons have the ports of Hadoop 3, and never use TLS. */
export const PAGES = {
  NameNode: pages('NameNode', 9870, 50070),
  SecondaryNameNode: pages('SecondaryNameNode', 9868, 50090),
  DataNode: pages('DataNode', 9864, 50075),
  JournalNode: pages('JournalNode', 8480),
};

export const SITE_FILES = ['hdfs-site.xml', 'core-site.xml'];

type Ports = Readonly<Record<'http' | 'https', number>>;

export interface WebServer {
  readonly role: string;
  readonly host: HostPlan;
  /** The key that can ask for HTTPS. */
  readonly policy?: string;
  /** True if the usual port has TLS. */
  readonly hasTls?: boolean;
  readonly ports: Ports;
  /** The default ports of Hadoop 2, if they differ. */
  readonly formerPorts?: Ports;
  /** The name under which other hosts reach it. */
  readonly name: string;
  /** The keys of its address, the most specific first. */
  keysOf(scheme: 'http' | 'https'): readonly string[];
}

/** The host as its running daemon knows it, which listens where it did before the files were edited. */
export function asLoaded(host: HostPlan, role: string): HostPlan {
  return { ...host, conf: host.loaded?.[role] ?? host.conf };
}

/** Returns a command that prints a bean, such as `DataNodeInfo`, with each attribute on a line. */
export type ReadBean = (server: WebServer, bean: string) => ShellLine;

/** Returns an administrator's command that reads beans: for the real web servers, and for the simulated ones. */
export function readingBeans(
  line: (read: ReadBean) => ShellLine,
  on: HostPlan,
  cluster: ClusterPlan,
): ShellCommand {
  const withBeans = (urlOf: UrlOf) =>
    line((server, bean) => {
      const { options, user } = loginAt(server.host, cluster);
      const name = user ? `${bean}&${user}` : bean;
      return sh`bean ${[urlOf(server), server.role, name, ...options]}`;
    });
  return readingPages(withBeans, on, cluster);
}

/** Returns what a procedure needs to read the keys of these site files back from the page `/conf`. */
export function readsBack(
  serverOf: (host: HostPlan) => WebServer,
  ...files: readonly string[]
): Required<Pick<Procedure, 'readBack'>> {
  const readBack: Procedure['readBack'] = (values, host, on, cluster) => {
    const server = serverOf(host);
    const isOnce = (key: string) =>
      Object.values(host.conf).filter(({ keys }) => key in keys).length <= 1;
    // The page has each value as XML, on one line.
    const own = values.filter(
      ({ file, key = '', after }) =>
        files.includes(file) && isOnce(key) && !/^$|^\s|\s$|[<>&\p{Cc}]/u.test(after ?? 'unset'),
    );

    const hasNoFixedPort = server
      .keysOf(realAddress(server).scheme as 'http')
      .some((key) => /(^|:)(0|-1)$/.test(settingOf(host, key) ?? ''));
    if (own.length === 0 || hasNoFixedPort) return undefined;

    const { options, user } = loginAt(host, cluster);
    const pairs = own.flatMap(({ key, after = '@unset' }) => [key!, after]);
    const line = (urlOf: UrlOf) =>
      sh`curl -fsS -m 10 ${[...options, `${urlOf(server)}/conf${user && `?${user}`}`]} | has_keys ${pairs}`;
    return { ...readingPages(line, on, cluster), keys: own.map(({ key }) => key!) };
  };

  return { readBack };
}

type UrlOf = (server: WebServer) => string;

function readingPages(
  line: (urlOf: UrlOf) => ShellLine,
  on: HostPlan,
  cluster: ClusterPlan,
): ShellCommand {
  const [real, simulated] = [realAddress, simulatedAddress].map((addressOf) => {
    const urlOf: UrlOf = (server) => {
      const { scheme, port } = addressOf(server);
      return `${scheme}://${server.name}:${port}`;
    };
    return asAdmin(line(urlOf), on, cluster);
  }) as [ShellCommand, ShellCommand];
  return real.run === simulated.run ? real : { ...real, simulatedAs: simulated.run };
}

function realAddress({ host, policy, keysOf, hasTls, ports, formerPorts = ports }: WebServer) {
  const address = webAddress(host, policy, keysOf, isBeforeHadoop3(host) ? formerPorts : ports);
  return hasTls ? { ...address, scheme: 'https' } : address;
}

function simulatedAddress({ host, keysOf, ports }: WebServer) {
  return webAddress(host, undefined, keysOf, ports);
}

/** `curl` sends its ticket only to a server that asks for one. `user` is a parameter of the query, or empty. */
function loginAt(host: HostPlan, cluster: ClusterPlan): { options: string[]; user: string } {
  if (isSecured(cluster) || authenticationOf(host) === 'kerberos')
    return { options: ['--negotiate', '-u', ':'], user: '' };
  const needsName =
    settingOf(host, 'hadoop.http.authentication.simple.anonymous.allowed') === 'false' ||
    isForAdmins(host);
  return { options: [], user: needsName ? `user.name=${superuserOf(cluster)}` : '' };
}

/** What the checks need beyond their printed options, and what they cannot see. */
export function beanNeeds(cluster: ClusterPlan): Prerequisite[] {
  const needs = (host: HostPlan) => [
    settingOf(host, POLICY) === 'https_only' &&
      "The checks read `/jmx` over HTTPS. If `curl` does not trust the daemons' certificates, export the file of their authority as `CURL_CA_BUNDLE`.",
    isForAdmins(host) &&
      'Only administrators may read `/jmx`, so `dfs.cluster.administrators` must include the superuser of HDFS.',
    authenticationOf(host) === 'kerberos' &&
      !isSecured(cluster) &&
      'The checks read `/jmx` with SPNEGO, so get a ticket with `kinit` in each shell.',
    !['simple', 'kerberos'].includes(authenticationOf(host)) &&
      'The web pages have a login of their own. Put the options that `curl` needs for `/jmx` into `~/.curlrc`.',
    isBeforeHadoop3(host) &&
      "Hadoop 2.7 does not show whether a DataNode has reported its blocks, so the checks wait only for its heartbeat. After each restart, wait for the reports in the NameNode's log too.",
  ];

  const texts = new Set(hostsWith('NameNode', cluster).flatMap(needs));
  return [...texts].flatMap((text) => (text ? { text } : []));
}

function authenticationOf(host: HostPlan): string {
  return settingOf(host, 'hadoop.http.authentication.type') ?? 'simple';
}

/** `HttpServer2.isInstrumentationAccessAllowed` */
function isForAdmins(host: HostPlan): boolean {
  return ['instrumentation.requires.admin', 'authorization'].every(
    (key) => settingOf(host, `hadoop.security.${key}`) === 'true',
  );
}

function settingOf(host: HostPlan, key: string): string | undefined {
  return plannedKeys(host, HDFS_FILES).get(key)?.trim().toLowerCase();
}
