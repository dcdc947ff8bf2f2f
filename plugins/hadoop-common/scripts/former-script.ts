/**
 * Scripts of Hadoop 2 that still exist, and run their replacement: `hadoop-daemon.sh start namenode`
 * is `hdfs --daemon start namenode`.
 */

import type { CommandDefinition } from '../../../core/plugin/index.ts';
import { complain, runChild } from './hadoop-config.ts';
import { sbinScript } from './start-script.ts';

interface FormerScript {
  readonly name: string;
  /** The script that replaces it: `hdfs`. */
  readonly now: string;
  /** The name of the daemons in its warning: `HDFS daemons`. */
  readonly daemons: string;
  /** Whether it runs on all workers. */
  readonly onWorkers?: boolean;
}

const MODES = ['start', 'stop', 'status'];

export function formerScript({ name, now, daemons, onWorkers }: FormerScript): CommandDefinition {
  const options = onWorkers ? '[--config confdir] [--hosts hostlistfile]' : '[--config confdir]';
  const help = `Usage: ${name} ${options} (start|stop|status) <${now === 'yarn' ? 'yarn' : 'hadoop'}-command> <args...>`;
  const workers = onWorkers ? ['--workers'] : [];
  return sbinScript({
    summary: `Replaced by \`${[now, ...workers, '--daemon'].join(' ')}\`, which it runs`,
    usage: `${name} start|stop|status DAEMON`,
    program: now,
    help,
    async run(script, sys) {
      const [mode] = script.args;
      if (mode === undefined) {
        sys.print(help);
        return 1;
      }
      const replacement = [now, ...workers, '--daemon', mode];
      const command = replacement.join(' ');
      complain(sys, `WARNING: Use of this script to ${mode} ${daemons} is deprecated.`);
      complain(sys, `WARNING: Attempting to execute replacement "${command}" instead.`);
      const rest = sys.argv.slice(1).filter((word) => !MODES.includes(word));
      return runChild(script, [`${script.home}/bin/${now}`, ...replacement.slice(1), ...rest]);
    },
  });
}
