/**
 * Commands with sources and a destination, which is their last argument.
 *
 * With several sources, the destination must be a directory. Without `-d`, a file is written under a temporary
 * name and then renamed, so that readers never see a partial file. An existing file is overwritten
 * only with `-f`.
 */

import { msg } from '../../../../../core/plugin/internal.ts';
import { hadoopIllegalArgument, ioError } from '../../../../../core/stdlib/java/index.ts';
import { exceptionOf, JavaException } from '../../../../hadoop-common/api.ts';
import { fullAclEntries } from '../../../protocols/acl.ts';
import type { FsCommand, FsInvocation } from '../command.ts';
import { parseOptions } from '../command-format.ts';
import { type FileReader, type FileWriter, streamFile } from '../file-system.ts';
import { namenodeOf } from '../namenode.ts';
import { childOf } from '../path.ts';
import { PathData } from '../path-data.ts';
import { exists, isDirectory, isNotDirectory, notFound, pathIO } from '../path-exception.ts';
import { StandardInput } from '../standard-input.ts';

const STDIN = '-';
const THREADS = ['t', 'q'];
/** What `-p` preserves by default: (t)imes, (o)wner, (p)ermissions. (a)cl and (x)attrs must be requested. */
const USUALLY_KEPT = 'top';

export const put: FsCommand = {
  flags: ['f', 'p', 'l', 'd'],
  ignored: {
    l: msg`[file-gets-usual] the file gets the usual replicas on disks, not a single one in memory`,
  },
  valued: THREADS,
  async run(call) {
    const { sources, destination } = await findOperands(call, 'local');
    if (sources.length !== 1 || sources[0]!.text !== STDIN) {
      return transferAll(call, sources, destination);
    }
    const input = await StandardInput.open(call.sys);
    await writeCopy(call, input, await targetOf(sources[0]!, destination));
  },
};

export const get: FsCommand = {
  flags: ['crc', 'ignoreCrc', 'p', 'f'],
  ignored: {
    crc: msg`[no-file-checksums] no file of checksums is written`,
    ignoreCrc: msg`[checksums-verified] checksums are verified`,
  },
  valued: THREADS,
  async run(call) {
    const [words, last] = split(call);
    const destination = await PathData.local(call.context.systems, last ?? '.');
    await transferAll(call, await call.find(words), destination);
  },
};

export const cp: FsCommand = {
  parse(words) {
    const own = words.slice(0, words.includes('--') ? words.indexOf('--') : undefined);
    const letters = own.find((word) => /^-p./.test(word))?.slice(2);
    const wrong = letters?.match(/[^topax]/);
    if (wrong) throw hadoopIllegalArgument(`No attribute for ${wrong}`);
    const rest = letters ? words.toSpliced(words.indexOf(`-p${letters}`), 1) : words;
    const line = parseOptions(rest, { min: 2 }, ['f', 'd', 'p'], THREADS);
    return letters ? { ...line, values: new Map(line.values).set('p', letters) } : line;
  },
  async run(call) {
    const { sources, destination } = await findOperands(call, 'pattern');
    await transferAll(call, sources, destination);
  },
};

export const mv: FsCommand = {
  min: 2,
  async run(call) {
    const { sources, destination } = await findOperands(call, 'pattern');
    await transferAll(call, sources, destination, async (source) => {
      const target = await targetOf(source, destination);
      if (!isSameFileSystem(source, target))
        throw pathIO(source.text, 'Does not match target filesystem');
      if (target.exists) throw exists(target.text);
      if (!(await target.fs.rename(source.path, target.path))) throw pathIO(source.text);
      source.reportDeletion(call.sys);
    });
  },
};

function isSameFileSystem({ fs }: PathData, { fs: other }: PathData): boolean {
  return fs === other || (fs.canonicalUri !== undefined && fs.canonicalUri === other.canonicalUri);
}

/** Hadoop has never implemented this command. */
export const moveToLocal: FsCommand = {
  min: 2,
  max: 2,
  async run(call) {
    await call.find();
    throw ioError("Option '-moveToLocal' is not implemented yet.");
  },
};

export const appendToFile: FsCommand = {
  flags: ['n'],
  async run(call) {
    if (call.args.length < 2) throw ioError('missing destination argument');

    const { sources, destination } = await findOperands(call, 'local');
    const { fs, path } = destination;
    if (!destination.exists) await (await fs.create(path)).close();

    if (sources.length > 1 && sources.some(({ text }) => text === STDIN)) {
      throw ioError('stdin (-) must be the sole input argument when present');
    }

    const writer = await fs.append(path, call.has('n'));
    const input = sources[0]?.text === STDIN ? await StandardInput.open(call.sys) : undefined;
    try {
      for (const source of sources) {
        if (input) await copyBytes(input, writer);
        else if (source.exists) await copyBytes(await source.fs.open(source.path), writer);
        else throw new JavaException('java.nio.file.NoSuchFileException', source.text);
      }
    } finally {
      await writer.close();
    }
    input?.onWritten();
  },
};

/** Concatenates files into a local file. For a directory, takes only its direct children. */
export const getmerge: FsCommand = {
  min: 2,
  flags: ['nl', 'skip-empty-file'],
  async run(call) {
    const [words, last] = split(call);
    const { fs, path, text, status } = await PathData.local(call.context.systems, last!);
    if (status?.isDirectory) throw isDirectory(text);

    const found: PathData[] = [];
    await call.walk(words, async (item) =>
      found.push(...(item.isDirectory ? await item.children() : [item])),
    );
    if (call.exitCode !== 0) return;

    const writer = await fs.create(path, { overwrite: true });
    for (const file of found.filter((item) => !item.isDirectory)) {
      const isEmpty = (await copyBytes(await file.fs.open(file.path), writer)) === 0;
      if (call.has('nl') && !(isEmpty && call.has('skip-empty-file')))
        await writer.write(Uint8Array.of(10));
    }
    await writer.close();
  },
};

/** Splits the arguments into sources and a destination. A single argument is a source. */
function split({ args }: FsInvocation): [sources: readonly string[], destination?: string] {
  return args.length < 2 ? [args] : [args.slice(0, -1), args.at(-1)!];
}

/** Looks up the sources and the destination, which is the home directory by default. */
async function findOperands(call: FsInvocation, reading: 'local' | 'pattern') {
  const { systems } = call.context;
  const [words, last] = split(call);
  const matches =
    last === undefined ? [await PathData.of(systems, '.')] : await PathData.glob(systems, last);
  if (matches.length !== 1) throw matches[0] ? pathIO(last!, 'Too many matches') : notFound(last!);
  return { destination: matches[0]!, sources: await call.find(words, reading) };
}

async function transferAll(
  call: FsInvocation,
  sources: readonly PathData[],
  destination: PathData,
  transfer = (source: PathData) => copyTree(call, source, destination),
): Promise<void> {
  const { text, status } = destination;
  const isSeveral = sources.length > 1;
  if (status && !status.isDirectory && (isSeveral || !call.has('f'))) {
    throw isSeveral ? isNotDirectory(text) : exists(text);
  }
  if (!status && (isSeveral || !(await destination.parentExists()))) {
    throw notFound(text, isSeveral ? undefined : destination.qualified);
  }

  await call.visit(sources, async (source) => {
    const mayNest = source.isDirectory && source.fs === destination.fs;
    const target = mayNest && (await targetOf(source, destination));
    if (target && childOf(target.path, '').startsWith(childOf(source.path, ''))) {
      throw target.path === source.path
        ? pathIO(source.text, 'are identical', { target: target.qualified })
        : pathIO(source.text, 'is a subdirectory of itself', { target: target.text });
    }

    await transfer(source);
  });
}

async function targetOf(source: PathData, destination: PathData): Promise<PathData> {
  return destination.isDirectory ? destination.child(source.name) : destination;
}

async function copyTree(
  call: FsInvocation,
  source: PathData,
  destination: PathData,
): Promise<void> {
  let target = await targetOf(source, destination);
  if (source.isDirectory) {
    // Looks the target up a second time, as the real shell does, so that the NameNode's counters match.
    target = await targetOf(source, destination);
    if (!target.exists) {
      const isMade = await target.fs.mkdirs(target.path);
      if (!isMade) throw pathIO(target.text, undefined, { operation: 'mkdir' });
      await target.refresh();
    }
    if (!target.isDirectory) throw isNotDirectory(target.text);
    await call.each(await source.children(), (child) => copyTree(call, child, target));
  } else await writeCopy(call, await source.fs.open(source.path), target);

  await keepAttributes(call, source, target);
  if (call.name === 'moveFromLocal') await source.fs.delete(source.path, false);
}

async function writeCopy(call: FsInvocation, reader: FileReader, target: PathData): Promise<void> {
  const { fs, path, text, status } = target;
  if (status && (status.isDirectory || !call.has('f'))) throw exists(text);

  const fill = async (file: string) => {
    const writer = await fs.create(file, { overwrite: true });
    await copyBytes(reader, writer);
    await writer.close();
    reader.onWritten?.();
  };

  if (call.has('d')) {
    await fill(path);
    if (status) target.reportDeletion(call.sys);
    return;
  }

  const draft = await target.suffixed('._COPYING_');
  const error = await exceptionOf(async () => {
    await fill(draft.path);
    if (status && !(await fs.delete(path, false)))
      throw pathIO(text, undefined, { operation: 'delete' });
    if (status) target.reportDeletion(call.sys);
    if (await fs.rename(draft.path, path)) return;
    throw pathIO(draft.text, undefined, { operation: 'rename', target: text });
  });
  if (!error) return;

  if (await exceptionOf(async () => (await fs.status(draft.path)) && fs.delete(draft.path, true))) {
    const ignoring = `Ignoring failure to deleteOnExit for path ${draft.path}`;
    call.context.log.info('fs.FileSystem', ignoring);
  }
  throw error;
}

function copyBytes(reader: FileReader, writer: FileWriter): Promise<number> {
  return streamFile(reader, (bytes) => writer.write(bytes));
}

async function keepAttributes(
  call: FsInvocation,
  source: PathData,
  target: PathData,
): Promise<void> {
  const kept = call.has('p') ? USUALLY_KEPT : (call.line.values.get('p') ?? '');
  const { modificationTime, accessTime, owner, group, permission, hasAcl } = source.status!;
  const { fs, path } = target;
  const from = () => namenodeOf(source, call.name);
  const to = () => namenodeOf(target, call.name);
  if (/t/.test(kept)) await fs.setTimes(path, modificationTime, accessTime);
  if (/o/.test(kept)) await fs.setOwner(path, owner, group);
  if (/[pa]/.test(kept)) await fs.setPermission(path, permission);

  if (/a/.test(kept) && hasAcl) {
    const entries = fullAclEntries(await from().getAclStatus({ src: source.path }));
    await to().setAcl({ src: path, entries });
  }
  if (!/x/.test(kept)) return;

  for (const xattr of await from().getXAttrs({ src: source.path, names: [] })) {
    await to().setXAttr({ src: path, xattr, flags: ['CREATE', 'REPLACE'] });
  }
}
