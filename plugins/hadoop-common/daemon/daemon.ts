/** Declares a Hadoop daemon as a role, with the startup and error handling common to all. */

import type { RoleDefinition, System } from '../../../core/plugin/index.ts';
import { hasKdc } from '../../../core/plugin/kerberos.ts';
import {
  JavaException,
  javaStartError,
  launchOptions,
  monitorPauses,
  reportSmallHeap,
} from '../../../core/stdlib/java/index.ts';
import { checkNumbers, type NumberChecks } from '../conf/check-numbers.ts';
import type { HadoopKey } from '../conf/hadoop-key.ts';
import { fileNamesOf, type RoleFiles } from '../conf/hadoop-site.ts';
import { noteIgnoredKeys, noteKeysWithoutEffect } from '../conf/keys-without-effect.ts';
import { loadStartClasses } from '../conf/load-class.ts';
import { ioException } from '../ipc/io-exception.ts';
import { parseAddress } from '../ipc/net-utils.ts';
import { RpcServer } from '../ipc/rpc-server.ts';
import { commonKeys } from '../keys.ts';
import { javaVariables } from '../scripts/java-variables.ts';
import { logInFromKeytab, noteMissingKdc } from '../security/kerberos-user.ts';
import { DaemonProcess } from './daemon-process.ts';

/** Default startup time of a daemon's JVM. */
const STARTUP = { minMs: 800, maxMs: 1_400 };
/** The JVM's own delay, plus shutdown hooks that take no simulated time. */
const EXIT_DELAY = { minMs: 430, maxMs: 620 };

/** Apache Bigtop's packages, where their names differ from their scripts'. */
const PACKAGES: Readonly<Record<string, string>> = {
  hdfs: 'hadoop-hdfs',
  yarn: 'hadoop-yarn',
  mapred: 'hadoop-mapreduce',
};

type DaemonRole = RoleDefinition & Required<Pick<RoleDefinition, 'jvm' | 'startup'>>;

export interface DaemonSpec extends Omit<RoleDefinition, 'main' | 'jvm' | 'aliases' | 'files'> {
  /** The simple name of the main class, as `jps` prints it. */
  readonly name: string;
  /** The command that starts the daemon, such as `hdfs namenode`. */
  readonly command: string;
  /** The logger name: `namenode.NameNode`. */
  readonly logger: string;
  /** The files that it loads. Pass the same list to `plannedKeys` to learn before a run what it will see. */
  readonly sites: RoleFiles;
  /** Maps each address key to the RPC protocols that the daemon serves at that address. */
  readonly rpc?: Readonly<Record<string, readonly string[]>>;
  /** The numeric keys to validate before the daemon starts. */
  readonly numbers?: NumberChecks;
  /** Returns the keytab and principal for the daemon's Kerberos login. */
  login?(
    daemon: DaemonProcess,
  ): readonly [keytab: string | undefined, principal: string | undefined];
  /** Wraps the exception of a failed login, as the daemons of YARN do. */
  loginFailed?(why: JavaException): JavaException;
  /** Returns the ids, such as nameservice and NameNode id, to append to the `rpc` keys on this host. */
  ids?(daemon: DaemonProcess): readonly string[];
  /** Replaces Hadoop's STARTUP_MSG, signal handlers and SHUTDOWN_MSG. */
  begin?(daemon: DaemonProcess): void;
  /** Handles options such as `-help`. @returns the exit code, or undefined to continue */
  answer?(sys: System, args: readonly string[]): number | undefined;
  /** Starts the daemon. Returns its service, or an exit code to exit at once. @throws JavaException, SystemError */
  start(daemon: DaemonProcess): Promise<Started> | Started;
  /** Logs a failed start: `Failed to start namenode.` */
  failed?(daemon: DaemonProcess, why: JavaException): void;
  /** The exit code after a failed start, 1 by default. */
  readonly failedCode?: number;
  /** Whether the daemon logs JVM pauses. False for JournalNodes and failover controllers. */
  readonly logsPauses?: boolean;
}

type Started = object | number | undefined | void;

export function daemon(spec: DaemonSpec): DaemonRole {
  const {
    name,
    command,
    logger,
    sites,
    rpc,
    numbers,
    login,
    loginFailed,
    ids,
    begin,
    answer,
    start,
    failed,
    failedCode,
    logsPauses,
    ...role
  } = spec;
  const [script = '', subcommand = ''] = command.split(' ');

  return {
    startup: STARTUP,
    exitDelay: EXIT_DELAY,
    startedWith: `${script} --daemon start ${subcommand}`,
    ...role,
    aliases: [subcommand],
    initScript: `${PACKAGES[script] ?? script}-${subcommand}`,
    files: fileNamesOf(sites),
    jvm: true,
    main: (sys, args) => answer?.(sys, args) ?? run(spec, sys),
  };
}

async function run(spec: DaemonSpec, sys: System): Promise<number> {
  const javaOptions = javaOptionsOf(sys, spec.command);
  const refusal = javaStartError(javaOptions, sys.release.versions.java, sys.release.minimumJava);
  if (refusal !== undefined) return sys.fail(1, refusal);

  reportSmallHeap(sys, javaOptions);
  const process = new DaemonProcess(sys, spec.name, spec.logger, spec.sites);
  if (spec.begin) spec.begin(process);
  else process.begin();
  if (spec.logsPauses) logPauses(process);

  try {
    if (spec.numbers) checkNumbers(process, spec.numbers);
    noteKeysWithoutEffect(process);
    noteIgnoredKeys(process, spec.name);
    if (process.args.length === 0) loadStartClasses(process.conf, spec.name, spec.sites);
    if (spec.login && hasKdc(sys.disk)) await logIn(spec, process);
    else if (spec.login) noteMissingKdc(process);

    const started = await spec.start(process);
    if (typeof started === 'number') {
      if (!spec.begin) process.end();
      return started;
    }

    if (started) serve(spec, process, started);
  } catch (error) {
    const why = ioException(error);
    if (spec.failed) spec.failed(process, why);
    else process.log.error(spec.logger, `Failed to start ${spec.name}`, why);
    process.terminate(spec.failedCode ?? 1, why);
  }

  return sys.forever();
}

/** Returns the options that Java checks. Skips sizes that do not start with a digit, such as unexpanded templates. */
function javaOptionsOf({ env }: System, command: string): string {
  const { words } = launchOptions(javaVariables(command), env);
  return words.filter((word) => /^-X(?!m[sxn]|ss)|^-X(m[sxn]|ss)\d/i.test(word)).join(' ');
}

function logPauses(process: DaemonProcess): void {
  const limits = () => ({
    infoMs: process.conf.read(commonKeys['jvm.pause.info-threshold.ms']),
    warnMs: process.conf.read(commonKeys['jvm.pause.warn-threshold.ms']),
  });
  monitorPauses(process.sys, limits, (level, text) => {
    process.log[level]('util.JvmPauseMonitor', `${text}ms\nNo GCs detected`);
  });
}

async function logIn({ login, loginFailed }: DaemonSpec, process: DaemonProcess): Promise<void> {
  const [keytab, principal] = login!(process);
  try {
    await logInFromKeytab(process.sys, process.conf, keytab, principal);
  } catch (error) {
    throw loginFailed && error instanceof JavaException ? loginFailed(error) : error;
  }
}

function serve({ rpc = {}, ids }: DaemonSpec, process: DaemonProcess, service: object): void {
  const suffixes = ids?.(process) ?? [];
  for (const [name, protocols] of Object.entries(rpc)) {
    const key = process.conf.about(name).declared as HadoopKey<string>;
    const { host, port } = parseAddress(process.conf.read(key, ...suffixes));
    const server = new RpcServer(process.sys, { name: host, port, bind: host });
    for (const protocol of protocols) server.serve(protocol, service);
    server.start();
  }
}
