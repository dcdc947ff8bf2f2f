/** `hadoop-config.sh`, `hadoop-functions.sh`, `hadoop-env.sh`: the common start of all scripts. */

import type { System } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { dirname, resolvePath } from '../../zookeeper/api.ts';
import { JAVA_HOME } from '../daemon/version.ts';
import { runEnvFile } from './env-files.ts';
import { isHadoop2, NESTED, noteHadoop2 } from './hadoop-2.ts';
import { ScriptVariables } from './script-variables.ts';

export type DaemonMode = 'default' | 'start' | 'stop' | 'status';

/** The options that all scripts take. */
interface ScriptOptions {
  daemonMode: DaemonMode;
  /** `--workers`: runs on the hosts of the workers file or on the given hosts. */
  isWorkerMode?: boolean;
  /** `--reexec`: the script was started by root and has already re-executed itself as the daemon's user. */
  isReexecuted?: boolean;
  hostNames?: string;
  hostsFile?: string;
  confDir?: string;
  logLevel?: string;
  /** The arguments after these options. */
  args: readonly string[];
}

export interface HadoopScript extends Readonly<ScriptOptions> {
  readonly name: string;
  readonly sys: System;
  readonly variables: ScriptVariables;
  /** `HADOOP_HOME`. */
  readonly home: string;
  readonly confDir: string;
}

/** An early exit, before the script runs any command. If `usage` is set, the help text is printed. */
export interface ScriptEnd {
  readonly code: number;
  readonly usage?: boolean;
}

const HOMES = ['COMMON', 'HDFS', 'YARN', 'MAPRED'].map((system) => `HADOOP_${system}_HOME`);
const ENV_WAS_READ = 'HADOOP_ENV_PROCESSED';
const HELP = ['--help', '-help', '-h', 'help', '--h', '-?'];
const VALUE_OPTIONS = ['--config', '--daemon', '--hostnames', '--hosts', '--loglevel'];

/** `libexec/<name>-config.sh`. @returns the prepared script, or the early exit */
export async function hadoopConfig(sys: System, name: string): Promise<HadoopScript | ScriptEnd> {
  const variables = new ScriptVariables(sys.env);
  const [script = '', ...given] = sys.argv;
  const binDir = resolvePath(sys.cwd, dirname(script));
  const home = variables.setDefault('HADOOP_HOME', resolvePath(binDir, '..'));
  const libexec = variables.setDefault('HADOOP_LIBEXEC_DIR', `${home}/libexec`);
  const config = `${libexec}/${name}-config.sh`;
  if (!isFile(sys, config)) {
    sys.stdout.write(`ERROR: Cannot execute ${config}.\n`);
    return { code: 1 };
  }

  variables.export('HADOOP_HOME');
  if (fromCaller(sys, 'HADOOP_PREFIX')) replaceName(sys, variables, 'HADOOP_PREFIX', 'HADOOP_HOME');
  const parsed = parseArgs(sys, given);
  if ('code' in parsed) return parsed;

  if (parsed.confDir !== undefined) variables.set('HADOOP_CONF_DIR', parsed.confDir);
  variables.setDefault('HADOOP_CONF_DIR', `${home}/etc/hadoop`);
  variables.export('HADOOP_CONF_DIR');
  if (parsed.logLevel !== undefined) variables.set('HADOOP_LOGLEVEL', parsed.logLevel);
  if (!chooseHosts(sys, parsed, variables)) return { code: 1, usage: true };

  const ended = await readEnvFiles(sys, name, variables);
  if (ended !== undefined) return { code: ended };

  noteHadoop2(sys, parsed.args, variables);
  replaceFormerNames(sys, name, variables);
  init(sys, variables);
  const problem = checkJava(sys, variables.get('JAVA_HOME'));
  if (problem !== undefined) return { code: sys.fail(1, `ERROR: ${problem}`) };

  const invalid = HOMES.find((variable) => {
    const path = variables.get(variable);
    return path === fromCaller(sys, variable) && !isDirectory(sys, path);
  });
  if (invalid) return { code: sys.fail(1, `ERROR: Invalid ${invalid}`) };
  return { name, sys, variables, home, ...parsed, confDir: variables.get('HADOOP_CONF_DIR') };
}

/**
 * A variable, unless an environment file may have set it. Imported files name folders of the original hosts, which the
 * simulated ones lack.
 */
function fromCaller({ env }: System, variable: string): string | undefined {
  return env.get(ENV_WAS_READ) ? undefined : env.get(variable);
}

/** Stores `--hosts` and `--hostnames` in their variables. Returns false if the file is missing. */
function chooseHosts(sys: System, options: ScriptOptions, variables: ScriptVariables): boolean {
  const { hostNames, hostsFile } = options;
  if (hostNames !== undefined) variables.set('HADOOP_WORKER_NAMES', hostNames);
  if (hostsFile === undefined) return true;
  const candidates = [hostsFile, `${variables.get('HADOOP_CONF_DIR')}/${hostsFile}`];
  const path = candidates.find((candidate) => isFile(sys, candidate));
  if (path === undefined) complain(sys, `ERROR: Cannot find hosts file "${hostsFile}"`);
  else variables.set('HADOOP_WORKERS', path);
  return path !== undefined;
}

/** Runs a program with the exported variables of the script. Returns its exit code. */
export async function runChild({ sys, variables }: HadoopScript, argv: readonly string[]) {
  return (await sys.spawn(argv, { env: variables.environment() }).exited).code;
}

/** `hadoop_error` */
export function complain(sys: System, text: string): void {
  sys.stderr.write(`${text}\n`);
}

/** `hadoop_parse_args` */
function parseArgs(sys: System, given: readonly string[]): ScriptOptions | ScriptEnd {
  const parsed: ScriptOptions = { daemonMode: 'default', args: [] };

  for (let at = 0; at < given.length; at++) {
    const option = given[at] as string;
    if (HELP.includes(option)) return { code: 0, usage: true };

    if (option === '--workers') parsed.isWorkerMode = true;
    else if (option === '--reexec') parsed.isReexecuted = true;
    else if (VALUE_OPTIONS.includes(option)) {
      const problem = storeValue(sys, parsed, option, given[++at] ?? '');
      if (problem) return { code: sys.fail(1, `ERROR: ${problem}`), usage: true };
    } else if (!['--buildpaths', '--debug', NESTED].includes(option)) {
      parsed.args = given.slice(at);
      break;
    }
  }

  return parsed;
}

/** Applies one of `VALUE_OPTIONS`. Returns the error message, if any. */
function storeValue(
  sys: System,
  parsed: ScriptOptions,
  option: string,
  value: string,
): string | undefined {
  switch (option) {
    case '--config':
      if (value === '') return 'No parameter provided for --config ';
      if (!isDirectory(sys, value)) return `Cannot find configuration directory "${value}"`;
      parsed.confDir = value;
      break;
    case '--daemon':
      if (value !== 'start' && value !== 'stop' && value !== 'status') {
        return '--daemon must be followed by either "start", "stop", or "status".';
      }
      parsed.daemonMode = value;
      break;
    case '--hostnames':
      parsed.hostNames = value;
      break;
    case '--hosts':
      parsed.hostsFile = value;
      break;
    case '--loglevel':
      parsed.logLevel = value;
      break;
  }

  return undefined;
}

/** `hadoop_exec_hadoopenv`, and the file of the program itself, such as `yarn-env.sh`. */
async function readEnvFiles(
  sys: System,
  name: string,
  variables: ScriptVariables,
): Promise<number | undefined> {
  variables.setDefault('HADOOP_OS_TYPE', 'Linux');
  const envFile = (program: string) => `${variables.get('HADOOP_CONF_DIR')}/${program}-env.sh`;
  // A script that another one calls gets only what the file has exported.
  const unread = variables.get(ENV_WAS_READ) && !isHadoop2(sys) ? [] : [envFile('hadoop')];
  if (isFile(sys, envFile('hadoop'))) variables.export(ENV_WAS_READ, 'true');

  for (const path of [...unread, `${variables.get('HOME')}/.hadoop-env`]) {
    const ended = await runEnvFile(sys, path, variables);
    if (ended !== undefined) return ended;
  }

  if (!isFile(sys, `${variables.get('HADOOP_CONF_DIR')}/log4j.properties`)) {
    const text = 'log4j.properties is not found. HADOOP_CONF_DIR may be incomplete.';
    complain(sys, `WARNING: ${text}`);
  }
  return name === 'hadoop' ? undefined : runEnvFile(sys, envFile(name), variables);
}

/** The prefixes of variables that Hadoop 3.0 deprecated, such as `YARN_PID_DIR` in favour of `HADOOP_PID_DIR`. */
const FORMER_PREFIXES: Readonly<Record<string, string>> = {
  hdfs: 'HADOOP_HDFS',
  yarn: 'YARN',
  mapred: 'HADOOP_MAPRED',
};
const RENAMED = ['LOG_DIR', 'LOGFILE', 'STOP_TIMEOUT', 'PID_DIR', 'ROOT_LOGGER', 'IDENT_STRING'];

/** `hadoop_subproject_init`, `hadoop_deprecate_envvar` */
function replaceFormerNames(sys: System, name: string, variables: ScriptVariables): void {
  if (name === 'yarn' && fromCaller(sys, 'YARN_CONF_DIR'))
    replaceName(sys, variables, 'YARN_CONF_DIR', 'HADOOP_CONF_DIR');
  for (const variable of FORMER_PREFIXES[name] === undefined ? [] : RENAMED)
    replaceName(sys, variables, `${FORMER_PREFIXES[name]}_${variable}`, `HADOOP_${variable}`);
}

function replaceName(sys: System, variables: ScriptVariables, old: string, now: string): void {
  const value = variables.get(old);
  if (value === '') return;
  if (!isHadoop2(sys))
    complain(sys, `WARNING: ${old} has been replaced by ${now}. Using value of ${old}.`);
  variables.set(now, value);
}

/** `hadoop_basic_init` */
function init(sys: System, variables: ScriptVariables): void {
  const home = variables.get('HADOOP_HOME');
  const user = variables.setDefault('USER', sys.user);
  const logLevel = variables.setDefault('HADOOP_LOGLEVEL', 'INFO');
  if (logLevel !== 'INFO') {
    sys.caveat({
      notModelled: msg`[log-level] The log level ${logLevel}`,
      what: msg`[logs-lines-info] the logs contain only INFO level and above`,
      isMinor: true,
    });
  }

  const defaults: Readonly<Record<string, string>> = {
    HOSTNAME: sys.host.name,
    ...Object.fromEntries(HOMES.map((name) => [name, home])),
    HADOOP_IDENT_STRING: user,
    HADOOP_LOG_DIR: `${home}/logs`,
    HADOOP_LOGFILE: 'hadoop.log',
    HADOOP_STOP_TIMEOUT: '5',
    HADOOP_PID_DIR: '/tmp',
    HADOOP_ROOT_LOGGER: `${logLevel},console`,
    HADOOP_SSH_OPTS: '-o BatchMode=yes -o StrictHostKeyChecking=no -o ConnectTimeout=10s',
    HADOOP_SSH_PARALLEL: '10',
    CLASSPATH: classPath(home, variables.get('HADOOP_CONF_DIR')),
  };
  for (const [name, value] of Object.entries(defaults)) variables.setDefault(name, value);
  for (const name of [...HOMES, 'CLASSPATH']) variables.export(name);
}

/** Matches paths that look like a JDK. Such a `JAVA_HOME` is accepted even if the directory does not exist. */
const JDK = /^\/.*(java|jdk|jre|jvm)[^/]*(\/[^/]*)?\/?$/i;

/** `hadoop_java_setup`. Returns the error message, if any. */
function checkJava(sys: System, home: string): string | undefined {
  if (home === '') return 'JAVA_HOME is not set and could not be found.';

  // Every host starts with the installed JDK, so only a step can have removed it.
  if (!isDirectory(sys, home))
    return JDK.test(home) && home !== JAVA_HOME ? undefined : `JAVA_HOME ${home} does not exist.`;
  const java = `${home}/bin/java`;
  return isFile(sys, java) ? undefined : `${java} is not executable.`;
}

/** The output of `hdfs classpath`. */
export function classPath(home: string, confDir: string): string {
  const entries = 'common/lib/* common/* hdfs hdfs/lib/* hdfs/* mapreduce/* yarn yarn/lib/* yarn/*';
  return [confDir, ...entries.split(' ').map((entry) => `${home}/share/hadoop/${entry}`)].join(':');
}

export function isFile(sys: System, path: string): boolean {
  const full = resolvePath(sys.cwd, path);
  return sys.disk.exists(full) && sys.disk.stat(full).kind === 'file';
}

export function isDirectory(sys: System, path: string): boolean {
  const full = resolvePath(sys.cwd, path);
  return sys.disk.exists(full) && sys.disk.stat(full).kind === 'directory';
}
