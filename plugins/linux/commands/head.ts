/** head and tail: the first or last lines or bytes of files. `tail -f` also prints appended data. */

import type { System } from '../../../core/plugin/index.ts';
import { rawCommand } from '../lib/command.ts';
import { readDevice, readSize } from '../lib/devices.ts';
import { CommandError, strerror } from '../lib/errors.ts';
import { orStdin, readBytes } from '../lib/files.ts';
import { follow, takeFollow } from '../lib/follow.ts';
import { type Options, parseOptions } from '../lib/options.ts';

/** What `head` reads at once. It seeks back in a file, but cannot in a pipe. */
const READ_AHEAD_BYTES = 8_192;

export const head = rawCommand({
  name: 'head',
  summary: 'Prints the beginning of files',
  usage: 'head [-n NUMBER | -c NUMBER] [FILE]...',
  main: (sys, args) =>
    showParts(sys, 'head', parsePartOptions(args), (units, amount, sign) => {
      const end = sign === '-' ? Math.max(0, units.length - amount) : amount;
      return units instanceof Uint8Array ? units.subarray(0, end) : units.slice(0, end);
    }),
});

export const tail = rawCommand({
  name: 'tail',
  summary: 'Prints the end of files, and optionally follows them',
  usage: 'tail [-f] [-n [+]NUMBER | -c [+]NUMBER] [FILE]...',
  async main(sys, args) {
    const { follows, others } = takeFollow(args);
    if (follows) sys.stdout.endless = true;
    // `+2` is short for `-n +2`, unless several files follow.
    const hasShortStart = /^\+\d+$/.test(others[0] ?? '') && others.length <= 2;
    const options = parsePartOptions(hasShortStart ? ['-n', ...others] : others);
    const code = await showParts(sys, 'tail', options, (units, amount, sign) => {
      if (sign === '+') return units.slice(Math.max(0, amount - 1));
      return amount === 0 ? units.slice(0, 0) : units.slice(-amount);
    });
    const { operands } = options;
    return follows && code === 0 && operands.length > 0 ? follow(sys, operands) : code;
  },
});

/** Lines (with their newlines) or bytes. */
type Units = readonly string[] | Uint8Array;

function parsePartOptions(args: readonly string[]): Options {
  // `-5` is short for `-n 5`.
  const [first = '', ...rest] = args;
  return parseOptions(/^-\d+$/.test(first) ? ['-n', first.slice(1), ...rest] : args, {
    flags: 'qv',
    values: 'nc',
    long: { lines: 'n', bytes: 'c', quiet: 'q', silent: 'q', verbose: 'v' },
  });
}

/** Prints part of each file. `choose` selects the part, given the count from `-n` or `-c` and its sign. */
async function showParts(
  sys: System,
  name: 'head' | 'tail',
  options: Options,
  choose: (units: Units, amount: number, sign: string | undefined) => Units,
): Promise<number> {
  const { letter, value: count = '10' } = options.values.at(-1) ?? {};
  const unit = letter === 'c' ? 'bytes' : 'lines';
  const sign = /^[+-]/.exec(count)?.[0];
  const amount = readSize(sign ? count.slice(1) : count);
  if (amount === undefined) throw new CommandError(`invalid number of ${unit}: ‘${count}’`);

  // Limits reads from an endless device such as /dev/zero. Only `head -c N` has such a limit.
  const deviceBytes = name === 'head' && unit === 'bytes' && sign !== '-' ? amount : Infinity;
  const paths = orStdin(options.operands);
  const hasHeaders = options.has('v') || (paths.length > 1 && !options.has('q'));

  let code = 0;
  let shown = 0;
  const header = (path: string): void => {
    if (!hasHeaders) return;
    const title = path === '-' ? 'standard input' : path;
    sys.print(`${shown > 0 ? '\n' : ''}==> ${title} <==`);
    shown += 1;
  };

  for (const path of paths) {
    try {
      const isInput = name === 'head' && path === '-';
      const bytes =
        readDevice(sys, path, deviceBytes) ??
        (await (isInput ? sys.stdin.readReady() : readBytes(sys, path)));
      header(path);

      const units = unit === 'bytes' ? bytes : new TextDecoder().decode(bytes).split(/(?<=\n)/);
      const chosen = choose(units, amount, sign);
      const part =
        chosen instanceof Uint8Array ? chosen : new TextEncoder().encode(chosen.join(''));
      sys.stdout.write(part);
      if (isInput && sign !== '-')
        sys.stdin.unread?.(bytes.subarray(part.length), READ_AHEAD_BYTES);
    } catch (error) {
      const reason = strerror(error);
      if (reason === 'Is a directory') {
        header(path);
        code = sys.fail(1, `${name}: error reading '${path}': ${reason}`);
      } else code = sys.fail(1, `${name}: cannot open '${path}' for reading: ${reason}`);
    }
  }

  return code;
}
