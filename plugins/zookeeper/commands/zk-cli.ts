/** `zkCli.sh`: the command-line client. Only `quit` closes the session; otherwise it expires. */

import type { System } from '../../../core/plugin/index.ts';
import {
  assumeBackport,
  isOutputReadByProgram,
  lastOfEach,
  MODELLED_RELEASE,
  msg,
  noteDifference,
  type Release,
  readProperties,
} from '../../../core/plugin/internal.ts';
import { KeeperState } from '../../../core/plugin/zookeeper.ts';
import {
  BEHAVIOURS,
  Logger,
  propertyInt,
  UNMODELLED_DIFFERENCES,
} from '../../../core/plugin/zookeeper-engine.ts';
import {
  JavaException,
  javaStartError,
  parseJavaInt,
  parseJavaLong,
} from '../../../core/stdlib/java/index.ts';
import { resolvePath } from '../../linux/api.ts';
import { CLI_COMMANDS, SESSION_COMMANDS } from '../cli/commands.ts';
import { hasCliWord } from '../cli/releases.ts';
import { CliSession } from '../cli/session.ts';
import { EXIT_INVALID_INVOCATION, javaProgram, runJavaTool } from './java-tool.ts';
import { jvmFlags, zkEnv } from './zk-env.ts';
import { CLIENT_CLASS, clientJava } from './zk-java.ts';

const JAVA_VARIABLES = ['CLIENT_JVMFLAGS', 'JVMFLAGS'];
const DEFAULT_SERVER = 'localhost:2181';
const VALUED: ReadonlySet<string> = new Set(['-server', '-timeout', '-client-configuration']);
const CONFIG_EXCEPTION = 'org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException';
const DEFAULT_TIMEOUT_MS = '30000';
/** Start-up time of JLine, which queries the terminal size and loads its completers. */
const JLINE_MIN_MS = 80;
const JLINE_MAX_MS = 160;

interface Invocation {
  readonly server: string;
  readonly timeout: string;
  readonly waitForConnection: boolean;
  readonly readOnly: boolean;
  readonly clientConfiguration: string | undefined;
  /** The command from the arguments; empty if there is none. */
  readonly command: readonly string[];
}

export const zkCli = javaProgram({
  name: 'zkCli.sh',
  summary: 'The ZooKeeper command-line client',
  usage:
    'zkCli.sh [-server host:port] [-timeout ms] [-r] [-waitforconnection] [-client-configuration file] [cmd args]',
  // `hbase zkcli` runs it under the second name.
  jpsNames: ['ZooKeeperMain', 'ZKMainServer'],
  javaVariables: JAVA_VARIABLES,
  repl: {
    prompt: /\[zk: [^\]]*\]/,
    opensWith: /^(-server [\w.:,-]+)?$/,
    commands: [...CLI_COMMANDS.keys(), ...SESSION_COMMANDS.keys()].sort(),
    paths: { role: 'QuorumPeerMain', view: 'znode' },
  },
  main: (sys) => runJavaTool(sys, () => run(sys)),
});

async function run(sys: System): Promise<number> {
  if (sys.argv[0] === CLIENT_CLASS) return runClient(sys, sys.argv.slice(1));

  const env = await zkEnv(sys);
  if (typeof env === 'number') return env;
  sys.setJavaCommand(clientJava(sys, env, 'cli'));
  return runClient(sys, env.args);
}

async function runClient(sys: System, args: readonly string[]): Promise<number> {
  const invocation = parseArguments(sys, args);
  const { server, command } = invocation;
  const flags = JAVA_VARIABLES.map((name) => sys.env.get(name) ?? '').join(' ');
  const refusal = javaStartError(
    `-Xmx${sys.env.get('ZK_CLIENT_HEAP') || 256}m ${flags}`,
    sys.release.versions.java,
    sys.release.minimumJava,
  );
  if (refusal !== undefined) return sys.fail(1, refusal);

  sys.stdout.write(`Connecting to ${server}\n`);
  const properties = clientProperties(sys, invocation.clientConfiguration);
  if (properties === undefined) return EXIT_INVALID_INVOCATION;

  const timeoutMs = parseJavaInt(invocation.timeout);
  const { readOnly } = invocation;

  // Unlike the server, the client ends on a value such as `4m`.
  for (const key of ['jute.maxbuffer', 'zookeeper.request.timeout']) {
    const text = properties.get(key);
    if (text !== undefined && propertyInt(text) === undefined) parseJavaLong(text);
  }

  const options = { timeoutMs, readOnly, properties, logger: new Logger(sys) };
  const session = new CliSession(sys, server, options, clientRelease(sys));
  if (session.isPositional && command.length > 0)
    noteDifference(sys, UNMODELLED_DIFFERENCES.ignoredCliCommand);

  if (invocation.waitForConnection) await connected(sys, session, timeoutMs);
  if (command.length > 0) await session.command(command);
  else await readCommands(sys, session);

  const { exitCode } = session;
  if (exitCode !== 0) options.logger.error('ServiceUtils', `Exiting JVM with code ${exitCode}`);
  return exitCode;
}

/** `hbase zkcli` runs the client that HBase bundles, whatever the release of the servers. */
function clientRelease(sys: System): Release {
  const own = sys.processes().find(({ pid }) => pid === sys.pid);
  const isOfHBase = own?.mainClass?.endsWith('.ZKMainServer');
  return isOfHBase ? MODELLED_RELEASE : sys.release;
}

/** `MyCommandOptions.parseOptions`: skips unknown options. A missing value ends the options. */
function parseArguments(sys: System, words: readonly string[]): Invocation {
  const values = new Map<string, string>();
  const flags = new Set<string>();
  let command: readonly string[] = [];
  for (let i = 0; i < words.length; i++) {
    const word = words[i] as string;
    if (!word.startsWith('-')) {
      command = words.slice(i);
      break;
    }
    if (!hasCliWord(clientRelease(sys), word) && !assumeBackport(sys, `zkCli.sh ${word}`)) continue;
    flags.add(word);
    if (!VALUED.has(word)) continue;
    const value = words[++i];
    if (value !== undefined) values.set(word, value);
    else sys.stderr.write(`Error: no argument found for option ${word}\n`);
  }

  return {
    server: values.get('-server') ?? DEFAULT_SERVER,
    timeout: values.get('-timeout') ?? DEFAULT_TIMEOUT_MS,
    waitForConnection: flags.has('-waitforconnection'),
    readOnly: flags.has('-r'),
    clientConfiguration: values.get('-client-configuration'),
    command,
  };
}

/** `ZKClientConfig`: the `-D` flags, overridden by the file; or undefined after an error on stderr. */
function clientProperties(
  sys: System,
  path: string | undefined,
): ReadonlyMap<string, string> | undefined {
  const properties = new Map(jvmFlags(sys, ...JAVA_VARIABLES));
  if (clientRelease(sys).behaviours.includes(BEHAVIOURS.positionalCli)) {
    // The client of 3.4 has neither TLS nor a timeout for requests.
    properties.delete('zookeeper.client.secure');
    properties.delete('zookeeper.request.timeout');
  }
  if (path === undefined) return properties;

  const file = resolvePath(sys.cwd, path);
  if (!sys.disk.exists(file)) {
    sys.stderr.write(
      `${CONFIG_EXCEPTION}: Error while processing ${path}\n` +
        `Caused by: java.lang.IllegalArgumentException: ${path} file is missing\n`,
    );
    return undefined;
  }

  for (const [key, { value }] of lastOfEach(readProperties(sys.disk.readText(file))))
    properties.set(key, value.trim());
  return properties;
}

/** `-waitforconnection`: waits for the session time-out at most, then the program fails. */
async function connected(sys: System, session: CliSession, timeoutMs: number): Promise<void> {
  const arrived = await sys.promise<boolean>((resolve) => {
    const { servers } = session.zk;
    const origin = {
      label: 'not connected to ZooKeeper',
      description: msg`[awaits-zookeeper] a connection to ZooKeeper`,
      key: '-timeout',
      awaits: servers,
    };
    const timer = sys.timer(timeoutMs, () => resolve(false), origin);
    session.zk.onSession(({ state }) => {
      if (state !== KeeperState.syncConnected) return;
      timer.cancel();
      resolve(true);
    });
  });
  if (arrived) return;

  await session.zk.close();
  const text =
    'org.apache.zookeeper.KeeperException$ConnectionLossException: KeeperErrorCode = ConnectionLoss';
  throw new JavaException('java.io.IOException', text);
}

/** Only informs, because most readers, such as `grep`, find the same answer among the prompts. */
function mentionMissingPrompts(sys: System): void {
  sys.caveat({
    notModelled: msg`[zkcli-piped-prompt] The prompt of \`zkCli.sh\` for piped commands`,
    what: msg`[zkcli-prints-prompts] the real client also prints prompts and echoes the commands, so its last line is not the answer`,
    isLenient: true,
    isMinor: true,
  });
}

/** Reads commands from stdin. Without a terminal, acts as if JLine were missing, unlike the real client. */
async function readCommands(sys: System, session: CliSession): Promise<void> {
  const { interactive } = sys.stdin;
  if (!interactive && isOutputReadByProgram(sys)) mentionMissingPrompts(sys);

  sys.print('Welcome to ZooKeeper!');
  sys.print(`JLine support is ${interactive ? 'enabled' : 'disabled'}`);
  if (interactive) await sys.sleep(sys.random('jline').int(JLINE_MIN_MS, JLINE_MAX_MS));
  while (!session.quitting) {
    if (interactive) sys.stdout.write(session.prompt);
    const line = await sys.stdin.readLine();
    if (line === undefined) return;
    await session.line(line);
  }
}
