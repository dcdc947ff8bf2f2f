/** xargs: runs a command with arguments that it reads, in as few runs as its options allow. */

import type { Child, System } from '../../../core/plugin/index.ts';
import { expandEscapes } from '../../../core/plugin/internal.ts';
import { rawCommand } from '../lib/command.ts';
import { CommandError, strerror, UsageError } from '../lib/errors.ts';
import { readText } from '../lib/files.ts';
import { integer, type NumberType } from '../lib/numbers.ts';
import { type Options, parseOptions } from '../lib/options.ts';
import { launch } from '../lib/relay.ts';

/** The maximum size of a command line: the default of GNU xargs, which is below Linux's own limit. */
const MAX_BYTES = 131_072;

export const xargs = rawCommand({
  name: 'xargs',
  summary: 'Runs a command with arguments from standard input',
  usage:
    'xargs [-0rt] [-a FILE] [-d CHAR] [-I TEXT | -n NUMBER | -L LINES] [-P PROCESSES] [COMMAND [ARG]...]',
  async main(sys, args) {
    const options = parseOptions(expandReplaceOption(args), {
      flags: '0rt',
      values: 'adI',
      numbers: { L: countOf('L', 1), n: countOf('n', 1), P: countOf('P', 0) },
      long: {
        null: '0',
        'no-run-if-empty': 'r',
        verbose: 't',
        'arg-file': 'a',
        delimiter: 'd',
        'max-lines': 'L',
        'max-args': 'n',
        'max-procs': 'P',
      },
      ordered: true,
    });
    const grouping = groupingOf(sys, options);
    const input = await readInput(sys, options.value('a') ?? '-');

    const running = new Set<Promise<void>>();
    const maxProcesses = options.number('P') ?? 1;
    let code = 0;
    let stopped: number | undefined;

    for (const argv of commandLines(options, grouping, splitInput(options, grouping, input))) {
      if (options.has('t')) sys.stderr.write(`${argv.join(' ')}\n`);
      const spawnOptions = { env: sys.env, stdin: 'null' } as const;
      const child = launch(
        sys,
        'xargs',
        argv,
        spawnOptions,
        (name, reason) => `${name}: ${reason}`,
      );
      if (typeof child === 'number') return child;

      const ended = outcomeOf(sys, child, argv[0] ?? '').then((outcome) => {
        running.delete(ended);
        if (outcome === 123) code = 123;
        else if (outcome > 0) stopped = outcome;
      });
      running.add(ended);
      if (maxProcesses > 0 && running.size >= maxProcesses) await Promise.race(running);
      if (stopped !== undefined) return stopped;
    }

    await Promise.all(running);
    return stopped ?? code;
  },
});

/** `-i` and `--replace` are `-I` with an optional argument. Among the words of the command they mean nothing. */
function expandReplaceOption(args: readonly string[]): string[] {
  const takesValue = (arg = '') => /^-[0rt]*[adILnP]$/.test(arg);
  const commandStart = args.findIndex((arg, at) => arg[0] !== '-' && !takesValue(args[at - 1]));

  return args.map((arg, at) => {
    const [, text] = /^(?:-i|--replace(?:=|$))(.*)$/.exec(arg) ?? [];
    const isOption = (commandStart < 0 || at < commandStart) && !takesValue(args[at - 1]);
    return isOption && text !== undefined ? `-I${text || '{}'}` : arg;
  });
}

/** Each option's two spellings in the warning about conflicting options: when given first, and when given last. */
const GROUPINGS: Readonly<Record<string, readonly [string, string]>> = {
  I: ['--replace', '--replace/-I/-i'],
  L: ['--max-lines', '-L'],
  n: ['--max-args', '--max-args/-n'],
};

/** Of `-I`, `-L` and `-n`, the last one wins, except that `-n 1` does not override `-I`. */
function groupingOf(sys: System, options: Options): string | undefined {
  let chosen: string | undefined;
  for (const { letter, value } of options.values) {
    const names = GROUPINGS[letter];
    if (!names || (chosen === 'I' && letter === 'n' && value === '1')) continue;
    if (chosen !== undefined && chosen !== letter) {
      const [before] = GROUPINGS[chosen]!;
      const both = `${before} and ${names[1]} are mutually exclusive`;
      sys.stderr.write(`xargs: warning: options ${both}, ignoring previous ${before} value\n`);
    }
    chosen = letter;
  }
  return chosen;
}

async function readInput(sys: System, path: string): Promise<string> {
  try {
    return await readText(sys, path);
  } catch (error) {
    throw new CommandError(`Cannot open input file ‘${path}’: ${strerror(error)}`);
  }
}

/** Maps the exit status of a command to the exit code of xargs. 124 and 125 stop xargs. */
async function outcomeOf(sys: System, child: Child, name: string): Promise<number> {
  const { code, signal } = await child.exited;
  if (signal !== undefined) {
    return sys.fail(125, `xargs: ${name}: terminated by signal ${code - 128}`);
  }
  if (code === 255) return sys.fail(124, `xargs: ${name}: exited with status 255; aborting`);
  return code === 0 ? 0 : 123;
}

function countOf(letter: string, min: number): NumberType {
  const option = `for -${letter} option`;
  return integer(
    (text, why) =>
      new UsageError(
        why === 'invalid'
          ? `invalid number "${text}" ${option}`
          : `value ${text} ${option} should be >= ${min}`,
      ),
    min,
  );
}

/** The arguments of each line of the input. */
function splitInput(options: Options, grouping: string | undefined, input: string): string[][] {
  const given = options.value('d');
  const delimiter = options.has('0') ? '\0' : given && expandEscapes(given, 'printf').text;
  if (!delimiter) return splitWords(input, grouping === 'I');
  const items = input.split(delimiter);
  if (items.at(-1) === '') items.pop();
  return items.map((item) => [item]);
}

const TOKEN = /'([^'\n]*)'|"([^"\n]*)"|\\([\s\S])|([^ \t\n'"\\]+)|([ \t]+)|(\n)|(['"])/g;

/** Splits the input into arguments, honouring quotes and backslashes. @param isWhole do not split at blanks */
function splitWords(input: string, isWhole: boolean): string[][] {
  const lines: string[][] = [[]];
  let item: string | undefined;
  const end = () => {
    if (item !== undefined) lines.at(-1)!.push(item);
    item = undefined;
  };

  for (const [, single, double, escaped, plain, blank, newline, open] of input.matchAll(TOKEN)) {
    if (open !== undefined) {
      const kind = open === "'" ? 'single' : 'double';
      const hint = 'by default quotes are special to xargs unless you use the -0 option';
      throw new CommandError(`unmatched ${kind} quote; ${hint}`);
    }

    if (newline !== undefined) {
      end();
      lines.push([]);
    } else if (blank === undefined) item = (item ?? '') + (single ?? double ?? escaped ?? plain);
    else if (!isWhole) end();
    else if (item !== undefined) item += blank;
  }

  end();
  return lines.filter((line) => line.length > 0);
}

function* commandLines(
  options: Options,
  grouping: string | undefined,
  lines: string[][],
): Generator<string[]> {
  const command = options.operands.length > 0 ? options.operands : ['echo'];
  if (grouping === 'I') {
    const replaced = options.value('I')!;
    for (const [item = ''] of lines) {
      yield command.map((word, at) => (at === 0 ? word : word.replaceAll(replaced, () => item)));
    }
    return;
  }

  const lineCount = grouping === 'L' ? options.number('L') : undefined;
  const maxItems = (grouping === 'n' && options.number('n')) || Infinity;
  const sizeOf = (words: readonly string[]) => {
    return words.reduce((sum, word) => sum + new TextEncoder().encode(word).length + 1, 0);
  };
  const commandSize = sizeOf(command);
  const groups = lineCount === undefined ? [lines.flat()] : chunks(lines, lineCount);

  let isRun = false;
  for (const group of groups) {
    let items: string[] = [];
    let size = commandSize;
    for (const item of group) {
      const added = sizeOf([item]);
      if (items.length >= maxItems || (items.length > 0 && size + added > MAX_BYTES)) {
        yield [...command, ...items];
        items = [];
        size = commandSize;
      }
      items.push(item);
      size += added;
      isRun = true;
    }
    if (items.length > 0) yield [...command, ...items];
  }
  if (!isRun && !options.has('r')) yield [...command];
}

function chunks(lines: readonly string[][], size: number): string[][] {
  const starts = lines.flatMap((_, at) => (at % size === 0 ? [at] : []));
  return starts.map((start) => lines.slice(start, start + size).flat());
}
