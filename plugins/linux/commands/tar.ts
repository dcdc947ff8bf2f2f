/** tar: creates, lists and extracts archives. Reads its own format and the stub archives of lib/archives.ts. */

import type { System } from '../../../core/plugin/index.ts';
import { DamagedData } from '../gzip/bits.ts';
import { expand, isGzip } from '../gzip/format.ts';
import { ARCHIVE_ROOT, parseArchiveStub } from '../lib/archives.ts';
import { rawCommand } from '../lib/command.ts';
import { copyTree } from '../lib/copy.ts';
import { CommandError, failureOf, NotModelled, strerror } from '../lib/errors.ts';
import { createExcludeFilter } from '../lib/exclude.ts';
import { isDirectory, readToEnd } from '../lib/files.ts';
import { type Options, parseOptions } from '../lib/options.ts';
import { packMembers, type TarMember, unpackMembers } from '../lib/packed-files.ts';
import { directoryName, joinPath, resolvePath } from '../lib/paths.ts';
import { walk } from '../lib/walk.ts';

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

export const tar = rawCommand({
  name: 'tar',
  summary: 'Creates, lists and extracts archives',
  usage: 'tar -c | -x | -t [-vz] [-f ARCHIVE] [-C DIRECTORY] [--exclude PATTERN] [FILE]...',
  async main(sys, args) {
    const options = parseOptions(modernStyle(args), {
      flags: 'cxtvzjJp',
      values: 'fC',
      longValues: '!',
      long: LONG,
      usageCode: 2,
    });
    if (options.has('c')) return create(sys, options);
    const isExtract = options.has('x');
    if (!isExtract && !options.has('t')) {
      const choices = "'-Acdtrux', '--delete' or '--test-label'";
      throw new CommandError(`You must specify one of the ${choices} options\n${HINT}`, 2);
    }
    if (options.operands.length > 0 || options.value('!') !== undefined) {
      throw new NotModelled('extracting single members');
    }
    const file = options.value('f') ?? '-';
    if (file === '-' && sys.stdin.interactive) {
      throw fatal('Refusing to read archive contents from terminal (missing -f option?)');
    }
    const isCompressed = options.has('z', 'j', 'J');
    const archive = await openArchive(sys, file, isCompressed);
    const directory = options.value('C') ?? '.';
    if (!isDirectory(sys, directory))
      throw fatal(`${directory}: Cannot open: No such file or directory`);
    const shows = !isExtract || options.has('v');
    const into = resolvePath(sys.cwd, directory);
    if (typeof archive !== 'string') {
      for (const member of archive) {
        if (shows) sys.print(member.name);
        if (isExtract) openOrFail(member.name, () => restore(sys, member, into));
      }
      return 0;
    }
    const root = `${ARCHIVE_ROOT}/${archive}`;
    const show = (from: string, isFolder: boolean): void => {
      if (shows) sys.print(`${from.slice(root.length + 1)}${isFolder ? '/' : ''}`);
    };
    for (const entry of sys.disk.list(root)) {
      const [from, to] = [joinPath(root, entry), joinPath(into, entry)];
      if (isExtract) openOrFail(to, () => copyTree(sys, from, to, show));
      else for (const { path, stat } of walk(sys, from)) show(path, stat.kind === 'directory');
    }
    return 0;
  },
});

function create(sys: System, options: Options): number {
  const { disk } = sys;
  const { operands } = options;
  if (operands.length === 0) {
    throw new CommandError(`Cowardly refusing to create an empty archive\n${HINT}`, 2);
  }
  const file = options.value('f') ?? '-';
  const own = file === '-' ? undefined : resolvePath(sys.cwd, file);
  const listing = own === undefined ? sys.stderr : sys.stdout;
  const members: TarMember[] = [];
  const isExcluded = createExcludeFilter(options, '!');
  let hasFailed = false;
  const add = (shown: string): void => {
    const path = resolvePath(resolvePath(sys.cwd, options.value('C') ?? '.'), shown);
    if (path === own || isExcluded(shown)) return;
    try {
      const target = disk.readLink(path)?.target;
      const { kind, mode } = target === undefined ? disk.stat(path) : { kind: 'link', mode: 0o777 };
      const name = kind === 'directory' ? shown.replace(/\/*$/, '/') : shown;
      const content = kind === 'file' ? disk.read(path) : new Uint8Array(0);
      if (options.has('v')) listing.write(`${name}\n`);
      members.push({
        name: name.replace(/^(\/|\.\.\/)+/, '') || './',
        mode,
        content,
        ...(target && { target }),
      });
      if (kind === 'directory') for (const child of disk.list(path)) add(name + child);
    } catch (error) {
      sys.stderr.write(`tar: ${shown}: Cannot stat: ${strerror(error)}\n`);
      hasFailed = true;
    }
  };
  if (operands.some((name) => name.startsWith('/'))) {
    sys.stderr.write("tar: Removing leading `/' from member names\n");
  }
  operands.forEach(add);
  if (own === undefined) sys.stdout.write(packMembers(members));
  else openOrFail(file, () => disk.write(own, packMembers(members)));
  return hasFailed ? sys.fail(2, 'tar: Exiting with failure status due to previous errors') : 0;
}

function restore({ disk }: System, { name, mode, target, content }: TarMember, into: string): void {
  const path = resolvePath(into, name);
  disk.mkdir(name.endsWith('/') ? path : directoryName(path), { parents: true });
  if (target !== undefined) {
    if (!disk.readLink(path)) disk.symlink(target, path);
    return;
  }
  if (!name.endsWith('/')) disk.write(path, content);
  disk.chmod(path, mode);
}

/** Runs `write`, and turns a system error into a fatal tar error. */
function openOrFail(name: string, write: () => void): void {
  const reason = failureOf(write);
  if (reason !== undefined) throw fatal(`${name}: Cannot open: ${reason}`);
}

/** Rewrites old-style options without a dash, as in `tar xf FILE`, to the usual dashed form. */
function modernStyle(args: readonly string[]): string[] {
  const [first = '', ...rest] = args;
  if (first === '' || first.startsWith('-')) return [...args];
  const words: string[] = [];
  for (const letter of first) {
    words.push(`-${letter}`);
    if (letter !== 'f' && letter !== 'C') continue;
    const value = rest.shift();
    if (value === undefined) {
      throw new CommandError(`Old option '${letter}' requires an argument.\n${HINT}`, 2);
    }
    words.push(value);
  }
  return [...words, ...rest];
}

/** Returns the archive's members or, for a stub archive, its name in the archive catalogue. */
async function openArchive(
  sys: System,
  file: string,
  isCompressed: boolean,
): Promise<TarMember[] | string> {
  let bytes: Uint8Array;
  try {
    bytes = await readToEnd(sys, file);
  } catch (error) {
    const message = `${file}: Cannot open: ${strerror(error)}`;
    if (!isCompressed) throw fatal(message);
    sys.stderr.write(`tar (child): ${message}\n`);
    sys.stderr.write('tar (child): Error is not recoverable: exiting now\n');
    throw fatal('Child returned status 2');
  }
  if (isGzip(bytes)) bytes = expandOrFail(bytes);
  const found = unpackMembers(bytes) ?? parseArchiveStub(new TextDecoder().decode(bytes));
  if (found !== undefined) return found;
  if (isCompressed) {
    sys.stderr.write('\ngzip: stdin: not in gzip format\n');
    throw fatal('Child returned status 1');
  }
  sys.stderr.write('tar: This does not look like a tar archive\n');
  throw new CommandError('Exiting with failure status due to previous errors', 2);
}

function expandOrFail(bytes: Uint8Array): Uint8Array {
  try {
    return expand(bytes);
  } catch (error) {
    throw error instanceof DamagedData ? fatal('Child returned status 1') : error;
  }
}

function fatal(message: string): CommandError {
  return new CommandError(`${message}\ntar: Error is not recoverable: exiting now`, 2);
}
