/** diff: compares files line by line, and folders file by file. */

import { formatTime, type System } from '../../../core/plugin/index.ts';
import { rawCommand } from '../lib/command.ts';
import { computeHunks, formatNormalDiff, formatUnifiedDiff } from '../lib/diff-text.ts';
import { CommandError, strerror, type UsageError } from '../lib/errors.ts';
import { describeKind } from '../lib/file-format.ts';
import { isDirectory, readBytes, realPath, statOf } from '../lib/files.ts';
import { integer } from '../lib/numbers.ts';
import { type Options, parseOptions } from '../lib/options.ts';
import { baseName, joinPath, resolvePath } from '../lib/paths.ts';

const ERROR_CODE = 2;
const USUAL_CONTEXT = 3;

const contextLength = integer((text) => usageError(`invalid context length '${text}'`));

export const diff = rawCommand({
  name: 'diff',
  summary: 'Compares files or directories',
  usage: 'diff [-Nbiqrsuw] [-U LINES] [-L LABEL] FILE1 FILE2',
  main(sys, args) {
    const options = parseOptions(args, {
      flags: 'Nbiqrsuw',
      values: 'L',
      numbers: { U: contextLength },
      long: {
        'new-file': 'N',
        'ignore-space-change': 'b',
        'ignore-case': 'i',
        brief: 'q',
        recursive: 'r',
        'report-identical-files': 's',
        'ignore-all-space': 'w',
        label: 'L',
        unified: 'u',
      },
      usageCode: ERROR_CODE,
    });
    const [first, second, extra] = options.operands;
    if (second === undefined) {
      throw usageError(`missing operand after '${args.at(-1) ?? 'diff'}'`);
    }
    if (extra !== undefined) throw usageError(`extra operand '${extra}'`);

    const typed = args.filter((arg) => !options.operands.includes(arg));
    return new Comparison(sys, options, ['diff', ...typed].join(' ')).paths(first!, second);
  },
});

function usageError(message: string): UsageError {
  const hint = "diff: Try 'diff --help' for more information.";
  return new CommandError(`${message}\n${hint}`, ERROR_CODE);
}

class Comparison {
  constructor(
    private readonly sys: System,
    private readonly options: Options,
    /** The command without its operands. It is printed before the differences of each file in a folder. */
    private readonly title: string,
  ) {}

  async paths(first: string, second: string): Promise<number> {
    const { sys } = this;
    const absent = [first, second].filter((path) => path !== '-' && !statOf(sys, path));
    if (absent.length > (this.options.has('N') ? 1 : 0)) {
      for (const path of absent) sys.fail(ERROR_CODE, `diff: ${path}: No such file or directory`);
      return ERROR_CODE;
    }
    const folders = [first, second].map((path) => path !== '-' && isDirectory(sys, path));
    if (folders[0] && folders[1]) return this.folders(first, second);
    if (folders[0]) return this.files(joinPath(first, baseName(second)), second);
    if (folders[1]) return this.files(first, joinPath(second, baseName(first)));
    return this.files(first, second);
  }

  /** Follows links, as the real diff does. `above` has the real paths of the folders that are being compared. */
  private async folders(
    first: string,
    second: string,
    above: readonly string[] = [],
  ): Promise<number> {
    const { sys, options } = this;
    const paths = [first, second].map((path) => resolvePath(sys.cwd, path));
    const reals = paths.map((path) => sys.disk.exists(path) && realPath(sys, path));
    if (reals[0] === reals[1]) return 0;

    const pair = JSON.stringify(reals);
    if (above.includes(pair))
      return sys.fail(ERROR_CODE, `diff: ${first}: recursive directory loop`);

    const inside = paths.map((path) => new Set(isDirectory(sys, path) ? sys.disk.list(path) : []));
    const names = [...new Set(inside.flatMap((entries) => [...entries]))].sort();
    let code = 0;

    for (const name of names) {
      const [firstPath, secondPath] = [joinPath(first, name), joinPath(second, name)];
      const owner = inside[0]!.has(name) ? first : second;
      const isInBoth = inside.every((folder) => folder.has(name));
      if (!isInBoth && !options.has('N')) {
        sys.print(`Only in ${owner}: ${name}`);
        code = Math.max(code, 1);
        continue;
      }

      const kinds = [firstPath, secondPath].map(
        (path) => kindOf(sys, path) ?? kindOf(sys, joinPath(owner, name)),
      );
      if (kinds[0] === 'directory' && kinds[1] === 'directory') {
        if (!options.has('r')) sys.print(`Common subdirectories: ${firstPath} and ${secondPath}`);
        else code = Math.max(code, await this.folders(firstPath, secondPath, [...above, pair]));
      } else if (kinds.includes('directory')) {
        sys.print(`File ${firstPath} is a ${kinds[0]} while file ${secondPath} is a ${kinds[1]}`);
        code = Math.max(code, 1);
      } else {
        const title = `${this.title} ${firstPath} ${secondPath}\n`;
        code = Math.max(code, await this.files(firstPath, secondPath, title));
      }
    }

    return code;
  }

  private async files(first: string, second: string, title = ''): Promise<number> {
    const { sys, options } = this;
    const contents: Uint8Array[] = [];
    let code = 0;
    for (const path of [first, second]) {
      try {
        const isEmpty = options.has('N') && path !== '-' && !statOf(sys, path);
        contents.push(isEmpty ? new Uint8Array(0) : await readBytes(sys, path));
      } catch (error) {
        code = sys.fail(ERROR_CODE, `diff: ${path}: ${strerror(error)}`);
      }
    }
    if (code > 0) return code;

    const [before = [], after = []] = contents.map(linesWithEnds);
    const isBinary = contents.some((bytes) => bytes.includes(0));
    const contextLines = unifiedContextLines(options);

    const keyOf = (line: string) => comparedPart(options, line);
    const hunks = computeHunks(before.map(keyOf), after.map(keyOf));
    if (hunks.length === 0) {
      if (options.has('s')) sys.print(`Files ${first} and ${second} are identical`);
      return 0;
    }
    if (options.has('q') || isBinary) {
      sys.print(`${options.has('q') ? 'Files' : 'Binary files'} ${first} and ${second} differ`);
      return 1;
    }

    const texts = { before, after };
    const differences =
      contextLines === undefined
        ? formatNormalDiff(hunks, texts)
        : this.heads(first, second) + formatUnifiedDiff(hunks, texts, contextLines);
    sys.stdout.write(title + differences);
    return 1;
  }

  private heads(first: string, second: string): string {
    const labels = this.options.all('L');
    return [first, second]
      .map((path, at) => {
        const ms = path === '-' ? this.sys.clock.wall() : (statOf(this.sys, path)?.modifiedMs ?? 0);
        const time = formatTime(ms, '%F %T.%N %z');
        return `${at === 0 ? '---' : '+++'} ${labels[at] ?? `${path}\t${time}`}\n`;
      })
      .join('');
  }
}

function linesWithEnds(bytes: Uint8Array): string[] {
  const text = new TextDecoder().decode(bytes);
  return text === '' ? [] : text.split(/(?<=\n)/);
}

/** The lines of context in the unified format, or undefined for the normal format. */
function unifiedContextLines(options: Options): number | undefined {
  const defaultLines = options.has('u') ? USUAL_CONTEXT : 0;
  const lines = options.number('U') ?? contextLength(options.value('u') ?? `${defaultLines}`);

  const isUnified = lines > 0 || options.value('U') !== undefined;
  return isUnified ? lines : undefined;
}

function kindOf(sys: System, path: string): string | undefined {
  const stat = statOf(sys, path);
  return stat && describeKind(stat);
}

/** Removes the differences that `-b`, `-i` and `-w` ignore. */
function comparedPart(options: Options, line: string): string {
  let part = line;
  if (options.has('w')) part = part.replace(/\s+/g, '');
  else if (options.has('b')) part = part.replace(/\s+$/, '').replace(/\s+/g, ' ');
  return options.has('i') ? part.toLowerCase() : part;
}
