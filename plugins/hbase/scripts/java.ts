/** The command line with which `bin/hbase` starts Java. */

import type { SpawnOptions } from '../../../core/plugin/index.ts';
import { launchOptions } from '../../../core/stdlib/java/index.ts';
import { javaVariables, substitutesPath } from '../../hadoop-common/api.ts';
import type { HBaseScriptContext } from './environment.ts';

export interface HBaseJavaCall {
  /** The first argument of `hbase`: a command such as `master`, or a class. */
  readonly command: string;
  readonly args: readonly string[];
  /** The log of a daemon that `hbase-daemon.sh` starts. */
  readonly logFile?: string;
}

const PACKAGE = 'org.apache.hadoop.hbase';

const MAIN_CLASSES = new Map([
  ['master', `${PACKAGE}.master.HMaster`],
  ['regionserver', `${PACKAGE}.regionserver.HRegionServer`],
  ['shell', 'org.jruby.JarBootstrapMain'],
  ['hbck', `${PACKAGE}.util.HBaseFsck`],
  ['zkcli', `${PACKAGE}.zookeeper.ZKMainServer`],
  ['canary', `${PACKAGE}.tool.CanaryTool`],
  ['rowcounter', `${PACKAGE}.mapreduce.RowCounter`],
]);

const SERVERS = ['master', 'regionserver'];
const CLIENTS_WITH_OPTIONS = ['shell', 'canary'];

/** @param program the simulated program, which names the class of a snapshot tool */
export function javaOf(
  { variables, home }: HBaseScriptContext,
  { command, args, logFile }: HBaseJavaCall,
  program: string,
): Required<Pick<SpawnOptions, 'java' | 'mainClass'>> {
  const isServer = SERVERS.includes(command) && args.at(-1) === 'start';
  const { words } = launchOptions(
    isServer ? javaVariables(`hbase ${command}`) : clientVariables(command),
    variables,
  );

  const properties = {
    'log.dir': variables.get('HBASE_LOG_DIR'),
    'log.file': logFile?.split('/').at(-1) ?? 'hbase.log',
    'home.dir': home,
    'id.str': variables.get('HBASE_IDENT_STRING'),
    'root.logger': variables.get('HBASE_ROOT_LOGGER') || (logFile ? 'INFO,RFA' : 'INFO,console'),
  };
  const java = [
    `${variables.get('JAVA_HOME')}/bin/java`,
    `-Dproc_${command}`,
    '-XX:OnOutOfMemoryError=kill -9 %p',
    ...words,
    ...Object.entries(properties).map(([name, value]) => `-Dhbase.${name}=${value}`),
  ];

  const named = command === 'snapshot' ? `${PACKAGE}.snapshot.${program}` : command;
  return { java, mainClass: MAIN_CLASSES.get(command) ?? named };
}

/** The shell's complaint about a wrong `JAVA_HOME`. A path that looks like a JDK stands for one on the user's hosts. */
export function missingJava({ sys, variables, home }: HBaseScriptContext): string | undefined {
  const jdk = variables.get('JAVA_HOME');
  if (/java|jdk|jre|jvm/i.test(jdk) || sys.disk.exists(`${jdk}/bin/java`)) return undefined;
  if (substitutesPath(sys, variables, 'JAVA_HOME')) return undefined;
  return `${home}/bin/hbase: ${jdk}/bin/java: No such file or directory`;
}

function clientVariables(command: string) {
  const own = CLIENTS_WITH_OPTIONS.includes(command) ? [`HBASE_${command.toUpperCase()}_OPTS`] : [];
  return { options: [['HBASE_OPTS'], ['CLIENT_GC_OPTS'], own], heap: ['HBASE_HEAPSIZE'] };
}
