/** Maps the command line of a container to a simulated program. */

import { programOf } from '../../hadoop-common/api.ts';

export interface ContainerProgram {
  readonly program: string;
  readonly argv: readonly string[];
}

const JAVA = /(?:^|\/)java$/;

/**
 * `$JAVA_HOME/bin/java -Xmx1g org.example.Main one 1>out` runs the program `Main`. Any other command is
 * passed to `bash -c`.
 */
export function parseLaunchCommand(command: string): ContainerProgram {
  const words = command.trim().split(/\s+/);
  if (!JAVA.test(words[0] ?? '')) return { program: 'bash', argv: ['bash', '-c', command] };
  const behind = words.slice(1).filter((word) => !/^\d?>/.test(word));
  const at = behind.findIndex((word) => !word.startsWith('-'));
  const argv = behind.slice(at);
  return { program: programOf(argv[0] ?? ''), argv };
}
