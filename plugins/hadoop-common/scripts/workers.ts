/** `hadoop_connect_to_hosts`: runs a command on many hosts over ssh, in parallel. */

import type { System } from '../../../core/plugin/index.ts';
import { resolvePath } from '../../zookeeper/api.ts';
import { LinePump } from '../log/line-pump.ts';
import { complain, type HadoopScript, isFile } from './hadoop-config.ts';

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

function hostsOf({ sys, confDir, hostNames, hostsFile }: HadoopScript): string[] | undefined {
  if (hostNames !== undefined) return words(hostNames);
  // `hadoop_populate_workers_file`
  const candidates =
    hostsFile === undefined ? [`${confDir}/workers`] : [hostsFile, `${confDir}/${hostsFile}`];
  const path = candidates.find((candidate) => isFile(sys, candidate));
  if (path === undefined) {
    complain(sys, `ERROR: Cannot find hosts file "${candidates[0]}"`);
    return undefined;
  }
  const lines = sys.disk.readText(resolvePath(sys.cwd, path)).split('\n');
  return lines.flatMap((line) => words(line.replace(/#.*/, '')));
}

/** Splits at whitespace as bash does. A carriage return is kept, so a CRLF file yields unknown host names. */
const words = (text: string): string[] => text.split(/[ \t\n]+/).filter((word) => word !== '');

/** `ssh … 2>&1 | sed "s/^/$worker: /"` */
export async function runOnHost(sys: System, host: string, argv: readonly string[]): Promise<void> {
  const output = new LinePump((line) => sys.print(`${host}: ${line}`));
  await sys.spawn(argv, { env: sys.env, stdin: 'null', stdout: output, stderr: output }).exited;
  output.end();
}
