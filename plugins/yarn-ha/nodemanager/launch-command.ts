/** Maps the command line of a container to a simulated program. */

import { programOf } from '../../hadoop-common/api.ts';

export interface ContainerProgram {
  readonly program: string;
  readonly argv: readonly string[];
  /** For a JVM: the command line up to its main class. */
  readonly java?: readonly string[];
}

const JAVA = /(?:^|\/)java$/;
const CLASS_PATH_OPTIONS = ['-cp', '-classpath'];
/** `$NAME`, `${NAME}`, or YARN's own `{{NAME}}`. */
const VARIABLE = /\$(\w+)|\$\{(\w+)\}|\{\{(\w+)\}\}/g;

/**
 * `$JAVA_HOME/bin/java -Xmx1g org.example.Main one 1>out` runs the program `Main`. Any other command is
 * passed to `bash -c`.
 */
export function parseLaunchCommand(
  command: string,
  env: ReadonlyMap<string, string>,
): ContainerProgram {
  const words = command
    .trim()
    .split(/\s+/)
    .filter((word) => !/^\d?>/.test(word));
  if (!JAVA.test(words[0] ?? '')) return { program: 'bash', argv: ['bash', '-c', command] };

  const classAt = words.findIndex(
    (word, at) => at > 0 && !word.startsWith('-') && !CLASS_PATH_OPTIONS.includes(words[at - 1]!),
  );
  const argv = words.slice(classAt);
  const java = words.slice(0, classAt).map((word) => expanded(word, env));
  return { program: programOf(argv[0] ?? ''), argv, java };
}

function expanded(word: string, env: ReadonlyMap<string, string>): string {
  return word
    .replaceAll('<LOG_DIR>', '{{LOG_DIRS}}')
    .replace(VARIABLE, (_, bare, braced, ofYarn) => env.get(bare ?? braced ?? ofYarn) ?? '');
}
