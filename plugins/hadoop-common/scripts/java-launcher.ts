/** The command `java`, which only prints its version. Daemons and tools are started by their scripts. */

import type { CommandDefinition } from '../../../core/plugin/index.ts';
import { refuse } from '../../../core/plugin/internal.ts';
import { JAVA_VERSION } from '../daemon/version.ts';

const UPDATE = JAVA_VERSION.split('_')[1];
const PACKAGE = `${JAVA_VERSION}-8u${UPDATE}-ga-1~22.04-b08`;

/** The exit code and stderr output of Java 8 for each supported option. */
const ANSWERS: Readonly<Record<string, readonly [code: number, ...lines: string[]]>> = {
  '-version': [
    0,
    `openjdk version "${JAVA_VERSION}"`,
    `OpenJDK Runtime Environment (build ${PACKAGE})`,
    `OpenJDK 64-Bit Server VM (build 25.${UPDATE}-b08, mixed mode)`,
  ],
  '-fullversion': [0, `openjdk full version "${PACKAGE}"`],
  '--version': [
    1,
    'Unrecognized option: --version',
    'Error: Could not create the Java Virtual Machine.',
    'Error: A fatal exception has occurred. Program will exit.',
  ],
};

export const java: CommandDefinition = {
  summary: 'Prints the version of Java',
  usage: 'java -version',
  startup: { minMs: 40, maxMs: 80 },
  main(sys) {
    const answer = ANSWERS[sys.argv[1] ?? ''];
    if (!answer) {
      return refuse(sys, 'java', 'a class or a jar', 'the scripts of each program start them');
    }
    const [code, ...lines] = answer;
    for (const line of lines) sys.stderr.write(`${line}\n`);
    return code;
  },
};
