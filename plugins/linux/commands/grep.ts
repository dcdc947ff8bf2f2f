/** grep: prints lines that match. */

import type { InputStream, System } from '../../../core/plugin/index.ts';
import {
  isOutputReadByProgram,
  noteEarlyReading,
  substitutionInput,
} from '../../../core/plugin/internal.ts';
import { rawCommand } from '../lib/command.ts';
import { CommandError, NotModelled, strerror } from '../lib/errors.ts';
import { isDirectory, linesOf, orStdin, readText, readUntilLines } from '../lib/files.ts';
import { compilePattern, patternChars } from '../lib/glob.ts';
import { createPainter, type Painter } from '../lib/grep-colors.ts';
import { compileGrepPattern, type GrepPattern } from '../lib/grep-pattern.ts';
import { noteFilteredAttributes } from '../lib/jmx-readers.ts';
import { replaceMatches, type Span } from '../lib/matcher.ts';
import { integer } from '../lib/numbers.ts';
import { type Options, parseOptions } from '../lib/options.ts';
import { noteIfFiguresMatter } from '../lib/process-figures.ts';
import { type WalkEntry, walk } from '../lib/walk.ts';

const LONG = {
  'ignore-case': 'i',
  'invert-match': 'v',
  count: 'c',
  'line-number': 'n',
  quiet: 'q',
  silent: 'q',
  recursive: 'r',
  'extended-regexp': 'E',
  'fixed-strings': 'F',
  'basic-regexp': 'G',
  'only-matching': 'o',
  'word-regexp': 'w',
  'line-regexp': 'x',
  'files-with-matches': 'l',
  'with-filename': 'H',
  'no-filename': 'h',
  'no-messages': 's',
  regexp: 'e',
  file: 'f',
  'perl-regexp': 'P',
  'files-without-match': 'L',
  text: 'a',
  color: '0',
  colour: '0',
  'line-buffered': '1',
  include: '2',
  exclude: '3',
  'exclude-dir': '4',
  'after-context': 'A',
  'before-context': 'B',
  context: 'C',
  'max-count': 'm',
};

const context = integer((text) => new CommandError(`${text}: invalid context length argument`, 2));
const maxCount = integer(() => new CommandError('invalid max count', 2), -Infinity);

const READ_AHEAD_BYTES = 65_536;

export const grep = rawCommand({
  name: 'grep',
  summary: 'Prints lines that match a pattern',
  usage:
    'grep [-EFPacHhiLlnoqrsvwx] [-A N] [-B N] [-C N] [-m N] (PATTERN | -e PATTERN... | -f FILE) [FILE]...',
  main: runGrep,
});

export const egrep = rawCommand({
  name: 'egrep',
  summary: 'Runs `grep -E`',
  usage: 'egrep [OPTION]... PATTERN [FILE]...',
  main: (sys, args) => runGrep(sys, ['-E', ...args]),
});

export const fgrep = rawCommand({
  name: 'fgrep',
  summary: 'Runs `grep -F`',
  usage: 'fgrep [OPTION]... PATTERN [FILE]...',
  main: (sys, args) => runGrep(sys, ['-F', ...args]),
});

async function runGrep(sys: System, args: readonly string[]): Promise<number> {
  const options = parseGrepOptions(args);
  const isListed = options.values.some(({ letter }) => letter === 'e' || letter === 'f');
  if (!isListed && options.operands.length === 0) {
    sys.stderr.write('Usage: grep [OPTION]... PATTERNS [FILE]...\n');
    return sys.fail(2, "Try 'grep --help' for more information.");
  }

  const patterns = isListed ? await readPatterns(sys, options) : options.operands[0]!.split('\n');
  const files = options.operands.slice(isListed ? 0 : 1);
  const search = new Search(sys, options, compileGrepPattern(patterns, options));
  search.seeksPid = patterns.every((pattern) => /^[1-9]\d*$/.test(pattern));
  // If no line can be selected, grep does not even open the files.
  const matchesAll = patterns.length > 0 && patterns.join('') === '' && !options.has('x', 'w');
  const isHopeless = options.has('v') ? matchesAll : patterns.length === 0;
  if ((isHopeless || options.number('m') === 0) && !options.has('L')) return 1;

  const searchesCwd = options.has('r') && files.length === 0;
  const hasTree = searchesCwd || (options.has('r') && files.some((file) => isDirectory(sys, file)));
  const hidesNames = options.has('h') && !(options.has('H') && endsWithNames(args));
  search.showsNames = !hidesNames && (options.has('H') || files.length > 1 || hasTree);

  if (searchesCwd) await search.tree('.', './'.length);
  for (const file of searchesCwd ? [] : orStdin(files)) {
    await search.named(file);
    if (search.isDone) break;
  }

  if (search.failed && !search.isDone) return 2;
  return search.found ? 0 : 1;
}

/** Of `-h` and `-H`, the later one wins. */
function endsWithNames(args: readonly string[]): boolean {
  const spelled = args.map(
    (arg) => ({ '--with-filename': '-H', '--no-filename': '-h' })[arg] ?? arg,
  );
  const letters = spelled.filter((arg) => /^-\w+$/.test(arg)).join('');
  return letters.lastIndexOf('H') > letters.lastIndexOf('h');
}

function parseGrepOptions(args: readonly string[]): Options {
  // `-2` is short for `-C 2`.
  const words = args.map((arg, at) =>
    /^-[ABCefm-]$/.test(args[at - 1] ?? '') ? arg : arg.replace(/^-(\d+)$/, '-C$1'),
  );
  const options = parseOptions(words, {
    flags: 'EFGPacHhiLlnoqrsvwx',
    values: 'ef',
    longValues: '234',
    numbers: { A: context, B: context, C: context, m: maxCount },
    long: LONG,
    usageCode: 2,
  });

  if (options.has('l') && options.has('L')) throw new NotModelled('option -l with -L');
  return options;
}

async function readPatterns(sys: System, options: Options): Promise<string[]> {
  const lists = options.all('e').map((pattern) => pattern.split('\n'));
  for (const path of options.all('f')) {
    try {
      lists.push(linesOf(await readText(sys, path)));
    } catch (error) {
      throw new CommandError(`${path}: ${strerror(error)}`, 2);
    }
  }
  return lists.flat();
}

function matchesGlob(glob: string, path: string): boolean {
  const regex = compilePattern(patternChars(glob.replace(/\/+$/, ''), false));
  return regex.test(path) || regex.test(path.slice(path.lastIndexOf('/') + 1));
}

class Search {
  showsNames = false;
  /** A plain number would match a figure of `ps` only by accident. */
  seeksPid = false;
  found = false;
  failed = false;
  /** Whether a group of lines has been printed, in which case the next group is preceded by `--`. */
  private hasGroup = false;
  private readonly painter: Painter | undefined;
  private readonly paint: Painter;

  constructor(
    private readonly sys: System,
    private readonly options: Options,
    private readonly pattern: GrepPattern,
  ) {
    this.painter = createPainter(options.value(LONG.color) ?? 'auto', sys.env);
    this.paint = this.painter ?? ((_, text) => text);
  }

  /** With `-q`, the first match ends the search. */
  get isDone(): boolean {
    return this.found && this.options.has('q');
  }

  async named(path: string): Promise<void> {
    if (path !== '-' && isDirectory(this.sys, path)) {
      if (this.options.has('r')) return this.tree(path);
      return this.reportError(path, 'Is a directory');
    }

    const running = substitutionInput(this.sys, path);
    const name = path === '-' ? '(standard input)' : path;
    if (running) return this.substitution(running, name);
    return path === '-' ? this.input(this.sys.stdin, name) : this.file(path, path);
  }

  private async file(path: string, shown: string): Promise<void> {
    if (this.isExcluded(shown)) return;
    try {
      this.text(shown, await readText(this.sys, path));
    } catch (error) {
      this.reportError(shown, strerror(error));
    }
  }

  /** The last `--include` or `--exclude` that matches decides. If none does, the first one sets the default. */
  private isExcluded(path: string): boolean {
    const rules = this.options.values.filter(
      ({ letter }) => letter === LONG.include || letter === LONG.exclude,
    );
    const deciding = rules.findLast(({ value }) => matchesGlob(value, path));
    return deciding ? deciding.letter === LONG.exclude : rules[0]?.letter === LONG.include;
  }

  /** Unlike a pipeline, the shell does not wait for the command of `<(…)`, so it matters when grep ends. */
  private async substitution(input: InputStream, name: string): Promise<void> {
    const needed = this.options.has('q', 'l', 'L') ? 1 : this.maxCount;
    if (needed === Infinity) return this.input(input, name, () => this.noteIfPartsMatter());
    if (this.options.number('A') ?? this.options.number('C')) {
      noteEarlyReading(this.sys);
      return this.input(input, name);
    }

    const isSelected = (line: string) => this.pattern.test(line) !== this.options.has('v');
    const bytes = await readUntilLines(input, needed, isSelected);
    noteFilteredAttributes(this.sys, bytes);
    this.text(name, new TextDecoder().decode(bytes));
  }

  /** The real grep counts and keeps context across the parts of its input, and buffers unless it prints to a terminal. */
  private noteIfPartsMatter(): void {
    const { sys, options } = this;
    const hasContext = ['A', 'B', 'C'].some((letter) => options.number(letter));
    const isBuffered = isOutputReadByProgram(sys) && !options.has(LONG['line-buffered']);
    if (options.has('c', 'n') || hasContext || isBuffered) noteEarlyReading(sys);
  }

  /** Searches input as it arrives, because the output of `tail -f` never ends. Each part is searched on its own. */
  private async input(stdin: InputStream, name: string, onEndless?: () => void): Promise<void> {
    const { stdout } = this.sys;
    let remaining = this.maxCount;
    do {
      const bytes = await stdin.readReady();
      noteFilteredAttributes(this.sys, bytes);
      if (stdin.endless) {
        stdout.endless = true;
        onEndless?.();
      }
      const text = new TextDecoder().decode(bytes);
      const needed = this.options.has('q', 'l') ? 1 : remaining;
      remaining -= this.text(name, text, remaining);
      this.leaveUnread(stdin, text, needed);
    } while (stdin.endless && !this.isDone && remaining > 0);
  }

  /** grep stops reading once it has the lines that it needs, which can end the pipe's writer. */
  private leaveUnread(stdin: InputStream, text: string, needed: number): void {
    if (needed === Infinity) return;

    const lines = text.split(/(?<=\n)/);
    const isSelected = (line: string) =>
      this.pattern.test(line.replace(/\n$/, '')) !== this.options.has('v');
    let found = 0;
    const last = lines.findIndex((line) => isSelected(line) && ++found === needed);
    if (last === -1) return;

    const rest = new TextEncoder().encode(lines.slice(last + 1).join(''));
    stdin.unread?.(rest, READ_AHEAD_BYTES);
  }

  private get maxCount(): number {
    const most = this.options.number('m') ?? -1;
    return most < 0 ? Infinity : most;
  }

  /** Searches all files below a directory. Their names are shown without the first `hidden` characters. */
  async tree(start: string, hidden = 0): Promise<void> {
    const excluded = this.options.all(LONG['exclude-dir']);
    const enters = ({ name, depth }: WalkEntry) => {
      return (depth === 0 && hidden > 0) || !excluded.some((glob) => matchesGlob(glob, name));
    };

    for (const { name, path, stat } of walk(this.sys, start, { followsStart: true, enters })) {
      if (stat.kind === 'file') await this.file(path, name.slice(hidden));
    }
  }

  /** @returns the number of selected lines */
  private text(name: string, text: string, most = this.maxCount): number {
    const { sys, options } = this;
    const isBinary = text.includes('\0') && !options.has('a');
    const lines = linesOf(isBinary ? text.replaceAll('\0', '\n') : text);
    const isSelected = (at: number) => this.pattern.test(lines[at]!) !== options.has('v');
    const selected = [...lines.keys()].filter(isSelected).slice(0, most);
    const count = selected.length;
    this.found ||= count > 0;
    if (!this.seeksPid)
      noteIfFiguresMatter(sys, lines, (rows) => rows.flatMap((row) => this.matches(row)));

    if (options.has('q')) return count;
    if (options.has('l', 'L')) {
      if (options.has(count > 0 ? 'l' : 'L')) sys.print(this.paint('fn', name));
    } else if (options.has('c')) sys.print(this.namePrefix(name, ':') + count);
    else if (!isBinary) this.lines(name, lines, selected);
    else if (count > 0) sys.stderr.write(`grep: ${name}: binary file matches\n`);
    return count;
  }

  private matches(line: string): string[] {
    if (!this.options.has('o')) return this.pattern.test(line) ? [line] : [];
    return this.pattern.parts(line).map(({ start, end }) => line.slice(start, end));
  }

  /** Prints the selected lines with their context. */
  private lines(name: string, lines: readonly string[], selected: readonly number[]): void {
    const { sys, options } = this;
    const contextOf = (letter: string) => options.number(letter) ?? options.number('C');
    const [before, after] = [contextOf('B'), contextOf('A')];
    const hasContext = before !== undefined || after !== undefined;

    let next = 0;
    for (const [index, at] of selected.entries()) {
      const from = Math.max(next, at - (before ?? 0));
      const isApart = from > next || next === 0;
      if (hasContext && this.hasGroup && isApart) sys.print(this.paint('se', '--'));

      next = Math.min(at + (after ?? 0) + 1, selected[index + 1] ?? lines.length);
      for (let line = from; line < next; line++)
        this.line(name, line + 1, lines[line]!, line === at);
      this.hasGroup = true;
    }
  }

  private line(name: string, number: number, text: string, isSelected: boolean): void {
    const { sys, options } = this;
    const mark = isSelected ? ':' : '-';
    let place = this.namePrefix(name, mark);
    if (options.has('n')) place += this.paint('ln', String(number)) + this.paint('se', mark);
    if (!options.has('o') && !this.painter) return sys.print(place + text);

    const isMatching = isSelected !== options.has('v');
    const parts = isMatching
      ? this.pattern.parts(text).filter(({ start, end }) => end > start)
      : [];
    const show = ({ start, end }: Span) =>
      this.paint(isSelected ? 'ms' : 'mc', text.slice(start, end));
    if (options.has('o')) for (const part of parts) sys.print(place + show(part));
    else sys.print(place + replaceMatches(text, parts, show));
  }

  private namePrefix(name: string, mark: string): string {
    return this.showsNames ? this.paint('fn', name) + this.paint('se', mark) : '';
  }

  private reportError(path: string, reason: string): void {
    this.failed = true;
    if (!this.options.has('s')) this.sys.stderr.write(`grep: ${path}: ${reason}\n`);
  }
}
