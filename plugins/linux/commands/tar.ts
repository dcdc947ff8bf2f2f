/** tar: creates, lists and extracts archives: its own, and those of the catalogue (lib/archives.ts). */

import { ARCHIVE_ROOT, archiveOf } from '../lib/archives.ts';
import { command } from '../lib/command.ts';
import { copyTree } from '../lib/copy.ts';
import { excluding } from '../lib/exclude.ts';
import { reasonOf } from '../lib/failure.ts';
import { isDirectory } from '../lib/files.ts';
import { NotModelled } from '../lib/not-modelled.ts';
import { type Options, parseOptions, UsageError } from '../lib/options.ts';
import { type Member, packMembers, unpackMembers } from '../lib/packed-files.ts';
import { directoryName, joinPath, resolvePath } from '../lib/paths.ts';
import type { System } from '../lib/system.ts';

const HINT = "Try 'tar --help' or 'tar --usage' for more information.";
const LONG = {
  create: 'c',
  extract: 'x',
  get: 'x',
  list: 't',
  verbose: 'v',
  file: 'f',
  directory: 'C',
  gzip: 'z',
  gunzip: 'z',
  exclude: '!',
};

export const tar = command({
  name: 'tar',
  summary: 'Creates, lists and extracts archives',
  usage: 'tar -c | -x | -t [-vz] -f ARCHIVE [-C DIRECTORY] [--exclude PATTERN] [FILE]...',
  main(sys, args) {
    const options = parseOptions(
      modernStyle(args),
      { flags: 'cxtvzjJp', values: 'fC', longValues: '!', long: LONG },
      2,
    );
    if (options.has('c')) return create(sys, options);
    const isExtract = options.has('x');
    if (!isExtract && !options.has('t')) {
      const choices = "'-Acdtrux', '--delete' or '--test-label'";
      throw new UsageError(`You must specify one of the ${choices} options\n${HINT}`, {
        code: 2,
        hint: false,
      });
    }
    if (options.operands.length > 0 || options.value('!') !== undefined) {
      throw new NotModelled('extracting single members');
    }
    const file = options.value('f');
    if (file === undefined || file === '-') throw new NotModelled('an archive from standard input');
    const isCompressed = ['z', 'j', 'J'].some((letter) => options.has(letter));
    const archive = openArchive(sys, file, isCompressed);
    const directory = options.value('C') ?? '.';
    if (!isDirectory(sys, directory)) {
      const reason = 'No such file or directory';
      throw fatal(`${directory}: Cannot open: ${reason}`);
    }
    const shows = !isExtract || options.has('v');
    const into = resolvePath(sys.cwd, directory);
    if (typeof archive !== 'string') {
      for (const member of archive) {
        if (shows) sys.print(member.name);
        if (isExtract) restore(sys, member, resolvePath(into, member.name));
      }
      return 0;
    }
    const root = `${ARCHIVE_ROOT}/${archive}`;
    for (const entry of sys.disk.list(root)) {
      const show = (from: string, isFolder: boolean): void => {
        if (shows) sys.stdout.write(`${from.slice(root.length + 1)}${isFolder ? '/' : ''}\n`);
      };
      if (isExtract) extract(sys, joinPath(root, entry), joinPath(into, entry), show);
      else list(sys, joinPath(root, entry), show);
    }
    return 0;
  },
});

function create(sys: System, options: Options): number {
  const { disk } = sys;
  const { operands } = options;
  if (operands.length === 0) {
    throw new UsageError(`Cowardly refusing to create an empty archive\n${HINT}`, {
      code: 2,
      hint: false,
    });
  }
  const file = options.value('f');
  if (file === undefined || file === '-') throw new NotModelled('an archive on standard output');
  const own = resolvePath(sys.cwd, file);
  const members: Member[] = [];
  const isExcluded = excluding(options, '!');
  let hasFailed = false;
  const add = (shown: string): void => {
    const path = resolvePath(resolvePath(sys.cwd, options.value('C') ?? '.'), shown);
    if (path === own || isExcluded(shown)) return;
    try {
      const target = disk.readLink(path)?.target;
      const { kind, mode } = target === undefined ? disk.stat(path) : { kind: 'link', mode: 0o777 };
      const name = kind === 'directory' ? shown.replace(/\/*$/, '/') : shown;
      const content = kind === 'file' ? disk.read(path) : new Uint8Array(0);
      if (options.has('v')) sys.print(name);
      members.push({
        name: name.replace(/^(\/|\.\.\/)+/, '') || './',
        mode,
        content,
        ...(target && { target }),
      });
      if (kind === 'directory') for (const child of disk.list(path)) add(name + child);
    } catch (error) {
      sys.stderr.write(`tar: ${shown}: Cannot stat: ${reasonOf(error)}\n`);
      hasFailed = true;
    }
  };
  if (operands.some((name) => name.startsWith('/'))) {
    sys.stderr.write("tar: Removing leading `/' from member names\n");
  }
  operands.forEach(add);
  try {
    disk.write(own, packMembers(members));
  } catch (error) {
    throw fatal(`${file}: Cannot open: ${reasonOf(error)}`);
  }
  return hasFailed ? sys.fail(2, 'tar: Exiting with failure status due to previous errors') : 0;
}

function restore({ disk }: System, { name, mode, target, content }: Member, path: string): void {
  try {
    disk.mkdir(name.endsWith('/') ? path : directoryName(path), { parents: true });
    if (target !== undefined) {
      if (!disk.readLink(path)) disk.symlink(target, path);
      return;
    }
    if (!name.endsWith('/')) disk.write(path, content);
    disk.chmod(path, mode);
  } catch (error) {
    throw fatal(`${name}: Cannot open: ${reasonOf(error)}`);
  }
}

type Show = (path: string, isFolder: boolean) => void;

function extract(sys: System, from: string, to: string, show: Show): void {
  try {
    copyTree(sys, from, to, (path, _to, isFolder) => show(path, isFolder));
  } catch (error) {
    throw fatal(`${to}: Cannot open: ${reasonOf(error)}`);
  }
}

function list(sys: System, path: string, show: Show): void {
  const isFolder = sys.disk.stat(path).kind === 'directory';
  show(path, isFolder);
  if (!isFolder) return;
  for (const name of sys.disk.list(path)) list(sys, joinPath(path, name), show);
}

/** The first word may contain options without a dash. Their arguments follow in order. */
function modernStyle(args: readonly string[]): string[] {
  const [first = '', ...rest] = args;
  if (first === '' || first.startsWith('-')) return [...args];
  const words: string[] = [];
  for (const letter of first) {
    words.push(`-${letter}`);
    if (letter !== 'f' && letter !== 'C') continue;
    const value = rest.shift();
    if (value === undefined) {
      throw new UsageError(`Old option '${letter}' requires an argument.\n${HINT}`, {
        code: 2,
        hint: false,
      });
    }
    words.push(value);
  }
  return [...words, ...rest];
}

/** Returns the members, or the name in the catalogue. */
function openArchive(sys: System, file: string, isCompressed: boolean): Member[] | string {
  let bytes: Uint8Array;
  try {
    bytes = sys.disk.read(resolvePath(sys.cwd, file));
  } catch (error) {
    const message = `${file}: Cannot open: ${reasonOf(error)}`;
    if (!isCompressed) throw fatal(message);
    sys.stderr.write(`tar (child): ${message}\n`);
    sys.stderr.write('tar (child): Error is not recoverable: exiting now\n');
    throw fatal('Child returned status 2');
  }
  const found = unpackMembers(bytes) ?? archiveOf(new TextDecoder().decode(bytes));
  if (found !== undefined) return found;
  if (isCompressed) {
    sys.stderr.write('\ngzip: stdin: not in gzip format\n');
    throw fatal('Child returned status 1');
  }
  sys.stderr.write('tar: This does not look like a tar archive\n');
  throw new UsageError('Exiting with failure status due to previous errors', {
    code: 2,
    hint: false,
  });
}

function fatal(message: string): UsageError {
  return new UsageError(`${message}\ntar: Error is not recoverable: exiting now`, {
    code: 2,
    hint: false,
  });
}
