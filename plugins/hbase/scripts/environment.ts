/** `hbase-config.sh`: options and variables that all scripts of HBase share. */

import { type CommandDefinition, type System, SystemError } from '../../../core/plugin/index.ts';
import {
  Configuration,
  runEnvFile,
  SCRIPT_STARTUP,
  ScriptVariables,
} from '../../hadoop-common/api.ts';
import { dirname, resolvePath } from '../../zookeeper/api.ts';
import { HBASE_FILES } from '../conf/places.ts';

export interface HBaseScriptContext {
  readonly sys: System;
  readonly variables: ScriptVariables;
  readonly home: string;
  /** As typed, so it may be relative. */
  readonly confDir: string;
  /** The arguments after `--config` and `--hosts`. */
  readonly args: readonly string[];
}

/** Defines a script that begins by running `hbase-config.sh`. */
export function hbaseScript(
  definition: Omit<CommandDefinition, 'main'> & {
    run(script: HBaseScriptContext): Promise<number>;
  },
): CommandDefinition {
  const { run, ...command } = definition;
  return {
    ...command,
    startup: SCRIPT_STARTUP,
    async main(sys) {
      const script = await hbaseConfig(sys);
      return typeof script === 'number' ? script : run(script);
    },
  };
}

/** @returns the prepared script, or its exit code */
async function hbaseConfig(sys: System): Promise<HBaseScriptContext | number> {
  const variables = new ScriptVariables(sys.env);
  const [script = '', ...given] = sys.argv;
  const home = resolvePath(resolvePath(sys.cwd, dirname(script)), '..');
  variables.export('HBASE_HOME', variables.setDefault('HBASE_HOME', home));

  let at = 0;
  for (; given[at]?.startsWith('--'); at += 2) {
    const [option, value = ''] = given.slice(at, at + 2);
    if (option === '--config') variables.set('HBASE_CONF_DIR', value);
    else if (option === '--hosts') variables.set('HBASE_REGIONSERVERS', value);
    else break;
  }

  const confDir = variables.setDefault('HBASE_CONF_DIR', `${variables.get('HBASE_HOME')}/conf`);
  variables.setDefault('HBASE_REGIONSERVERS', `${confDir}/regionservers`);
  variables.setDefault('HBASE_BACKUP_MASTERS', `${confDir}/backup-masters`);

  // Only the outermost script reads the file, so a variable without `export` does not reach the daemon.
  if (variables.get('HBASE_ENV_INIT') === '') {
    const ended = await runEnvFile(sys, `${confDir}/hbase-env.sh`, variables);
    if (ended !== undefined) return ended;
    variables.export('HBASE_ENV_INIT', 'true');
  }

  variables.export('HBASE_CONF_DIR', resolvePath(sys.cwd, variables.get('HBASE_CONF_DIR')));
  variables.setDefault('HBASE_IDENT_STRING', variables.setDefault('USER', 'root'));
  variables.setDefault('HBASE_PID_DIR', '/tmp');
  variables.setDefault('HBASE_LOG_DIR', `${variables.get('HBASE_HOME')}/logs`);
  if (variables.get('JAVA_HOME') === '') return sys.fail(1, 'Error: JAVA_HOME is not set');

  const args = given.slice(at);
  return { sys, variables, home: variables.get('HBASE_HOME'), confDir, args };
}

/** Undefined for a missing file. */
export function readTextIfExists(sys: System, path: string): string | undefined {
  try {
    return sys.disk.readText(path);
  } catch (error) {
    if (error instanceof SystemError) return undefined;
    throw error;
  }
}

/** The path of a daemon's pid file and znode file, without the extension. */
export function runFileStem({ variables }: HBaseScriptContext, command: string): string {
  return `${variables.get('HBASE_PID_DIR')}/hbase-${variables.get('HBASE_IDENT_STRING')}-${command}`;
}

export function loadScriptConfiguration({ sys, variables }: HBaseScriptContext): Configuration {
  for (const [name, value] of variables.environment()) sys.env.set(name, value);
  return Configuration.load(sys, ...HBASE_FILES);
}
