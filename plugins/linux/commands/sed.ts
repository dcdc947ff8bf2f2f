/** sed: edits lines with `s`, `d`, `p`, `q`, `a`, `i` and `c`. */

import { rawCommand } from '../lib/command.ts';
import { NotModelled, UsageError } from '../lib/errors.ts';
import { forEachPath, linesOf, orStdin, readText } from '../lib/files.ts';
import { parseOptions } from '../lib/options.ts';
import { resolvePath } from '../lib/paths.ts';
import { editLines, parseSedScript } from '../lib/sed-script.ts';

export const sed = rawCommand({
  name: 'sed',
  summary: 'Edits text line by line',
  usage: 'sed [-nEri] [-e] SCRIPT [FILE]...',
  async main(sys, args) {
    const inPlace = args.find((arg) => /^(-i|--in-place=)./.test(arg) && !/^-i[nEre]/.test(arg));
    if (inPlace !== undefined) throw new NotModelled(`option ${inPlace}`);
    const options = parseOptions(args, {
      flags: 'nEris',
      values: 'e',
      long: {
        quiet: 'n',
        silent: 'n',
        'regexp-extended': 'E',
        expression: 'e',
        'in-place': 'i',
      },
    });
    const given = options.all('e');
    const [script, ...rest] = options.operands;
    if (given.length === 0 && script === undefined) throw new UsageError('no script specified');
    const files = given.length > 0 ? options.operands : rest;
    const text = given.length > 0 ? given.join('\n') : (script ?? '');
    const commands = parseSedScript(text, options.has('E', 'r'));
    const edit = (input: readonly string[]) => editLines(input, commands, options.has('n'));
    const lines: string[] = [];
    const failure = (path: string) => `sed: can't read ${path}`;
    const failed = await forEachPath(sys, orStdin(files), failure, async (path) => {
      const read = linesOf(await readText(sys, path));
      if (options.has('i')) sys.disk.write(resolvePath(sys.cwd, path), edit(read));
      else if (options.has('s')) sys.stdout.write(edit(read));
      else lines.push(...read);
    });
    if (!options.has('i')) sys.stdout.write(edit(lines));
    return failed ? 2 : 0;
  },
});
