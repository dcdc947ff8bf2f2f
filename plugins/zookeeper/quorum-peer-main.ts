/**
 * `QuorumPeerMain`: reads the configuration and starts the engine. An invalid configuration is
 * rejected as in the real server, with the same message on stderr and exit code 2.
 */

import { type System, SystemError } from '../../core/plugin/index.ts';
import { assumeBackport, readProperties } from '../../core/plugin/internal.ts';
import {
  BEHAVIOURS,
  type ConfigFailure,
  isMissingClass,
  Logger,
  parseZooCfg,
  type QuorumConfig,
  startQuorumPeer,
} from '../../core/plugin/zookeeper-engine.ts';
import { javaBoolean, javaStartError, reportSmallHeap } from '../../core/stdlib/java/index.ts';
import { hasPermission, resolvePath } from '../linux/api.ts';
import { noteAssumedOptions } from './assumed-options.ts';
import type { Command } from './commands/java-tool.ts';
import { EXIT_INVALID_INVOCATION, readTextIfExists } from './commands/java-tool.ts';
import { jvmFlags } from './commands/zk-env.ts';
import { SERVER_LAUNCH } from './launch.ts';

/** Exit code of a JVM whose `main` throws. */
const EXIT_UNCAUGHT = 1;
const EXIT_UNABLE_TO_ACCESS_DATADIR = 3;

const PEER_MAIN = 'QuorumPeerMain';
const PEER_CONFIG = 'QuorumPeerConfig';
const STANDALONE_MAIN = 'ZooKeeperServerMain';
const CONFIG_EXCEPTION = 'org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException';
const STANDALONE_USAGE =
  'Usage: ZooKeeperServerMain configfile | port datadir [ticktime] [maxcnxns]';

export const quorumPeerMain: Command = {
  name: 'QuorumPeerMain',
  kind: 'role',
  jvm: true,
  // From the start of the JVM to the first line of main. Real cold starts take about a second.
  startup: { minMs: 600, maxMs: 900 },
  summary: 'A ZooKeeper server',
  usage: 'QuorumPeerMain configfile',
  main(sys) {
    const flags = SERVER_LAUNCH.options.flat().map((name) => sys.env.get(name) ?? '');
    const javaOptions = `-Xmx${sys.env.get('ZK_SERVER_HEAP') || 1000}m ${flags.join(' ')}`;
    const refusal = javaStartError(javaOptions, sys.release.versions.java, sys.release.minimumJava);
    if (refusal !== undefined) return sys.fail(EXIT_UNCAUGHT, refusal);

    reportSmallHeap(sys, javaOptions);
    noteAssumedOptions(sys, javaOptions);
    const args = sys.argv.slice(1);
    const config = args.length === 1 ? fromFile(sys, args[0] as string) : fromArguments(sys, args);
    if (config === undefined) return EXIT_INVALID_INVOCATION;

    const unusable = directoryProblem(sys, config);
    if (unusable !== undefined) {
      const text = 'Unable to access datadir, exiting abnormally';
      const cause = `org.apache.zookeeper.server.persistence.FileTxnSnapLog$${unusable}`;
      new Logger(sys).error(PEER_MAIN, text, cause);
      return sys.fail(EXIT_UNABLE_TO_ACCESS_DATADIR, text);
    }

    if (config.standalone) {
      const text = 'Either no config or no quorum defined in config, running in standalone mode';
      new Logger(sys).warn(PEER_MAIN, text);
    } else {
      const text = `Starting quorum peer, myid=${config.myid}`;
      new Logger(sys, config.myid).info(PEER_MAIN, text);
    }

    const { unknownHash } = config.auth;
    return unknownHash === undefined ? startQuorumPeer(sys, config) : refuseHash(sys, unknownHash);
  },
};

function fromFile(sys: System, path: string): QuorumConfig | undefined {
  const readFile = (file: string) => readTextIfExists(sys, file);
  const text = readFile(path);
  if (text === undefined) {
    new Logger(sys).info(PEER_CONFIG, `Reading configuration from: ${path}`);
    const cause = `${path} file is missing`;
    return refuse(sys, { message: `Error processing ${path}`, cause });
  }

  const jvmProperties = jvmFlags(sys, 'SERVER_JVMFLAGS', 'JVMFLAGS');
  const result = parseZooCfg(text, { path, readFile, jvmProperties, release: sys.release });
  for (const { level, text } of result.log) new Logger(sys).log(level, PEER_CONFIG, text);
  if (!result.ok) return refuse(sys, result.error);

  noteBackportedKeys(sys, text, jvmProperties);
  const unknown = unknownName(sys, result.config);
  return unknown
    ? refuse(sys, { message: `Error processing ${path}`, ...unknown })
    : absolute(sys, result.config);
}

function noteBackportedKeys(
  sys: System,
  zooCfg: string,
  jvmProperties: ReadonlyMap<string, string>,
): void {
  const { backportedKeys } = sys.release;
  if (!backportedKeys) return;

  const written = new Set(readProperties(zooCfg).map(({ key }) => key));
  for (const key of backportedKeys) {
    if (written.has(key) || jvmProperties.has(`zookeeper.${key}`)) assumeBackport(sys, key);
  }
}

/** Finds a host or class name in `zoo.cfg` that does not resolve. Peer names are resolved later, not here. */
function unknownName(
  sys: System,
  config: QuorumConfig,
): Omit<ConfigFailure, 'message'> | undefined {
  const { metricsProvider, clientPortAddress, secureClientPortAddress, servers, myid } = config;
  const isOfServerLine = servers.some(
    ({ sid, clientAddress }) => sid === myid && clientAddress !== undefined,
  );

  for (const name of [isOfServerLine ? undefined : clientPortAddress, secureClientPortAddress]) {
    try {
      if (name !== undefined && !name.includes(':')) sys.net.resolve(name);
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      const cause = `${name}: Name or service not known`;
      return { causeClass: 'java.net.UnknownHostException', cause };
    }
  }
  if (!isMissingClass(sys, 'metricsProvider.className', metricsProvider)) return undefined;

  return {
    cause: `metrics provider class was not found\nCaused by: java.lang.ClassNotFoundException: ${metricsProvider}`,
  };
}

/** Fails as the real server does for an unknown `digest` hash algorithm: with a class initialization error. */
function refuseHash(sys: System, hash: string): number {
  const why = `don't support this ACL digest algorithm: ${hash} in the current environment`;
  sys.stderr.write('Exception in thread "main" java.lang.ExceptionInInitializerError\n');
  sys.stderr.write(`Caused by: java.lang.RuntimeException: ${why}\n`);
  return EXIT_UNCAUGHT;
}

/** Resolves directories against the working directory of the process. */
function absolute(sys: System, config: QuorumConfig): QuorumConfig {
  const resolve = (path: string) => resolvePath(sys.cwd, path);
  return {
    ...config,
    dataDir: resolve(config.dataDir),
    dataLogDir: resolve(config.dataLogDir),
    configPath: config.configPath && resolve(config.configPath),
  };
}

/** The arguments of a standalone server: port, data directory, tick time, connections. */
function fromArguments(sys: System, args: readonly string[]): QuorumConfig | undefined {
  const [clientPort, dataDir, tickTime = '3000', maxClientCnxns = '60'] = args;
  const numbers = [clientPort, tickTime, maxClientCnxns];
  if (args.length < 2 || args.length > 4 || !numbers.every((n) => /^\d+$/.test(n ?? ''))) {
    new Logger(sys).error(STANDALONE_MAIN, 'Invalid arguments, exiting abnormally');
    new Logger(sys).info(STANDALONE_MAIN, STANDALONE_USAGE);
    sys.stderr.write(`${STANDALONE_USAGE}\n`);
    return undefined;
  }

  const keys = { clientPort, dataDir, tickTime, maxClientCnxns };
  const text = Object.entries(keys).map(([key, value]) => `${key}=${value}`);
  const result = parseZooCfg(text.join('\n'), {
    path: '',
    readFile: () => undefined,
    release: sys.release,
  });
  return result.ok ? absolute(sys, result.config) : refuse(sys, result.error);
}

function refuse(sys: System, error: ConfigFailure): undefined {
  new Logger(sys).error(PEER_MAIN, 'Invalid config, exiting abnormally');
  sys.stdout.write(`${CONFIG_EXCEPTION}: ${error.message}\n`);
  if (error.cause !== undefined) {
    const { causeClass = 'java.lang.IllegalArgumentException', cause } = error;
    sys.stdout.write(`Caused by: ${causeClass}: ${cause}\n`);
  }
  sys.stderr.write('Invalid config, exiting abnormally\n');
  return undefined;
}

/**
 * Creates `version-2` in both directories. Each must be writable. If they differ, the log directory must have
 * no snapshots and vice versa, which detects a changed `dataLogDir`. @returns the exception, if any
 */
function directoryProblem(sys: System, config: QuorumConfig): string | undefined {
  const { disk } = sys;
  const [logs = '', snapshots = ''] = [config.dataLogDir, config.dataDir].map(
    (path) => `${path.replace(/\/$/, '')}/version-2`,
  );
  const mayCreate =
    !sys.env.get('ZOO_DATADIR_AUTOCREATE_DISABLE') &&
    javaBoolean(config.jvmProperties.get('zookeeper.datadir.autocreate') ?? 'true');

  for (const [kind, path] of Object.entries({ data: logs, snap: snapshots })) {
    if (!disk.exists(path) && !mayCreate) {
      const why =
        'automatic data directory creation is disabled (zookeeper.datadir.autocreate is false).';
      return `DatadirException: Missing ${kind} directory ${path}, ${why} Please create this directory manually.`;
    }

    try {
      disk.mkdir(path, { parents: true });
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      return `DatadirException: Unable to create ${kind} directory ${path}`;
    }

    if (!hasPermission(sys, path, 'write'))
      return `DatadirException: Cannot write to ${kind} directory ${path}`;
  }

  if (sys.release.behaviours.includes(BEHAVIOURS.uncheckedDirectories)) return undefined;

  const has = (path: string, prefix: string) =>
    logs !== snapshots && disk.list(path).some((name) => name.startsWith(prefix));
  const advice = 'Check if dataLogDir and dataDir configuration is correct.';
  if (has(logs, 'snapshot.'))
    return `LogDirContentCheckException: Log directory has snapshot files. ${advice}`;
  if (has(snapshots, 'log.'))
    return `SnapDirContentCheckException: Snapshot directory has log files. ${advice}`;
  return undefined;
}
