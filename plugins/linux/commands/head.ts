/** head and tail: the first or last lines or bytes of files. `tail -f` also prints appended data. */

import type { InputStream, System } from '../../../core/plugin/index.ts';
import { joinBytes, substitutionInput } from '../../../core/plugin/internal.ts';
import { rawCommand } from '../lib/command.ts';
import { readDevice, readSize } from '../lib/devices.ts';
import { CommandError, strerror } from '../lib/errors.ts';
import { orStdin, readBytes, readUntilLines } from '../lib/files.ts';
import { follow, takeFollow } from '../lib/follow.ts';
import { type Options, parseOptions } from '../lib/options.ts';

/** What `head` reads at once. It seeks back in a file, but cannot in a pipe. */
const READ_AHEAD_BYTES = 8_192;

export const head = rawCommand({
  name: 'head',
  summary: 'Prints the beginning of files',
  usage: 'head [-n NUMBER | -c NUMBER] [FILE]...',
  main: (sys, args) => showParts(sys, 'head', parsePartOptions(args)),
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
    const code = await showParts(sys, 'tail', options);

    const { operands } = options;
    return follows && code === 0 && operands.length > 0 ? follow(sys, operands) : code;
  },
});

/** Lines (with their newlines) or bytes. */
type Units = readonly string[] | Uint8Array;

/** The argument of `-n` or `-c`. */
interface Count {
  readonly unit: 'lines' | 'bytes';
  readonly amount: number;
  readonly sign: string | undefined;
}

function parsePartOptions(args: readonly string[]): Options {
  // `-5` is short for `-n 5`.
  const [first = '', ...rest] = args;
  return parseOptions(/^-\d+$/.test(first) ? ['-n', first.slice(1), ...rest] : args, {
    flags: 'qv',
    values: 'nc',
    long: { lines: 'n', bytes: 'c', quiet: 'q', silent: 'q', verbose: 'v' },
  });
}

function parseCount(options: Options): Count {
  const { letter, value = '10' } = options.values.at(-1) ?? {};
  const unit = letter === 'c' ? 'bytes' : 'lines';
  const sign = /^[+-]/.exec(value)?.[0];

  const amount = readSize(sign ? value.slice(1) : value);
  if (amount === undefined) throw new CommandError(`invalid number of ${unit}: ‘${value}’`);
  return { unit, amount, sign };
}

/** Prints the first or last part of each file. */
async function showParts(sys: System, name: 'head' | 'tail', options: Options): Promise<number> {
  const count = parseCount(options);
  const stopsEarly = name === 'head' && count.sign !== '-';
  // Limits reads from an endless device such as /dev/zero.
  const deviceBytes = stopsEarly && count.unit === 'bytes' ? count.amount : Infinity;
  const printHeader = createHeaderPrinter(sys, options);
  const read = (path: string) => {
    const running = stopsEarly && substitutionInput(sys, path);
    if (running) return readBeginning(running, count);
    return name === 'head' && path === '-' ? sys.stdin.readReady() : readBytes(sys, path);
  };

  let code = 0;
  for (const path of orStdin(options.operands)) {
    try {
      const bytes = readDevice(sys, path, deviceBytes) ?? (await read(path));
      printHeader(path);

      const part = selectPart(name, bytes, count);
      sys.stdout.write(part);
      if (path === '-' && stopsEarly)
        sys.stdin.unread?.(bytes.subarray(part.length), READ_AHEAD_BYTES);
    } catch (error) {
      const reason = strerror(error);
      if (reason === 'Is a directory') {
        printHeader(path);
        code = sys.fail(1, `${name}: error reading '${path}': ${reason}`);
      } else code = sys.fail(1, `${name}: cannot open '${path}' for reading: ${reason}`);
    }
  }

  return code;
}

async function readBeginning(input: InputStream, { unit, amount }: Count): Promise<Uint8Array> {
  if (unit === 'lines') return readUntilLines(input, amount);

  const parts: Uint8Array[] = [];
  for (let length = 0; length < amount && parts.at(-1)?.length !== 0;) {
    parts.push(await input.readSome());
    length += parts.at(-1)!.length;
  }
  return joinBytes(parts);
}

function createHeaderPrinter(sys: System, options: Options): (path: string) => void {
  const hasHeaders = options.has('v') || (options.operands.length > 1 && !options.has('q'));
  let separator = '';

  return (path) => {
    if (!hasHeaders) return;
    const title = path === '-' ? 'standard input' : path;
    sys.print(`${separator}==> ${title} <==`);
    separator = '\n';
  };
}

function selectPart(name: 'head' | 'tail', bytes: Uint8Array, count: Count): Uint8Array {
  const units = count.unit === 'bytes' ? bytes : new TextDecoder().decode(bytes).split(/(?<=\n)/);
  const part = name === 'head' ? firstUnits(units, count) : lastUnits(units, count);
  return part instanceof Uint8Array ? part : new TextEncoder().encode(part.join(''));
}

function firstUnits(units: Units, { amount, sign }: Count): Units {
  const end = sign === '-' ? Math.max(0, units.length - amount) : amount;
  return units instanceof Uint8Array ? units.subarray(0, end) : units.slice(0, end);
}

function lastUnits(units: Units, { amount, sign }: Count): Units {
  if (sign === '+') return units.slice(Math.max(0, amount - 1));
  return amount === 0 ? units.slice(0, 0) : units.slice(-amount);
}
