/** How the scripts start Java: environment, main class and arguments. */

import { type Child, type SpawnOptions, SystemError } from '../../../core/plugin/index.ts';
import { recordRefusal } from '../../../core/plugin/internal.ts';
import { launchOptions } from '../../../core/stdlib/java/index.ts';
import { resolvePath } from '../../zookeeper/api.ts';
import { complain, type HadoopScript } from './hadoop-config.ts';
import { javaVariables } from './java-variables.ts';
import { programOf } from './subcommands.ts';

export interface JavaCall {
  readonly script: HadoopScript;
  readonly name: string;
  readonly javaClass: string;
  /** The arguments after the subcommand: `-format`. */
  readonly args: readonly string[];
  /** Whether the subcommand supports `--daemon`. The others are clients. */
  readonly isDaemon: boolean;
  /** The log of a daemon in the background. */
  readonly logFile?: string;
}

/** Spawns the simulated program for a Java class. If there is none, prints an error and returns undefined. */
export function launch(call: JavaCall, options: SpawnOptions): Child | undefined {
  const { script, name, javaClass, args } = call;
  const env = script.variables.environment();
  // Java finds its files on the class path, where a relative folder works too.
  env.set('HADOOP_CONF_DIR', resolvePath(script.sys.cwd, script.confDir));

  try {
    const java = javaCommand(call);
    const argv = [javaClass, ...args];
    return script.sys.spawnProgram(programOf(javaClass), argv, { ...options, env, java });
  } catch (error) {
    if (!(error instanceof SystemError) || error.code !== 'ENOEXEC') throw error;
    const hint = name === 'jar' ? 'add the plugin `yarn-ha` to the cluster' : undefined;
    complain(script.sys, recordRefusal(script.sys, script.name, name, hint));
    return undefined;
  }
}

/** The command line up to the main class (`hadoop_finalize`, `hadoop_java_exec`). */
function javaCommand({ script, name, isDaemon, logFile }: JavaCall): readonly string[] {
  const { variables } = script;
  const { options, ...heap } = javaVariables(`${script.name} ${name}`);
  const ofClient = isDaemon ? [] : [['HADOOP_CLIENT_OPTS']];
  const { words } = launchOptions({ ...heap, options: [...options, ...ofClient] }, variables);
  const usual = Object.entries({
    'hadoop.log.dir': variables.get('HADOOP_LOG_DIR'),
    'hadoop.log.file': logFile?.split('/').at(-1) ?? variables.get('HADOOP_LOGFILE'),
    'hadoop.home.dir': script.home,
    'hadoop.id.str': variables.get('HADOOP_IDENT_STRING'),
    'hadoop.root.logger': logFile
      ? `${variables.get('HADOOP_LOGLEVEL')},RFA`
      : variables.get('HADOOP_ROOT_LOGGER'),
    'hadoop.policy.file': 'hadoop-policy.xml',
  }).filter(([property]) => !words.some((word) => word.includes(property)));

  return [
    `${variables.get('JAVA_HOME')}/bin/java`,
    `-Dproc_${name}`,
    '-Djava.net.preferIPv4Stack=true',
    ...words,
    ...usual.map(([property, value]) => `-D${property}=${value}`),
  ];
}

/** Exit code for commands that work in real Hadoop but are not modelled. */
export const NOT_MODELLED = 2;

/** Runs Java as a child that takes the script's signals, as after the `exec` in `hadoop_java_exec`. */
export async function runJava(call: JavaCall, started?: (child: Child) => void): Promise<number> {
  const child = launch(call, { takesSignals: true });
  if (!child) return NOT_MODELLED;
  started?.(child);
  return (await child.exited).code;
}
