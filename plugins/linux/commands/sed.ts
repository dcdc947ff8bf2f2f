/** sed: its options and files. The language is in `../sed`. */

import type { System } from '../../../core/plugin/index.ts';
import { rawCommand } from '../lib/command.ts';
import { CommandError, failureOf, NotModelled, strerror, UsageError } from '../lib/errors.ts';
import { forEachPath, orStdin, readText } from '../lib/files.ts';
import { type Options, parseOptions } from '../lib/options.ts';
import { resolvePath } from '../lib/paths.ts';
import { Editor } from '../sed/editor.ts';
import { type InputLine, Output, splitInput } from '../sed/lines.ts';
import { parseSedScript } from '../sed/parser.ts';
import type { SedCommand } from '../sed/tree.ts';

const OPTIONS = {
  flags: 'nErsu',
  values: 'ef',
  long: {
    quiet: 'n',
    silent: 'n',
    'regexp-extended': 'E',
    expression: 'e',
    file: 'f',
    'in-place': 'i',
    separate: 's',
    unbuffered: 'u',
    // An edit in place writes through a link in any case.
    'follow-symlinks': 'L',
  },
};

export const sed = rawCommand({
  name: 'sed',
  summary: 'Edits text line by line',
  usage: 'sed [-nErsu] [-i[SUFFIX]] (SCRIPT | -e SCRIPT... | -f FILE) [FILE]...',
  async main(sys, args) {
    const options = parseOptions(args.flatMap(separateInPlace), OPTIONS);
    const { script, paths } = await readScript(sys, options);
    const commands = parseSedScript(script, options.has('E', 'r') ? 'extended' : 'basic');

    const suffix = options.value('i') ?? (options.has('i') ? '' : undefined);
    if (suffix !== undefined && paths.length === 0) throw new CommandError('no input files');
    if (/[*/]/.test(suffix ?? '')) throw new NotModelled(`the backup name ${suffix}`);

    const session = new Session(sys, commands, options.has('n') || script.startsWith('#n\n'));
    return session.run(orStdin(paths), suffix, options.has('s'));
  },
});

/** Whatever follows `-i` in its word is the suffix of the backup, even in `-ie`. */
function separateInPlace(arg: string): string[] {
  const [, flags, suffix] = /^-([nErsu]*)i(.*)$/s.exec(arg) ?? [];
  if (suffix === undefined) return [arg];
  return [...(flags ? [`-${flags}`] : []), `--in-place=${suffix}`];
}

async function readScript(sys: System, { values, operands }: Options) {
  const parts: string[] = [];
  for (const { letter, value } of values) {
    if (letter === 'e') parts.push(value);
    if (letter !== 'f') continue;
    try {
      parts.push((await readText(sys, value)).replace(/\n$/, ''));
    } catch (error) {
      throw new CommandError(`couldn't open file ${value}: ${strerror(error)}`);
    }
  }
  if (parts.length > 0) return { script: parts.join('\n'), paths: operands };

  const [script, ...paths] = operands;
  if (script === undefined) throw new UsageError('no script specified');
  return { script, paths };
}

class Session {
  private readonly stdout = new Output();
  /** The files of `w`, which sed creates even if it writes nothing to them. */
  private readonly written = new Map<string, Output>();
  private exitCode: number | undefined;

  constructor(
    private readonly sys: System,
    private readonly commands: readonly SedCommand[],
    private readonly isQuiet: boolean,
  ) {
    for (const { action } of commands) {
      if (!('path' in action) || !action.path || action.path === '/dev/stdout') continue;
      if (action.path.startsWith('/dev/')) throw new NotModelled(`the file ${action.path}`);
      if (action.name !== 'r') this.written.set(action.path, new Output());
    }
  }

  /** @param suffix defined for an edit in place. @returns the exit code */
  async run(paths: readonly string[], suffix: string | undefined, isSeparate: boolean) {
    const { sys, stdout } = this;
    const joined: InputLine[][] = [];

    const failure = (path: string) => `sed: can't read ${path}`;
    const failed = await forEachPath(sys, paths, failure, async (path) => {
      if (this.exitCode !== undefined) return;
      const content = await readText(sys, path);
      if (suffix !== undefined) this.editInPlace(path, content, suffix);
      else if (isSeparate) this.edit(splitInput(path, content), stdout);
      else joined.push(splitInput(path, content));
    });
    this.edit(joined.flat(), stdout);

    const printed = stdout.take();
    if (suffix === undefined || printed !== '') sys.stdout.write(printed);
    for (const [path, output] of this.written) this.write(path, output.take());
    return failed ? 2 : (this.exitCode ?? 0);
  }

  private editInPlace(path: string, content: string, suffix: string): void {
    const { disk, cwd } = this.sys;
    const output = new Output();
    this.edit(splitInput(path, content), output);

    const absolute = resolvePath(cwd, path);
    if (suffix !== '') {
      const { mode, owner, group } = disk.stat(absolute);
      disk.write(absolute + suffix, disk.read(absolute));
      disk.chmod(absolute + suffix, mode);
      // Only root can give the backup to the owner of the original.
      failureOf(() => disk.chown(absolute + suffix, owner, group));
    }
    disk.write(absolute, output.take());
  }

  private edit(lines: readonly InputLine[], output: Output): void {
    const editor = new Editor(this.commands, lines, output, {
      isQuiet: this.isQuiet,
      read: (path) => this.readIfPossible(path),
      outputTo: (path) => this.written.get(path) ?? this.stdout,
    });
    editor.run();
    this.exitCode ??= editor.exitCode;
  }

  private readIfPossible(path: string): string {
    let content = '';
    failureOf(() => {
      content = this.sys.disk.readText(resolvePath(this.sys.cwd, path));
    });
    return content;
  }

  private write(path: string, text: string): void {
    const reason = failureOf(() => this.sys.disk.write(resolvePath(this.sys.cwd, path), text));
    if (reason) throw new CommandError(`couldn't open file ${path}: ${reason}`, 4);
  }
}
