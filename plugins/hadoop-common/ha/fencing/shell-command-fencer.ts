/**
 * The fencing method `shell(command)`, which succeeds on exit code 0 and has no time-out. The command's environment
 * holds all configuration keys and the target's address. In a manual failover, `shell(a,b)` runs `a` for
 * the new active and `b` for the old active.
 */

import { SystemError } from '../../../../core/plugin/index.ts';
import { illegalArgument, ioError } from '../../../../core/stdlib/java/index.ts';
import { LinePump } from '../../log/line-pump.ts';
import { badFencingConfiguration, type FenceMethod } from './fence-method.ts';

const LOGGER = 'ha.ShellCommandFencer';

export const shellFence: FenceMethod = (argument) => {
  if (!argument) throw badFencingConfiguration("No argument passed to 'shell' fencing method");

  const commands = argument.split(',');
  return async ({ conf, log, sys }, target) => {
    const { transitionTargetState: becomes } = target;
    const isOld = becomes === 'standby';

    if (commands.length > (becomes ? 2 : 1)) {
      throw illegalArgument(
        commands.length > 2
          ? `Expecting arguments size of at most two, getting [${commands.join(', ')}]`
          : 'Unexpected HA service state: null',
      );
    }

    const command = commands.at(isOld ? -1 : 0)!;
    const env = new Map(sys.env);
    const variables = [...target.fencingParameters()].map(
      ([name, value]) => [`${isOld ? 'source' : 'target'}_${name}`, value] as const,
    );

    for (const [name, value] of [...conf.entries(), ...variables]) {
      env.set(name.replaceAll('.', '_'), value);
    }

    let prefix = '';
    const stdout = new LinePump((line) => log.info(LOGGER, prefix + line));
    const stderr = new LinePump((line) => log.warn(LOGGER, prefix + line));
    try {
      const child = sys.spawn(['bash', '-e', '-c', command], {
        env,
        stdin: 'null',
        stdout,
        stderr,
      });
      log.info(LOGGER, `Launched fencing command '${command}' with pid ${child.pid}`);

      // The log abbreviates the command to 20 characters.
      const short = command.replace(/^(.{8}).{4,}(.{9})$/s, '$1...$2');
      prefix = `[PID ${child.pid}] ${short}: `;

      const { code } = await child.exited;
      for (const pump of [stdout, stderr]) pump.end();
      return code === 0;
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      log.warn(LOGGER, `Unable to execute ${command}`, ioError(error.message));
      return false;
    }
  };
};
