/** The keys of a cluster file and of its hosts. */

import { t } from '../../plugin/values/types.ts';
import { ProgramError } from '../../simulator/host/system.ts';
import { secretsType } from '../validate/secrets.ts';
import type { Keywords } from './word.ts';

export const CLUSTER_KEYWORDS = {
  name: {
    about: "The cluster's name. Defaults to the name of its directory",
    takes: 'text',
    example: 'name: zk-ensemble',
  },
  note: {
    about: 'What this cluster is for',
    takes: 'text',
    example: "note: the chapter's three machines",
  },
  extends: {
    about:
      'The base cluster, as a path or a name such as `quorate/hdfs-ha`. Settings in this file override those in the base',
    takes: 'path',
    example: 'extends: ../zk-ensemble/cluster.yaml',
  },
  source: {
    about:
      "A real cluster's configuration files, which every command imports. Settings in this file override the imported ones",
    takes: 'path',
    example: 'source: ./etc',
  },
  compose: {
    about:
      'A Compose file, a list of them, or their directory, which every command reads. Its services run as real processes',
    takes: 'texts',
    example: 'compose: ../compose.yaml',
  },
  services: {
    about: 'With `compose`: what to add to each service, by its name. `removed` leaves one out',
    takes: 'services',
    example: 'services: { db: { volumes: [/var/lib/wal] }, mailhog: removed }',
  },
  'ready-within': {
    about:
      'With `compose`: how long each service has to become ready, unless the times of its healthcheck allow more',
    takes: t.duration(),
    example: 'ready-within: 5m',
  },
  plugins: {
    about: 'The plugins to load: built-in names, npm packages, or paths that begin with `./`',
    takes: 'texts',
    example: 'plugins: [zookeeper, ./scheduler.ts]',
  },
  software: {
    about: 'The release to simulate for each product. `--software` overrides this',
    takes: 'software',
    example: 'software: { zookeeper: 3.9.5 }',
  },
  distribution: {
    about:
      "The vendor's distribution, whose Apache base releases are given by `software`. Features that Apache added later work, with a note",
    takes: 'text',
    example: 'distribution: CDH-6.3.2',
  },
  'accepted-releases': {
    about:
      'Releases on which a run may pass, although their simulation was never compared with the real software',
    takes: 'texts',
    example: 'accepted-releases: [zookeeper=3.7.2]',
  },
  programs: {
    about:
      'Node scripts and real processes to run as roles, keyed by role name. Scripts require the `node` plugin',
    takes: 'programs',
    example: 'programs: { Api: { script: ./server.js, env: { PORT: 8080 } } }',
  },
  'inherit-env': {
    about:
      "The variables of Quorate's environment that real processes get, besides a few such as `PATH`",
    takes: t.list(t.form({ kind: 'variable name', parse: parseVariableName })),
    example: 'inherit-env: [JAVA_HOME]',
  },
  secrets: {
    about:
      'Further secrets to mask in reports: values, the content of a `file`, or the value of an `env` variable',
    takes: secretsType,
    example: 'secrets: [x7Kq2p-licence, { file: ./licence.txt }, { env: TENANT }]',
  },
  hosts: {
    about:
      'The hosts, by name or as a range such as `"w[1:20]"`. The `all` selector uses this order',
    takes: 'hosts',
    example: 'hosts: { m1: { ip: 192.168.0.2 }, m2: {}, m3: {} }',
  },
  conf: {
    about:
      'Configuration files by name, or a directory of them. Each file is a map of properties, a path, inline text, or a list of these',
    takes: 'conf',
    example: 'conf: { zoo.cfg: { tickTime: 2000 } }',
  },
  network: {
    about:
      'Latency, jitter and bandwidth between hosts, and how a powered-off host appears to its peers',
    takes: 'network',
    example: 'network: { latency: 500us, jitter: 100us, bandwidth: 1Gbit/s }',
  },
  disk: {
    about: 'The fsync latency, the disk capacity, and when unsynced data is written back',
    takes: 'disk',
    example: 'disk: { fsync: 2ms, capacity: 100GB, write-back: 35s }',
  },
  systemd: {
    about: 'Starts daemons at boot, and restarts them after a crash',
    takes: 'systemd',
    example: 'systemd: { restart: on-failure, after: 5s }',
  },
  'service-accounts': {
    about: 'Runs the daemons as `zookeeper`, `hdfs`, `yarn`, `mapred` and `hbase` instead of root',
    takes: t.bool(),
    example: 'service-accounts: true',
  },
  'absent-programs': {
    about: 'Programs that your hosts lack too, so that a command may fail to find them',
    takes: t.list(t.text()),
    example: 'absent-programs: [ncat, mail]',
  },
  'restart-policies': {
    about:
      'Treats hosts as containers, which Docker or Kubernetes restarts when their daemon exits',
    takes: 'restartPolicies',
    example: 'restart-policies: [{ hosts: [m1], runtime: kubernetes }]',
  },
  clock: {
    about: 'The date and time at which a run starts',
    takes: 'date',
    example: 'clock: 2025-01-01T00:00:00Z',
  },
  startup: {
    about: "Startup times by program. These override the plugins' defaults",
    takes: 'startup',
    example: 'startup: { QuorumPeerMain: 600ms..900ms }',
  },
  'restart-times': {
    about:
      'Startup times by program that apply once the timeline has started. Default: `1s..8s` for each Java daemon that is not under `startup`',
    takes: 'startup',
    example: 'restart-times: { NameNode: 10m }',
  },
  uptime: {
    about: 'The default `uptime` for scenarios that start from the running cluster',
    takes: t.durationRange(),
    example: 'uptime: 1m..10m',
  },
  stages: {
    about: 'Additional stages for `start`, or replacement steps for a built-in stage',
    takes: 'stages',
    example: 'stages: { loaded: { from: running, steps: [{ wait: 1s }] } }',
  },
  without: {
    about: 'Warnings to suppress and notes to waive for this cluster, each with a reason',
    takes: 'unwarned',
    example:
      'without: [{ warning: conf/deprecated, because: the old names are what is to be shown }]',
  },
  unknown: {
    about:
      'What an import had to guess. `assess` and `rehearse` report verdicts that depend on a guess as unknown',
    takes: 'unknowns',
    example:
      'unknown: [{ because: The fencing script is missing., verdicts: losses, roles: [NameNode] }]',
  },
  settled: {
    about:
      'Assumptions about `source` that you have verified, and keys of `compose` that do not matter, by the identifiers that `init` and `run -v` show. They no longer make a verdict unknown',
    takes: 'texts',
    example: 'settled: [leveldb-state-store]',
  },
  'only-started': {
    about:
      '`false` keeps the daemons that the files of `source` name, but no container starts. They are assumed to run elsewhere',
    takes: t.bool(),
    example: 'only-started: false',
  },
  'stand-ins': {
    about:
      'Substitutes that an import used for missing or unmodelled components. If an affected service fails, its verdict is unknown',
    takes: 'standIns',
    example: 'stand-ins: [{ because: The FairScheduler is not modelled., services: [YARN] }]',
  },
  limits: {
    about: 'Limits that end a run: events, virtual time and modelled bytes',
    takes: 'limits',
    example: 'limits: { time: 1d, events: 20000000, bytes: 1GB }',
  },
} as const satisfies Keywords;

export const HOST_KEYWORDS = {
  ip: {
    about: 'The IPv4 address. Defaults to the next free address in 192.168.0.0/24',
    takes: 'text',
    example: 'ip: 192.168.0.2',
  },
  aliases: {
    about:
      "Additional names for this host in every host's `/etc/hosts`. An alias that several hosts share resolves to any one of them",
    takes: 'texts',
    example: 'aliases: [namenode1, master.example.com]',
  },
  rack: {
    about: "The host's rack. Used by the `rack /r1` selector, `assess` and replica placement",
    takes: 'text',
    example: 'rack: /r1',
  },
  site: {
    about:
      "The host's data centre or zone. Used by the `site east` selector, `assess` and cross-site latencies",
    takes: 'text',
    example: 'site: east',
  },
  conf: {
    about: "Configuration for this host only. It overrides the cluster's configuration",
    takes: 'conf',
    example: 'conf: { zoo.cfg: { tickTime: 3000 } }',
  },
  roles: {
    about:
      'The roles that run on this host. A repeated role runs several times, unless configuration files place it. Plugins generate any required properties that `conf` omits',
    takes: 'roles',
    example: 'roles: [QuorumPeerMain]',
  },
  'add-roles': {
    about: 'Roles to add to a host that the base cluster or an earlier range defines',
    takes: 'roles',
    example: 'add-roles: [QuorumPeerMain]',
  },
  daemons: {
    about:
      'The exact roles that run on this host, regardless of the configuration, as when Docker Compose or Ambari starts each daemon. Replaces `roles`',
    takes: 'roles',
    example: 'daemons: [QuorumPeerMain]',
  },
} as const satisfies Keywords;

/** `inherit-env: true` would otherwise inherit nothing but a variable of that name. */
function parseVariableName(text: string): string {
  if (/^[A-Za-z_]\w*$/.test(text) && !/^(true|false|yes|no|all|none)$/i.test(text)) return text;
  throw new ProgramError('list each name in full');
}
