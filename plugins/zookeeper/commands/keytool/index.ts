/** The subset of the JDK's `keytool` needed for TLS key stores. Its output matches Java 17. */

import { refuse, splitList } from '../../../../core/plugin/internal.ts';
import type { Command } from '../java-tool.ts';
import { javaProgram } from '../java-tool.ts';
import { COMMANDS } from './commands.ts';
import { KeytoolError, noteIgnoredOptions, Options } from './options.ts';

const NAMES = Object.keys(COMMANDS).filter((name) => !/^(genkey|export|import)$/.test(name));
export const ABSENT_COMMANDS = `-changealias, -genseckey, -importpass, -keypasswd, -printcertreq
  -printcrl, -showinfo, -storepasswd`;

export const keytool: Command = javaProgram({
  name: 'keytool',
  summary: 'Creates key stores and certificates for TLS',
  usage: `keytool -{${NAMES.join('|')}} [OPTION]...`,
  async main(sys) {
    const [word = '', ...rest] = sys.argv.slice(1);
    const run = COMMANDS[word.replace(/^-/, '').toLowerCase()];
    if (run === undefined) {
      const isOther = splitList(ABSENT_COMMANDS).includes(word.toLowerCase());
      if (isOther) return refuse(sys, 'keytool', word);
      if (word !== '') sys.stderr.write(`Illegal option:  ${word}\n`);
      sys.stderr.write(`Key and Certificate Management Tool\n\nCommands:\n\n`);
      return sys.fail(1, `${NAMES.map((name) => ` -${name}`).join('\n')}\n`);
    }

    const options = new Options(rest);
    noteIgnoredOptions(sys, options);
    if (options.wrong[0]) return sys.fail(1, options.wrong[0]);

    try {
      await run(sys, options);
      return 0;
    } catch (error) {
      if (!(error instanceof KeytoolError)) throw error;
      sys.stdout.write(`keytool error: ${error.message}\n`);
      return 1;
    }
  },
});
