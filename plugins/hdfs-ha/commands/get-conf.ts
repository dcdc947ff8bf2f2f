/** `org.apache.hadoop.hdfs.tools.GetConf` (`hdfs getconf`), also used by the start scripts. */

import { type CommandDefinition, type System, SystemError } from '../../../core/plugin/index.ts';
import {
  hadoopIllegalArgument,
  inHashOrder,
  ioError,
  javaHash,
} from '../../../core/stdlib/java/index.ts';
import {
  COMMAND_STARTUP,
  Configuration,
  FAILED,
  hadoopSite,
  JAVA,
  JavaException,
  loggerOf,
  type NetAddress,
  parseAddress,
} from '../../hadoop-common/api.ts';
import { journalServersIn } from '../../journalnode/api.ts';
import { HDFS_SITE } from '../keys/index.ts';
import {
  nameNodeIds,
  nameNodeServiceAddress,
  nameserviceIds,
  orUnsuffixed,
  ownNameserviceIds,
} from '../nameservices.ts';

/** `DFS_JOURNALNODE_RPC_PORT_DEFAULT` */
const JOURNALNODE_PORT = 8485;
const SHARED_EDITS = 'dfs.namenode.shared.edits.dir';
/** Lets `getconf` read `yarn-site.xml`, because `start-yarn.sh` queries a YARN key through `hdfs getconf`. */
const YARN_SITE = hadoopSite(
  'yarn-site.xml',
  {},
  { keys: { 'yarn.resourcemanager.ha.enabled': 'false' }, renamed: {} },
);

interface GetConfOption {
  readonly usage: string;
  readonly about: string;
  /** @throws JavaException, which is then printed */
  print(conf: Configuration, sys: System, args: readonly string[]): string;
}

const OPTIONS: readonly GetConfOption[] = [
  {
    usage: '-namenodes',
    about: 'hosts of the NameNodes',
    print: (conf) => hostsOf(nameNodes(conf)),
  },
  {
    usage: '-secondaryNameNodes',
    about: 'hosts of the SecondaryNameNodes',
    print: (conf) =>
      hostsOf(sideNodes(conf, 'secondary namenode', 'dfs.namenode.secondary.http-address', 9868)),
  },
  {
    usage: '-backupNodes',
    about: 'hosts of the backup nodes',
    print: (conf) => hostsOf(sideNodes(conf, 'backup node', 'dfs.namenode.backup.address', 50_100)),
  },
  {
    usage: '-journalNodes',
    about: 'hosts of the JournalNodes',
    print: (conf, sys) =>
      inHashOrder([...new Set(journalNodeHosts(conf, sys))], javaHash).join(' '),
  },
  {
    usage: '-includeFile',
    about: 'the value of dfs.hosts',
    print: (conf) => settingOf(conf, 'dfs.hosts'),
  },
  {
    usage: '-excludeFile',
    about: 'the value of dfs.hosts.exclude',
    print: (conf) => settingOf(conf, 'dfs.hosts.exclude'),
  },
  {
    usage: '-nnRpcAddresses',
    about: 'host and port of each NameNode',
    print: (conf) =>
      nameNodes(conf)
        .map(({ host, port }) => `${host}:${port}`)
        .join('\n'),
  },
  {
    usage: '-confKey [key]',
    about: 'the value of a key',
    print: (conf, _, [key = '']) => settingOf(conf, key),
  },
];

const USAGE = `hadoop getconf 
${OPTIONS.map(({ usage, about }) => `\t[${usage}]\t\t\t${about}\n`).join('')}`;

export const getConf: CommandDefinition = {
  summary: 'Prints the HDFS configuration: hdfs getconf',
  usage: `hdfs getconf ${OPTIONS.map(({ usage }) => usage).join(' | ')}`,
  jvm: true,
  startup: COMMAND_STARTUP,
  main(sys, [name = '', ...args]) {
    const option = OPTIONS.find(({ usage }) => nameOf(usage) === name.toLowerCase());
    if (!option) return sys.fail(FAILED, USAGE);
    try {
      checkArguments(option, args);
      sys.print(option.print(Configuration.load(sys, HDFS_SITE, YARN_SITE), sys, args));
      return 0;
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      return sys.fail(FAILED, error.message);
    }
  },
};

const nameOf = (usage: string): string => usage.replace(/ .*/, '').toLowerCase();

function checkArguments({ usage }: GetConfOption, args: readonly string[]): void {
  const takesKey = usage.includes('[key]');
  if (takesKey && args.length !== 1) throw hadoopIllegalArgument(`usage: ${usage}`);
  if (!takesKey && args.length > 0)
    throw hadoopIllegalArgument(`Did not expect argument: ${args[0]}`);
}

const hostsOf = (nodes: readonly NetAddress[]): string => nodes.map(({ host }) => host).join(' ');

function settingOf(conf: Configuration, key: string): string {
  const value = conf.get(key)?.trim();
  if (value !== undefined) return value;
  throw hadoopIllegalArgument(`Configuration ${key} is missing.`);
}

/** The service addresses of the cluster's NameNodes. @throws JavaException if none is configured */
function nameNodes(conf: Configuration): NetAddress[] {
  const services = ownNameserviceIds(conf);
  const found = orUnsuffixed(services).flatMap((service) =>
    orUnsuffixed(nameNodeIds(conf, service)).map((id) => nameNodeServiceAddress(conf, service, id)),
  );
  const known = found.filter((address) => address !== undefined);
  if (known.length > 0) return known;
  const keys = ['dfs.namenode.servicerpc-address', 'dfs.namenode.rpc-address'];
  const missing = keys.map((key) => `${key}.[${services.join(', ')}]`).join(' or ');
  throw ioError(`Incorrect configuration: namenode address ${missing} is not configured.`);
}

/** The addresses of secondary or backup nodes. @throws JavaException if none is configured */
function sideNodes(conf: Configuration, what: string, key: string, port: number): NetAddress[] {
  const services = nameserviceIds(conf);
  const names = services.flatMap((service) => {
    const ids = nameNodeIds(conf, service);
    return ids.length === 0 ? [`${key}.${service}`] : ids.map((id) => `${key}.${service}.${id}`);
  });
  const texts =
    services.length === 0 ? [conf.get(key) ?? '0.0.0.0'] : names.map((n) => conf.get(n));
  const found = texts.filter((text) => text !== undefined).map((text) => parseAddress(text, port));
  if (found.length > 0) return found;
  const message = `Incorrect configuration: ${what} address ${key} is not configured.`;
  throw ioError(message);
}

/** `DFSUtil.getJournalNodeAddresses` for all nameservices; empty if one of them has no quorum. */
function journalNodeHosts(conf: Configuration, sys: System): string[] {
  const whole = conf.get(SHARED_EDITS);

  const urisOf = (service: string) => {
    const key = `${SHARED_EDITS}.${service}`;
    const own = conf.get(key);
    return own === undefined
      ? nameNodeIds(conf, service).map((id) => conf.get(`${key}.${id}`))
      : [own];
  };

  const uris = whole === undefined ? nameserviceIds(conf).flatMap(urisOf) : [whole];
  const hosts: string[] = [];
  for (const uri of uris) {
    const servers = journalServersIn(uri);
    if (servers.length === 0) break;
    for (const text of servers) hosts.push(hostOfJournal(sys, text, uri ?? ''));
  }
  return hosts;
}

function hostOfJournal(sys: System, text: string, uri: string): string {
  try {
    const { host } = parseAddress(text, JOURNALNODE_PORT);
    sys.net.resolve(host);
    return host;
  } catch (error) {
    if (!(error instanceof JavaException || error instanceof SystemError)) throw error;
    const wrong = `The conf property ${SHARED_EDITS} is not properly set with correct journal node hostnames`;
    loggerOf(sys).error('hdfs.DFSUtil', wrong);
    throw new JavaException(JAVA.unknownHost, uri);
  }
}
