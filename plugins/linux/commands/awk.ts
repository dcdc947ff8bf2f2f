/** awk: runs a program over the lines of files. */

import { unescapeText } from '../awk/lexer.ts';
import { parseAwk } from '../awk/parser.ts';
import { AwkRun } from '../awk/run.ts';
import { command } from '../lib/command.ts';
import { CommandError, strerror } from '../lib/errors.ts';
import { linesOf, orStdin, readText } from '../lib/files.ts';

export const awk = command({
  name: 'awk',
  summary: 'Processes text by lines and fields',
  usage: 'awk [-F SEPARATOR] [-v NAME=VALUE]... PROGRAM [FILE]...',
  options: { values: 'Fvf', ordered: true },
  async main(sys, options) {
    const [given, ...rest] = options.operands;
    const file = options.value('f');
    const source = file === undefined ? given : await readText(sys, file);
    if (source === undefined) throw new CommandError('no program text', 2);
    const files = file === undefined || given === undefined ? rest : [given, ...rest];
    const variables = new Map<string, string>();
    for (const { letter, value } of options.values) {
      const [name = ''] = value.split('=', 1);
      if (letter === 'F') variables.set('FS', value === 't' ? '\t' : unescapeText(value));
      if (letter === 'v') variables.set(name, unescapeText(value.slice(name.length + 1)));
    }
    const run = new AwkRun(parseAwk(source), variables);
    for (const [name, value] of sys.env) run.array('ENVIRON').set(name, value);
    let isRunning = run.begin();
    for (const path of run.reads ? orStdin(files) : []) {
      if (!isRunning) break;
      try {
        isRunning = run.lines(linesOf(await readText(sys, path)));
      } catch (error) {
        sys.stderr.write(`awk: cannot open "${path}" (${strerror(error)})\n`);
        run.exitCode = 2;
      }
    }
    run.end();
    sys.stdout.write(run.output);
    return run.exitCode;
  },
});
