/**
 * Deprecated Hadoop 2 scripts, which delegate to their replacements: `hadoop-daemon.sh start namenode`
 * runs `hdfs --daemon start namenode`.
 */

import type { CommandDefinition } from '../../../core/plugin/index.ts';
import { nestedOptions } from './hadoop-2.ts';
import { complain, runChild } from './hadoop-config.ts';
import { sbinScript } from './start-script.ts';

interface FormerScript {
  readonly name: string;
  /** The replacement script, such as `hdfs`. */
  readonly now: string;
  /** What the deprecation warning calls the daemons, such as `HDFS daemons`. */
  readonly daemons: string;
  /** Whether the script runs its command on all workers. */
  readonly onWorkers?: boolean;
}

const MODES = ['start', 'stop', 'status'];

export function deprecatedScript({
  name,
  now,
  daemons,
  onWorkers,
}: FormerScript): CommandDefinition {
  const options = onWorkers ? '[--config confdir] [--hosts hostlistfile]' : '[--config confdir]';
  const help = `Usage: ${name} ${options} (start|stop|status) <${now === 'yarn' ? 'yarn' : 'hadoop'}-command> <args...>`;
  const workers = onWorkers ? ['--workers'] : [];

  return sbinScript({
    summary: `Deprecated wrapper for \`${[now, ...workers, '--daemon'].join(' ')}\``,
    usage: `${name} start|stop|status DAEMON`,
    program: now,
    help,
    async run(script, sys) {
      const [mode = ''] = script.args;
      if (mode === '' && now === 'hdfs') {
        sys.print(help);
        return 1;
      }

      const replacement = [now, ...workers, '--daemon', mode];
      const command = replacement.join(' ');
      complain(sys, `WARNING: Use of this script to ${mode} ${daemons} is deprecated.`);
      complain(sys, `WARNING: Attempting to execute replacement "${command}" instead.`);

      const given = sys.argv.slice(1).filter((word) => !MODES.includes(word));
      const rest = onWorkers ? given : ['--config', script.confDir, ...script.args.slice(1)];
      const args = [...nestedOptions(sys), ...replacement.slice(1), ...rest];
      return runChild(script, [`${script.home}/bin/${now}`, ...args]);
    },
  });
}
