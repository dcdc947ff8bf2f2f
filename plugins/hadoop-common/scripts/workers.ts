/** `hadoop_connect_to_hosts`: runs a command on many hosts over ssh, in parallel. */

import type { System } from '../../../core/plugin/index.ts';
import { resolvePath } from '../../zookeeper/api.ts';
import { LinePump } from '../log/line-pump.ts';
import { complain, type HadoopScript, isFile } from './hadoop-config.ts';
import { substitutesPath } from './original-paths.ts';

/** `hadoop_common_worker_mode_execute`. @param argv the command without its host options */
export async function runOnWorkers(script: HadoopScript, argv: readonly string[]): Promise<number> {
  const { sys, variables } = script;
  const hosts = hostsOf(script);
  if (!hosts) return 1;
  const options = variables.get('HADOOP_SSH_OPTS').split(/\s+/);
  const parallel = Number(variables.get('HADOOP_SSH_PARALLEL'));
  for (let at = 0; at < hosts.length; at += parallel) {
    const group = hosts.slice(at, at + parallel);
    const running = group.map((host) => runOnHost(sys, host, ['ssh', ...options, host, ...argv]));
    for (const ended of running) await ended;
  }
  return 0;
}

function hostsOf(script: HadoopScript): string[] | undefined {
  const { sys, variables } = script;
  const [names, file] = [variables.get('HADOOP_WORKER_NAMES'), variables.get('HADOOP_WORKERS')];
  if (names && file) {
    complain(sys, 'ERROR: Both HADOOP_WORKERS and HADOOP_WORKER_NAMES were defined. Aborting.');
    return undefined;
  }
  if (names) return words(names);

  const path =
    !file || substitutesPath(sys, variables, 'HADOOP_WORKERS') ? defaultHostsFile(script) : file;
  if (!isFile(sys, path)) {
    // The script still succeeds.
    sys.stderr.write(`sed: can't read ${path}: No such file or directory\n`);
    return [];
  }

  const lines = sys.disk.readText(resolvePath(sys.cwd, path)).split('\n');
  return lines.flatMap((line) => words(line.replace(/#.*/, '')));
}

function defaultHostsFile({ sys, confDir }: HadoopScript): string {
  if (isFile(sys, `${confDir}/workers`)) return `${confDir}/workers`;
  if (!isFile(sys, `${confDir}/slaves`)) return '';
  complain(sys, "WARNING: 'slaves' file has been deprecated. Please use 'workers' file instead.");
  return `${confDir}/slaves`;
}

/** Splits at whitespace as bash does. A carriage return is kept, so a CRLF file yields unknown host names. */
const words = (text: string): string[] => text.split(/[ \t\n]+/).filter((word) => word !== '');

/** `ssh … 2>&1 | sed "s/^/$worker: /"` */
export async function runOnHost(sys: System, host: string, argv: readonly string[]): Promise<void> {
  const output = new LinePump((line) => sys.print(`${host}: ${line}`));
  await sys.spawn(argv, { env: sys.env, stdin: 'null', stdout: output, stderr: output }).exited;
  output.end();
}
