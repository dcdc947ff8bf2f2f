/**
 * `default_container_executor.sh`: runs the program of a container, and writes its exit code to a file for
 * a restarted NodeManager.
 */

import { type CommandDefinition, SystemError } from '../../../core/plugin/index.ts';

export const CONTAINER_EXECUTOR = 'DefaultContainerExecutor';

/** The variable that holds the command line of a container's JVM, up to its main class. */
export const JAVA_COMMAND = '_CONTAINER_JAVA';

/** Its arguments: the file for the exit code, the program, and the command line of the program. */
export const containerExecutor: CommandDefinition = {
  summary: "Launches a container's program",
  usage: 'default_container_executor.sh',
  async main(sys, [exitCodeFile = '', program = '', ...argv]) {
    const code = await run();
    sys.disk.write(exitCodeFile, `${code}\n`);
    return code;

    async function run(): Promise<number> {
      try {
        const java = sys.env.get(JAVA_COMMAND)?.split(' ');
        sys.env.delete(JAVA_COMMAND);
        const child = sys.spawnProgram(program, argv, java && { java });
        sys.onSignal('TERM', () => sys.kill(child.pid, 'TERM'));
        return (await child.exited).code;
      } catch (error) {
        if (!(error instanceof SystemError)) throw error;
        sys.stderr.write(`Error: Could not find or load main class ${argv[0]}\n`);
        return 1;
      }
    }
  },
};
