/** cat, tac, less and more: print files. The pagers print everything, since simulated terminals have no height. */

import type { InputStream, System } from '../../../core/plugin/index.ts';
import {
  isOutputReadByProgram,
  noteEarlyReading,
  substitutionInput,
} from '../../../core/plugin/internal.ts';
import { type Command, command, rawCommand } from '../lib/command.ts';
import { strerror } from '../lib/errors.ts';
import { forEachPath, orStdin, readBytes, readText } from '../lib/files.ts';

export const cat = command({
  name: 'cat',
  summary: 'Prints files, or standard input',
  usage: 'cat [-n] [FILE]...',
  options: { flags: 'n', long: { number: 'n' } },
  async main(sys, options) {
    let code = 0;
    let number = 1;
    let atLineStart = true;
    const print = (bytes: Uint8Array) => {
      if (!options.has('n')) return sys.stdout.write(bytes);

      for (const line of new TextDecoder().decode(bytes).split(/(?<=\n)/)) {
        sys.stdout.write(atLineStart ? `${String(number++).padStart(6)}\t${line}` : line);
        atLineStart = line.endsWith('\n');
      }
    };

    for (const path of orStdin(options.operands)) {
      const running = substitutionInput(sys, path);
      if (running) {
        await passOn(sys, running, print);
        continue;
      }

      let bytes: Uint8Array;
      try {
        bytes = await readBytes(sys, path);
      } catch (error) {
        code = sys.fail(1, `cat: ${path}: ${strerror(error)}`);
        continue;
      }
      print(bytes);
    }

    return code;
  },
});

async function passOn(sys: System, input: InputStream, print: (bytes: Uint8Array) => void) {
  // Most filters would hold back what it passes on.
  if (isOutputReadByProgram(sys)) noteEarlyReading(sys);

  for (let bytes = await input.readSome(); bytes.length > 0; bytes = await input.readSome()) {
    if (input.endless) sys.stdout.endless = true;
    print(bytes);
  }
}

export const tac = command({
  name: 'tac',
  summary: 'Prints the lines of files in reverse order',
  usage: 'tac [FILE]...',
  async main(sys, { operands }) {
    let code = 0;
    for (const path of orStdin(operands)) {
      try {
        const lines = (await readText(sys, path)).split(/(?<=\n)/);
        sys.stdout.write(lines.reverse().join(''));
      } catch (error) {
        const reason = strerror(error);
        const isFolder = reason === 'Is a directory';
        const what = isFolder ? `${path}: read error` : `failed to open '${path}' for reading`;
        code = sys.fail(1, `tac: ${what}: ${reason}`);
      }
    }

    return code;
  },
});

function pager(name: string): Command {
  return rawCommand({
    name,
    summary: 'Prints files, or standard input',
    usage: `${name} [FILE]...`,
    main(sys, args) {
      const files = args.filter((arg) => !/^[-+]./.test(arg));
      if (files.length === 0 && sys.stdin.interactive) {
        return sys.fail(1, `Missing filename ("${name} --help" for help)`);
      }
      return forEachPath(sys, orStdin(files), String, async (path) => {
        sys.stdout.write(await readBytes(sys, path));
      });
    },
  });
}

export const less = pager('less');
export const more = pager('more');
